import { QUOTED, allClaims } from './derivation.js';
import { counted, grouped } from './format.js';
import { LineDisplay } from './line-display.js';
import { MergedLines } from './merged-lines.js';
import { Search } from './search.js';
import { partition } from './sorted.js';

/** @typedef {{file: number, line: number, part: number}} Place */

/** The number of lines that are shown on each side of a match, if the reader asks for them. */
const AROUND = 3;

/** What the reader has chosen in the log pane, and the rows and search results that follow from it. */
export class LogState {
  /** @param {import('./view-state.js').ViewState} view Holds the query, the range and the hidden lanes, which the pane shares with the events. */
  constructor(view) {
    this.view = view;
    this.display = new LineDisplay(view.trace);
    /** Whether the rows show the lines as the files have them. */
    this.showsOriginals = false;
    /** @type {Set<number>} The hidden writers that have no lane. */
    this.hiddenWriters = new Set();
    /** @type {Set<number>} */
    this.hiddenLevels = new Set();
    this.collapses = true;
    /** @type {'matches'|'around'|'all'} The lines that a search leaves. */
    this.extent = 'matches';
    this.matchesCase = false;
    /** @type {Set<number>} The series whose repetitions are shown. */
    this.expanded = new Set();
    /** @type {Place|null} The current line, which the page may lack. */
    this.place = null;
    /** @type {number|null} The time whose line becomes current, once the lines have loaded. */
    this.wantedTime = null;
    /** @type {Set<number>} The lines that the report and the current finding cite. */
    this.cited = new Set();
    /** @type {Set<number>} The lines around matches that do not follow the line before them. */
    this.breaks = new Set();
    /** Whether the filters are to be lifted for the current line, once the lines have loaded. */
    this.mustReveal = false;
    /** Counts the requests to scroll to the current line. */
    this.moves = 0;
    /** The group and the step that the pane last went to. */
    this.followed = '';
    /** @type {MergedLines|null} Null until the lines have loaded and are needed. */
    this.merged = null;
    /** @type {Search|null} */
    this.search = null;
    /** @type {number[]} The lines that the search found and the filters leave, in merged order. */
    this.matches = [];
    /** @type {number[]} In merged order: a line as 3 × its index + 1, and the gaps before and after it as one less and one more. */
    this.rows = [];
    /** The number of lines that the rows stand for. */
    this.lineCount = 0;
    /** @type {Map<number, {count: number, last: number}>} The repetitions of each line that is the first shown of its series. */
    this.repetitions = new Map();
    /** What the search and the rows were computed from. */
    this.inputs = { search: '', rows: '', cited: '' };
    /** @type {(line: number) => boolean} */
    this.isInRange = () => true;
  }

  /** The names of the servers, followed by those of the files, which stand for unknown writers. */
  get writerNames() {
    const { writers, files } = this.view.trace;
    return [...writers, ...files.map((file) => file.name)];
  }

  /** The index of the current line, or -1. */
  get current() {
    const { place, merged } = this;
    return place && merged ? merged.store.find(place.file, place.line, place.part) : -1;
  }

  /**
   * The set that hides a writer, and its member.
   * @param {number} writer
   * @returns {[Set<number>, number]}
   */
  switchOf(writer) {
    const lane = this.merged?.lanes[writer] ?? -1;
    return lane < 0 ? [this.hiddenWriters, writer] : [this.view.hiddenLanes, lane];
  }

  /** @param {number} writer */
  hides(writer) {
    const [hidden, member] = this.switchOf(writer);
    return hidden.has(member);
  }

  /** Whether the search hides lines. */
  get isSearchResult() {
    return this.extent !== 'all' && this.search !== null && this.search.kind === 'text';
  }

  /**
   * Makes a line current, without changing the filters.
   * @param {number} line
   */
  goTo(line) {
    if (!this.merged) return;
    const { store } = this.merged;
    this.place = { file: store.file(line), line: store.line[line], part: store.part[line] };
    this.moves++;
  }

  /**
   * Makes a line current or, without one, the first line from a time on; by default that is the last line.
   * @param {Place|undefined} place
   * @param {number} [time]
   */
  open(place, time = Infinity) {
    Object.assign(this, { place: place || null, wantedTime: place ? null : time, moves: this.moves + 1 });
  }

  /** Goes to the line of the current step, if that step has changed. */
  follow() {
    const { run, step } = this.view;
    const followed = run.count === 0 ? '' : `${run.index} ${step}`;
    if (followed !== '' && followed !== this.followed) {
      this.place = { file: run.steps.file[step], line: run.steps.line[step], part: run.steps.part[step] || 0 };
      this.wantedTime = null;
      this.moves++;
    }
    this.followed = followed;
  }

  /** Merges and searches the lines, if anything needs them and their inputs have changed. */
  prepare() {
    const { run, query, trace, scale, range } = this.view;
    const isSearching = query.trim() !== '';
    if (this.merged?.run !== run) this.merged = trace.lines && (isSearching || this.view.showsLogs) ? new MergedLines(trace.lines, run) : null;
    const search = JSON.stringify([run.index, this.merged !== null, query, this.matchesCase, run.zone.isLocal]);
    if (search !== this.inputs.search) this.search = isSearching ? new Search(this.merged, run, query, this.matchesCase, this.display) : null;
    this.inputs.search = search;
    this.isInRange = this.merged && range ? this.merged.within(scale, range) : () => true;
    if (!this.merged) return;
    this.findCited(this.merged);
    const { wantedTime, merged: { order, times } } = this;
    if (wantedTime !== null && order.length > 0) this.goTo(order.find((line) => times[line] >= wantedTime) ?? order[order.length - 1]);
    this.wantedTime = null;
  }

  /**
   * @private
   * @param {MergedLines} merged
   */
  findCited({ store, lineOfStep }) {
    const { trace, marks, run, findingNumber } = this.view;
    if (this.inputs.cited === `${run.index} ${findingNumber}`) return;
    this.inputs.cited = `${run.index} ${findingNumber}`;
    const places = trace.report.flatMap(({ items }) => items).flatMap(({ line, why }) => [
      ...(line ? [line] : []), ...allClaims(why.filter((claim) => !claim.isBackground)).flatMap((claim) => claim.lines.slice(0, QUOTED))]);
    this.cited = new Set([
      ...places.map(({ file, line, part }) => store.find(file, line, part)), ...marks.filter(({ part }) => part !== 'context').map(({ step }) => lineOfStep[step])]);
  }

  /** Lifts the filters that hide the current line; returns whether the events are affected. */
  reveal() {
    const { merged, current, view } = this;
    if (!merged || !this.mustReveal) return false;
    this.mustReveal = false;
    if (current < 0) return false;
    const [hidden, member] = this.switchOf(merged.store.writer[current]);
    const [wasHidden, wasOutside] = [hidden.delete(member), !this.isInRange(current)];
    this.hiddenLevels.delete(merged.store.level[current]);
    if (wasOutside) view.range = null;
    if (this.isSearchResult && !this.search?.lines.includes(current)) this.extent = 'all';
    return wasHidden || wasOutside;
  }

  /** Recomputes the matches and the rows if their inputs have changed, or if the current line is collapsed. */
  arrange() {
    const { merged, view, current, search } = this;
    if (!merged) {
      Object.assign(this, { matches: [], rows: [], lineCount: 0 });
      return;
    }
    const { store } = merged;
    const hidden = this.writerNames.map((_, writer) => this.hides(writer));
    /** @type {(line: number) => boolean} */
    const passes = (line) => !hidden[store.writer[line]] && !this.hiddenLevels.has(store.level[line]) && this.isInRange(line);
    const describe = () => JSON.stringify([
      this.inputs.search, this.inputs.cited, hidden, [...this.hiddenLevels], view.range, view.scale.isTime, this.collapses, this.extent, [...this.expanded]]);
    if (describe() !== this.inputs.rows) {
      this.matches = search ? search.lines.filter(passes) : [];
      this.findRows(merged, passes);
    }
    const isCollapsed = current >= 0 && this.rows[this.rowAt(current)] !== 3 * current + 1 && passes(current) && (!this.isSearchResult || this.matches.includes(current));
    if (isCollapsed && view.showsLogs) {
      this.expanded.add(store.series[store.head[current]]);
      this.findRows(merged, passes);
    }
    this.inputs.rows = describe();
  }

  /**
   * @private
   * @param {MergedLines} merged
   * @param {(line: number) => boolean} passes
   */
  findRows({ store, order }, passes) {
    const { series, head, gapsBefore, gapsAfter } = store;
    const showsGaps = !this.isSearchResult && gapsBefore.size + gapsAfter.size > 0;
    const showsAround = this.isSearchResult && this.extent === 'around';
    this.breaks = new Set();
    const lines = showsAround ? this.aroundMatches(order.filter(passes)) : this.isSearchResult ? this.matches : order.filter(passes);
    /** The first shown line of each series. */
    const firsts = new Int32Array(store.count).fill(-1);
    this.rows = [];
    this.repetitions = new Map();
    this.lineCount = lines.length;
    for (const line of lines) {
      // A cited line has a row of its own, and stands for the repetitions that follow it.
      const first = this.collapses && !showsAround && !this.cited.has(line) ? firsts[series[line]] : -1;
      if (first < 0) firsts[series[line]] = line;
      else this.repetitions.set(first, { count: (this.repetitions.get(first)?.count ?? 1) + 1, last: line });
      if (showsGaps && gapsBefore.has(line)) this.rows.push(3 * line);
      if (first < 0 || this.expanded.has(series[head[line]])) this.rows.push(3 * line + 1);
      if (showsGaps && gapsAfter.has(line)) this.rows.push(3 * line + 2);
    }
  }

  /**
   * The matches among some lines, with their neighbours.
   * @private
   * @param {number[]} lines
   */
  aroundMatches(lines) {
    const [matches, isKept] = [new Set(this.matches), new Uint8Array(lines.length)];
    lines.forEach((line, i) => matches.has(line) && isKept.fill(1, Math.max(i - AROUND, 0), i + AROUND + 1));
    this.breaks = new Set(lines.filter((_, i) => i > 0 && isKept[i] && !isKept[i - 1]));
    return lines.filter((_, i) => isKept[i]);
  }

  /**
   * The row of a line, or else the next one.
   * @param {number} line
   */
  rowAt(line) {
    const { rows, merged } = this;
    if (!merged) return 0;
    const { positions } = merged;
    return partition(rows.length, (i) => 3 * positions[Math.floor(rows[i] / 3)] + (rows[i] % 3) <= 3 * positions[line]);
  }

  /**
   * The number of matches before a line.
   * @param {number} line
   */
  matchesBefore(line) {
    const { matches, merged } = this;
    return merged && line >= 0 ? partition(matches.length, (i) => merged.positions[matches[i]] < merged.positions[line]) : 0;
  }

  /**
   * Whether the repetitions of a line are shown.
   * @param {number} line
   */
  isExpanded(line) {
    return this.merged !== null && this.expanded.has(this.merged.store.series[this.merged.store.head[line]]);
  }

  /**
   * Shows or hides the repetitions of a line; hiding them moves to the first.
   * @param {number} line
   * @param {boolean} isExpanded
   */
  expand(line, isExpanded) {
    if (!this.merged || !this.collapses) return;
    const { series, head } = this.merged.store;
    const first = [...this.repetitions.keys()].filter((one) => series[one] === series[line] && one <= line).sort((a, b) => a - b).pop();
    if (first === undefined) return;
    if (isExpanded) this.expanded.add(series[head[line]]);
    else this.expanded.delete(series[head[line]]);
    this.goTo(isExpanded ? line : first);
  }

  /** The result of the search in words, with what was not searched. */
  get searchSummary() {
    const { search, matches, view } = this;
    const store = view.trace.lines;
    if (!search) return '';
    if (!store) return 'Loading the lines…';
    const [shown, all] = search.kind === 'sentence' ? [view.matches.length, search.steps.length] : [matches.length, search.lines.length];
    const results = {
      text: `${counted(shown, 'line')} ${shown === 1 ? 'matches' : 'match'}${this.matchesCase ? '' : ', ignoring case'}.`,
      place: `${counted(shown, 'line')} at this place.`,
      sentence: `No line matches, but the description of ${counted(shown, 'event')} does.`,
    };
    return [
      search.problem && `This is not a regular expression (${search.problem}), so it was searched as plain text.`, results[search.kind],
      all > shown && `The filters or the selected period hide ${grouped(all - shown)} more.`,
      ...store.omissions, store.omissions.length > 0 && 'That text was not searched.',
    ].filter(Boolean).join(' ');
  }
}
