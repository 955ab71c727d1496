import { clamp, partition, range, rank } from './sorted.js';

/** The least height of a row. A few rows grow to fill the screen. */
export const ROW = 24;
const ROW_MAXIMUM = 44;
/** The space above the first row and below the last. */
export const MARGIN = 10;
const TIME_WIDTH = 98;
/** The least width at which each client keeps a lane of its own. */
const CLIENT_MINIMUM = 30;

/**
 * What the diagram shows besides the current step.
 * @typedef {object} DiagramOptions
 * @property {number[]} [rows] The steps that get a row, in order; by default all. Pass the same array while they do not change.
 * @property {import('./data.js').MarkData[]} [marks] By default those of the run's first finding.
 * @property {number[]} [lanes] The lanes to draw; by default all.
 * @property {number[]} [arrows] Steps without a row whose arriving messages are drawn too.
 * @property {boolean} [hidesMessages]
 * @property {boolean} [isCentred] Whether the current step stays in the middle, so that two diagrams line up.
 * @property {(step: number) => string} [label] The text in the left margin; by default the step's time or number.
 * @property {Set<number>} [matches] The steps that a search found.
 */

/** Where the diagram's rows, lanes and client bars are. A step without a row lies between the rows around it. */
export class DiagramLayout {
  /**
   * @param {import('./run.js').Run} run
   * @param {DiagramOptions} options
   * @param {number} width
   * @param {number} height
   */
  constructor(run, options, width, height) {
    this.run = run;
    this.rows = options.rows || range(run.count);
    this.rowHeight = options.rows ? clamp(Math.floor((height - 2 * MARGIN) / this.rows.length), ROW, ROW_MAXIMUM) : ROW;
    /** @type {{row: number, extra: number}[]} The rows that are taller, because their sentences must not be cut off. */
    this.tallRows = [];
    this.isShown = new Uint8Array(run.count);
    for (const step of this.rows) this.isShown[step] = 1;
    const arrows = new Set(options.arrows);
    this.messages = options.hidesMessages ? [] : run.data.messages.filter((one) => this.isShown[one[2]] || this.isShown[one[3]] || arrows.has(one[3]));
    this.bars = this.packOperations(Math.floor(width / 2 / CLIENT_MINIMUM));
    this.barOfStep = new Map(this.bars.flatMap((bar) => [[bar.operation[0], bar], [bar.operation[1], bar]]));

    // An operator needs the times, unless long names need their room.
    const needsTimes = run.trace.isFromLogs && run.lanes.every(({ name }) => name.length <= 10);
    this.showsTimes = run.hasTimes && width >= (needsTimes ? 500 : 700);
    this.left = this.showsTimes ? TIME_WIDTH : 16 + 7 * String(run.count).length;
    this.servers = run.servers.filter((lane) => !options.lanes || options.lanes.includes(lane));
    const slots = this.bars.reduce((most, bar) => Math.max(most, bar.slot + 1), 0);
    const room = (width < 700 ? 0.8 : 1) * (width - this.left) * (slots > 0 && this.servers.length > 0 ? 0.42 : slots > 0 ? 0.5 : 0.34);
    const slotRoom = this.servers.length > 0 ? room * 0.3 : room;
    this.slotWidth = slots > 0 ? clamp(slotRoom / slots, 4, this.servers.length > 0 ? 28 : 76) : 0;
    this.clientsWidth = slots > 0 ? Math.max(slots * this.slotWidth, 46) : 0;
    this.laneWidth = clamp((room - this.clientsWidth) / Math.max(this.servers.length, 1), 26, 84);
    this.clientsLeft = this.left + this.servers.length * this.laneWidth;
    /** Where the sentences begin. */
    this.right = this.clientsLeft + this.clientsWidth + 8;
  }

  /**
   * Gives each client a lane for its shown operations, and another if two of them overlap.
   * If there are too many, a client takes over the lane of one that has no further operation.
   * @private
   * @param {number} laneMaximum
   */
  packOperations(laneMaximum) {
    const shown = this.run.data.operations.filter((one) => this.isShown[one[0]] || this.isShown[one[1]]);
    const lastOfClient = new Map(shown.map((one, i) => [one[2], i]));
    const shares = lastOfClient.size > laneMaximum;
    const { texts } = this.run.trace;
    /** @type {{end: number, client: number}[]} */
    const slots = shares ? [] : [...lastOfClient.keys()].sort((a, b) => texts[a].localeCompare(texts[b], 'en', { numeric: true })).map((client) => ({ end: -1, client }));
    return shown.map((operation, i) => {
      const [called, returned, client] = operation;
      const first = called < 0 ? returned : called;
      let slot = slots.findIndex((one) => one.end < first && one.client === client);
      if (slot < 0 && shares) slot = slots.findIndex((one) => one.end < first && Number(lastOfClient.get(one.client)) < i);
      if (slot < 0) slot = slots.length;
      slots[slot] = { end: Math.max(called, returned), client };
      return { operation, slot };
    });
  }

  /**
   * The heights between which an operation is drawn.
   * @param {import('./data.js').OperationData} operation
   */
  extent([called, returned]) {
    const top = called < 0 ? this.y(returned) - ROW : this.y(called);
    return { top, bottom: returned < 0 ? top + ROW : this.y(returned) };
  }

  get height() {
    return this.top(this.rows.length) + MARGIN;
  }

  /** @param {number} row */
  top(row) {
    return this.tallRows.reduce((sum, tall) => (tall.row < row ? sum + tall.extra : sum), MARGIN + row * this.rowHeight);
  }

  /**
   * The row at a height; the number of rows if that is below the last.
   * @param {number} y
   */
  rowAt(y) {
    return partition(this.rows.length, (row) => this.top(row + 1) <= y);
  }

  /**
   * The vertical centre of a step.
   * @param {number} step
   */
  y(step) {
    const row = rank(this.rows, step);
    if (this.rows[row] === step) return (this.top(row) + this.top(row + 1)) / 2;
    const before = row > 0 ? this.rows[row - 1] : -1;
    const after = row < this.rows.length ? this.rows[row] : this.run.count;
    return this.top(row) + (-0.34 + (0.68 * (step - before)) / (after - before)) * this.rowHeight;
  }

  /**
   * The centre of a server's lane; null if it is not drawn.
   * @param {number} lane
   */
  x(lane) {
    const column = this.servers.indexOf(lane);
    return column < 0 ? null : Math.round(this.left + (column + 0.5) * this.laneWidth);
  }

  /** @param {number} slot */
  slotX(slot) {
    return this.clientsLeft + (slot + 0.5) * this.slotWidth;
  }

  /**
   * The horizontal centre of a step: on its server's lane, or else on its operation's bar.
   * @param {number} step
   */
  stepX(step) {
    const bar = this.barOfStep.get(step);
    return this.x(this.run.steps.lane[step]) || (bar ? this.slotX(bar.slot) : this.right - 12);
  }
}
