import { button, fill, html, iconButton } from './dom.js';
import { LEFT, TimelinePainter, timelineHeight } from './timeline-painter.js';
import { TimelineScale } from './timeline-scale.js';

/** The roles of all servers over the whole run. The wheel zooms, dragging pans, and a click selects the nearest event. */
export class Timeline {
  /**
   * @param {HTMLElement} container
   * @param {{onSelect: (step: number) => void}} options
   */
  constructor(container, { onSelect }) {
    this.canvas = html('canvas', { role: 'img' });
    this.cursor = html('div', { class: 'cursor' });
    this.caption = html('p', { class: 'caption' });
    this.width = 0;
    this.axisButton = button({ class: 'axis', title: 'Switch the axis between timestamps and events' }, () => this.switchAxis());
    /** @type {TimelineScale|null} */
    this.scale = null;
    this.step = -1;
    /** @type {boolean|null} The reader's choice of axis. */
    this.wantsTime = null;
    /** @type {import('./data.js').MarkData[]} */
    this.marks = [];
    container.classList.add('timeline');
    fill(container, html('div', { class: 'plot' }, this.canvas, this.cursor), html('div', { class: 'zoom' },
      html('div', { class: 'joined' },
        iconButton('minus', 'Zoom out', '-', () => this.zoom(0.5)), iconButton('fit', 'Show the whole run', '0', () => this.zoom(0)),
        iconButton('plus', 'Zoom in', '+', () => this.zoom(2))),
      this.axisButton), this.caption);
    this.listen(onSelect);
    new ResizeObserver(() => this.draw()).observe(this.canvas);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.draw());
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   * @param {import('./data.js').MarkData[]} marks
   */
  show(run, step, marks) {
    const isNew = !this.scale || this.scale.run !== run;
    const scale = this.scale && !isNew ? this.scale : new TimelineScale(run, this.wantsTime);
    const value = scale.values[step];
    const mustPan = step !== this.step && (value < scale.start || value > scale.start + scale.span);
    const hasNewMarks = marks !== this.marks && marks.length + this.marks.length > 0;
    if (mustPan) scale.moveTo(value - scale.span / 2);
    this.scale = scale;
    this.step = step;
    this.marks = marks;
    this.canvas.style.height = `${timelineHeight(run)}px`;
    if (isNew || mustPan || hasNewMarks) this.draw();
    else this.placeCursor(scale);
  }

  /**
   * @private
   * @param {TimelineScale} scale
   */
  placeCursor(scale) {
    const fraction = (scale.values[this.step] - scale.start) / scale.span;
    this.cursor.hidden = !(fraction >= 0 && fraction <= 1);
    this.cursor.style.left = `${LEFT + fraction * (this.width - LEFT)}px`;
  }

  /**
   * Zooms around the current step; a factor of 0 shows the whole run.
   * @param {number} factor
   */
  zoom(factor) {
    if (this.scale) this.scale.zoom(factor, this.scale.values[this.step] || this.scale.start);
    this.draw();
  }

  /** @private */
  switchAxis() {
    if (!this.scale) return;
    this.wantsTime = !this.scale.isTime;
    this.scale = new TimelineScale(this.scale.run, this.wantsTime);
    this.draw();
  }

  /**
   * @private
   * @param {(step: number) => void} onSelect
   */
  listen(onSelect) {
    const { canvas } = this;
    /** @type {(scale: TimelineScale) => number} */
    const perPixel = (scale) => scale.span / (canvas.clientWidth - LEFT);
    /** @type {{x: number, start: number, hasMoved: boolean}|null} */
    let drag = null;
    canvas.addEventListener('wheel', (event) => {
      const { scale } = this;
      if (!scale) return;
      event.preventDefault();
      scale.zoom(Math.exp(-event.deltaY * (event.deltaMode === 0 ? 0.003 : 0.08)), scale.start + (event.offsetX - LEFT) * perPixel(scale));
      scale.moveTo(scale.start + event.deltaX * perPixel(scale));
      this.draw();
    }, { passive: false });
    canvas.addEventListener('pointerdown', (event) => {
      if (this.scale) drag = { x: event.clientX, start: this.scale.start, hasMoved: false };
      canvas.setPointerCapture(event.pointerId);
    });
    canvas.addEventListener('pointermove', (event) => {
      if (!drag || !this.scale || (!drag.hasMoved && Math.abs(event.clientX - drag.x) < 4)) return;
      drag.hasMoved = true;
      this.scale.moveTo(drag.start - (event.clientX - drag.x) * perPixel(this.scale));
      this.draw();
    });
    canvas.addEventListener('pointercancel', () => {
      drag = null;
    });
    canvas.addEventListener('pointerup', (event) => {
      const { scale } = this;
      const isClick = drag !== null && !drag.hasMoved;
      drag = null;
      if (!isClick || !scale) return;
      const value = scale.start + (event.offsetX - LEFT) * perPixel(scale);
      /** @type {(best: number, step: number) => number} */
      const nearer = (best, step) => (Math.abs(scale.values[step] - value) < Math.abs(scale.values[best] - value) ? step : best);
      const near = this.marks.filter((mark) => mark.number > 0 && Math.abs(scale.values[mark.step] - value) < 8 * perPixel(scale));
      onSelect(near.length > 0 ? near.map((mark) => mark.step).reduce(nearer) : scale.values.reduce((best, _, step) => nearer(best, step), 0));
    });
  }

  /** @private */
  draw() {
    const { canvas, scale } = this;
    const context = canvas.getContext('2d');
    if (!scale || !context) return;
    const [width, ratio] = [canvas.clientWidth, devicePixelRatio];
    canvas.width = width * ratio;
    canvas.height = timelineHeight(scale.run) * ratio;
    context.scale(ratio, ratio);
    new TimelinePainter(context, scale, width).paint(this.marks);
    this.width = width;
    this.placeCursor(scale);
    const zoom = Math.round((scale.maximum - scale.minimum) / scale.span);
    canvas.setAttribute('aria-label', `Timeline of the servers’ roles, zoom ${zoom}×`);
    this.axisButton.textContent = scale.isTime ? 'by time' : 'by event';
    this.axisButton.disabled = !scale.hasTime;
    this.caption.textContent = scale.caption;
    this.caption.hidden = scale.caption === '';
  }
}
