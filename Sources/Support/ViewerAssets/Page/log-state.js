import { counted, grouped } from './format.js';
import { MergedLines } from './merged-lines.js';
import { Search } from './search.js';
import { partition } from './sorted.js';

/** @typedef {{file: number, line: number, part: number}} Place */

/** What the reader has chosen in the log pane, and the rows and search results that follow from it. */
export class LogState {
  /** @param {import('./view-state.js').ViewState} view Holds the query, the range and the hidden lanes, which the pane shares with the events. */
  constructor(view) {
    this.view = view;
    /** @type {'closed'|'open'|'full'} */
    this.size = 'closed';
    /** @type {Set<number>} The hidden writers that have no lane. */
    this.hiddenWriters = new Set();
    /** @type {Set<number>} */
    this.hiddenLevels = new Set();
    this.collapses = true;
    /** Whether a search hides the other lines. */
    this.showsOnlyMatches = true;
    this.matchesCase = false;
    /** @type {Set<number>} The series whose repetitions are shown. */
    this.expanded = new Set();
    /** @type {Place|null} The current line, which the page may lack. */
    this.place = null;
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
    this.inputs = { search: '', rows: '' };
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

  /** Whether the rows are only the matches of the search. */
  get isSearchResult() {
    return this.showsOnlyMatches && this.search !== null && this.search.kind === 'text';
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

  /** Goes to the line of the current step, if that step has changed. */
  follow() {
    const { run, step, isOverview } = this.view;
    const followed = isOverview || run.count === 0 ? '' : `${run.index} ${step}`;
    if (followed !== '' && followed !== this.followed) {
      this.place = { file: run.steps.file[step], line: run.steps.line[step], part: run.steps.part[step] || 0 };
      this.moves++;
    }
    this.followed = followed;
  }

  /** Merges and searches the lines, if anything needs them and their inputs have changed. */
  prepare() {
    const { run, query, trace, scale, range } = this.view;
    const isSearching = query.trim() !== '';
    if (this.merged?.run !== run) this.merged = trace.lines && (isSearching || this.size !== 'closed') ? new MergedLines(trace.lines, run) : null;
    const search = JSON.stringify([run.index, this.merged !== null, query, this.matchesCase]);
    if (search !== this.inputs.search) this.search = isSearching ? new Search(this.merged, run, query, this.matchesCase) : null;
    this.inputs.search = search;
    this.isInRange = this.merged && range ? this.merged.within(scale, range) : () => true;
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
    if (this.isSearchResult && !this.search?.lines.includes(current)) this.showsOnlyMatches = false;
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
      this.inputs.search, hidden, [...this.hiddenLevels], view.range, view.scale.isTime, this.collapses, this.showsOnlyMatches, [...this.expanded]]);
    if (describe() !== this.inputs.rows) {
      this.matches = search ? search.lines.filter(passes) : [];
      this.findRows(merged, passes);
    }
    const isCollapsed = current >= 0 && this.rows[this.rowAt(current)] !== 3 * current + 1 && passes(current) && (!this.isSearchResult || this.matches.includes(current));
    if (isCollapsed && this.size !== 'closed') {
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
    const lines = this.isSearchResult ? this.matches : order.filter(passes);
    /** The first shown line of each series. */
    const firsts = new Int32Array(store.count).fill(-1);
    this.rows = [];
    this.repetitions = new Map();
    this.lineCount = lines.length;
    for (const line of lines) {
      const first = this.collapses ? firsts[series[line]] : -1;
      if (first < 0) firsts[series[line]] = line;
      else this.repetitions.set(first, { count: (this.repetitions.get(first)?.count ?? 1) + 1, last: line });
      if (showsGaps && gapsBefore.has(line)) this.rows.push(3 * line);
      if (first < 0 || this.expanded.has(series[head[line]])) this.rows.push(3 * line + 1);
      if (showsGaps && gapsAfter.has(line)) this.rows.push(3 * line + 2);
    }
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
    const first = [...this.repetitions.keys()].find((one) => series[one] === series[line]);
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
