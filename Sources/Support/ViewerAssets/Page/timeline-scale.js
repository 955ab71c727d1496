import { DAY, duration, grouped } from './format.js';
import { clamp } from './sorted.js';

const SECOND = 1e6;
/** The least room on each side of an incident. */
const MARGIN_MINIMUM = 20 * SECOND;
const TIME_INTERVALS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 10800, 21600, 43200]
  .map((seconds) => Math.round(seconds * SECOND));

/**
 * Each step's time on the group's common clock.
 * @param {import('./run.js').Run} run
 */
function commonTimes(run) {
  const times = [...run.steps.time];
  for (const [step, time] of run.data.strays) times[step] = time;
  return times.map((time, step) => (time === null ? null : time + run.lanes[run.steps.lane[step]].shift));
}

/**
 * Whether an event's timestamp is earlier than that of its cause, by enough to be visible in the whole run.
 * @param {import('./run.js').Run} run
 * @param {(number|null)[]} times
 */
function hasSkew(run, times) {
  let [first, last] = [Infinity, -Infinity];
  for (const time of times) if (time !== null) [first, last] = [Math.min(first, time), Math.max(last, time)];
  return run.data.dependencies.some(([step, cause]) => {
    const [later, earlier] = [times[step], times[cause]];
    return later !== null && earlier !== null && earlier - later > (last - first) / 100;
  });
}

/** The timeline's axis, in timestamps or in events, and the part of it that is in view. */
export class TimelineScale {
  /**
   * @param {import('./run.js').Run} run
   * @param {boolean|null} wantsTime By default, the axis uses timestamps unless they contradict the order of events.
   */
  constructor(run, wantsTime) {
    const times = commonTimes(run);
    const firstTime = times.find((time) => time !== null) || 0;
    this.run = run;
    this.hasTime = times.some((time) => time !== null && time !== firstTime);
    this.isSkewed = hasSkew(run, times);
    this.isTime = this.hasTime && (wantsTime === null ? !this.isSkewed : wantsTime);
    /** The place of each step on the axis. Omitted events take room too. */
    this.values = new Float64Array(run.count);
    const cuts = new Map(run.data.cuts.map((cut) => [cut.step, cut.count]));
    let value = this.isTime ? firstTime : 0;
    this.minimum = this.maximum = this.isTime ? firstTime : 1;
    for (let step = 0; step < run.count; step++) {
      const time = times[step];
      if (run.isBehavior) value = run.number(step);
      else if (!this.isTime) value += 1 + (cuts.get(step) || 0);
      else if (time !== null) value = time;
      this.values[step] = value;
      this.minimum = Math.min(this.minimum, value);
      this.maximum = Math.max(this.maximum, value);
    }
    if (this.isTime && run.data.timeline) {
      this.minimum = Math.min(this.minimum, run.data.timeline.from);
      this.maximum = Math.max(this.maximum, run.data.timeline.to);
    }
    /** The user's marks that are on the axis. */
    this.userMarks = this.isTime ? run.data.userMarks.filter(([from, to]) => to >= this.minimum && from <= this.maximum) : [];
    /** The first and the last value of the run. */
    this.bounds = [this.minimum, this.maximum];
    const padding = Math.max((this.maximum - this.minimum) * 0.015, 0.5);
    this.minimum -= padding;
    this.maximum += padding;
    this.start = this.minimum;
    this.span = this.maximum - this.minimum;
  }

  /** What a reader must know before comparing two lanes. */
  get caption() {
    if (!this.isTime) {
      return this.isSkewed ? 'The axis counts events, because the clocks differ. Bars may overlap where no message orders two servers’ events.' : '';
    }
    const { servers, lanes, data } = this.run;
    const shifts = lanes.some((lane) => lane.shift !== 0) ? ', shifted as far as messages show that the clocks differ' : '';
    const strays = data.strays.length > 0 ? ` The timestamp of ${this.run.location(data.strays[0][0])} contradicts its neighbours, and is ignored.` : '';
    return (servers.length > 1 ? `Each lane uses its server’s own clock${shifts}.` : '') + strays;
  }

  get isZoomed() {
    return this.span < this.maximum - this.minimum;
  }

  get spansDays() {
    return this.isTime && this.run.zone.date(this.bounds[0]) !== this.run.zone.date(this.bounds[1]);
  }

  /** The beginning and the end of the run in a few characters. */
  get ends() {
    if (!this.isTime) return this.bounds.map((value) => grouped(value));
    return this.bounds.map((time) => (!this.spansDays ? this.run.zone.clock(time).slice(0, 8) : `${this.run.zone.date(time).slice(-5)} ${this.run.zone.clock(time).slice(0, 5)}`));
  }

  /**
   * The part of the axis that shows a period with its surroundings; all of it if there is no period, or if the part would be most of it.
   * @param {number[]} period
   */
  around([from, to]) {
    const [first, last] = this.bounds;
    const margin = Math.max((to - from) * 0.15, MARGIN_MINIMUM);
    const [start, end] = [Math.max(from - margin, first), Math.min(to + margin, last)];
    const padding = (end - start) * 0.015;
    return start < end && end - start < (last - first) / 2 ? [start - padding, end + padding] : [this.minimum, this.maximum];
  }

  /** @param {number[]} range */
  isPart([from, to]) {
    return to - from < this.maximum - this.minimum;
  }

  /**
   * Pans if a value is out of view.
   * @param {number} value
   */
  reveal(value) {
    if (value < this.start || value > this.start + this.span) this.moveTo(value - this.span / 2);
  }

  /** @param {number} value */
  label(value) {
    return this.isTime ? this.moment(value) : `${this.run.unit} ${grouped(Math.round(value))}`;
  }

  /** @param {number[]} range */
  describe(range) {
    return this.isTime ? this.describeTimes(range) : `${this.run.unit}s ${grouped(Math.ceil(range[0]))} to ${grouped(Math.floor(range[1]))}`;
  }

  /** @param {number[]} period */
  describeTimes([from, to]) {
    return from === to ? this.moment(from) : `${this.moment(from)} to ${this.moment(to)} (${duration(to - from)})`;
  }

  /**
   * A time of day, with its date if the run has several.
   * @param {number} time
   */
  moment(time) {
    const { zone } = this.run;
    const date = !this.isTime || this.bounds.some((bound) => zone.date(bound) !== zone.date(time)) ? zone.date(time) : '';
    return `${date && `${date} `}${zone.clock(time)}`;
  }

  /**
   * The step that is nearest to a value.
   * @param {number} value
   * @param {Iterable<number>} [steps] By default all.
   */
  nearest(value, steps = this.values.keys()) {
    let [best, least] = [0, Infinity];
    for (const step of steps) {
      if (Math.abs(this.values[step] - value) < least) [best, least] = [step, Math.abs(this.values[step] - value)];
    }
    return best;
  }

  /**
   * Shows a part of the axis.
   * @param {number[]} range
   * @param {number} [margin] The room on each side, as a share of the range.
   */
  fit([from, to], margin = 0) {
    const whole = this.maximum - this.minimum;
    this.span = clamp((to - from) * (1 + 2 * margin), Math.min(this.isTime ? 2000 : 8, whole), whole);
    this.moveTo((from + to - this.span) / 2);
  }

  /**
   * @param {number} factor
   * @param {number} fixed The value that stays in its place.
   */
  zoom(factor, fixed) {
    const whole = this.maximum - this.minimum;
    const span = clamp(this.span / factor, Math.min(this.isTime ? 2000 : 8, whole), whole);
    const start = fixed - ((fixed - this.start) * span) / this.span;
    this.span = span;
    this.moveTo(start);
  }

  /** @param {number} start */
  moveTo(start) {
    this.start = clamp(start, this.minimum, this.maximum - this.span);
  }

  /**
   * Round values in view, with their labels.
   * @param {number} count The most that fit.
   */
  ticks(count) {
    const least = this.span / Math.max(count, 1);
    /** @type {(unit: number) => number} */
    const round = (unit) => {
      const power = unit * 10 ** Math.max(Math.floor(Math.log10(least / unit)), 0);
      return power * ([1, 2, 5].find((factor) => factor * power >= least) || 10);
    };
    const interval = this.isTime ? TIME_INTERVALS.find((one) => one >= least) || round(DAY) : round(1);
    const ticks = [];
    const { zone } = this.run;
    const offset = this.isTime ? zone.offset(this.start) : 0;
    for (let value = Math.ceil((this.start + offset) / interval) * interval - offset; value <= this.start + this.span; value += interval) {
      const date = this.isTime && (value + zone.offset(value)) % DAY === 0 && zone.date(value);
      const time = date || (interval >= DAY && !zone.isKnown ? `day ${value / DAY + 1}` : zone.clock(value).slice(0, interval < SECOND ? 12 : interval < 60 * SECOND ? 8 : 5));
      ticks.push({ value, label: this.isTime ? time : grouped(value) });
    }
    return ticks;
  }
}
