import { BITS } from './data.js';
import { grouped, placeName } from './format.js';
import { partition } from './sorted.js';
import { Zone } from './zone.js';

/**
 * A stretch of a lane with one role, and for a leader one term, up to the next band.
 * @typedef {object} Band
 * @property {number} start A step, or a place between two steps if the band does not begin with an event.
 * @property {number} after The lane's latest step when the band begins.
 * @property {import('./data.js').Role|null} role
 * @property {import('./data.js').Certainty} certainty
 * @property {string|null} term The term of a leader, with ≥ if it is a lower bound.
 */

/**
 * A lane's states and logs from each of a list of steps on.
 * @typedef {{from: number[], states: number[], logs: number[], bands: Band[], lastStep: number}} Track
 */

/**
 * Whether an operation may take effect at any later time: it is not a read, and its outcome is unknown.
 * @param {import('./data.js').OperationData} operation
 */
export function staysOpen([, , , , outcome, isRead]) {
  return outcome === 'unknown' && !isRead;
}

/**
 * A role in words; a guess reads "probably".
 * @param {import('./data.js').Role|null} role
 * @param {import('./data.js').Certainty} certainty
 */
export function roleWords(role, certainty) {
  return role === null ? 'role unknown' : `${certainty === 'guess' ? 'probably ' : ''}${role}`;
}

/**
 * The CSS classes of a role's band and swatch.
 * @param {import('./data.js').Role|null} role
 * @param {import('./data.js').Certainty} certainty
 */
export function roleClasses(role, certainty) {
  return `${(role || 'unknown').replace(' ', '-')}${certainty ? ` is-${certainty}` : ''}`;
}

/** One Raft group of a trace, indexed for drawing. */
export class Run {
  /**
   * @param {import('./data.js').TraceData} trace The parsed `ViewerTrace.json`.
   * @param {number} [index] The group.
   */
  constructor(trace, index = 0) {
    this.trace = trace;
    this.index = index;
    this.data = trace.runs[index];
    this.zone = new Zone(this.data);
    this.steps = this.data.steps;
    this.lanes = this.data.lanes;
    /** The number of steps. Components take a step from 0 to `count - 1`, or -1 for the time before the first event. */
    this.count = this.steps.lane.length;
    /** Whether each step is a state that a model checker printed. */
    this.isBehavior = this.steps.number !== undefined;
    /** What the steps are counted as. */
    this.unit = this.isBehavior ? 'state' : 'event';
    this.hasTimes = this.steps.time.some((time) => time !== null);
    /** @type {Track[]} */
    this.tracks = this.lanes.map(() => ({ from: [], states: [], logs: [], bands: [], lastStep: -1 }));
    this.indexTracks();
    /** The key of each step's client operation, as the number of its text; -1 for other steps. */
    this.keys = new Int32Array(this.count).fill(-1);
    for (const operation of this.data.operations) {
      for (const step of [operation[0], operation[1]]) if (step >= 0) this.keys[step] = operation[7];
    }
  }

  /** @private */
  indexTracks() {
    const resumptions = [...this.data.resumptions].sort((a, b) => a[1] - b[1]);
    let next = 0;
    for (let step = 0; step <= this.count; step++) {
      const first = next;
      while (next < resumptions.length && resumptions[next][1] <= step) next++;
      // Several changes before one step share the space above it; in a behavior, the step itself makes them.
      resumptions.slice(first, next).forEach(([lane, , state, log], i, all) => (
        this.extend(this.tracks[lane], this.isBehavior ? step : step - 1 + (i + 1) / (all.length + 1), state, log)));
      if (step === this.count) break;
      const track = this.tracks[this.steps.lane[step]];
      track.lastStep = step;
      this.extend(track, step, this.steps.state[step], this.steps.log[step]);
    }
  }

  /**
   * @private
   * @param {Track} track
   * @param {number} start
   * @param {number} state
   * @param {number} log
   */
  extend(track, start, state, log) {
    track.from.push(start);
    track.states.push(state);
    track.logs.push(log);
    const [role, , , , , , , certainty] = this.data.states[state];
    const term = role === 'leader' ? this.term(this.data.states[state]) : null;
    const last = track.bands[track.bands.length - 1];
    if (!last || last.role !== role || last.term !== term || last.certainty !== certainty) track.bands.push({ start, after: track.lastStep, role, certainty, term });
  }

  /**
   * A state's term, with ≥ if it is a lower bound.
   * @param {import('./data.js').StateData} state
   */
  term([, number, , , , , bounds]) {
    return number === null ? null : `${bounds & BITS.term ? '≥' : ''}${number}`;
  }

  /** The numbers of the lanes that are servers. */
  get servers() {
    return this.lanes.flatMap((lane, number) => (lane.isServer ? [number] : []));
  }

  /**
   * What the trace has shown of a lane once a step has happened.
   * @param {number} lane
   * @param {number} step
   */
  at(lane, step) {
    const { from, states, logs } = this.tracks[lane];
    const place = partition(from.length, (i) => from[i] <= step) - 1;
    return { state: this.data.states[place < 0 ? 0 : states[place]], log: this.data.logs[place < 0 ? 0 : logs[place]] };
  }

  /**
   * The bits of `changed` for a lane's events after one step and up to another; null if it has no event there.
   * @param {number} lane
   * @param {number} since
   * @param {number} step
   */
  changes(lane, since, step) {
    let bits = /** @type {number|null} */ (null);
    for (let one = Math.max(Math.floor(since) + 1, 0); one <= step; one++) {
      if (this.steps.lane[one] === lane) bits = this.steps.changed[one] | (bits || 0);
    }
    return bits;
  }

  /**
   * The number by which the page refers to a step.
   * @param {number} step
   */
  number(step) {
    return this.steps.number?.[step] ?? step + 1;
  }

  /**
   * "step 3" or "state 3".
   * @param {number} step
   */
  name(step) {
    return `${this.isBehavior ? 'state' : 'step'} ${grouped(this.number(step))}`;
  }

  /** @param {number} step */
  sentence(step) {
    return this.trace.texts[this.steps.text[step]];
  }

  /** @param {number} step */
  time(step) {
    const time = this.steps.time[step];
    return time === null ? '' : this.zone.clock(time);
  }

  /** @param {number} step */
  date(step) {
    const time = this.steps.time[step];
    return time === null ? '' : `${this.zone.date(time)}${this.zone.isKnown && !this.zone.isLocal ? ' UTC' : ''}`;
  }

  /**
   * A step's `file:line`.
   * @param {number} step
   * @param {boolean} [isShort] Whether to leave out what the names of the files share.
   */
  location(step, isShort = false) {
    const { file, line, part } = this.steps;
    return placeName(this.trace, { file: file[step], line: line[step], part: part[step] }, isShort);
  }

  /**
   * Whether the page holds a step's own state, from a line with several.
   * @param {number} step
   */
  hasOwnState(step) {
    const { file, line, part } = this.steps;
    return part[step] > 0 && (this.trace.lines?.indexOf(file[step], line[step], part[step]) ?? -1) >= 0;
  }

  /**
   * A line of a step's file, or a state of its line; undefined if the page does not hold it.
   * @param {number} step
   * @param {number} [offset] The distance from the step's own line.
   * @returns {string|undefined}
   */
  line(step, offset = 0) {
    const [file, line, part] = [this.steps.file[step], this.steps.line[step], this.steps.part[step]];
    if (!this.hasOwnState(step)) return this.lineOf(file, line + offset, offset === 0 ? part : 0);
    return part + offset > 0 ? this.lineOf(file, line, part + offset) : undefined;
  }

  /**
   * A line of a file, or one of its states; undefined if the page does not hold it.
   * @param {number} file
   * @param {number} line
   * @param {number} [part]
   * @returns {string|undefined}
   */
  lineOf(file, line, part = 0) {
    const { lines } = this.trace;
    return lines?.text[lines.find(file, line, part)];
  }

  /**
   * The steps of other lanes that a step directly depends on.
   * @param {number} step
   */
  causes(step) {
    const links = this.data.dependencies;
    return links.slice(partition(links.length, (i) => links[i][0] < step), partition(links.length, (i) => links[i][0] <= step))
      .map((link) => link[1]);
  }

  /**
   * A step and all steps that it depends on, directly or not, in order.
   * @param {number} step
   */
  past(step) {
    const { lane } = this.steps;
    const links = this.data.dependencies;
    const frontier = this.lanes.map((_, number) => (number === lane[step] ? step : -1));
    const past = [];
    let link = links.length - 1;
    for (let earlier = step; earlier >= 0; earlier--) {
      if (earlier > frontier[lane[earlier]]) continue;
      past.push(earlier);
      for (; link >= 0 && links[link][0] >= earlier; link--) {
        const [later, cause] = links[link];
        if (later === earlier) frontier[lane[cause]] = Math.max(frontier[lane[cause]], cause);
      }
    }
    return past.reverse();
  }

  /** The marks of the first finding in this group. */
  get leadingMarks() {
    const finding = this.trace.findings.find((one) => one.run === this.index);
    return finding ? finding.marks : [];
  }
}
