import { DiagramLayout, MARGIN, ROW } from './diagram-layout.js';
import { arrows, bands, bars, eventShape, guides } from './diagram-shapes.js';
import { fill, html, svg } from './dom.js';
import { clipped, counted } from './format.js';
import { clamp } from './sorted.js';

/** @typedef {import('./diagram-layout.js').DiagramOptions} DiagramOptions */
/** @typedef {import('./data.js').MarkData} Mark */

/**
 * One lane per server and one row per event. Only the rows on the screen are drawn.
 *
 * It scrolls, so its container needs a height, and at least 520 px of width.
 */
export class SpaceTimeDiagram {
  /**
   * @param {HTMLElement} container The component fills it. The page must load palette.css and components.css.
   * @param {{onSelect?: (step: number) => void, label?: string, id?: string}} [options] Two diagrams on a page need different ids.
   */
  constructor(container, options = {}) {
    const { onSelect, label = 'Events', id = 'event' } = options;
    this.id = id;
    this.header = html('div', { class: 'diagram-header', 'aria-hidden': 'true' });
    this.sheet = html('div', { class: 'diagram-sheet' });
    this.scroller = html('div', { class: 'diagram-scroller', role: 'listbox', tabindex: 0, 'aria-label': label }, this.sheet);
    this.step = -1;
    /** @type {DiagramOptions} */
    this.options = {};
    /** @type {DiagramLayout|null} */
    this.layout = null;
    /** @type {Map<number, Mark>} */
    this.marks = new Map();
    this.drawnTop = 0;
    container.classList.add('diagram');
    fill(container, this.header, this.scroller);

    this.scroller.addEventListener('scroll', () => {
      if (this.scroller.scrollTop !== this.drawnTop) this.draw();
    });
    this.sheet.addEventListener('click', (event) => {
      const { layout } = this;
      const y = event.clientY - this.sheet.getBoundingClientRect().top - MARGIN;
      const step = layout ? layout.rows[Math.floor(y / layout.rowHeight)] : undefined;
      if (onSelect && step !== undefined && String(getSelection()) === '') onSelect(step);
    });
    new ResizeObserver(() => {
      if (!this.layout) return;
      this.arrange(this.layout.run);
      this.draw();
    }).observe(container);
  }

  /**
   * Draws a run, and scrolls to a step if that has changed.
   * @param {import('./run.js').Run} run
   * @param {number} step
   * @param {DiagramOptions} [options]
   */
  show(run, step, options = {}) {
    const old = this.options;
    const isNew = !this.layout || this.layout.run !== run || old.rows !== options.rows || old.lanes !== options.lanes
      || old.hidesMessages !== options.hidesMessages;
    const hasMoved = step !== this.step;
    this.options = options;
    this.step = step;
    this.marks = new Map();
    for (const mark of options.marks || run.leadingMarks) {
      if (mark.number > 0 || !this.marks.has(mark.step)) this.marks.set(mark.step, mark);
    }
    if (isNew) this.arrange(run);
    if (isNew || hasMoved) this.reveal(isNew);
    this.draw();
  }

  /** The number of rows that fit on the screen. */
  get pageLength() {
    return Math.max(Math.floor(this.scroller.clientHeight / ROW) - 1, 1);
  }

  /**
   * @private
   * @param {import('./run.js').Run} run
   */
  arrange(run) {
    const layout = new DiagramLayout(run, this.options, this.header.clientWidth, this.scroller.clientHeight - 1);
    this.layout = layout;
    this.sheet.style.height = `${layout.height}px`;
    /** @type {(name: string, x: number, width: number) => HTMLElement} */
    const heading = (name, x, width) => {
      const element = html('span', { class: 'lane-name', title: name }, clipped(name, Math.floor(width / 6.5)));
      element.style.left = `${x}px`;
      return element;
    };
    fill(this.header, html('span', { class: 'diagram-date' }),
      ...layout.servers.map((lane) => heading(run.lanes[lane].name, Number(layout.x(lane)), layout.laneWidth)),
      layout.clientsWidth > 0 && heading('clients', layout.clientsLeft + layout.clientsWidth / 2, 50));
  }

  /**
   * Scrolls as little as possible for a near step. After a jump it shows the step with as many marks as fit.
   * @private
   * @param {boolean} isJump
   */
  reveal(isJump) {
    const { layout, scroller } = this;
    if (!layout) return;
    const [y, height, top] = [layout.y(this.step), scroller.clientHeight, scroller.scrollTop];
    const margin = Math.min(1.5 * ROW, height / 2);
    let wanted = top;
    if (this.options.isCentred) {
      wanted = y - height / 2;
    } else if (isJump || y < top - ROW || y > top + height + ROW) {
      const near = [...this.marks.keys()].map((step) => layout.y(step)).filter((other) => Math.abs(other - y) < height - 2 * ROW);
      wanted = (Math.min(y, ...near) + Math.max(y, ...near) - height) / 2;
    }
    scroller.scrollTop = clamp(wanted, y + margin - height, y - margin);
  }

  /** @private */
  draw() {
    const { layout, scroller, step } = this;
    if (!layout) return;
    this.drawnTop = scroller.scrollTop;
    const top = Math.max(this.drawnTop - 4 * ROW, 0);
    const bottom = Math.min(this.drawnTop + scroller.clientHeight + 4 * ROW, layout.height);
    const [firstRow, endRow] = [Math.floor(top / layout.rowHeight), Math.ceil(bottom / layout.rowHeight)];
    const steps = layout.rows.slice(firstRow, endRow);
    const first = firstRow > 0 ? layout.rows[firstRow - 1] : 0;
    const last = endRow < layout.rows.length ? layout.rows[endRow] : layout.run.count;

    const picture = svg('svg', { width: layout.right, height: bottom - top, viewBox: `0 ${top} ${layout.right} ${bottom - top}`, 'aria-hidden': 'true' },
      guides(layout, steps), bands(layout, top, bottom), bars(layout, top, bottom, this.marks), arrows(layout, top, bottom, first, last, step),
      ...steps.map((one) => eventShape(layout, one, this.marks.get(one), one === step)));
    picture.style.top = `${top}px`;
    const cuts = layout.run.data.cuts.filter((cut) => cut.step >= first && cut.step <= last);
    fill(this.sheet, ...steps.map((one, i) => this.row(layout, one, firstRow + i)), picture, ...cuts.map((cut) => cutLine(layout, cut)));

    scroller.classList.toggle('roomy', layout.rowHeight >= 32);
    scroller.classList.toggle('empty', layout.rows.length === 0);
    if (steps.includes(step)) scroller.setAttribute('aria-activedescendant', `${this.id}-${step}`);
    else scroller.removeAttribute('aria-activedescendant');
    const topStep = layout.rows[Math.min(Math.floor(this.drawnTop / ROW), layout.rows.length - 1)];
    this.header.children[0].textContent = !layout.showsTimes ? 'step' : topStep === undefined ? '' : layout.run.date(topStep);
  }

  /**
   * @private
   * @param {DiagramLayout} layout
   * @param {number} step
   * @param {number} position
   */
  row(layout, step, position) {
    const { run, rows } = layout;
    const mark = this.marks.get(step);
    const isCited = mark !== undefined && mark.part !== 'context';
    const text = (mark && mark.text) || run.sentence(step);
    const isMatch = this.options.matches !== undefined && this.options.matches.has(step);
    const classes = ['row', mark && mark.part, isMatch && 'match'];
    const location = run.location(step);
    const isOneInput = run.trace.files.length === 1 && run.line(step) !== undefined;
    const row = html('div', {
      class: classes.filter(Boolean).join(' '), id: `${this.id}-${step}`, role: 'option', 'data-step': step + 1,
      'aria-selected': String(step === this.step), 'aria-posinset': position + 1, 'aria-setsize': rows.length,
    },
    this.options.label ? html('span', { class: 'time' }, this.options.label(step))
      : html('span', { class: 'time', title: `Step ${step + 1}` }, layout.showsTimes ? run.time(step) : String(step + 1)),
    html('span', { class: 'sentence', title: text }, text),
    isCited && html('span', { class: `tag ${mark.part}` }, mark.part),
    html('span', { class: 'location', title: location }, isOneInput ? `line ${location.slice(location.lastIndexOf(':') + 1)}` : clipped(location, 22)));
    row.style.top = `${MARGIN + position * layout.rowHeight}px`;
    row.style.height = `${layout.rowHeight}px`;
    row.style.paddingLeft = `${layout.right}px`;
    return row;
  }
}

/**
 * Marks the place of events that the file does not hold.
 * @param {DiagramLayout} layout
 * @param {{step: number, count: number}} cut
 */
function cutLine(layout, cut) {
  const line = html('div', { class: 'cut', 'aria-hidden': 'true' }, html('span', {}, `${counted(cut.count, 'event')} omitted`));
  line.style.top = `${layout.y(cut.step - 0.5)}px`;
  return line;
}
