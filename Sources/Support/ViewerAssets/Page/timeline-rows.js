// What the timeline draws, in the values of its axis. By time it is the history's scene; by event, the roles at each step.
import { SYMBOLS } from './data.js';
import { roleWords } from './run.js';
import { clamp } from './sorted.js';

/**
 * @typedef {object} Bar
 * @property {number} from
 * @property {number} to
 * @property {string} style The name of a `TimelineStyle` in Swift.
 * @property {boolean} [isGuess]
 * @property {number} step The step that shows its beginning; -1 if the page has none.
 * @property {string} title
 * @property {string[]} labels The longest first.
 */

/** @typedef {{at: number, kind: string, step: number, title: string}} Pin */
/** @typedef {{name: string, bars: Bar[], pins: Pin[], rates: import('./data.js').RateData[]}} Row */
/** @typedef {import('./timeline-scale.js').TimelineScale} Scale */

const ROW_MAXIMUM = 24;
/** More clients than this share one row. */
const CLIENT_MAXIMUM = 8;
const STYLES = new Map([['pre-candidate', 'candidate'], ['campaigning', 'candidate'], ['possibly down', 'possiblyDown'], ['cut off', 'cutOff']]);
const PHASE_STYLES = new Map([['healthy', 'healthy'], ['degraded', 'degraded'], ['outage', 'stopped']]);
const MEANINGS = new Map([['outage', 'no leader'], ['unknown', 'role unknown'], ['possiblyDown', 'possibly down'], ['cutOff', 'cut off']]);

/**
 * @param {Scale} scale
 * @returns {Row[]}
 */
export function timelineRows(scale) {
  const { run } = scale;
  const { timeline } = run.data;
  const servers = scale.isTime && timeline ? [...phaseRows(timeline.phases, run.trace.texts), ...timeline.rows.map((row) => sceneRow(row, run.trace.texts))]
    : [...outageRows(scale), ...run.servers.map((lane) => serverRow(scale, lane))];
  const meanings = new Map(timelineLegend(scale, servers).map(([style, isGuess, meaning]) => [`${style} ${isGuess}`, meaning]));
  // Every bar can be labelled in place.
  for (const bar of servers.flatMap((row) => row.bars)) {
    if (bar.labels.length === 0) bar.labels = [meanings.get(`${bar.style} ${Number(Boolean(bar.isGuess))}`) || bar.style];
  }
  return [...servers, ...clientRows(scale)].slice(0, ROW_MAXIMUM);
}

/**
 * The styles that some rows use, with their meanings.
 * @param {Scale} scale
 * @param {Row[]} rows
 * @returns {[style: string, isGuess: number, meaning: string][]}
 */
export function timelineLegend(scale, rows) {
  const { timeline } = scale.run.data;
  if (scale.isTime && timeline) return timeline.legend;
  /** @type {Map<string, [string, number, string]>} */
  const entries = new Map();
  for (const { style, isGuess } of rows.flatMap((row) => row.bars)) {
    const meaning = `${isGuess ? 'probably ' : ''}${MEANINGS.get(style) || style}`;
    entries.set(meaning, [style, Number(isGuess), meaning]);
  }
  if (scale.run.data.networks.some(({ cutOff }) => cutOff.length > 0)) entries.set('cut off', ['cutOff', 0, 'cut off']);
  return [...entries.values()];
}

/**
 * The top row of the static timeline, which counts the voters that work.
 * @param {import('./data.js').PhaseData[]} phases
 * @param {string[]} texts
 * @returns {Row[]}
 */
function phaseRows(phases, texts) {
  const bars = phases.map(([from, to, tone, ...labels]) => (
    { from, to, style: PHASE_STYLES.get(tone) || 'removed', step: -1, title: texts[labels[0]], labels: labels.map((one) => texts[one]) }));
  return bars.length > 0 ? [{ name: 'voters', bars, pins: [], rates: [] }] : [];
}

/**
 * @param {import('./data.js').TimelineRowData} row
 * @param {string[]} texts
 * @returns {Row}
 */
function sceneRow({ name, bars, pins, rates }, texts) {
  return {
    name,
    rates,
    bars: bars.map(([from, to, style, isGuess, step, title, ...labels]) => ({ from, to, style, isGuess: isGuess > 0, step, title: texts[title], labels: labels.map((one) => texts[one]) })),
    pins: pins.map(([at, kind, step, title]) => ({ at, kind, step, title: texts[title] })),
  };
}

/**
 * @param {Scale} scale
 * @param {number} step
 */
function valueOf(scale, step) {
  return scale.values[clamp(Math.ceil(step), 0, scale.run.count - 1)];
}

/**
 * @param {Scale} scale
 * @returns {Row[]}
 */
function outageRows(scale) {
  const bars = scale.run.data.outages.map(([from, to, isGuess]) => {
    const title = isGuess ? 'probably no leader' : 'no leader';
    return { from: valueOf(scale, from), to: valueOf(scale, to), style: 'outage', isGuess: isGuess > 0, step: from, title, labels: [title] };
  });
  return bars.length > 0 ? [{ name: 'cluster', bars, pins: [], rates: [] }] : [];
}

/**
 * @param {Scale} scale
 * @param {number} lane
 * @returns {Row}
 */
function serverRow(scale, lane) {
  const { run } = scale;
  const { name, isComplete } = run.lanes[lane];
  const { bands, lastStep } = run.tracks[lane];
  const starts = bands.map((band) => valueOf(scale, band.role === 'possibly down' ? band.after : band.start));
  const end = isComplete || run.data.hasConditions ? scale.maximum : valueOf(scale, lastStep);
  const bars = bands.flatMap(({ role, certainty, term, start }, i) => {
    const [from, to] = [starts[i], i + 1 < bands.length ? starts[i + 1] : scale.maximum];
    const word = roleWords(role, certainty);
    const text = term === null ? word : `${word}, term ${term}`;
    const labels = term !== null ? [text, `term ${term}`, term] : role === 'down' || role === 'removed' || (role && certainty) ? [word] : [];
    const bar = { from, to, style: STYLES.get(role || '') || role || 'unknown', isGuess: certainty === 'guess', step: Math.min(Math.ceil(start), run.count - 1), title: `${name}: ${text}`, labels };
    if (role !== 'leader' || to <= end) return [bar];
    const last = `last seen as ${text}`;
    return [{ ...bar, to: Math.max(from, end) }, { ...bar, from: Math.max(from, end), isGuess: true, title: `${name}: ${last}`, labels: [last] }];
  });
  const pins = run.data.outline.filter((step) => run.steps.lane[step] === lane && ['start', 'stop', 'crash'].includes(SYMBOLS[run.steps.symbol[step]]))
    .map((step) => ({ at: scale.values[step], kind: SYMBOLS[run.steps.symbol[step]] === 'crash' ? 'crash' : 'process', step, title: run.sentence(step) }));
  return { name, bars, pins, rates: [] };
}

/**
 * @param {Scale} scale
 * @returns {Row[]}
 */
function clientRows(scale) {
  const { lanes, steps, data, trace } = scale.run;
  const clients = lanes.flatMap((lane, number) => (lane.isServer ? [] : [number]));
  const isShared = clients.length > CLIENT_MAXIMUM;
  /** @type {Row[]} */
  const rows = (isShared ? ['clients'] : clients.map((lane) => lanes[lane].name)).map((name) => ({ name, bars: [], pins: [], rates: [] }));
  for (const [called, returned, , text, , isRead, label] of data.operations) {
    const [first, last] = [called < 0 ? returned : called, returned < 0 ? called : returned];
    if (lanes[steps.lane[first]].isServer) continue;
    rows[isShared ? 0 : steps.lane[first] - clients[0]].bars.push({
      from: scale.values[first], to: scale.values[last], style: isRead ? 'read' : 'write', step: last, title: trace.texts[text], labels: isShared ? [] : [trace.texts[label]],
    });
  }
  return rows;
}
