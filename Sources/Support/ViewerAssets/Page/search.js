import { range } from './sorted.js';

/** What `grep -E` accepts and JavaScript spells differently. */
const GREP_FORMS = new Map([
  ['[:alnum:]', 'A-Za-z0-9'], ['[:alpha:]', 'A-Za-z'], ['[:blank:]', ' \\t'], ['[:digit:]', '0-9'], ['[:lower:]', 'a-z'], ['[:upper:]', 'A-Z'],
  ['[:punct:]', '!-/:-@\\[-`{-~'], ['[:space:]', '\\s'], ['[:xdigit:]', '0-9A-Fa-f'], ['[:print:]', ' -~'], ['[:graph:]', '!-~'],
  ['\\<', '\\b(?=\\w)'], ['\\>', '\\b(?<=\\w)'],
]);

/**
 * A word that the original of every match has, which spares rearranging most lines.
 * @param {string} query
 * @param {string[]} names What the pane shows in place of IDs.
 */
function neededWord(query, names) {
  const literal = query.includes('|') ? '' : query.replace(/(.?[?*{]|[[(\\]).*/, '');
  const words = (literal.match(/[a-z]{3,}/gi) || []).filter((word) => !names.some((name) => name.toLowerCase().includes(word.toLowerCase())));
  return new RegExp(words.sort((a, b) => b.length - a.length)[0] || '', 'i');
}

/**
 * The result of the page's one search, before any filter.
 *
 * It finds lines by a regular expression, in their original text and in what the log pane shows. If no line matches, it finds a place such as `n1.log:63`, or else events by their sentences.
 */
export class Search {
  /**
   * @param {import('./merged-lines.js').MergedLines|null} merged Null while the lines load.
   * @param {import('./run.js').Run} run
   * @param {string} query
   * @param {boolean} matchesCase
   * @param {import('./line-display.js').LineDisplay} display
   */
  constructor(merged, run, query, matchesCase, display) {
    const flags = matchesCase ? '' : 'i';
    /** Why the query is not a regular expression; it is then searched as plain text. */
    this.problem = '';
    try {
      this.pattern = new RegExp(query.replace(/\[:[a-z]+:\]|\\./g, (form) => GREP_FORMS.get(form) || form), flags);
    } catch (error) {
      this.problem = String(/** @type {Error} */ (error).message.split(': ').pop());
      this.pattern = new RegExp(query.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'), flags);
    }
    const { pattern } = this;
    const [needed, isTime] = [neededWord(query, display.names), /^\d\d:\d\d/.test(query)];
    /** The matching lines, in merged order. */
    this.lines = !merged ? [] : merged.order.filter((line) => {
      const { store, offset } = merged;
      if (pattern.test(store.text[line])) return true;
      if (isTime && !Number.isNaN(store.time[line]) && pattern.test(run.zone.clock(store.time[line] + offset))) return true;
      return needed.test(store.text[line]) && pattern.test(display.text(store, line));
    });
    /** @type {'text'|'place'|'sentence'} */
    this.kind = 'text';
    /** @type {number[]} The steps that were found by their sentences or their places, not by the text of their lines. */
    this.steps = [];
    if (this.lines.length > 0) return;
    const place = /^(.*):(\d+)(?:#(\d+))?$/.exec(query.trim());
    if (place && merged) {
      this.lines = run.trace.files.map(({ name }, file) => (name.endsWith(place[1]) ? merged.store.find(file, Number(place[2]), Number(place[3] || 0)) : -1))
        .filter((line) => line >= 0).sort((a, b) => merged.positions[a] - merged.positions[b]);
      if (this.lines.length > 0) this.kind = 'place';
    }
    if (this.lines.length > 0) return;
    this.steps = range(run.count).filter((step) => pattern.test(run.sentence(step)) || (place !== null && run.location(step).endsWith(query.trim())));
    if (this.steps.length > 0) this.kind = 'sentence';
  }
}
