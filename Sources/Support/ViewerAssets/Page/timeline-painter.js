import { clipped } from './format.js';
import { clamp } from './sorted.js';

/** @typedef {import('./timeline-rows.js').Row} Row */
/** @typedef {{pattern: 'solid'|'dotted'|'dashed', colour: string}} Outline */
/** @typedef {import('./view-state.js').ViewState['timelineMarks']} Marks */

const TOP = 19;
const AXIS = 16;
/** A strip is full at this many lines per period or more, as in the static timeline. */
const FULL_MINIMUM = 50;
/** The height of the strip of errors below a server's row. */
const STRIP = 5;
const NAME_MAXIMUM = 32;
/** The least and the greatest distance between two rows. */
const [PITCH_MINIMUM, PITCH_MAXIMUM] = [15, 40];
const PITCH = 26;
/** A bar with more than this share of its row's height has room for a label. */
const TALL = 0.7;
/** A row with more bars in view has no labels beside them. */
const BESIDE_MAXIMUM = 40;

/**
 * Each style's colour, its share of a row's height, and the colour of its label.
 * @type {Record<string, [colour: string, share: number, ink?: string]>}
 */
const LOOKS = {
  unknown: ['ink-muted', 0], follower: ['lifeline', 0.16], learner: ['learner', 0.2], leaderless: ['lifeline', 0.45], candidate: ['candidate', 0.8],
  leader: ['leader', 0.86, 'ink-on-leader'], down: ['surface', 0.8], possiblyDown: ['ink-muted', 0.8],
  removed: ['surface-hover', 0.8], silent: ['impaired', 0.8], paused: ['impaired', 0.8], outage: ['outage', 0.8, 'ink-on-mark'],
  possibleOutage: ['outage', 0.8], unreachable: ['pale-fault', 0.8], cutOff: ['pale-fault', 0.8],
  failing: ['impaired', 0.8], problem: ['impaired', 0.8], read: ['selected', 0.8], write: ['border', 0.8],
  healthy: ['healthy', 0.8], degraded: ['fault', 0.8, 'ink-on-colour'], stopped: ['outage', 0.8, 'ink-on-mark'],
};
/** The styles of periods about which little is known. */
const UNKNOWN = ['unknown', 'possiblyDown', 'possibleOutage'];
/** The styles whose colours are pale already. */
const PALE = ['silent', 'failing', 'paused', 'problem', 'unreachable', 'cutOff'];
/** @type {Record<string, Outline|undefined>} */
const OUTLINES = {
  candidate: { pattern: 'solid', colour: 'leader' }, down: { pattern: 'dashed', colour: 'fault' },
  unreachable: { pattern: 'solid', colour: 'fault' }, cutOff: { pattern: 'solid', colour: 'fault' },
};
const DASHES = { solid: [], dotted: [1, 2], dashed: [4, 3] };
const PIN_COLOURS = new Map([['crash', 'warn'], ['membership', 'accent']]);

/**
 * A guess is pale with a dark, dashed outline, and what is unknown is dotted. `narrowColour` fills a bar that has no room for its outline.
 * @param {{style: string, isGuess?: boolean}} bar
 * @param {number} rowHeight
 * @returns {{colour: string, narrowColour: string, opacity: number, height: number, outline: Outline|null}}
 */
export function barLook({ style, isGuess }, rowHeight) {
  const [colour, share] = LOOKS[style];
  const narrowColour = style === 'candidate' ? 'lifeline' : OUTLINES[style]?.colour || colour;
  if (UNKNOWN.includes(style)) return { colour, narrowColour, opacity: 0, height: share * rowHeight, outline: { pattern: 'dotted', colour } };
  if (!isGuess) return { colour, narrowColour, opacity: 1, height: Math.max(share * rowHeight, 1), outline: OUTLINES[style] || null };
  return { colour, narrowColour, opacity: PALE.includes(style) ? 1 : 0.3, height: Math.max(share, 0.42) * rowHeight, outline: { pattern: 'dashed', colour: 'ink' } };
}

/** Where the timeline's rows are, and how values become pixels. */
export class TimelineLayout {
  /**
   * @param {import('./timeline-scale.js').TimelineScale} scale
   * @param {Row[]} rows
   * @param {number} width
   * @param {{height: number, isChosen: boolean}} room The rows grow to fill it only if the reader chose it.
   */
  constructor(scale, rows, width, room) {
    this.scale = scale;
    this.rows = rows;
    this.width = width;
    const pitch = clamp(Math.floor((room.height - TOP - AXIS) / Math.max(rows.length, 1)), PITCH_MINIMUM, room.isChosen ? PITCH_MAXIMUM : PITCH);
    this.hasStrips = pitch >= PITCH_MINIMUM + STRIP && rows.some((row) => row.rates.length > 0);
    this.rowHeight = Math.min(pitch - (this.hasStrips ? STRIP : 0), pitch > PITCH ? pitch - STRIP : 20);
    this.left = clamp(20 + 6.6 * Math.max(0, ...rows.map((row) => Math.min(row.name.length, NAME_MAXIMUM))), 44, Math.max(width / 4, 70));
    /** The top of each row, and last the bottom of all. */
    this.tops = [TOP];
    /** @type {{x: number, point: number}[]} Where the numbers are, each with its row of the scene. */
    this.points = [];
    for (let i = 0; i < rows.length; i++) this.tops.push(this.bottom + pitch);
  }

  get bottom() {
    return this.tops[this.tops.length - 1];
  }

  get height() {
    return this.bottom + AXIS;
  }

  /** How much of the axis one pixel covers. */
  get perPixel() {
    return this.scale.span / (this.width - this.left);
  }

  /** @param {number} value */
  x(value) {
    return this.left + (value - this.scale.start) / this.perPixel;
  }

  /** @param {number} x */
  value(x) {
    return this.scale.start + (clamp(x, this.left, this.width) - this.left) * this.perPixel;
  }

  /** @param {number} row */
  centre(row) {
    return this.tops[row] + this.rowHeight / 2;
  }

  /**
   * The row of the scene whose number is drawn at a place; -1 if there is none.
   * @param {number} x
   * @param {number} y
   */
  pointAt(x, y) {
    return this.points.find((one) => y < TOP && Math.abs(one.x - x) <= 8)?.point ?? -1;
  }

  /**
   * What is drawn at a point, in words, with its step.
   * @param {number} x
   * @param {number} y
   * @returns {{title: string, step: number, at?: number}|undefined}
   */
  find(x, y) {
    const number = this.rows.findIndex((_, i) => y >= this.tops[i] && y < this.tops[i + 1]);
    const mark = y < TOP && this.scale.userMarks.find(([from, to]) => this.x(from) - 6 <= x && x <= this.x(to) + 6);
    if (mark) return { title: mark[2], step: -1 };
    if (number < 0 || x < this.left) return undefined;
    const [row, value, slack] = [this.rows[number], this.value(x), 3 * this.perPixel];
    if (y > this.tops[number] + this.rowHeight) {
      const rate = row.rates.find(([from, to]) => from - slack <= value && value <= to + slack);
      return rate && { title: `${row.name} logged warnings and errors: ${rate[2]}, slow operations: ${rate[3]}`, step: -1 };
    }
    const near = row.bars.filter((bar) => bar.from - slack <= value && value <= bar.to + slack);
    // A bar that is too narrow to point at wins over its wide neighbours.
    const bar = near.find((one) => one.to - one.from < slack && LOOKS[one.style][1] > TALL) || near.find((one) => one.from <= value && value <= one.to);
    return row.pins.find((pin) => Math.abs(pin.at - value) <= slack) || bar || near[0];
  }
}

/** Paints the timeline once. */
export class TimelinePainter {
  /**
   * @param {CanvasRenderingContext2D} context
   * @param {TimelineLayout} layout
   */
  constructor(context, layout) {
    this.context = context;
    this.layout = layout;
    this.scale = layout.scale;
    this.run = layout.scale.run;
    this.style = getComputedStyle(context.canvas);
    /** @type {Map<string, string>} */
    this.colours = new Map();
    /** @type {Map<Row, {x: number, end: number}[]>} The parts of each row in which a test has cut its server off. */
    this.cutOff = new Map();
  }

  /** @param {Marks} marks */
  paint(marks) {
    const { context, layout } = this;
    context.font = `11px ${this.style.fontFamily}`;
    context.textBaseline = 'middle';
    context.textAlign = 'right';
    layout.rows.forEach((row, i) => this.text(clipped(row.name, Math.floor((layout.left - 14) / 6)), layout.left - 8, layout.centre(i), 'ink'));
    if (this.scale.spansDays) this.text(this.run.zone.date(this.scale.start).slice(-5), layout.left - 8, layout.bottom + 9, 'ink-muted');
    context.beginPath();
    context.rect(layout.left, 0, layout.width - layout.left, layout.height);
    context.clip();
    context.textAlign = 'left';
    this.cuts();
    this.outages();
    this.partitions();
    this.axis();
    this.userMarks();
    layout.rows.forEach((row, i) => this.row(row, layout.centre(i)));
    if (layout.hasStrips) this.strips();
    this.findings();
    this.marks(marks);
  }

  /** @param {string} name */
  colour(name) {
    const colour = this.colours.get(name) || this.style.getPropertyValue(`--${name}`);
    this.colours.set(name, colour);
    return colour;
  }

  /** @param {number} step */
  x(step) {
    return this.layout.x(this.scale.values[clamp(step, 0, this.run.count - 1)]);
  }

  /** @type {(x: number, y: number, width: number, height: number, colour: string) => void} */
  box(x, y, width, height, colour) {
    if (x > this.layout.width || x + width < 0) return;
    this.context.fillStyle = this.colour(colour);
    this.context.fillRect(Math.max(x, 0), y, Math.min(x + width, this.layout.width) - Math.max(x, 0), height);
  }

  /** @type {(text: string, x: number, y: number, colour: string) => void} */
  text(text, x, y, colour) {
    this.context.fillStyle = this.colour(colour);
    this.context.fillText(text, x, y + 0.5);
  }

  /** @type {(bar: import('./timeline-rows.js').Bar, x: number, y: number, width: number) => void} */
  bar(bar, x, y, width) {
    const { context } = this;
    const { colour, narrowColour, opacity, height, outline } = barLook(bar, this.layout.rowHeight);
    if (narrowColour !== colour && width <= 3) return this.box(x, y - height / 2, width, height, narrowColour);
    context.globalAlpha = opacity;
    this.box(x, y - height / 2, width, height, colour);
    context.globalAlpha = 1;
    if (!outline) return;
    const [left, top] = [Math.round(x) + 0.5, Math.round(y - height / 2) + 0.5];
    context.strokeStyle = this.colour(outline.colour);
    context.setLineDash(DASHES[outline.pattern]);
    context.stroke(new Path2D(`M${left} ${top}h${Math.max(Math.round(width) - 1, 1)}${height > 0 ? `v${Math.round(height) - 1}H${left}z` : ''}`));
    context.setLineDash([]);
  }

  axis() {
    const { layout } = this;
    for (const { value, label } of this.scale.ticks((layout.width - layout.left) / 100)) {
      const x = Math.round(layout.x(value));
      this.box(x, TOP - 2, 1, layout.height - TOP, 'border');
      if (x + 6 * label.length + 4 < layout.width) this.text(label, x + 4, layout.bottom + 9, 'ink-muted');
    }
  }

  /**
   * @param {Row} row
   * @param {number} y
   */
  row(row, y) {
    const { layout } = this;
    const bars = row.bars.filter((bar) => bar.to >= this.scale.start && bar.from <= this.scale.start + this.scale.span);
    // Narrow bars come last, so that their neighbours do not cover them.
    const isNarrow = (/** @type {import('./timeline-rows.js').Bar} */ bar) => bar.to - bar.from < 2 * layout.perPixel && LOOKS[bar.style][1] > TALL;
    /** @type {number[][]} The parts of the row that a label must not cover. */
    const taken = row.pins.map((pin) => [layout.x(pin.at) - 1, layout.x(pin.at) + 1]);
    /** @type {{labels: string[], x: number, end: number, isThin: boolean}[]} */
    const unlabelled = [];
    for (const bar of [...bars.filter((one) => !isNarrow(one)), ...bars.filter(isNarrow)]) {
      const [, share, ink = 'ink'] = LOOKS[bar.style];
      const [x, end] = [Math.max(layout.x(bar.from), layout.left), Math.min(layout.x(bar.to), layout.width)];
      const width = Math.max(end - x, isNarrow(bar) ? 3 : 1);
      this.bar(bar, Math.min(x, layout.width - width), y, width);
      const label = share > TALL && end - x > 12 && bar.labels.find((text) => this.context.measureText(text).width + 8 < end - x);
      if (label) this.text(label, x + 4, y, bar.isGuess || UNKNOWN.includes(bar.style) ? 'ink' : ink);
      else if (bars.length <= BESIDE_MAXIMUM && !['leader', 'candidate', 'read', 'write'].includes(bar.style)) unlabelled.push({ labels: bar.labels, x, end: x + width, isThin: share <= TALL });
      if (share > TALL) taken.push([x, x + width]);
    }
    for (const pin of row.pins) this.box(layout.x(pin.at) - 1, y - layout.rowHeight / 2, 2, layout.rowHeight, PIN_COLOURS.get(pin.kind) || 'ink');
    this.labelCampaigns(bars, y);
    for (const part of this.cutOff.get(row) || []) this.labelBeside({ ...part, labels: ['cut off'], isThin: true }, y, taken, ['pale-fault', 'warn']);
    const written = new Set();
    for (const bar of unlabelled.sort((a, b) => Number(a.isThin) - Number(b.isThin) || (b.end - b.x) - (a.end - a.x))) {
      if (!(bar.isThin && written.has(bar.labels[0])) && this.labelBeside(bar, y, taken)) written.add(bar.labels[0]);
    }
  }

  /**
   * Labels each series of candidacies that are too short for labels of their own.
   * @param {import('./timeline-rows.js').Bar[]} bars
   * @param {number} y
   */
  labelCampaigns(bars, y) {
    const { layout } = this;
    const fits = (/** @type {string} */ text, /** @type {number} */ from, /** @type {number} */ to) => this.context.measureText(text).width + 8 < layout.x(to) - layout.x(from);
    let [from, to, isLabelled] = [NaN, NaN, false];
    for (const bar of bars.filter(({ style, isGuess }) => style === 'candidate' && !isGuess)) {
      const start = Math.max(bar.from, this.scale.start);
      if (!(start - to < layout.perPixel)) [from, isLabelled] = [start, false];
      to = bar.to;
      if (bar.labels.some((text) => fits(text, start, to))) isLabelled = true;
      if (isLabelled || !fits('candidate', from, to)) continue;
      // The outlines between the candidacies would cross the word.
      this.box(layout.x(from) + 2, y - 5, this.context.measureText('candidate').width + 4, 10, 'candidate');
      this.text('candidate', layout.x(from) + 4, y, 'ink');
      isLabelled = true;
    }
  }

  /**
   * Writes the longest label that has room: on a thin bar, or else after or before its bar. Returns whether one had.
   * @param {{labels: string[], x: number, end: number, isThin: boolean}} bar
   * @param {number} y
   * @param {number[][]} taken
   * @param {string[]} [colours] Of the ground and of the text.
   */
  labelBeside({ labels, x, end, isThin }, y, taken, colours = ['surface', isThin ? 'ink-muted' : 'ink']) {
    const [ground, ink] = colours;
    const { layout } = this;
    for (const label of labels) {
      const width = this.context.measureText(label).width + 8;
      const places = !isThin ? [end + 1, x - width - 1] : end - x > width + 32 ? [x + 16, (x + end - width) / 2] : [];
      const left = places.find((one) => one >= layout.left && one + width <= layout.width && taken.every(([from, to]) => one + width <= from || one >= to));
      if (left === undefined) continue;
      taken.push([left, left + width]);
      this.box(left, y - 6, width, 12, ground);
      this.text(label, left + 4, y, ink);
      return true;
    }
    return false;
  }

  /** Draws the user's marks across all rows, with their labels above. */
  userMarks() {
    const { context, layout } = this;
    const marks = this.scale.userMarks.map(([from, to, label]) => ({ x: layout.x(from), end: layout.x(to), label })).filter(({ x, end }) => end >= layout.left && x <= layout.width);
    let free = layout.left;
    marks.forEach(({ x, end, label }, i) => {
      context.globalAlpha = 0.1;
      this.box(x, 2, end - x, layout.bottom - 2, 'user-mark');
      context.globalAlpha = 1;
      for (const edge of [x, end]) this.box(Math.round(edge), 2, 1, layout.bottom - 2, 'user-mark');
      const [start, width] = [Math.max(x, layout.left) + 4, context.measureText(label).width];
      const [after, before] = [(marks[i + 1]?.x ?? layout.width) - start - 4, x - free - 8];
      const isAfter = after >= Math.min(width, before);
      const room = isAfter ? after : before;
      const text = width <= room ? label : room > 30 ? clipped(label, Math.floor((label.length * room) / width) - 1) : '';
      const length = context.measureText(text).width;
      this.text(text, isAfter ? start : x - 4 - length, 9, 'user-mark');
      free = isAfter ? start + length : x;
    });
  }

  /** Draws each server's rate of errors, with slow operations on top; all strips have one scale. */
  strips() {
    const { layout } = this;
    const busiest = layout.rows.flatMap((row) => row.rates).reduce((most, [, , errors, slow]) => Math.max(most, errors + slow), FULL_MINIMUM);
    layout.rows.forEach((row, i) => {
      for (const [from, to, errors, slow] of row.rates) {
        const [x, width] = [layout.x(from), Math.max((to - from) / layout.perPixel - 0.5, 1)];
        const unit = (1 + (STRIP - 2) * Math.sqrt((errors + slow) / busiest)) / (errors + slow);
        const base = layout.tops[i] + layout.rowHeight + STRIP - 2;
        this.box(x, base - unit * errors, width, unit * errors, 'fault');
        this.box(x, base - unit * (errors + slow), width, unit * slow, 'accent');
      }
    });
  }

  /** Shades the periods in which there certainly was no leader. */
  outages() {
    const { layout } = this;
    this.context.globalAlpha = 0.16;
    for (const { from, to, style, isGuess } of layout.rows.flatMap((row) => row.bars)) {
      if (style === 'outage' && !isGuess) this.box(layout.x(from), TOP - 2, Math.max((to - from) / layout.perPixel, 1), layout.bottom - TOP + 2, 'fault');
    }
    this.context.globalAlpha = 1;
  }

  /** Shades the rows of the servers that a test has cut off, whose roles stay, and puts a wall below them. */
  partitions() {
    const { layout, run } = this;
    const rows = new Map(layout.rows.map((row, i) => [row.name, i]));
    run.data.networks.forEach(({ step, cutOff }, i, all) => {
      const x = this.x(step - 1);
      const width = (i + 1 < all.length ? this.x(all[i + 1].step - 1) : layout.x(this.scale.maximum)) - x;
      const shaded = cutOff.flatMap((lane) => rows.get(run.lanes[lane].name) ?? []);
      for (const row of shaded) {
        const top = layout.tops[row] - (layout.tops[row + 1] - layout.tops[row] - layout.rowHeight) / 2;
        const height = layout.tops[row + 1] - layout.tops[row];
        this.box(x, top, width, height, 'pale-fault');
        const parts = this.cutOff.get(layout.rows[row]) || [];
        if (width > 0 && parts.length < BESIDE_MAXIMUM) this.cutOff.set(layout.rows[row], [...parts, { x: Math.max(x, layout.left), end: Math.min(x + width, layout.width) }]);
        if (!shaded.includes(row + 1)) this.box(x, top + height - 2, width, 3, 'fault');
      }
    });
  }

  /** Marks the periods whose events the page does not hold. */
  cuts() {
    const { layout } = this;
    for (const { step } of this.run.data.cuts) {
      const x = step === 0 ? layout.x(this.scale.minimum) : this.x(step - 1);
      const width = this.x(step) - x;
      if (width <= 0) continue;
      this.box(x, 2, width, layout.bottom - 2, 'surface-hover');
      if (width > 90) this.text('events omitted', x + width / 2 - 36, TOP - 9, 'ink-muted');
    }
  }

  /** Draws a small flag for every finding of the group. */
  findings() {
    for (const finding of this.run.trace.findings) {
      if (finding.run === this.run.index) this.box(this.x(finding.step) - 1.5, TOP - 8, 3, 6, finding.severity === 'violation' ? 'bad' : 'warn');
    }
  }

  /**
   * Draws the numbers of the turning points or of the current finding; numbers that would overlap move aside.
   * @param {Marks} marks
   */
  marks(marks) {
    const { context, layout, run } = this;
    const pins = marks.map((mark) => ({ mark, x: this.x(mark.step), shifted: 0 }))
      .filter(({ x }) => x >= layout.left && x <= layout.width).sort((a, b) => a.x - b.x);
    pins.reduce((least, pin) => (pin.shifted = Math.max(pin.x, least)) + 17, layout.left + 8);
    pins.reduceRight((most, pin) => (pin.shifted = Math.min(pin.shifted, most)) - 17, layout.width - 9);
    context.textAlign = 'center';
    context.font = `bold 11px ${this.style.fontFamily}`;
    for (const { mark, x, shifted } of pins) {
      const row = layout.rows.findIndex((one) => one.name === run.lanes[mark.lane]?.name);
      context.fillStyle = context.strokeStyle = this.colour(`mark-${mark.part}`);
      context.beginPath();
      context.moveTo(shifted, 10);
      context.lineTo(x, TOP);
      context.lineTo(x, layout.centre(row < 0 ? layout.rows.length - 1 : row));
      context.stroke();
      context.beginPath();
      context.arc(shifted, 8.5, 8, 0, 2 * Math.PI);
      context.fill();
      this.text(String(mark.number), shifted, 8.5, mark.part === 'fault' ? 'ink-on-colour' : 'ink-on-mark');
      layout.points.push({ x: shifted, point: mark.point });
    }
  }
}
