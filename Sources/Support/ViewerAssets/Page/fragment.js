// The URL's fragment, which lets a reader link to a step: #step=93&finding=2&show=all, or to a turning point: #point=3. Numbers count from 1.

import { LEVELS } from './data.js';
import { placeName } from './format.js';
import { clamp } from './sorted.js';

/** @typedef {import('./view-state.js').ViewState} ViewState */

/** Keeps the fragment and a page in agreement. Following a link, or going to another view, adds an entry to the browser's history. */
export class Fragment {
  /** @param {(parameters: URLSearchParams) => void} restore Called by `read`, and whenever the reader edits the fragment or follows a link. */
  constructor(restore) {
    this.timer = 0;
    /** The fragment that is waiting to be written. */
    this.pending = '';
    this.view = '';
    this.isReading = false;
    this.read = () => {
      this.isReading = true;
      restore(new URLSearchParams(location.hash.slice(1)));
      this.isReading = false;
      this.cancel();
    };
    addEventListener('hashchange', this.read);
    addEventListener('click', ({ target, ctrlKey, metaKey, shiftKey }) => {
      const link = target instanceof Element && target.closest('a[href^="#"]');
      if (!(link instanceof HTMLAnchorElement) || ctrlKey || metaKey || shiftKey) return;
      this.flush();
      // The browser reports no change for the link that was followed last.
      if (link.hash === location.hash) this.read();
    });
  }

  /** Drops the latest write, because the reader did not cause it. */
  cancel() {
    clearTimeout(this.timer);
    this.pending = '';
  }

  /** @private */
  flush() {
    if (this.pending !== '') history.replaceState(null, '', this.pending);
    this.cancel();
  }

  /**
   * Writes after a pause, because browsers limit how often a page may change its URL.
   * @param {URLSearchParams} parameters
   * @param {string} [view] Back returns to the last state of the previous view.
   */
  write(parameters, view = '') {
    const isNew = view !== this.view && !this.isReading;
    this.view = view;
    if (isNew) {
      this.flush();
      history.pushState(null, '', `#${parameters}`);
      return;
    }
    this.cancel();
    this.pending = `#${parameters}`;
    this.timer = setTimeout(() => this.flush(), 120);
  }
}

/**
 * The fragment that leads to an event, a line, a period, a finding, a group, or the warnings and errors in the logs.
 * @param {ViewState} state
 * @param {{run?: number, finding?: number, step?: number, line?: import('./data.js').PlaceData, period?: number[], onlyProblems?: boolean}} target
 */
export function linkTo(state, { run = -1, finding, step = -1, line, period = [], onlyProblems = false }) {
  const { trace } = state;
  const parameters = new URLSearchParams();
  if (trace.runs.length > 1 && run >= 0) parameters.set('group', trace.runs[run].group);
  if (finding !== undefined) parameters.set('finding', String(finding + 1));
  if (step >= 0 && !(line && state.opensOnLogs)) parameters.set('step', String(step + 1));
  else if (line) parameters.set('line', placeName(trace, line));
  if (period.length > 0) parameters.set('around', period.join('..'));
  if (onlyProblems) {
    parameters.set('logs', 'open');
    parameters.set('hide-level', 'info');
  }
  return `#${parameters}`;
}

/**
 * A parameter that counts from 1, as a number that counts from 0; null if it is missing or malformed.
 * @param {URLSearchParams} parameters
 * @param {string} name
 * @param {number} count
 */
export function ordinal(parameters, name, count) {
  const text = parameters.get(name) || '';
  return /^\d+$/.test(text) && count > 0 ? clamp(Number(text) - 1, 0, count - 1) : null;
}

/**
 * A parameter such as `10..20`; null if it is missing or malformed.
 * @param {URLSearchParams} parameters
 * @param {string} name
 * @returns {[number, number]|null}
 */
function interval(parameters, name) {
  const match = /^(-?\d{1,16})\.\.(-?\d{1,16})$/.exec(parameters.get(name) || '');
  return match && Number(match[1]) <= Number(match[2]) ? [Number(match[1]), Number(match[2])] : null;
}

/**
 * The indices of the names that a repeated parameter lists.
 * @param {URLSearchParams} parameters
 * @param {string} name
 * @param {(string|null)[]} names
 */
function members(parameters, name, names) {
  return new Set(parameters.getAll(name).map((one) => names.indexOf(one)).filter((number) => number >= 0));
}

/**
 * The name of each row of a scene: a point's number, `opening` or `closing`; the rows after point 3 are `3.1` and `3.2`.
 * @param {import('./data.js').SceneData|undefined} scene
 */
function pointNames(scene) {
  let latest = { name: '', place: -1 };
  return (scene?.rows || []).map(({ kind, number }, place) => {
    if (kind === 'interlude' || kind === 'gap') return `${latest.name}.${place - latest.place}`;
    latest = { name: kind === 'point' ? String(number) : kind, place };
    return latest.name;
  });
}

/**
 * The parameters that name the tab, and the place in it.
 * @param {ViewState} state
 * @returns {Record<string, string>}
 */
function describePlace(state) {
  const step = String(state.step + 1);
  if (state.showsLogs) return { logs: 'open' };
  if (!state.showsCluster) return { step };
  return state.currentRow ? { point: pointNames(state.scene)[state.point] } : { step, show: 'cluster' };
}

/** @param {ViewState} state */
export function describe(state) {
  const { run, trace, scale } = state;
  const parameters = new URLSearchParams(describePlace(state));
  if (trace.runs.length > 1) parameters.set('group', run.data.group);
  if (state.wantsTime !== null) parameters.set('axis', state.wantsTime ? 'time' : 'events');
  if (scale.isZoomed) parameters.set('zoom', [scale.start, scale.start + scale.span].map(Math.round).join('..'));
  else if (scale.isPart(scale.around(state.openingPeriod))) parameters.set('zoom', 'all');
  if (state.range) parameters.set('range', state.range.join('..'));
  if (state.findingNumber !== state.leadingFinding) parameters.set('finding', String(state.findingNumber + 1));
  if (!state.showsLogs) {
    if (state.key >= 0) parameters.set('key', trace.texts[state.key]);
    const scope = state.showsCluster ? null : state.scope;
    if (scope === 'all' || scope === 'messages') parameters.set('show', scope);
    if (scope === 'past') parameters.set('past', String(state.anchor + 1));
    for (const kind of state.hiddenKinds) parameters.append('hide-kind', trace.kinds[kind]);
  }
  for (const lane of state.hiddenLanes) parameters.append('hide-server', run.lanes[lane].name);
  if (state.query) parameters.set('search', state.query);
  describeLogs(state.logs, parameters);
  return parameters;
}

/**
 * @param {import('./log-state.js').LogState} logs
 * @param {URLSearchParams} parameters
 */
function describeLogs(logs, parameters) {
  const { place, view } = logs;
  if (logs.matchesCase) parameters.set('case', 'match');
  for (const writer of logs.hiddenWriters) parameters.append('hide-server', logs.writerNames[writer]);
  for (const level of logs.hiddenLevels) parameters.append('hide-level', LEVELS[level]);
  if (!view.showsLogs) return;
  if (logs.showsOriginals) parameters.set('text', 'original');
  if (!logs.collapses) parameters.set('repeats', 'all');
  if (view.query && logs.extent !== 'matches') parameters.set('lines', logs.extent);
  if (place) parameters.set('line', placeName(view.trace, place));
}

/**
 * @param {import('./log-state.js').LogState} logs
 * @param {URLSearchParams} parameters
 */
function restoreLogs(logs, parameters) {
  const { run, trace } = logs.view;
  const [, name, line, part] = /^(.*):(\d{1,10})(?:#(\d{1,10}))?$/.exec(parameters.get('line') || '') || [];
  const file = trace.files.findIndex((one) => one.name === name);
  const others = logs.writerNames.map((writer) => (run.lanes.some((lane) => lane.name === writer) ? null : writer));
  logs.hiddenWriters = members(parameters, 'hide-server', others);
  logs.hiddenLevels = members(parameters, 'hide-level', LEVELS);
  logs.collapses = parameters.get('repeats') !== 'all';
  logs.showsOriginals = parameters.get('text') === 'original';
  logs.extent = /** @type {const} */ (['all', 'around']).find((one) => one === parameters.get('lines')) || 'matches';
  logs.matchesCase = parameters.get('case') === 'match';
  if (file >= 0) logs.open({ file, line: Number(line), part: Number(part || 0) });
}

/**
 * Restores a state; what is missing or malformed keeps its opening value.
 * @param {ViewState} state
 * @param {URLSearchParams} parameters
 */
export function restore(state, parameters) {
  const { trace } = state;
  const finding = ordinal(parameters, 'finding', trace.findings.length) ?? state.leadingFinding;
  const groups = [trace.runs.findIndex((run) => run.group === parameters.get('group')), trace.findings[finding]?.run ?? -1];
  const [group] = [...groups.filter((one) => one >= 0), state.openingGroup];
  state.wantsCluster = false;
  state.open(group, finding);

  const { run } = state;
  state.hiddenLanes = members(parameters, 'hide-server', run.lanes.map((lane) => lane.name));
  state.hiddenKinds = members(parameters, 'hide-kind', trace.kinds);
  state.query = parameters.get('search') || '';
  const [step, anchor] = [ordinal(parameters, 'step', run.count), ordinal(parameters, 'past', run.count)];
  const show = parameters.get('show');
  if (show === 'all' || show === 'messages') state.scope = show;
  if (anchor !== null) Object.assign(state, { scope: 'past', anchor });
  const namesLogs = parameters.has('line') || ['open', 'full'].includes(parameters.get('logs') || '');
  const namesEvents = show !== 'overview' && ['show', 'step', 'finding', 'past', 'key', 'hide-kind'].some((name) => parameters.has(name));
  const namesCluster = state.scene !== undefined && (parameters.has('point') || show === 'cluster');
  const opensOnPoints = Boolean(state.scene?.rows.some(({ kind }) => kind === 'point')) || !state.opensOnLogs;
  const namesPeriod = parameters.has('range') || parameters.has('around');
  state.wantsCluster = namesCluster || (state.scene !== undefined && opensOnPoints && !namesEvents && !namesLogs && !namesPeriod);
  state.showsLogs = namesLogs || (!namesEvents && !state.wantsCluster && state.opensOnLogs);
  const key = run.keys.find((one) => one >= 0 && trace.texts[one] === parameters.get('key'));
  state.key = key === undefined ? -1 : key;
  state.useAxis(parameters.has('axis') ? parameters.get('axis') === 'time' : null);
  state.range = interval(parameters, 'range');
  if (state.range && anchor === null && !parameters.has('step')) state.scope = 'all';
  const [zoom, around] = [interval(parameters, 'zoom') || state.range, interval(parameters, 'around')];
  const { logs, scale } = state;
  logs.followed = '';
  state.refresh();
  const { opening } = trace;
  const opens = step === null && !namesEvents && opening !== undefined && [-1, group].includes(opening.run);
  const point = pointNames(state.scene).indexOf(parameters.get('point') || '');
  if (step !== null) state.select(step);
  else if (state.showsCluster) state.choosePoint(point < 0 ? state.openingPoint : point);
  else if (opens && state.marks.length === 0 && opening.step >= 0 && !state.range) state.select(opening.step);
  if (opens && state.showsLogs) logs.open(opening.line);
  if (around && scale.isTime && !parameters.has('line') && step === null) logs.open(undefined, around[0]);
  restoreLogs(logs, parameters);
  // Going to the step may have panned the timeline.
  if (parameters.get('zoom') === 'all') scale.zoom(0, scale.start);
  else scale.fit(zoom || scale.around((scale.isTime && around) || state.openingPeriod));
  Object.assign(state, { shownCursor: NaN, holdsZoom: Boolean(zoom || around) });
  state.changed();
}
