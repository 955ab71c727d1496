// The logs of the Cluster tab as cells in common columns. A column is one index, or a range in which no log changes.

import { html } from './dom.js';
import { termClass } from './log-table.js';

/** @typedef {{first: bigint, last: bigint, isGap: boolean, width: number}} Column */

const [ZERO, ONE] = [BigInt(0), BigInt(1)];
/** The width of a cell, that of a digit, and the least width of a snapshot, in pixels. */
const [CELL, DIGIT, SNAPSHOT] = [28, 7.5, 68];
/** A range of at most this many indices has a column for each, if there is room. */
const SHORT = BigInt(3);

/** @type {(a: bigint, b: bigint) => number} */
const ascending = (a, b) => (a < b ? -1 : Number(a > b));

/** One server's log, with big integers as indices. */
class CardLog {
  /** @param {import('./data.js').CardLogData} data */
  constructor({ segments, end, snapshot, commit }) {
    this.segments = segments.map(([first, last, term]) => ({ first: BigInt(first), last: BigInt(last), term: BigInt(term) }));
    this.snapshot = BigInt(snapshot ?? 0);
    this.commit = BigInt(commit ?? 0);
    this.isEndKnown = end !== null;
    /** The last index that it is known to hold; a server has the entries that it commits. */
    this.end = end !== null ? BigInt(end) : [this.snapshot, this.commit, ...this.segments.map(({ last }) => last)].sort(ascending).pop() ?? ZERO;
  }

  /** The indices after which a cell differs from its neighbour. */
  get borders() {
    return [this.snapshot, this.commit, this.end, ...this.segments.flatMap(({ first, last }) => [first - ONE, last])].filter((index) => index <= this.end);
  }

  /** @param {bigint} index */
  term(index) {
    return this.segments.find(({ first, last }) => first <= index && index <= last)?.term ?? null;
  }

  /**
   * Whether it is known to lack an entry, or to hold one of another term.
   * @param {bigint} index
   * @param {bigint|null} term
   */
  lacks(index, term) {
    if (index > this.end) return this.isEndKnown;
    return term !== null && (this.term(index) ?? term) !== term;
  }
}

/** @param {{first: bigint, last: bigint}} range */
export function rangeName({ first, last }) {
  return first === last ? String(first) : `${first}–${last}`;
}

/** The columns of some logs, and each log's cells in them. */
export class LogCells {
  /**
   * @param {import('./data.js').CardData[]} cards
   * @param {import('./data.js').Numeral[]} cited Indices that must have a column.
   * @param {number} room In pixels.
   */
  constructor(cards, cited, room) {
    this.logs = new Map(cards.map((card) => [card, { now: new CardLog(card.log), before: card.before && new CardLog(card.before) }]));
    this.cited = cited.map((index) => BigInt(index));
    const all = [...this.logs.values()];
    const highest = all.map(({ now }) => now.end).sort(ascending).pop() ?? ZERO;
    const borders = [ZERO, ...all.flatMap(({ now, before }) => [...now.borders, ...(before?.borders.filter((index) => before.lacks(index + ONE, now.term(index + ONE))) || [])]),
      ...this.cited.flatMap((index) => [index - ONE, index])];
    const ends = [...new Set(borders)].filter((index) => index >= ZERO && index <= highest).sort(ascending);
    const ranges = ends.slice(1).map((last, i) => ({ first: ends[i] + ONE, last }));
    const fits = (/** @type {Column[]} */ columns) => columns.reduce((sum, { width }) => sum + width, 0) <= room;
    const lengths = [BigInt(Math.floor(room / CELL)), SHORT, ONE];
    /** @type {Column[]} */
    this.columns = lengths.map((length) => this.split(ranges, length)).find(fits) || this.split(ranges, ONE);
    while (!fits(this.columns) && this.omitOne());
  }

  /**
   * Gives each index of a range its own column, unless the range is longer than some length, or in a snapshot.
   * @private
   * @param {{first: bigint, last: bigint}[]} ranges
   * @param {bigint} length
   */
  split(ranges, length) {
    const logs = [...this.logs.values()].map(({ now }) => now);
    const parts = ranges.flatMap(({ first, last }) => (last - first >= length || logs.some((log) => log.snapshot >= last) ? [{ first, last }]
      : Array.from({ length: Number(last - first) + 1 }, (_, i) => ({ first: first + BigInt(i), last: first + BigInt(i) }))));
    const columns = parts.map((part) => {
      const digits = Math.max(rangeName(part).length, ...logs.map((log) => String(log.term(part.last) ?? '').length));
      return { ...part, isGap: false, width: Math.max(CELL, Math.ceil(DIGIT * digits) + 10) };
    });
    if (logs.some((log) => log.snapshot > ZERO) && columns.length > 0) columns[0].width = Math.max(columns[0].width, SNAPSHOT);
    return columns;
  }

  /**
   * Turns the oldest column that is not cited into a gap. Returns whether there was one.
   * @private
   */
  omitOne() {
    const { columns } = this;
    const place = columns.findIndex((column, i) => !column.isGap && i < columns.length - 1 && !this.cited.includes(column.first));
    if (place < 0) return false;
    const from = columns[place - 1]?.isGap ? place - 1 : place;
    columns.splice(from, place - from + 1, { first: columns[from].first, last: columns[place].last, isGap: true, width: CELL });
    return true;
  }

  /** The indices above the cells. */
  ruler() {
    return html('div', { class: 'cells ruler' }, ...this.columns.map((column) => (
      sized(html('span', { class: !column.isGap && this.cited.includes(column.first) && 'cited' }, column.isGap ? '…' : rangeName(column)), column.width))));
  }

  /** @param {import('./data.js').CardData} card */
  cells(card) {
    const { now, before } = this.logs.get(card) || { now: new CardLog(card.log) };
    if (now.end === ZERO) return html('div', { class: 'cells empty' }, now.isEndKnown ? 'empty log' : '');
    const compacted = this.columns.filter(({ last }) => last <= now.snapshot);
    const rest = this.columns.filter(({ first, last }) => last > now.snapshot && first <= now.end);
    return html('div', { class: 'cells' }, compacted.length > 0 && snapshotCell(now, compacted), ...rest.map((column) => entryCell(now, before, column)));
  }
}

/**
 * @param {HTMLElement} element
 * @param {number} width
 */
function sized(element, width) {
  element.style.width = `${width}px`;
  return element;
}

/**
 * One wide cell in the colour of the snapshot's last term.
 * @param {CardLog} log
 * @param {Column[]} columns
 */
function snapshotCell(log, columns) {
  const width = columns.reduce((sum, column) => sum + column.width, 0);
  const classes = `cell snapshot committed ${termClass(log.term(log.snapshot))}`;
  return sized(html('span', { class: classes, title: `A snapshot up to entry ${log.snapshot}` }, width >= SNAPSHOT ? 'snapshot' : '…'), width);
}

/**
 * @param {CardLog} log
 * @param {CardLog|undefined} before
 * @param {Column} column
 */
function entryCell(log, before, column) {
  if (column.isGap) return sized(html('span', { class: 'cell gap', title: 'These entries are not drawn.' }, '…'), column.width);
  const term = log.term(column.last);
  const isCommitted = column.last <= log.commit;
  const isChanged = Boolean(before?.lacks(column.last, term));
  const facts = [`${column.first === column.last ? 'Entry' : 'Entries'} ${rangeName(column)}`, term === null ? 'term unknown' : `term ${term}`, isCommitted && 'committed', isChanged && 'changed'];
  const classes = ['cell', termClass(term), isCommitted && 'committed', isChanged && 'changed'];
  return sized(html('span', { class: classes.filter(Boolean).join(' '), title: facts.filter(Boolean).join(', ') }, term === null ? '' : String(term)), column.width);
}
