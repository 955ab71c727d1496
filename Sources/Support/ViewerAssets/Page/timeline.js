import { button, fill, html, iconButton } from './dom.js';
import { dropDown } from './filter-menu.js';
import { clamp } from './sorted.js';
import { Strip } from './strip.js';
import { TimelineLayout, TimelinePainter, barLook } from './timeline-painter.js';
import { timelineLegend, timelineRows } from './timeline-rows.js';

/** A pointer that moves less than this many pixels clicks. */
const DRAG_MINIMUM = 4;
/** Unless the reader resizes it, the timeline takes at most this share of the window's height, as in page.css. */
const HEIGHT_SHARE = 0.35;
/** The key under which the browser remembers that the reader prefers local times. */
const ZONE_KEY = 'raft-trace.local-times';

/**
 * The history of the run. Pointing explains, a click selects the nearest event or line, and dragging selects a range.
 * The wheel zooms, and dragging with Shift pans.
 */
export class Timeline {
  /**
   * @param {HTMLElement} container
   * @param {import('./view-state.js').ViewState} state
   * @param {() => void} onZoom Called when only the visible part of the axis has changed.
   */
  constructor(container, state, onZoom) {
    this.container = container;
    this.state = state;
    this.onZoom = onZoom;
    this.canvas = html('canvas', { role: 'img' });
    this.cursor = html('div', { class: 'cursor' });
    this.selection = html('div', { class: 'selection', hidden: true });
    this.tooltip = html('div', { class: 'tooltip', role: 'tooltip', hidden: true });
    this.caption = html('p', { class: 'caption' });
    this.strip = new Strip(state, () => this.moved());
    this.zones = this.zoneMenu();
    this.legend = html('div', { class: 'timeline-legend' });
    this.rangeButton = button({ class: 'range', title: 'Show the whole run again (0)' }, () => this.zoom(0));
    this.axisButton = button({ class: 'axis', title: 'Switch the axis between timestamps and events' }, () => state.switchAxis());
    /** @type {TimelineLayout|null} */
    this.layout = null;
    /** What the canvas shows, besides the scale. */
    this.painted = '';
    container.classList.add('timeline');
    this.controls = html('div', { class: 'timeline-controls' }, this.strip.element, this.rangeButton,
      html('div', { class: 'joined' },
        iconButton('minus', 'Zoom out', '-', () => this.zoom(0.5)), iconButton('fit', 'Show the whole run', '0', () => this.zoom(0)),
        iconButton('plus', 'Zoom in', '+', () => this.zoom(2))),
      this.zones, this.axisButton, dropDown(html('summary', {}, 'Legend'), html('div', { class: 'menu' }, this.legend, this.caption)));
    fill(container, html('div', { class: 'plot-frame' }, html('div', { class: 'plot' }, this.canvas, this.selection, this.cursor)), this.controls, this.tooltip);
    this.listenToWheel();
    this.listenToPointer();
    // Drawing changes the size, which an observer must not do at once.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => this.show()));
    for (const element of [container, this.canvas]) observer.observe(element);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.draw());
  }

  /** @private */
  zoneMenu() {
    const { state } = this;
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    const menu = html('select', { 'aria-label': 'Time zone' }, html('option', {}, 'UTC'), html('option', {}, timeZone || 'Local time'));
    // A browser may deny a local file its storage.
    const remember = (/** @type {() => void} */ action) => {
      try { action(); } catch { /* The choice lasts until the page is closed. */ }
    };
    remember(() => { state.run.zone.wantsLocal = localStorage.getItem(ZONE_KEY) === 'true'; });
    menu.addEventListener('change', () => {
      remember(() => localStorage.setItem(ZONE_KEY, String(menu.selectedIndex === 1)));
      state.chooseZone(menu.selectedIndex === 1);
    });
    return menu;
  }

  /**
   * The height that the plot may take.
   * @private
   */
  get room() {
    const chosen = parseFloat(this.container.style.getPropertyValue('--size'));
    return { height: (chosen || innerHeight * HEIGHT_SHARE) - this.controls.offsetHeight - 4, isChosen: chosen > 0 };
  }

  show() {
    const { scale } = this.state;
    if (this.container.hidden) return;
    if (!this.layout || this.layout.scale !== scale || this.painted !== this.content) this.draw();
    else this.placeOverlays(this.layout);
  }

  /**
   * Zooms around the current step or line; a factor of 0 shows the whole run, and ends the selection of a range.
   * @param {number} factor
   */
  zoom(factor) {
    const { scale, cursor, range } = this.state;
    scale.zoom(factor, cursor >= scale.start && cursor <= scale.start + scale.span ? cursor : scale.start + scale.span / 2);
    if (factor === 0 && range) this.state.selectRange(null);
    else this.moved();
  }

  /** @private */
  get content() {
    const { scale, findingNumber, showsCluster, run } = this.state;
    return [scale.start, scale.span, findingNumber, showsCluster, run.zone.isLocal, this.canvas.clientWidth, this.room.height].join();
  }

  /** @private */
  moved() {
    this.tooltip.hidden = true;
    this.draw();
    this.onZoom();
  }

  /**
   * @private
   * @param {TimelineLayout} layout
   */
  placeOverlays(layout) {
    const { scale, cursor, range } = this.state;
    const x = layout.x(cursor);
    this.cursor.hidden = !(x >= layout.left && x <= layout.width);
    this.cursor.style.left = `${x}px`;
    this.placeSelection(range && [layout.x(range[0]), layout.x(range[1])]);
    this.rangeButton.hidden = !range;
    this.rangeButton.textContent = range ? `${scale.describe(range)} ✕` : '';
  }

  /**
   * @private
   * @param {number[]|null} ends In pixels.
   */
  placeSelection(ends) {
    this.selection.hidden = !ends;
    if (!ends || !this.layout) return;
    const { left, width } = this.layout;
    const [from, to] = [clamp(Math.min(...ends), left, width), clamp(Math.max(...ends), left, width)];
    Object.assign(this.selection.style, { left: `${from}px`, width: `${to - from}px` });
  }

  /**
   * @private
   * @param {number} x
   * @param {number} y
   * @param {string[]} lines
   */
  explain(x, y, lines) {
    const { tooltip, canvas } = this;
    fill(tooltip, ...lines.map((line) => html('div', {}, line)));
    tooltip.hidden = false;
    tooltip.style.left = '0';
    Object.assign(tooltip.style, { left: `${clamp(x + 12, 0, canvas.clientWidth - tooltip.offsetWidth)}px`, top: `${y + 16 + canvas.getBoundingClientRect().top - this.container.getBoundingClientRect().top}px` });
  }

  /** @private */
  listenToWheel() {
    this.canvas.addEventListener('wheel', (event) => {
      const { layout } = this;
      const { scrollHeight, clientHeight } = document.documentElement;
      // If the page scrolls, the wheel is for that.
      if (!layout || (scrollHeight > clientHeight && !event.ctrlKey)) return;
      event.preventDefault();
      layout.scale.zoom(Math.exp(-event.deltaY * (event.deltaMode === 0 ? 0.003 : 0.08)), layout.value(event.offsetX));
      layout.scale.moveTo(layout.scale.start + event.deltaX * layout.perPixel);
      this.moved();
    }, { passive: false });
  }

  /** @private */
  listenToPointer() {
    const { canvas, state } = this;
    /** @type {{x: number, start: number, pans: boolean, hasMoved: boolean}|null} */
    let drag = null;
    /** @type {(layout: TimelineLayout, a: number, b: number) => [number, number]} */
    const between = (layout, a, b) => [layout.value(Math.min(a, b)), layout.value(Math.max(a, b))];
    canvas.addEventListener('pointerdown', (event) => {
      drag = { x: event.offsetX, start: state.scale.start, pans: event.shiftKey, hasMoved: false };
      canvas.setPointerCapture(event.pointerId);
    });
    canvas.addEventListener('pointermove', ({ offsetX: x, offsetY: y }) => {
      const { layout } = this;
      if (!layout) return;
      if (drag && Math.abs(x - drag.x) >= DRAG_MINIMUM) drag.hasMoved = true;
      if (!drag || !drag.hasMoved) {
        const found = layout.find(x, y);
        this.explain(x, y, [state.scale.label(layout.value(x)), ...(found ? [state.run.zone.text(found.title)] : [])]);
      } else if (drag.pans) {
        state.scale.moveTo(drag.start - (x - drag.x) * layout.perPixel);
        this.moved();
      } else {
        this.placeSelection([drag.x, x]);
        this.explain(x, y, [state.scale.describe(between(layout, drag.x, x))]);
      }
    });
    for (const name of ['pointercancel', 'pointerleave']) {
      canvas.addEventListener(name, () => {
        drag = null;
        this.tooltip.hidden = true;
        if (this.layout) this.placeOverlays(this.layout);
      });
    }
    canvas.addEventListener('pointerup', ({ offsetX: x, offsetY: y }) => {
      const [ended, { layout }] = [drag, this];
      drag = null;
      this.tooltip.hidden = true;
      if (!ended || !layout) return;
      const point = ended.hasMoved ? -1 : layout.pointAt(x, y);
      if (point >= 0) state.choosePoint(point);
      else if (!ended.hasMoved && state.showsLogs && state.scale.isTime) state.showTime(layout.find(x, y)?.at ?? layout.value(x));
      else if (!ended.hasMoved) state.select(this.stepAt(layout, x, y));
      else if (!ended.pans) state.selectRange(between(layout, ended.x, x));
    });
  }

  /**
   * The step that a click means: a numbered one nearby, that of a pin, or the nearest.
   * @private
   * @param {TimelineLayout} layout
   * @param {number} x
   * @param {number} y
   */
  stepAt(layout, x, y) {
    const { scale, timelineMarks } = this.state;
    const value = layout.value(x);
    const near = timelineMarks.filter((mark) => Math.abs(layout.x(scale.values[mark.step]) - x) < 8).map((mark) => mark.step);
    if (near.length > 0) return scale.nearest(value, near);
    const found = layout.find(x, y);
    return found && found.at !== undefined && found.step >= 0 ? found.step : scale.nearest(value);
  }

  /** @private */
  draw() {
    const { canvas } = this;
    const { scale, timelineMarks, run: { zone } } = this.state;
    const context = canvas.getContext('2d');
    if (!context) return;
    const rows = this.layout && this.layout.scale === scale ? this.layout.rows : timelineRows(scale);
    if (rows !== this.layout?.rows || zone.isLocal !== (this.zones.dataset.local === 'true')) this.describe(rows);
    this.strip.showWindow();
    const layout = new TimelineLayout(scale, rows, canvas.clientWidth, this.room);
    this.layout = layout;
    this.painted = this.content;
    canvas.style.height = `${layout.height}px`;
    canvas.width = layout.width * devicePixelRatio;
    canvas.height = layout.height * devicePixelRatio;
    context.scale(devicePixelRatio, devicePixelRatio);
    new TimelinePainter(context, layout).paint(timelineMarks);
    this.placeOverlays(layout);
    canvas.setAttribute('aria-label', `Timeline of the servers’ roles, zoom ${Math.round((scale.maximum - scale.minimum) / scale.span)}×`);
  }

  /**
   * Draws what does not depend on the zoom.
   * @private
   * @param {import('./timeline-rows.js').Row[]} rows
   */
  describe(rows) {
    const { scale, run: { zone } } = this.state;
    this.strip.draw(rows);
    fill(this.legend, ...timelineLegend(scale, rows).map(([style, isGuess, meaning]) => html('span', {}, sample(barLook({ style, isGuess: isGuess > 0 }, 13)), meaning)));
    this.zones.hidden = !zone.isKnown || zone.offsets.every((offset) => offset === 0);
    this.zones.selectedIndex = Number(zone.isLocal);
    this.zones.dataset.local = String(zone.isLocal);
    this.axisButton.textContent = scale.isTime ? 'by time' : `by ${scale.run.unit}`;
    this.axisButton.hidden = !scale.hasTime;
    const strips = rows.some((row) => row.rates.length > 0) ? 'The strip below a server counts its warnings and errors (amber) and slow operations (blue). ' : '';
    this.caption.textContent = `Drag to select a period. ${strips}${scale.caption}`;
  }
}

/**
 * A short bar for the legend.
 * @param {ReturnType<typeof barLook>} look
 */
function sample({ colour, opacity, height, outline }) {
  const bar = html('i');
  bar.style.height = `${height}px`;
  bar.style.background = `color-mix(in srgb, var(--${colour}) ${100 * opacity}%, transparent)`;
  if (outline) bar.style[height > 0 ? 'border' : 'borderTop'] = `1px ${outline.pattern} var(--${outline.colour})`;
  return bar;
}
