import { DAY, clock, duration, grouped } from './format.js';
import { clamp } from './sorted.js';

const SECOND = 1e6;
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
   * @private
   * @param {number} time
   */
  moment(time) {
    const { dates, timeline } = this.run.data;
    const date = timeline && Math.floor(timeline.from / DAY) !== Math.floor(timeline.to / DAY) && dates[Math.floor(time / DAY)];
    return `${date ? `${date.split(' ')[0]} ` : ''}${clock(time)}`;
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
    for (let value = Math.ceil(this.start / interval) * interval; value <= this.start + this.span; value += interval) {
      const date = value % DAY === 0 && this.run.data.dates[value / DAY];
      const time = date || (interval >= DAY ? `day ${value / DAY + 1}` : clock(value).slice(0, interval < SECOND ? 12 : 8));
      ticks.push({ value, label: this.isTime ? time : grouped(value) });
    }
    return ticks;
  }
}
