import { LEVELS } from './data.js';
import { button, fill, html } from './dom.js';
import { FilterMenu } from './filter-menu.js';
import { clock, counted, grouped } from './format.js';
import { messageFirst } from './line-message.js';
import { clamp } from './sorted.js';
import { VirtualList } from './virtual-list.js';

/** A row is cut after this many characters, which is wider than a screen. */
const ROW_LENGTH_MAXIMUM = 600;
const MARK_MAXIMUM = 100;

/**
 * A text with the matches of a pattern marked.
 * @param {string} text
 * @param {RegExp|undefined} pattern
 * @returns {import('./dom.js').Child[]}
 */
function marked(text, pattern) {
  const matches = pattern ? [...text.matchAll(new RegExp(pattern, `${pattern.flags}g`))].filter(([found]) => found !== '') : [];
  let end = 0;
  const parts = matches.slice(0, MARK_MAXIMUM).flatMap(({ 0: found, index = 0 }) => {
    const before = text.slice(end, index);
    end = index + found.length;
    return [before, html('mark', {}, found)];
  });
  return [...parts, text.slice(end)];
}

/** The lines of all servers, merged by time, with the whole text of the current one below them. */
export class LogPane {
  /**
   * @param {HTMLElement} container
   * @param {import('./view-state.js').ViewState} state
   */
  constructor(container, state) {
    const { logs } = state;
    this.state = state;
    /** @type {import('./merged-lines.js').MergedLines|null} */
    this.merged = null;
    this.names = logs.writerNames;
    /** What the list was last drawn and scrolled for. */
    this.shown = { rows: /** @type {number[]} */ ([]), moves: -1, size: '' };
    this.servers = new FilterMenu('Servers', (writer) => state.toggle(...logs.switchOf(writer)));
    this.levels = new FilterMenu('Levels', (level) => state.toggle(logs.hiddenLevels, level));
    this.collapse = button({ title: 'Show lines that differ only in their numbers once' }, () => state.chooseForLogs({ collapses: !logs.collapses }), 'Collapse repeats');
    this.only = button({ title: 'Hide the lines that the search does not find' }, () => state.chooseForLogs({ showsOnlyMatches: !logs.showsOnlyMatches }), 'Only matches');
    this.full = button({ title: 'Give the lines the whole page' }, () => state.chooseForLogs({ size: logs.size === 'full' ? 'open' : 'full' }), 'Maximize');
    this.extent = html('span', { class: 'log-extent' });
    this.list = new VirtualList({ class: 'log-list', role: 'listbox', tabindex: 0, 'aria-label': 'Lines of all servers' }, (row) => this.row(row));
    this.detail = html('div', { class: 'log-detail', role: 'group', tabindex: 0, 'aria-label': 'Current line' });
    fill(container, html('div', { class: 'log-tools' }, this.servers.element, this.levels.element, this.collapse, this.only, this.extent, this.full,
      button({ title: 'Close the logs (L)' }, () => state.chooseForLogs({ size: 'closed' }), 'Close')), this.list.element, this.detail);
    this.list.element.addEventListener('keydown', (event) => this.press(event));
  }

  show() {
    const { logs, trace } = this.state;
    const { merged, rows, current, moves, size } = logs;
    const store = trace.lines;
    if (merged && merged !== this.merged) {
      this.servers.offer(this.names, merged.store.writer);
      this.levels.offer(LEVELS, merged.store.level);
      const longest = Math.max(...[...this.servers.boxes.keys()].map((writer) => this.names[writer].length));
      this.list.element.style.setProperty('--name-width', `${clamp(longest, 2, 24)}ch`);
      this.list.element.classList.toggle('untimed', merged.store.time.every(Number.isNaN));
    }
    this.merged = merged;
    this.servers.show(new Set([...this.names.keys()].filter((writer) => logs.hides(writer))));
    this.levels.show(logs.hiddenLevels);
    this.collapse.setAttribute('aria-pressed', String(logs.collapses));
    this.only.setAttribute('aria-pressed', String(logs.showsOnlyMatches));
    this.only.hidden = logs.search?.kind !== 'text';
    this.full.setAttribute('aria-pressed', String(size === 'full'));
    this.extent.textContent = store ? this.describe(store) : 'Loading the lines…';
    this.showDetail();
    const hasMoved = moves !== this.shown.moves || rows !== this.shown.rows || size !== this.shown.size;
    this.shown = { rows, moves, size };
    // A list box must not be empty.
    this.list.element.setAttribute('role', rows.length > 0 ? 'listbox' : 'group');
    this.list.show(rows.length, !hasMoved ? -1 : current < 0 ? 0 : Math.min(logs.rowAt(current), rows.length - 1));
    if (this.list.element.querySelector('.current')) this.list.element.setAttribute('aria-activedescendant', 'current-line');
    else this.list.element.removeAttribute('aria-activedescendant');
  }

  /**
   * @private
   * @param {import('./line-store.js').LineStore} store
   */
  describe(store) {
    const { logs, range } = this.state;
    if (store.total === 0) return 'The page holds no lines. It cannot quote binary files, files that were not given, or a trace under --redact.';
    const count = logs.lineCount < store.count ? `${grouped(logs.lineCount)} of ${counted(store.count, 'line')}` : counted(store.count, 'line');
    return [`${count}${range ? ', in the selected period' : ''}.`, ...store.omissions].join(' ');
  }

  /** @private */
  showDetail() {
    const { logs, trace, run } = this.state;
    const { merged, place, current } = logs;
    if (!merged || !place) {
      fill(this.detail, html('p', { class: 'nothing' }, 'Select a line to see its whole text.'));
      return;
    }
    const step = current < 0 ? -1 : merged.stepOfLine[current];
    fill(this.detail, html('p', {}, html('b', {}, `${trace.files[place.file].name}:${place.line}${place.part ? `#${place.part}` : ''}`), ' ',
      current < 0 && 'The page does not hold this line.',
      step >= 0 && button({ class: 'link', title: 'Go to this event (Enter)' }, () => this.showEvent(current), run.sentence(step))),
    current >= 0 && html('code', {}, ...marked(merged.store.text[current], this.pattern)));
  }

  /** @private */
  get pattern() {
    const { search } = this.state.logs;
    return search && search.kind === 'text' ? search.pattern : undefined;
  }

  /**
   * @private
   * @param {number} row
   */
  row(row) {
    const { logs, trace } = this.state;
    const { merged, rows } = logs;
    if (!merged || row >= rows.length) return html('div');
    const { store, offset } = merged;
    const line = Math.floor(rows[row] / 3);
    const [file, position] = [store.file(line), { role: 'option', 'aria-posinset': row + 1, 'aria-setsize': rows.length }];
    if (rows[row] % 3 !== 1) {
      const [gaps, side] = rows[row] % 3 === 0 ? [store.gapsBefore, 'before'] : [store.gapsAfter, 'after'];
      return html('div', { class: 'log-gap', ...position, 'aria-disabled': 'true' },
        `${counted(gaps.get(line) || 0, 'line')} left out ${side} ${trace.files[file].name}:${store.line[line]}`);
    }
    const time = (/** @type {number} */ one) => (Number.isNaN(store.time[one]) ? '' : clock(store.time[one] + offset));
    const [isCurrent, repeated, level] = [line === logs.current, logs.repetitions.get(line), LEVELS[store.level[line]]];
    const { message, details } = messageFirst(store.text[line]);
    const badge = repeated && html('span', { class: 'repeats', title: 'Show or hide the repetitions (→, ←)' },
      `${logs.isExpanded(line) ? '▾' : '▸'} ${grouped(repeated.count)}×${time(repeated.last) && ` until ${time(repeated.last).slice(0, 8)}`}`);
    const name = this.names[store.writer[line]];
    const element = html('div', {
      class: `log-row level-${level}${isCurrent ? ' current' : ''}`, id: isCurrent && 'current-line', ...position, 'aria-selected': String(isCurrent),
      'data-file': file, 'data-line': store.line[line],
    }, html('span', { class: 'time' }, time(line)), html('span', { class: 'writer', title: name }, name),
    html('span', { class: 'level' }, store.level[line] > 0 && level), badge || null,
    html('span', { class: 'text' }, ...marked(message.slice(0, ROW_LENGTH_MAXIMUM), this.pattern),
      details !== '' && html('span', { class: 'details' }, ' ', ...marked(details.slice(0, ROW_LENGTH_MAXIMUM), this.pattern))),
    html('span', { class: 'place' }, `${trace.files[file].shortName}:${store.line[line]}${store.part[line] ? `#${store.part[line]}` : ''}`));
    element.addEventListener('click', ({ target }) => {
      if (target === badge) logs.expand(line, !logs.isExpanded(line));
      else if (String(getSelection()) === '') logs.goTo(line);
      else return;
      this.state.changed();
    });
    return element;
  }

  /**
   * @private
   * @param {number} line
   */
  showEvent(line) {
    const { logs } = this.state;
    const step = logs.merged ? logs.merged.stepOfLine[line] : -1;
    if (step < 0) return;
    logs.size = 'open';
    this.state.select(step);
  }

  /**
   * Moves by some rows, and on to the next line if that is a gap.
   * @private
   * @param {number} distance
   */
  move(distance) {
    const { logs } = this.state;
    const { rows, current } = logs;
    const here = current < 0 ? 0 : logs.rowAt(current);
    // If the current line has no row, `here` is already the next one.
    const start = distance > 0 && rows[here] !== 3 * current + 1 ? here - 1 : here;
    const row = clamp(start + distance, 0, rows.length - 1);
    const near = [0, 1, 2, -1, -2].map((offset) => rows[row + offset * Math.sign(distance)]).find((one) => one % 3 === 1);
    if (near !== undefined) logs.goTo(Math.floor(near / 3));
  }

  /**
   * While the list has the focus, the keys that step through events step through lines.
   * @private
   * @param {KeyboardEvent} event
   */
  press(event) {
    const { logs } = this.state;
    const { current } = logs;
    const { pageLength } = this.list;
    const distance = new Map([
      ['ArrowDown', 1], ['j', 1], ['ArrowUp', -1], ['k', -1], ['PageDown', pageLength], ['PageUp', -pageLength], ['End', Infinity], ['Home', -Infinity],
    ]).get(event.key);
    if (event.ctrlKey || event.metaKey || event.altKey || !(distance || ['ArrowRight', 'ArrowLeft', 'Enter'].includes(event.key))) return;
    event.preventDefault();
    event.stopPropagation();
    if (distance) this.move(distance);
    else if (current >= 0 && event.key === 'Enter') this.showEvent(current);
    else if (current >= 0) logs.expand(current, event.key === 'ArrowRight');
    this.state.changed();
  }
}
