import { Run } from './run.js';
import { clamp, neighbour, range, rank } from './sorted.js';

/** @typedef {'story'|'all'|'past'} Scope */

/** What the reader has chosen: the group, the finding, the step, the filters and the search. */
export class ViewState {
  /**
   * @param {import('./data.js').TraceData} trace
   * @param {() => void} onChange
   */
  constructor(trace, onChange) {
    this.trace = trace;
    this.onChange = onChange;
    this.findingNumber = trace.findings.length > 0 ? 0 : -1;
    this.run = new Run(trace, this.openingGroup);
    this.step = 0;
    /** @type {Scope} */
    this.scope = 'story';
    /** The step whose past is shown. */
    this.anchor = 0;
    /** @type {Set<number>} */
    this.hiddenLanes = new Set();
    /** @type {Set<number>} */
    this.hiddenKinds = new Set();
    this.query = '';
    /** @type {number[]} The steps that the scope and the filters leave. */
    this.rows = [];
    /** @type {number[]} */
    this.lanes = [];
    /** @type {number[]} The steps that the search found among those that the filters leave. */
    this.matches = [];
    /** @type {Set<number>} */
    this.matchSet = new Set();
  }

  /** The group of the first finding, or else the one with most elections and faults. */
  get openingGroup() {
    const { findings, runs } = this.trace;
    if (findings.length > 0 && findings[0].run >= 0) return findings[0].run;
    return runs.reduce((best, run, i) => (run.outline.length > runs[best].outline.length ? i : best), 0);
  }

  /** @returns {import('./data.js').FindingData|undefined} */
  get finding() {
    return this.trace.findings[this.findingNumber];
  }

  /** The current finding, if it is in the current group. */
  get localFinding() {
    const { finding } = this;
    return finding && finding.run === this.run.index ? finding : undefined;
  }

  get marks() {
    return this.localFinding ? this.localFinding.marks : [];
  }

  get story() {
    return this.localFinding ? this.localFinding.story : this.run.data.outline;
  }

  /** @param {number} step */
  passesFilters(step) {
    return !this.hiddenLanes.has(this.run.steps.lane[step]) && !this.hiddenKinds.has(this.run.steps.kind[step]);
  }

  /** Recomputes the rows and the matches, and moves to the nearest row if the step has lost its own. */
  refresh() {
    const { run, scope } = this;
    const steps = scope === 'story' ? this.story : scope === 'past' ? run.past(this.anchor) : range(run.count);
    this.rows = steps.filter((step) => this.passesFilters(step));
    this.lanes = range(run.lanes.length).filter((lane) => !this.hiddenLanes.has(lane));
    if (this.rows.length > 0) this.step = this.rows[Math.max(rank(this.rows, this.step + 1) - 1, 0)];
    this.findMatches();
    this.onChange();
  }

  /**
   * Makes the first finding of a group, or a given one, current, with the group's opening step and scope.
   * @param {number} group
   * @param {number} [finding]
   */
  open(group, finding = this.trace.findings.findIndex((one) => one.run === group)) {
    if (group !== this.run.index) {
      this.run = new Run(this.trace, group);
      this.hiddenLanes.clear();
    }
    if (finding >= 0) this.findingNumber = finding;
    const { story, localFinding } = this;
    this.scope = localFinding || story.length > 1 ? 'story' : 'all';
    this.step = localFinding ? localFinding.step : this.scope === 'story' ? story[0] : 0;
  }

  /** @param {number} group */
  chooseGroup(group) {
    this.open(group);
    this.refresh();
  }

  /**
   * @param {number} number Wraps around.
   * @param {boolean} [keepsScope]
   */
  chooseFinding(number, keepsScope = true) {
    const { findings } = this.trace;
    if (findings.length === 0) return;
    const wasAll = keepsScope && this.scope === 'all';
    const chosen = (number + findings.length) % findings.length;
    this.open(findings[chosen].run < 0 ? this.run.index : findings[chosen].run, chosen);
    if (wasAll) this.scope = 'all';
    this.unhide(this.step);
    this.refresh();
  }

  /** @param {Scope} scope */
  chooseScope(scope) {
    this.scope = scope;
    this.anchor = this.step;
    this.refresh();
  }

  /**
   * @param {Set<number>} hidden `hiddenLanes` or `hiddenKinds`.
   * @param {number} member
   */
  toggle(hidden, member) {
    if (!hidden.delete(member)) hidden.add(member);
    this.refresh();
  }

  /**
   * Goes to a step, and widens the scope and the filters if they hide it.
   * @param {number} step
   */
  select(step) {
    this.step = step;
    if (this.rows[rank(this.rows, step)] === step) {
      this.onChange();
      return;
    }
    this.unhide(step);
    if (this.scope !== 'story' || !this.story.includes(step)) this.scope = 'all';
    this.refresh();
  }

  /**
   * @private
   * @param {number} step
   */
  unhide(step) {
    this.hiddenLanes.delete(this.run.steps.lane[step]);
    this.hiddenKinds.delete(this.run.steps.kind[step]);
  }

  /** @param {number} distance In rows. */
  move(distance) {
    if (this.rows.length > 0) this.select(this.rows[clamp(rank(this.rows, this.step) + distance, 0, this.rows.length - 1)]);
  }

  /**
   * Goes to the next or previous of some steps, and wraps around.
   * @param {number[]} steps
   * @param {number} direction
   */
  jump(steps, direction) {
    const next = neighbour(steps, this.step, direction);
    if (steps.length > 0) this.select(next === undefined ? steps[direction > 0 ? 0 : steps.length - 1] : next);
  }

  /** @param {string} query */
  search(query) {
    this.query = query;
    this.findMatches();
    this.onChange();
  }

  /**
   * Searches the sentences and the original lines, ignoring case; a query such as `n1.log:63` also finds that place.
   * @private
   */
  findMatches() {
    const { run } = this;
    const query = this.query.trim();
    const pattern = new RegExp(query.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'), 'i');
    const isPlace = /:\d+$/.test(query);
    this.matches = query === '' ? [] : range(run.count).filter((step) => this.passesFilters(step)
      && (pattern.test(run.sentence(step)) || pattern.test(run.line(step) || '') || (isPlace && run.location(step).endsWith(query))));
    this.matchSet = new Set(this.matches);
  }
}
