import { LogState } from './log-state.js';
import { Run } from './run.js';
import { clamp, neighbour, range, rank } from './sorted.js';
import { TimelineScale } from './timeline-scale.js';

/** @typedef {'story'|'all'|'past'|'messages'} Scope */

/** What the reader has chosen: the tab, the group, the finding, the step, the zoom, the filters and the search. */
export class ViewState {
  /**
   * @param {import('./data.js').TraceData} trace
   * @param {() => void} onChange
   */
  constructor(trace, onChange) {
    this.trace = trace;
    this.onChange = onChange;
    this.logs = new LogState(this);
    this.findingNumber = this.leadingFinding;
    this.run = new Run(trace, this.openingGroup);
    this.showsLogs = false;
    /** Whether the Cluster tab is in front of the events; the logs are in front of both. */
    this.wantsCluster = false;
    /** The row of the scene that is shown; -1 at other steps. */
    this.point = -1;
    /** The place on the axis that the timeline last brought into view. */
    this.shownCursor = NaN;
    /** Whether a link has chosen the zoom, so that the timeline stays there. */
    this.holdsZoom = false;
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

  /** The finding that the report is about; -1 if it is about a cluster's state. */
  get leadingFinding() {
    return this.trace.state === undefined && this.trace.findings.length > 0 ? 0 : -1;
  }

  /** The group that the report is about, or else the one with most elections and faults. */
  get openingGroup() {
    const { findings, runs, opening } = this.trace;
    const named = [findings[this.leadingFinding], opening, findings[0]].find((one) => one && one.run >= 0);
    if (named) return named.run;
    return runs.reduce((best, run, i) => (run.outline.length > runs[best].outline.length ? i : best), 0);
  }

  /** A violation's proof is clearest as a diagram, and a trace or a model has nothing but its events. */
  get opensOnLogs() {
    const { isFromLogs, findings } = this.trace;
    return (isFromLogs && !findings.some(({ severity }) => severity === 'violation')) || this.run.count === 0;
  }

  /** @returns {number[]} The part of the axis with the incident or the finding; empty if there is none. */
  get openingPeriod() {
    const { scale, run, marks, trace: { opening } } = this;
    if (!scale.isTime) return [];
    if (this.scene?.rows.some(({ kind }) => kind === 'closing')) return [];
    if (marks.length === 0) return opening?.run === run.index ? opening.period : [];
    const values = marks.filter(({ part }) => part !== 'context').map(({ step }) => scale.values[step]);
    return values.length > 0 ? [Math.min(...values), Math.max(...values)] : [];
  }

  /** The turning points of the group, unless the reader has chosen a finding that they are not about. */
  get scene() {
    return this.findingNumber === this.leadingFinding ? this.run.data.scene : undefined;
  }

  get showsCluster() {
    return this.wantsCluster && !this.showsLogs && this.scene !== undefined;
  }

  /** @returns {import('./data.js').SceneRowData|undefined} The row of the scene at which the page is. */
  get currentRow() {
    const row = this.scene?.rows[this.point];
    return row && row.step === this.step && (row.isEvent || this.showsCluster) ? row : undefined;
  }

  /** The row at which the page opens: the wrong step, a model's last point, or a correct run's first. */
  get openingPoint() {
    const rows = this.scene?.rows || [];
    const first = rows[rows.length - 1]?.kind === 'closing' ? rows.findIndex(({ kind }) => kind === 'point') : -1;
    return [rows.findIndex(({ tone }) => tone === 'cause'), first].find((place) => place >= 0) ?? rows.length - 1;
  }

  /** @returns {{step: number, number: number, part: string, lane: number, point: number}[]} The numbers on the timeline; `point` is -1 for those of a finding. */
  get timelineMarks() {
    const { scene, run, localFinding } = this;
    if (!scene || (localFinding && !this.showsCluster)) return this.marks.map((mark) => ({ ...mark, lane: run.steps.lane[mark.step], point: -1 })).filter(({ number }) => number > 0);
    return scene.rows.map(({ step, number, tone, lane }, point) => ({ step, number, part: tone, lane, point })).filter(({ number }) => number > 0);
  }

  get tab() {
    return this.showsLogs ? 'logs' : this.showsCluster ? 'cluster' : this.scope === 'messages' ? 'messages' : 'events';
  }

  /** The place of the current line or step on the axis; NaN if it has none. */
  get cursor() {
    const { scale, logs: { merged, current } } = this;
    if (!this.showsLogs) return scale.values[this.step] ?? NaN;
    if (!merged || current < 0) return NaN;
    return scale.isTime ? merged.times[current] : scale.values[merged.stepOfLine[current]] ?? NaN;
  }

  /** The steps at which a message is sent or arrives. */
  get messageSteps() {
    return [...new Set(this.run.data.messages.flatMap(([, , sent, ended]) => [sent, ended]))].filter((step) => step >= 0).sort((a, b) => a - b);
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
    const { localFinding, scene } = this;
    if (localFinding) return localFinding.story;
    return scene ? [...new Set(scene.rows.flatMap(({ steps }) => steps))].sort((a, b) => a - b) : this.run.data.outline;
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
    const { run, point } = this;
    const scope = this.showsCluster ? 'all' : this.scope;
    const row = this.showsCluster && this.currentRow;
    const steps = scope === 'story' ? this.story : scope === 'past' ? run.past(this.anchor) : scope === 'messages' ? this.messageSteps : range(run.count);
    this.rows = steps.filter((step) => this.passesFilters(step));
    this.lanes = range(run.lanes.length).filter((lane) => !this.hiddenLanes.has(lane));
    if (this.rows.length > 0 && !row) this.step = this.rows[Math.max(rank(this.rows, this.step + 1) - 1, 0)];
    this.point = row ? point : this.pointAt(this.step);
    this.changed();
  }

  /**
   * The row of the scene whose line is a step's, and preferably a turning point; -1 if there is none.
   * @private
   * @param {number} step
   */
  pointAt(step) {
    const rows = this.scene?.rows || [];
    const own = rows.filter((row) => row.isEvent && row.step === step);
    return rows.indexOf(own.find(({ kind }) => kind === 'point') || own[0]);
  }

  /**
   * Shows the cluster at a row of the scene.
   * @param {number} point
   */
  choosePoint(point) {
    const row = this.scene?.rows[point];
    if (!row) return;
    Object.assign(this, { point, step: row.step, wantsCluster: true, showsLogs: false });
    this.logs.followed = '';
    this.refresh();
  }

  /**
   * @param {number} distance In rows of the scene.
   * @param {number} [from] By default the current row, or the place between two rows.
   */
  movePoint(distance, from = this.currentRow ? this.point : undefined) {
    const rows = this.scene?.rows || [];
    const next = rows.filter(({ step }) => step < this.step).length;
    this.choosePoint(clamp((from ?? (distance > 0 ? next - 1 : next)) + distance, 0, rows.length - 1));
  }

  /**
   * Makes a group and a finding current, with their opening step and scope.
   * @param {number} group
   * @param {number} finding
   */
  open(group, finding) {
    if (group !== this.run.index) {
      const { wantsLocal } = this.run.zone;
      this.run = new Run(this.trace, group);
      this.run.zone.wantsLocal = wantsLocal;
      this.hiddenLanes.clear();
      this.key = -1;
      this.useAxis(this.wantsTime);
    }
    this.findingNumber = finding;
    const { story, localFinding } = this;
    this.scope = localFinding || story.length > 1 ? 'story' : 'all';
    this.step = localFinding ? localFinding.step : this.scope === 'story' ? story[0] : 0;
    this.point = this.openingPoint;
    if (this.scene && this.showsCluster) this.step = this.scene.rows[this.point].step;
  }

  /** @param {number} group */
  chooseGroup(group) {
    const own = this.leadingFinding < 0 ? -1 : this.trace.findings.findIndex((one) => one.run === group);
    this.open(group, own < 0 ? this.leadingFinding : own);
    this.scale.fit(this.scale.around(this.openingPeriod));
    this.refresh();
  }

  /** @param {number} number Wraps around. */
  chooseFinding(number) {
    const { findings } = this.trace;
    if (findings.length === 0) return;
    const wasAll = this.scope === 'all';
    const chosen = number < 0 ? findings.length - 1 : number % findings.length;
    this.open(findings[chosen].run < 0 ? this.run.index : findings[chosen].run, chosen);
    if (wasAll) this.scope = 'all';
    this.unhide(this.step);
    this.refresh();
  }

  /** @param {Scope} scope */
  chooseScope(scope) {
    this.scope = scope;
    this.anchor = this.step;
    this.showsLogs = false;
    this.wantsCluster = false;
    this.refresh();
  }

  /** @param {'cluster'|'logs'|'messages'|'events'} tab The events open at the current line, or at the nearest event. */
  chooseTab(tab) {
    const { logs, cursor } = this;
    const { merged, current, place } = logs;
    const hasLeftStep = this.showsLogs && tab !== 'logs' && merged && current >= 0 && merged.lineOfStep[this.step] !== current;
    if (hasLeftStep && this.run.count > 0) {
      const step = merged.stepOfLine[current];
      if (step >= 0 || !Number.isNaN(cursor)) this.step = step >= 0 ? step : this.scale.nearest(cursor);
      if (!this.story.includes(this.step)) this.scope = 'all';
    }
    if (this.showsCluster && this.currentRow === undefined && !this.story.includes(this.step)) this.scope = 'all';
    if (tab !== 'logs') this.wantsCluster = tab === 'cluster';
    if (tab === 'messages') this.scope = 'messages';
    if (tab === 'events' && this.scope === 'messages') this.scope = 'all';
    this.showsLogs = tab === 'logs';
    this.refresh();
    if (hasLeftStep) logs.place = place;
  }

  /** @param {boolean} wantsLocal */
  chooseZone(wantsLocal) {
    this.run.zone.wantsLocal = wantsLocal;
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
      if (this.scope !== 'messages') this.scope = 'all';
      if (!this.isInRange(this.step)) this.step = 0;
      this.holdsZoom = true;
    }
    this.refresh();
  }

  /**
   * Goes to the shown line that is nearest to a time.
   * @param {number} time
   */
  showTime(time) {
    const { logs } = this;
    const { merged } = logs;
    if (!merged) return;
    const distance = (/** @type {number} */ line) => (Number.isNaN(merged.times[line]) ? Infinity : Math.abs(merged.times[line] - time));
    const lines = logs.rows.filter((row) => row % 3 === 1).map((row) => Math.floor(row / 3));
    if (lines.length > 0) logs.goTo(lines.reduce((best, line) => (distance(line) < distance(best) ? line : best)));
    this.holdsZoom = true;
    this.changed();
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
    this.point = this.pointAt(step);
    this.logs.followed = '';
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

  /** @param {string} query */
  search(query) {
    this.query = query;
    if (this.logs.extent === 'all') this.logs.extent = 'matches';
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
    const step = this.showsLogs ? -1 : merged.stepOfLine[line];
    if (step >= 0) this.select(step);
    else this.showsLogs = true;
    logs.goTo(line);
    this.changed();
  }

  /** @param {Partial<Pick<LogState, 'showsOriginals'|'collapses'|'extent'|'matchesCase'>>} choices */
  chooseForLogs(choices) {
    Object.assign(this.logs, choices);
    this.changed();
  }

  /**
   * Opens the log pane at a line, and lifts the filters that hide it.
   * @param {number} file An index into the trace's `files`.
   * @param {number} line From 1.
   * @param {number} [part] Which entry or state of the line, from 1.
   */
  showLine(file, line, part = 0) {
    if (!this.trace.files[file]) return;
    this.showsLogs = true;
    Object.assign(this.logs, { place: { file, line, part }, mustReveal: true, moves: this.logs.moves + 1 });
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
    const { cursor } = this;
    if (!Number.isNaN(cursor)) {
      if (cursor !== this.shownCursor && !this.holdsZoom) this.scale.reveal(cursor);
      Object.assign(this, { shownCursor: cursor, holdsZoom: false });
    }
    this.onChange();
  }
}
