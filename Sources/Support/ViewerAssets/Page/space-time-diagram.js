import { DiagramLayout, ROW } from './diagram-layout.js';
import { arrows, bands, bars, eventShape, guides } from './diagram-shapes.js';
import { fill, html, svg } from './dom.js';
import { clipped, counted } from './format.js';
import { clamp, rank } from './sorted.js';

/** @typedef {import('./diagram-layout.js').DiagramOptions} DiagramOptions */
/** @typedef {import('./data.js').MarkData} Mark */

/** The width of a letter in a lane's name. */
const LETTER = 6.8;
const MEASURED_MAXIMUM = 40;
/** No sentence needs a taller row, unless a name in it has thousands of characters. */
const TALL_MAXIMUM = 400;

/**
 * One lane per server or client and one row per event. Only the rows on the screen are drawn.
 *
 * It scrolls, so its container needs a height, and at least 400 px of width.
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
    /** The sentences of the marks for which the rows were measured. */
    this.measured = '';
    this.clientNames = html('div');
    container.classList.add('diagram');
    fill(container, this.header, this.scroller);

    this.scroller.addEventListener('scroll', () => {
      if (this.scroller.scrollTop !== this.drawnTop) this.draw();
    });
    this.sheet.addEventListener('click', (event) => {
      const { layout } = this;
      const y = event.clientY - this.sheet.getBoundingClientRect().top;
      const step = layout ? layout.rows[layout.rowAt(y)] : undefined;
      if (onSelect && step !== undefined && String(getSelection()) === '') onSelect(step);
    });
    new ResizeObserver(() => {
      if (!this.layout || container.clientWidth === 0) return;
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
    const measured = [...this.marks.values()].map((mark) => `${mark.step} ${mark.text}`).join();
    if (isNew || measured !== this.measured) this.arrange(run);
    this.measured = measured;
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
    this.measure(layout);
    this.sheet.style.height = `${layout.height}px`;
    const names = layout.servers.map((lane) => run.lanes[lane].name);
    // Names that are wider than their lanes alternate between two lines.
    const isStaggered = names.length > 1 && names.some((name) => name.length * LETTER > layout.laneWidth);
    this.header.classList.toggle('staggered', isStaggered);
    fill(this.header, html('span', { class: 'diagram-date' }), this.clientNames,
      ...layout.servers.map((lane, i) => heading(names[i], Number(layout.x(lane)), layout.laneWidth * (isStaggered ? 1.9 : 1))));
  }

  /**
   * Makes the rows of cited events as tall as their sentences.
   * @private
   * @param {DiagramLayout} layout
   */
  measure(layout) {
    const cited = [...this.marks.values()].filter((mark) => mark.part !== 'context' && layout.isShown[mark.step]).slice(0, MEASURED_MAXIMUM);
    const rows = cited.map((mark) => this.row(layout, mark.step, rank(layout.rows, mark.step)));
    // The scroll bar may appear only afterwards.
    for (const row of rows) Object.assign(row.style, { height: 'auto', right: '16px' });
    this.sheet.append(...rows);
    layout.tallRows = cited.map((mark, i) => ({ row: rank(layout.rows, mark.step), extra: Math.min(rows[i].offsetHeight + 6, TALL_MAXIMUM) - layout.rowHeight }))
      .filter(({ extra }) => extra > 0);
    for (const row of rows) row.remove();
  }

  /**
   * Names each client lane after the client that has it among the drawn steps, or that had it last.
   * @private
   * @param {DiagramLayout} layout
   * @param {number[]} steps
   */
  nameClients(layout, steps) {
    /** @type {Map<number, number>} */
    const clients = new Map();
    const middle = steps[Math.floor(steps.length / 2)];
    for (const { operation, slot } of layout.bars) if (operation[0] <= middle || !clients.has(slot)) clients.set(slot, operation[2]);
    fill(this.clientNames, ...[...clients].sort((a, b) => a[0] - b[0]).map(([slot, client]) => {
      const name = layout.run.trace.texts[client];
      const isPrefixed = !name.startsWith('client') && (name.length + 7) * LETTER <= layout.slotWidth;
      return layout.slotWidth >= 12 && heading(isPrefixed ? `client ${name}` : name, layout.slotX(slot), layout.slotWidth);
    }));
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
    const [firstRow, endRow] = [layout.rowAt(top), layout.rowAt(bottom) + 1];
    const steps = layout.rows.slice(firstRow, endRow);
    const first = firstRow > 0 ? layout.rows[firstRow - 1] : 0;
    const last = endRow < layout.rows.length ? layout.rows[endRow] : layout.run.count;

    const picture = svg('svg', { width: layout.right, height: bottom - top, viewBox: `0 ${top} ${layout.right} ${bottom - top}`, 'aria-hidden': 'true' },
      guides(layout, steps), bands(layout, top, bottom), bars(layout, top, bottom, this.marks), arrows(layout, top, bottom, first, last, step),
      ...steps.map((one) => eventShape(layout, one, this.marks.get(one), one === step)));
    picture.style.top = `${top}px`;
    const cuts = layout.run.data.cuts.filter((cut) => cut.step >= first && cut.step <= last);
    fill(this.sheet, ...steps.map((one, i) => this.row(layout, one, firstRow + i)), picture, ...cuts.map((cut) => cutLine(layout, cut)));

    this.nameClients(layout, steps);
    scroller.classList.toggle('roomy', layout.rowHeight >= 32);
    scroller.classList.toggle('empty', layout.rows.length === 0);
    if (steps.includes(step)) scroller.setAttribute('aria-activedescendant', `${this.id}-${step}`);
    else scroller.removeAttribute('aria-activedescendant');
    const topStep = layout.rows[Math.min(layout.rowAt(this.drawnTop), layout.rows.length - 1)];
    this.header.children[0].textContent = layout.run.isBehavior ? 'state' : !layout.showsTimes ? 'step' : topStep === undefined ? '' : layout.run.date(topStep);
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
    const classes = ['row', mark && mark.part, isCited && 'cited', isMatch && 'match'];
    const location = run.location(step);
    const isOneInput = run.trace.files.length === 1 && run.line(step) !== undefined;
    const row = html('div', {
      class: classes.filter(Boolean).join(' '), id: `${this.id}-${step}`, role: 'option', 'data-step': step + 1,
      'aria-selected': String(step === this.step), 'aria-posinset': position + 1, 'aria-setsize': rows.length,
    },
    this.options.label ? html('span', { class: 'time' }, this.options.label(step))
      : html('span', { class: 'time', title: !run.isBehavior && `Step ${step + 1}` }, layout.showsTimes ? run.time(step) : String(run.number(step))),
    html('span', { class: 'sentence', title: text }, text),
    isCited && html('span', { class: `tag ${mark.part}` }, mark.word || mark.part),
    html('span', { class: 'location', title: location }, isOneInput ? `line ${location.slice(location.lastIndexOf(':') + 1)}` : clipped(run.location(step, true), 22)));
    row.style.top = `${layout.top(position)}px`;
    row.style.height = `${layout.top(position + 1) - layout.top(position)}px`;
    row.style.paddingLeft = `${layout.right}px`;
    return row;
  }
}

/**
 * @param {string} name
 * @param {number} x
 * @param {number} width
 */
function heading(name, x, width) {
  const element = html('span', { class: 'lane-name', title: name }, clipped(name, Math.floor(width / LETTER)));
  element.style.left = `${x}px`;
  return element;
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
