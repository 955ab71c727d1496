import { BITS } from './data.js';
import { fill, html } from './dom.js';
import { clipped } from './format.js';
import { clamp } from './sorted.js';

/** The number of `--term-N` colours in palette.css. */
const TERM_COLOURS = BigInt(4);
const DIGEST = /^[0-9a-f]{16}$/;
const [ZERO, ONE] = [BigInt(0), BigInt(1)];

/** @param {import('./data.js').Numeral|null} numeral */
function big(numeral) {
  return numeral === null ? null : BigInt(numeral);
}

/**
 * As much of a payload as fits into a cell; a digest is recognized by its beginning.
 * @param {string} payload
 */
function shortened(payload) {
  return DIGEST.test(payload) ? payload.slice(0, 4) : clipped(payload, 6);
}

/**
 * The class that gives an entry the colour of its term.
 * @param {bigint|null} term
 */
export function termClass(term) {
  return term === null ? 'unknown' : `term-${term % TERM_COLOURS}`;
}

/** What the trace has shown of one log. Indices are big integers, because they may exceed 2^53. */
export class ShownLog {
  /**
   * @param {import('./run.js').Run} run
   * @param {number} lane
   * @param {number} step
   */
  constructor(run, lane, step) {
    const { state, log: [segment, segmentCount, payload, payloadCount, end, snapshot] } = run.at(lane, step);
    this.end = big(end);
    this.mayHaveMore = end === null || (state[6] & BITS.log) !== 0;
    this.snapshot = big(snapshot) || ZERO;
    this.commit = big(state[5]) || ZERO;
    /** The latest first. */
    this.segments = [];
    for (let node = segment; this.segments.length < segmentCount; node = run.data.segments[node][0]) {
      const [, first, last, term] = run.data.segments[node];
      this.segments.push({ first: BigInt(first), last: BigInt(last), term: BigInt(term) });
    }
    /** @type {Map<bigint, string>} */
    this.payloads = new Map();
    for (let [node, count] = [payload, 0]; count < payloadCount; [node, count] = [run.data.payloads[node][0], count + 1]) {
      this.payloads.set(BigInt(run.data.payloads[node][1]), run.trace.texts[run.data.payloads[node][2]]);
    }
  }

  /** @param {bigint} index */
  term(index) {
    const segment = this.segments.find((one) => one.first <= index && index <= one.last);
    return segment ? segment.term : null;
  }

  /** @param {bigint} index */
  has(index) {
    return this.end === null ? this.term(index) !== null || index <= this.commit : index <= this.end;
  }
}

/**
 * Whether payloads are worth their room: they are readable, or they alone distinguish two entries.
 * @param {ShownLog[]} logs
 */
function havePayloadsOfInterest(logs) {
  return logs.some((log) => [...log.payloads].some(([index, payload]) => !DIGEST.test(payload)
    || logs.some((other) => (other.payloads.get(index) || payload) !== payload && other.term(index) === log.term(index))));
}

/**
 * The indices that get a column: those of the finding, the ends of the logs, commit indices and changes of term, then their neighbours.
 * @param {ShownLog[]} logs
 * @param {bigint[]} cited
 * @param {number} room The number of columns; a gap between two indices takes half of one.
 */
function chooseIndices(logs, cited, room) {
  const ends = logs.map((log) => log.end || (log.segments.length > 0 ? log.segments[0].last : ZERO));
  // A server has the entries that it commits, even if no line shows their terms.
  const highest = [...ends, ...logs.map((log) => log.commit)].reduce((a, b) => (a > b ? a : b), ZERO);
  const changes = [0, 1].flatMap((i) => logs.flatMap((log) => (log.segments[i] ? [log.segments[i].first, log.segments[i].first - ONE] : [])));
  const wanted = [...cited, highest, ...ends, ...logs.map((log) => log.commit), ...changes];
  for (let distance = ONE; distance < room; distance++) wanted.push(...[highest, ...cited, ...ends].map((index) => index - distance));
  /** @type {Set<bigint>} */
  const chosen = new Set();
  for (const index of wanted) {
    if (index < ONE || index > highest || chosen.has(index)) continue;
    chosen.add(index);
    const gaps = [...chosen].filter((one) => one > ONE && !chosen.has(one - ONE)).length;
    if (chosen.size > 1 && chosen.size + gaps / 2 > room) chosen.delete(index);
  }
  return [...chosen].sort((a, b) => (a < b ? -1 : 1));
}

/**
 * @param {ShownLog} log
 * @param {ShownLog|null} before The log before the step, if the step is of its server.
 * @param {bigint} index
 * @param {boolean} showsPayload
 */
function cell(log, before, index, showsPayload) {
  if (!log.has(index)) {
    if (log.mayHaveMore) return html('td', { class: 'unknown', title: 'The trace does not show where this log ends.' }, '·');
    const isRemoved = before !== null && before.has(index);
    return html('td', isRemoved ? { class: 'removed', title: `Entry ${index} was removed.` } : {}, isRemoved && '×');
  }
  const [term, payload] = [log.term(index), log.payloads.get(index)];
  const isChanged = before !== null && (!before.has(index) || before.term(index) !== term || before.payloads.get(index) !== payload);
  const [isCommitted, isCompacted] = [index <= log.commit, index <= log.snapshot];
  const classes = ['entry', termClass(term), isCommitted && 'committed', isChanged && 'changed', isCompacted && 'compacted'];
  const facts = [`Entry ${index}`, term === null ? 'term unknown' : `term ${term}`, payload, isCommitted && 'committed', isCompacted && 'in the snapshot'];
  return html('td', { class: classes.filter(Boolean).join(' '), title: facts.filter(Boolean).join(', ') },
    term === null ? '?' : clipped(String(term), 5), showsPayload && html('small', {}, payload ? shortened(payload) : '\u00a0'));
}

/** The servers' logs, aligned by index as in Figure 7 of the Raft paper. */
export class LogTable {
  /**
   * @param {HTMLElement} container The component fills it. The page must load palette.css and components.css.
   * @param {number} [digits] The number of digits that a column has room for, at least.
   */
  constructor(container, digits = 3) {
    this.digits = digits;
    this.container = container;
    this.width = container.clientWidth || 400;
    new ResizeObserver(([entry]) => {
      this.width = entry.contentRect.width;
    }).observe(container);
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   * @param {import('./data.js').Numeral[]} [cited] Indices that must have a column.
   * @param {number} [since] Changes after this step are marked; by default only those of `step`.
   */
  show(run, step, cited = [], since = step - 0.5) {
    const { servers } = run;
    const logs = servers.map((lane) => new ShownLog(run, lane, step));
    const showsPayloads = havePayloadsOfInterest(logs);
    const digits = Math.max(showsPayloads ? 5 : this.digits, ...logs.map((log) => String(log.end || 0).length));
    const nameWidth = 16 + 7 * clamp(Math.max(0, ...servers.map((lane) => run.lanes[lane].name.length)), 5, 10);
    const marked = cited.map((index) => BigInt(index));
    const indices = chooseIndices(logs, marked, Math.floor((this.width - nameWidth) / (digits * 6.5 + 9)));
    if (indices.length === 0) {
      const isKnown = logs.length > 0 && logs.every((log, i) => log.end !== null && run.lanes[servers[i]].isComplete);
      fill(this.container, html('p', { class: 'nothing' }, isKnown ? 'All logs are empty.' : 'The trace has shown no entries so far.'));
      return;
    }
    /** @type {(make: (index: bigint) => HTMLElement, gap: string) => HTMLElement[]} */
    const columns = (make, gap) => indices.flatMap((index, i) => (
      index - ONE === (indices[i - 1] || ZERO) ? [make(index)] : [html('td', { class: 'gap' }, gap), make(index)]));
    const rows = servers.map((lane, i) => {
      const before = run.changes(lane, since, step) === null ? null : new ShownLog(run, lane, since);
      const { name } = run.lanes[lane];
      return html('tr', {}, html('th', { scope: 'row', title: name }, clipped(name, 10)), ...columns((index) => cell(logs[i], before, index, showsPayloads), ''));
    });
    const headings = columns((index) => html('th', { scope: 'col', class: marked.includes(index) && 'cited' }, String(index)), '…');
    fill(this.container,
      html('table', { class: `logs${showsPayloads ? ' with-payloads' : ''}` },
        html('thead', {}, html('tr', {}, html('th', { scope: 'col' }, 'index'), ...headings)), html('tbody', {}, ...rows)),
      html('p', { class: 'caption' }, 'A cell shows the entry’s term. A bar below it means committed.',
        servers.some((lane) => !run.lanes[lane].isComplete) && ' A log may have changed since the trace showed it.'));
  }
}
