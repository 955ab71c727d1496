// The URL's fragment, which lets a reader link to a step: #step=93&finding=2&show=all. Numbers count from 1.

import { LEVELS } from './data.js';
import { clamp } from './sorted.js';

/** @typedef {import('./view-state.js').ViewState} ViewState */

/** Keeps the fragment and a page in agreement. */
export class Fragment {
  /** @param {(parameters: URLSearchParams) => void} restore Called by `read`, and whenever the reader edits the fragment or follows a link. */
  constructor(restore) {
    this.timer = 0;
    this.read = () => {
      restore(new URLSearchParams(location.hash.slice(1)));
      this.cancel();
    };
    addEventListener('hashchange', this.read);
  }

  /** Drops the latest write, because the reader did not cause it. */
  cancel() {
    clearTimeout(this.timer);
  }

  /**
   * Writes after a pause, because browsers limit how often a page may change its URL.
   * @param {URLSearchParams} parameters
   */
  write(parameters) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => history.replaceState(null, '', `#${parameters}`), 120);
  }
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

/** @param {ViewState} state */
export function describe(state) {
  const { run, trace, scale } = state;
  const parameters = new URLSearchParams(state.isOverview ? { show: 'overview' } : { step: String(state.step + 1) });
  if (trace.runs.length > 1) parameters.set('group', run.data.group);
  if (state.wantsTime !== null) parameters.set('axis', state.wantsTime ? 'time' : 'events');
  if (scale.isZoomed) parameters.set('zoom', [scale.start, scale.start + scale.span].map(Math.round).join('..'));
  if (state.range) parameters.set('range', state.range.join('..'));
  if (!state.isOverview) {
    if (state.key >= 0) parameters.set('key', trace.texts[state.key]);
    if (state.findingNumber > 0) parameters.set('finding', String(state.findingNumber + 1));
    if (state.scope === 'all') parameters.set('show', 'all');
    if (state.scope === 'past') parameters.set('past', String(state.anchor + 1));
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
  const { place, size, view } = logs;
  if (logs.matchesCase) parameters.set('case', 'match');
  for (const writer of logs.hiddenWriters) parameters.append('hide-server', logs.writerNames[writer]);
  for (const level of logs.hiddenLevels) parameters.append('hide-level', LEVELS[level]);
  if (size === 'closed') return;
  parameters.set('logs', size);
  if (!logs.collapses) parameters.set('repeats', 'all');
  if (view.query && !logs.showsOnlyMatches) parameters.set('lines', 'all');
  if (place) parameters.set('line', `${view.trace.files[place.file].name}:${place.line}${place.part ? `#${place.part}` : ''}`);
}

/**
 * @param {import('./log-state.js').LogState} logs
 * @param {URLSearchParams} parameters
 */
function restoreLogs(logs, parameters) {
  const { run, trace } = logs.view;
  const [, name, line, part] = /^(.*):(\d{1,10})(?:#(\d{1,10}))?$/.exec(parameters.get('line') || '') || [];
  const file = trace.files.findIndex((one) => one.name === name);
  const size = parameters.get('logs');
  const others = logs.writerNames.map((writer) => (run.lanes.some((lane) => lane.name === writer) ? null : writer));
  logs.size = size === 'full' ? size : size === 'open' || file >= 0 ? 'open' : 'closed';
  logs.hiddenWriters = members(parameters, 'hide-server', others);
  logs.hiddenLevels = members(parameters, 'hide-level', LEVELS);
  logs.collapses = parameters.get('repeats') !== 'all';
  logs.showsOnlyMatches = parameters.get('lines') !== 'all';
  logs.matchesCase = parameters.get('case') === 'match';
  if (file >= 0) Object.assign(logs, { place: { file, line: Number(line), part: Number(part || 0) }, moves: logs.moves + 1 });
}

/**
 * Restores a state; what is missing or malformed keeps its opening value.
 * @param {ViewState} state
 * @param {URLSearchParams} parameters
 */
export function restore(state, parameters) {
  const { trace } = state;
  const finding = ordinal(parameters, 'finding', trace.findings.length) || 0;
  const groups = [trace.runs.findIndex((run) => run.group === parameters.get('group')), trace.findings.length > 0 ? trace.findings[finding].run : -1];
  const [group] = [...groups.filter((one) => one >= 0), state.openingGroup];
  state.open(group, trace.findings.length > 0 ? finding : -1);

  const { run } = state;
  state.hiddenLanes = members(parameters, 'hide-server', run.lanes.map((lane) => lane.name));
  state.hiddenKinds = members(parameters, 'hide-kind', trace.kinds);
  state.query = parameters.get('search') || '';
  const [step, anchor] = [ordinal(parameters, 'step', run.count), ordinal(parameters, 'past', run.count)];
  if (parameters.get('show') === 'all') state.scope = 'all';
  if (anchor !== null) Object.assign(state, { scope: 'past', anchor });
  const namesEvents = ['step', 'finding', 'past', 'range', 'search', 'key', 'hide-server', 'hide-kind'].some((name) => parameters.has(name));
  const page = parameters.get('show') || (trace.verdict === 'violates' || namesEvents ? 'events' : 'overview');
  state.isOverview = page === 'overview' && state.hasOverview;
  const key = run.keys.find((one) => one >= 0 && trace.texts[one] === parameters.get('key'));
  state.key = key === undefined ? -1 : key;
  state.useAxis(parameters.has('axis') ? parameters.get('axis') === 'time' : null);
  state.range = interval(parameters, 'range');
  if (state.range && anchor === null && !parameters.has('step')) state.scope = 'all';
  const zoom = interval(parameters, 'zoom') || state.range;
  state.refresh();
  if (step !== null) state.select(step);
  // Going to the step may have panned the timeline.
  if (zoom) state.scale.fit(zoom);
  restoreLogs(state.logs, parameters);
  state.changed();
}
