import { LogState } from './log-state.js';
import { Run } from './run.js';
import { clamp, neighbour, range, rank } from './sorted.js';
import { TimelineScale } from './timeline-scale.js';

/** The events of a row of the overview begin this long before its period, and end as long after it, in microseconds. */
const CONTEXT = 1e6;

/** @typedef {'story'|'all'|'past'} Scope */

/** What the reader has chosen: the page, the group, the finding, the step, the zoom, the filters and the search. */
export class ViewState {
  /**
   * @param {import('./data.js').TraceData} trace
   * @param {() => void} onChange
   */
  constructor(trace, onChange) {
    this.trace = trace;
    this.onChange = onChange;
    this.logs = new LogState(this);
    this.findingNumber = trace.findings.length > 0 ? 0 : -1;
    this.run = new Run(trace, this.openingGroup);
    this.isOverview = false;
    /** @type {boolean|null} The reader's choice of axis. */
    this.wantsTime = null;
    this.scale = new TimelineScale(this.run, null);
    /** @type {[number, number]|null} The part of the axis whose events are shown. */
    this.range = null;
    /** The key whose client operations are shown, as the number of its text; -1 for all. */
    this.key = -1;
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
    /** @type {number[]} The steps that the search found, by their lines or else by their sentences. */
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

  get hasOverview() {
    const { state, findings, runs } = this.trace;
    return (state !== undefined && findings.length > 0) || runs.some(({ overview }) => overview.leaders.length + overview.incidents.length > 0);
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
    return !this.hiddenLanes.has(this.run.steps.lane[step]) && !this.hiddenKinds.has(this.run.steps.kind[step]) && this.isInRange(step) && this.hasKey(step);
  }

  /**
   * @private
   * @param {number} step
   */
  isInRange(step) {
    return !this.range || (this.scale.values[step] >= this.range[0] && this.scale.values[step] <= this.range[1]);
  }

  /**
   * @private
   * @param {number} step
   */
  hasKey(step) {
    return this.key < 0 || this.run.keys[step] < 0 || this.run.keys[step] === this.key;
  }

  /** Recomputes the rows, and moves to the nearest row if the step has lost its own. */
  refresh() {
    const { run, scope } = this;
    const steps = scope === 'story' ? this.story : scope === 'past' ? run.past(this.anchor) : range(run.count);
    this.rows = steps.filter((step) => this.passesFilters(step));
    this.lanes = range(run.lanes.length).filter((lane) => !this.hiddenLanes.has(lane));
    if (this.rows.length > 0) this.step = this.rows[Math.max(rank(this.rows, this.step + 1) - 1, 0)];
    this.changed();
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
      this.key = -1;
      this.useAxis(this.wantsTime);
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
    this.isOverview = false;
    this.unhide(this.step);
    this.refresh();
  }

  /** @param {Scope} scope */
  chooseScope(scope) {
    this.scope = scope;
    this.anchor = this.step;
    this.isOverview = false;
    if (this.logs.size === 'full') this.logs.size = 'open';
    this.refresh();
  }

  /** @param {boolean} isOverview */
  choosePage(isOverview) {
    this.isOverview = isOverview && this.hasOverview;
    if (this.logs.size === 'full') this.logs.size = 'open';
    this.changed();
  }

  /** @param {number} key */
  chooseKey(key) {
    this.key = key;
    if (key >= 0 && this.scope === 'story' && !this.story.some((step) => this.run.keys[step] === key)) this.scope = 'all';
    this.refresh();
  }

  /** @param {boolean|null} wantsTime */
  useAxis(wantsTime) {
    this.wantsTime = wantsTime;
    this.scale = new TimelineScale(this.run, wantsTime);
    this.range = null;
  }

  switchAxis() {
    this.useAxis(!this.scale.isTime);
    this.refresh();
  }

  /**
   * Zooms to a part of the axis and shows all of its events; null ends the selection.
   * @param {[number, number]|null} selected
   */
  selectRange(selected) {
    this.range = selected && [Math.floor(selected[0]), Math.ceil(selected[1])];
    if (this.range) {
      this.scale.fit(this.range, 0.1);
      Object.assign(this, { scope: 'all', isOverview: false });
      if (!this.isInRange(this.step)) this.step = 0;
    }
    this.refresh();
  }

  /**
   * Shows the events of a row of the overview, at the first line that it cites.
   * @param {import('./data.js').EntryData} entry
   */
  showEntry({ period, step }) {
    if (period.length > 0 && this.scale.isTime) this.selectRange([period[0] - CONTEXT, period[1] + CONTEXT]);
    if (step >= 0) this.select(step);
    else if (this.rows.length === 0 && period.length > 0) this.select(this.scale.nearest(period[0]));
    else this.choosePage(false);
  }

  /**
   * @param {Set<number>} hidden One of the sets of hidden lanes, kinds, writers or levels.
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
    this.isOverview = false;
    if (this.rows[rank(this.rows, step)] === step) {
      this.changed();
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
    if (!this.isInRange(step)) this.range = null;
    if (!this.hasKey(step)) this.key = -1;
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

  /**
   * The overview has no other place for the matches, so a search there opens the log pane.
   * @param {string} query
   */
  search(query) {
    this.query = query;
    this.logs.showsOnlyMatches = true;
    if (this.isOverview && query.trim() !== '' && this.logs.size === 'closed') this.logs.size = 'open';
    this.changed();
  }

  /** Which match is the current one, from 1 or else 0, and how many there are. */
  get placeAmongMatches() {
    const { matches, current, search } = this.logs;
    if (search?.kind === 'sentence') return [this.matchSet.has(this.step) ? rank(this.matches, this.step) + 1 : 0, this.matches.length];
    const before = this.logs.matchesBefore(current);
    return [matches[before] === current ? before + 1 : 0, matches.length];
  }

  /**
   * Goes to the next or previous match, and wraps around. A line without an event is shown in the log pane.
   * @param {number} direction
   */
  nextMatch(direction) {
    const { logs } = this;
    const { matches, merged, current } = logs;
    if (!merged || matches.length === 0) {
      this.jump(this.matches, direction);
      return;
    }
    const before = logs.matchesBefore(current);
    const line = matches[(before + (direction < 0 ? matches.length - 1 : Number(matches[before] === current))) % matches.length];
    const step = this.isOverview ? -1 : merged.stepOfLine[line];
    if (step >= 0) this.select(step);
    else if (logs.size === 'closed') logs.size = 'open';
    logs.goTo(line);
    this.changed();
  }

  /** @param {Partial<Pick<LogState, 'size'|'collapses'|'showsOnlyMatches'|'matchesCase'>>} choices */
  chooseForLogs(choices) {
    Object.assign(this.logs, choices);
    this.changed();
  }

  /**
   * Opens the log pane at a line, and lifts the filters that hide it. The overview or the events stay visible.
   * @param {number} file An index into the trace's `files`.
   * @param {number} line From 1.
   * @param {number} [part] Which entry or state of the line, from 1.
   */
  showLine(file, line, part = 0) {
    if (!this.trace.files[file]) return;
    Object.assign(this.logs, { size: 'open', place: { file, line, part }, mustReveal: true, moves: this.logs.moves + 1 });
    this.changed();
  }

  /** Brings the log pane and the search up to date, and draws the page. */
  changed() {
    const { logs } = this;
    const { place, mustReveal } = logs;
    logs.follow();
    // A line that the reader asked for takes precedence over that of the step.
    if (mustReveal) logs.place = place;
    logs.prepare();
    if (logs.reveal()) {
      logs.mustReveal = true;
      this.refresh();
      return;
    }
    const earlier = logs.matches;
    logs.arrange();
    const { merged, matches, search } = logs;
    if (matches !== earlier || search?.kind === 'sentence') {
      const lines = new Set(matches);
      this.matches = merged && lines.size > 0 ? range(this.run.count).filter((step) => lines.has(merged.lineOfStep[step]))
        : (search?.steps || []).filter((step) => this.passesFilters(step));
      this.matchSet = new Set(this.matches);
    }
    this.onChange();
  }
}
