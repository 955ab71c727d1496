import { SYMBOLS } from './data.js';
import { clipped } from './format.js';
import { clamp } from './sorted.js';

export const LEFT = 98;
const TOP = 19;
const AXIS = 16;
const LANE_MAXIMUM = 24;

/** @param {import('./run.js').Run} run */
function laneHeight(run) {
  return clamp(Math.floor(60 / Math.max(run.lanes.length, 1)), run.lanes.length > 9 ? 5 : 12, 14);
}

/** @param {import('./run.js').Run} run */
export function timelineHeight(run) {
  return TOP + Math.min(run.lanes.length, LANE_MAXIMUM) * laneHeight(run) + AXIS;
}

/** Paints the timeline once. */
export class TimelinePainter {
  /**
   * @param {CanvasRenderingContext2D} context
   * @param {import('./timeline-scale.js').TimelineScale} scale
   * @param {number} width
   */
  constructor(context, scale, width) {
    this.context = context;
    this.scale = scale;
    this.run = scale.run;
    this.width = width;
    this.laneHeight = laneHeight(this.run);
    this.bottom = timelineHeight(this.run) - AXIS;
    this.style = getComputedStyle(context.canvas);
    /** @type {Map<string, string>} */
    this.colours = new Map();
  }

  /**
   * @param {import('./data.js').MarkData[]} marks
   */
  paint(marks) {
    const { context, run } = this;
    const lanes = run.lanes.slice(0, LANE_MAXIMUM);
    context.font = `11px ${this.style.fontFamily}`;
    context.textBaseline = 'middle';
    context.textAlign = 'right';
    if (this.laneHeight >= 12) lanes.forEach((lane, i) => this.text(clipped(lane.name, 13), LEFT - 8, this.centre(i), 'ink'));
    context.beginPath();
    context.rect(LEFT, 0, this.width - LEFT, this.bottom + AXIS);
    context.clip();
    context.textAlign = 'left';
    this.outages();
    this.axis();
    lanes.forEach((lane, i) => (lane.isServer ? this.bands(i) : this.activity(i)));
    this.faults();
    this.cuts();
    this.findings();
    this.marks(marks);
  }

  /** @param {string} name */
  colour(name) {
    const colour = this.colours.get(name) || this.style.getPropertyValue(`--${name}`);
    this.colours.set(name, colour);
    return colour;
  }

  /** @param {number} value */
  place(value) {
    return LEFT + ((value - this.scale.start) / this.scale.span) * (this.width - LEFT);
  }

  /** @param {number} step */
  x(step) {
    return this.place(this.scale.values[clamp(Math.ceil(step), 0, this.run.count - 1)]);
  }

  /** @param {number} lane */
  centre(lane) {
    return TOP + (lane + 0.5) * this.laneHeight;
  }

  /** @type {(x: number, y: number, width: number, height: number, colour: string) => void} */
  box(x, y, width, height, colour) {
    if (x > this.width || x + width < 0) return;
    this.context.fillStyle = this.colour(colour);
    this.context.fillRect(Math.max(x, 0), y, Math.min(x + width, this.width) - Math.max(x, 0), height);
  }

  /** @type {(text: string, x: number, y: number, colour: string) => void} */
  text(text, x, y, colour) {
    this.context.fillStyle = this.colour(colour);
    this.context.fillText(text, x, y + 0.5);
  }

  axis() {
    for (const { value, label } of this.scale.ticks((this.width - LEFT) / 100)) {
      const x = Math.round(this.place(value));
      this.box(x, TOP - 2, 1, this.bottom - TOP + AXIS, 'border');
      if (x + 6 * label.length + 4 < this.width) this.text(label, x + 4, this.bottom + 9, 'ink-muted');
    }
  }

  /** @param {number} lane */
  bands(lane) {
    const { bands, lastStep } = this.run.tracks[lane];
    const y = this.centre(lane);
    const starts = bands.map((band) => this.x(band.role === 'silent' ? band.after : band.start));
    const last = this.place(this.scale.maximum);
    const end = this.run.lanes[lane].isComplete ? last : this.x(lastStep) + 2;
    bands.forEach((band, i) => {
      const [x, next] = [starts[i], i + 1 < bands.length ? starts[i + 1] : last];
      const isAbsent = band.role === 'down' || band.role === 'removed';
      if (band.role === 'silent' && i > 0) this.band(bands[i - 1], x, y, next - x, true);
      else if (!isAbsent) {
        const shown = clamp(end, x, next);
        if (x <= end) this.band(band, x, y, Math.max(shown - x, 1), false);
        if (shown < next) this.band(band, shown, y, next - shown, true);
      }
      if (isAbsent || (band.role === 'silent' && (i === 0 || bands[i - 1].role !== 'leader'))) {
        for (let dot = Math.max(x, LEFT); dot < Math.min(next, this.width); dot += 5) this.box(dot, y - 0.5, 2, 1, 'ink-muted');
      }
    });
  }

  /**
   * @param {import('./run.js').Band} band
   * @param {number} x
   * @param {number} y
   * @param {number} width
   * @param {boolean} isFaded Whether the server's log has stopped, so that this is only its last known role.
   */
  band({ role, term }, x, y, width, isFaded) {
    const colour = role === 'pre-candidate' || role === 'campaigning' ? 'candidate' : role || 'unknown';
    const height = Math.min(colour === 'leader' ? 12 : colour === 'candidate' ? 9 : colour === 'unknown' ? 2 : 4, this.laneHeight - 1);
    this.context.globalAlpha = isFaded ? 0.28 : 1;
    this.box(x, y - height / 2, width, height, colour);
    this.context.globalAlpha = 1;
    const visible = Math.min(x + width, this.width) - Math.max(x, LEFT);
    if (role !== 'leader' || term === null || height < 11) return;
    const labels = isFaded ? [`last seen as leader, term ${term}`, `no events; term ${term}`] : [`leader, term ${term}`, `term ${term}`, `${term}`];
    const label = labels.find((text) => text.length * 6 + 8 < visible);
    if (label) this.text(label, Math.max(x, LEFT) + 5, y, isFaded ? 'ink' : 'ink-on-colour');
  }

  /**
   * Draws a tick wherever a client lane has an event.
   * @param {number} lane
   */
  activity(lane) {
    let last = NaN;
    for (const step of this.run.tracks[lane].from) {
      const x = Math.round(this.x(step));
      if (x !== last) this.box(x, this.centre(lane) - 4, 1, 8, 'ink-muted');
      last = x;
    }
  }

  /** Shades the periods without a known leader. */
  outages() {
    for (const [from, to] of this.run.data.outages) {
      const [x, width] = [this.x(from), Math.max(this.x(to) - this.x(from), 1)];
      this.context.globalAlpha = 0.16;
      this.box(x, TOP - 2, width, this.bottom - TOP + 2, 'bad');
      this.context.globalAlpha = 1;
      if (width > 90) this.text('no known leader', Math.max(x, LEFT) + 2, TOP - 9, 'ink-muted');
    }
  }

  faults() {
    const { steps } = this.run;
    for (const step of this.run.data.outline) {
      if (!['start', 'stop', 'crash'].includes(SYMBOLS[steps.symbol[step]]) || steps.lane[step] >= LANE_MAXIMUM) continue;
      const colour = SYMBOLS[steps.symbol[step]] === 'crash' ? 'bad' : 'ink';
      this.box(this.x(step) - 0.75, this.centre(steps.lane[step]) - this.laneHeight / 2 + 1, 1.5, this.laneHeight - 2, colour);
    }
  }

  cuts() {
    for (const { step } of this.run.data.cuts) {
      const x = step === 0 ? this.place(this.scale.minimum) : this.x(step - 1);
      const width = this.x(step) - x;
      if (width <= 0) continue;
      this.box(x, TOP - 2, width, this.bottom - TOP + 2, 'surface-hover');
      if (width > 60) this.text('omitted', x + width / 2 - 20, (TOP + this.bottom) / 2, 'ink-muted');
    }
  }

  /** Draws a small flag for every finding of the group. */
  findings() {
    for (const finding of this.run.trace.findings) {
      if (finding.run === this.run.index) this.box(this.x(finding.step) - 1.5, TOP - 8, 3, 6, finding.severity === 'violation' ? 'bad' : 'warn');
    }
  }

  /**
   * Draws the numbers of the current finding; numbers that would overlap move aside.
   * @param {import('./data.js').MarkData[]} marks
   */
  marks(marks) {
    const { context } = this;
    const pins = marks.filter((mark) => mark.number > 0).map((mark) => ({ mark, x: this.x(mark.step), shifted: 0 }))
      .filter(({ x }) => x >= LEFT && x <= this.width).sort((a, b) => a.x - b.x);
    pins.reduce((least, pin) => (pin.shifted = Math.max(pin.x, least)) + 17, LEFT + 8);
    pins.reduceRight((most, pin) => (pin.shifted = Math.min(pin.shifted, most)) - 17, this.width - 9);
    context.textAlign = 'center';
    context.font = `bold 11px ${this.style.fontFamily}`;
    for (const { mark, x, shifted } of pins) {
      context.fillStyle = context.strokeStyle = this.colour(`mark-${mark.part}`);
      context.beginPath();
      context.moveTo(shifted, 10);
      context.lineTo(x, TOP);
      context.lineTo(x, this.centre(Math.min(this.run.steps.lane[mark.step], LANE_MAXIMUM - 1)));
      context.stroke();
      context.beginPath();
      context.arc(shifted, 8.5, 8, 0, 2 * Math.PI);
      context.fill();
      this.text(String(mark.number), shifted, 8.5, 'ink-on-mark');
    }
  }
}
