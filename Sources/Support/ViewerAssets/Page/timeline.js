import { button, fill, html, iconButton } from './dom.js';
import { clamp } from './sorted.js';
import { TimelineLayout, TimelinePainter, barLook } from './timeline-painter.js';
import { timelineLegend, timelineRows } from './timeline-rows.js';

/** A pointer that moves less than this many pixels clicks. */
const DRAG_MINIMUM = 4;

/**
 * The history of the run. Pointing explains, a click selects the nearest event, and dragging selects a range.
 * The wheel zooms, and dragging with Shift pans.
 */
export class Timeline {
  /**
   * @param {HTMLElement} container
   * @param {import('./view-state.js').ViewState} state
   * @param {() => void} onZoom Called when only the visible part of the axis has changed.
   */
  constructor(container, state, onZoom) {
    this.state = state;
    this.onZoom = onZoom;
    this.canvas = html('canvas', { role: 'img' });
    this.cursor = html('div', { class: 'cursor' });
    this.selection = html('div', { class: 'selection', hidden: true });
    this.tooltip = html('div', { class: 'tooltip', role: 'tooltip', hidden: true });
    this.caption = html('span');
    this.legend = html('span', { class: 'timeline-legend' });
    this.rangeButton = button({ class: 'range', title: 'Show the whole run again (0)' }, () => this.zoom(0));
    this.axisButton = button({ class: 'axis', title: 'Switch the axis between timestamps and events' }, () => state.switchAxis());
    /** @type {TimelineLayout|null} */
    this.layout = null;
    this.step = -1;
    /** What the canvas shows, besides the scale. */
    this.painted = '';
    container.classList.add('timeline');
    fill(container, html('div', { class: 'plot' }, this.canvas, this.selection, this.cursor, this.tooltip), html('div', { class: 'zoom' },
      html('div', { class: 'joined' },
        iconButton('minus', 'Zoom out', '-', () => this.zoom(0.5)), iconButton('fit', 'Show the whole run', '0', () => this.zoom(0)),
        iconButton('plus', 'Zoom in', '+', () => this.zoom(2))),
      this.axisButton), html('p', { class: 'caption' }, this.rangeButton, this.legend, this.caption));
    this.listenToWheel();
    this.listenToPointer();
    new ResizeObserver(() => this.layout && this.canvas.clientWidth !== this.layout.width && this.draw()).observe(this.canvas);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.draw());
  }

  /** Follows the state, and pans if the current step has moved out of view. */
  show() {
    const { scale, step } = this.state;
    const value = scale.values[step];
    const hasMoved = this.layout !== null && this.layout.scale === scale && step !== this.step;
    if (hasMoved && (value < scale.start || value > scale.start + scale.span)) scale.moveTo(value - scale.span / 2);
    this.step = step;
    if (!this.layout || this.layout.scale !== scale || this.painted !== this.content) this.draw();
    else this.placeOverlays(this.layout);
  }

  /**
   * Zooms around the current step; a factor of 0 shows the whole run, and ends the selection of a range.
   * @param {number} factor
   */
  zoom(factor) {
    const { scale, step, isOverview, range } = this.state;
    scale.zoom(factor, isOverview ? scale.start + scale.span / 2 : clamp(scale.values[step] || scale.start, scale.start, scale.start + scale.span));
    if (factor === 0 && range) this.state.selectRange(null);
    else this.moved();
  }

  /** @private */
  get content() {
    const { scale, isOverview, findingNumber } = this.state;
    return [scale.start, scale.span, isOverview, findingNumber].join();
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
    const { scale, step, range, isOverview } = this.state;
    const x = layout.x(scale.values[step]);
    this.cursor.hidden = isOverview || !(x >= layout.left && x <= layout.width);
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
    Object.assign(tooltip.style, { left: `${clamp(x + 12, 0, canvas.clientWidth - tooltip.offsetWidth)}px`, top: `${y + 16}px` });
  }

  /** @private */
  listenToWheel() {
    this.canvas.addEventListener('wheel', (event) => {
      const { layout } = this;
      if (!layout) return;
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
        this.explain(x, y, [state.scale.label(layout.value(x)), ...(found ? [found.title] : [])]);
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
      if (!ended.hasMoved) state.select(this.stepAt(layout, x, y));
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
    const { scale, marks } = this.state;
    const value = layout.value(x);
    const near = marks.filter((mark) => mark.number > 0 && Math.abs(layout.x(scale.values[mark.step]) - x) < 8).map((mark) => mark.step);
    if (near.length > 0) return scale.nearest(value, near);
    const found = layout.find(x, y);
    return found && found.at !== undefined && found.step >= 0 ? found.step : scale.nearest(value);
  }

  /** @private */
  draw() {
    const { canvas } = this;
    const { scale, marks, isOverview } = this.state;
    const context = canvas.getContext('2d');
    if (!context) return;
    const rows = this.layout && this.layout.scale === scale ? this.layout.rows : timelineRows(scale);
    const layout = new TimelineLayout(scale, rows, canvas.clientWidth, isOverview);
    this.layout = layout;
    this.painted = this.content;
    canvas.style.height = `${layout.height}px`;
    canvas.width = layout.width * devicePixelRatio;
    canvas.height = layout.height * devicePixelRatio;
    context.scale(devicePixelRatio, devicePixelRatio);
    new TimelinePainter(context, layout).paint(isOverview ? [] : marks);
    // Above the events, the diagram's legend explains the facts.
    fill(this.legend, ...timelineLegend(scale, rows).map(([style, isGuess, meaning]) => ({ meaning, look: barLook({ style, isGuess: isGuess > 0 }, 13) }))
      .filter(({ look }) => isOverview || look.outline).map(({ meaning, look }) => html('span', {}, sample(look), meaning)));
    this.placeOverlays(layout);
    canvas.setAttribute('aria-label', `Timeline of the servers’ roles, zoom ${Math.round((scale.maximum - scale.minimum) / scale.span)}×`);
    this.axisButton.textContent = scale.isTime ? 'by time' : `by ${scale.run.unit}`;
    this.axisButton.disabled = !scale.hasTime;
    const strips = layout.hasStrips && rows.some((row) => row.rates.length > 0) ? 'The strip below a server counts its warnings and errors (purple) and slow operations (blue). ' : '';
    this.caption.textContent = `${isOverview ? 'Drag to select a period. ' : ''}${strips}${scale.caption}`;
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
