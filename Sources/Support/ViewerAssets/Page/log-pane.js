import { LEVELS } from './data.js';
import { button, fill, html } from './dom.js';
import { FilterMenu } from './filter-menu.js';
import { counted, grouped, placeName } from './format.js';
import { clamp } from './sorted.js';
import { VirtualList } from './virtual-list.js';

/** A row is cut after this many characters, which is wider than a screen. */
const ROW_LENGTH_MAXIMUM = 600;
const MARK_MAXIMUM = 100;

/**
 * Some spans of text with the matches of a pattern marked; a match may cover several.
 * @param {{text: string, id?: string, isDetail?: boolean}[]} spans
 * @param {RegExp|undefined} pattern
 */
function marked(spans, pattern) {
  const whole = spans.map(({ text }) => text).join('');
  const matches = pattern ? [...whole.matchAll(new RegExp(pattern, `${pattern.flags}g`))].filter(([found]) => found !== '').slice(0, MARK_MAXIMUM) : [];
  const borders = matches.flatMap(({ 0: found, index = 0 }) => [index, index + found.length]);
  let end = 0;
  return spans.map(({ text, id, isDetail }) => {
    const start = end;
    end += text.length;
    const cuts = [start, ...borders.map((border) => clamp(border, start, end)), end];
    const pieces = cuts.slice(1).map((cut, i) => cut > cuts[i] && (i % 2 === 1 ? html('mark', {}, whole.slice(cuts[i], cut)) : whole.slice(cuts[i], cut)));
    return html(id ? 'b' : 'span', { title: id, class: isDetail && 'details' }, ...pieces);
  });
}

/** @param {string} name A server's name, or that of the file which stands for it. */
function withoutExtension(name) {
  return name.replace(/(?!^)(\.(log|txt|gz))+$/, '');
}

/** The lines of all servers, merged by time, with the original of the selected one below them. */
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
    this.shown = { rows: /** @type {number[]} */ ([]), moves: -1 };
    this.servers = new FilterMenu('Servers', (writer) => state.toggle(...logs.switchOf(writer)));
    this.levels = new FilterMenu('Levels', (level) => state.toggle(logs.hiddenLevels, level));
    this.collapse = button({ title: 'Show lines that differ only in their numbers once' }, () => state.chooseForLogs({ collapses: !logs.collapses }), 'Collapse repeats');
    this.originals = button({ title: 'Show the lines as the files have them' }, () => state.chooseForLogs({ showsOriginals: !logs.showsOriginals }), 'Original');
    /** The toolbar shows these controls. */
    this.tools = html('div', { class: 'tools' }, this.servers.element, this.levels.element, this.collapse, this.originals);
    /** Whether the reader has selected a line; until then, its original would only take room. */
    this.showsDetail = false;
    this.extent = html('span', { class: 'log-extent' });
    this.list = new VirtualList({ class: 'log-list', role: 'listbox', tabindex: 0, 'aria-label': 'Lines of all servers' }, (row) => this.row(row));
    this.detail = html('div', { class: 'log-detail', role: 'group', tabindex: 0, 'aria-label': 'Current line' });
    fill(container, this.list.element, this.detail);
    this.list.element.addEventListener('keydown', (event) => this.press(event));
  }

  show() {
    const { logs, trace } = this.state;
    const { merged, rows, current, moves } = logs;
    const store = trace.lines;
    if (merged && merged !== this.merged) {
      this.servers.offer(this.names, merged.store.writer);
      this.levels.offer(LEVELS, merged.store.level);
      const longest = Math.max(...[...this.servers.boxes.keys()].map((writer) => withoutExtension(this.names[writer]).length));
      this.list.element.style.setProperty('--name-width', `${clamp(longest, 2, 24)}ch`);
      this.list.element.classList.toggle('untimed', merged.store.time.every(Number.isNaN));
    }
    this.merged = merged;
    this.servers.show(new Set([...this.names.keys()].filter((writer) => logs.hides(writer))));
    this.levels.show(logs.hiddenLevels);
    this.collapse.setAttribute('aria-pressed', String(logs.collapses));
    this.originals.setAttribute('aria-pressed', String(logs.showsOriginals));
    this.extent.textContent = store ? this.describe(store) : 'Loading the lines…';
    this.extent.title = this.extent.textContent;
    this.showDetail();
    const hasMoved = moves !== this.shown.moves || rows !== this.shown.rows;
    this.shown = { rows, moves };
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
    if (store.total === 0) return 'The page holds no lines. It cannot quote binary files, files that were not given, or a redacted trace.';
    const count = logs.lineCount < store.count ? `${grouped(logs.lineCount)} of ${counted(store.count, 'line')}` : counted(store.count, 'line');
    return [`${count}${range ? ', in the selected period' : ''}.`, ...store.omissions].join(' ');
  }

  /** @private */
  showDetail() {
    const { logs, trace, run } = this.state;
    const { merged, place, current } = logs;
    if (!merged || !place) {
      fill(this.detail, html('p', {}, this.extent));
      return;
    }
    const step = current < 0 ? -1 : merged.stepOfLine[current];
    const time = current < 0 ? NaN : merged.store.time[current] + merged.offset;
    fill(this.detail, html('p', {}, html('b', {}, placeName(trace, place)), !Number.isNaN(time) && html('span', {}, run.zone.date(time)),
      current < 0 && html('span', {}, 'The page does not hold this line.'),
      step >= 0 && button({ class: 'link', title: 'Go to this event (Enter)' }, () => this.showEvent(current), run.sentence(step)), this.extent),
    current >= 0 && this.showsDetail && html('code', {}, ...marked([{ text: merged.store.text[current] }], this.pattern)));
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
    const { logs, trace, run } = this.state;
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
    const time = (/** @type {number} */ one) => (Number.isNaN(store.time[one]) ? '' : run.zone.clock(store.time[one] + offset));
    const [isCurrent, repeated, level] = [line === logs.current, logs.repetitions.get(line), LEVELS[store.level[line]]];
    const badge = repeated && html('span', { class: 'repeats', title: 'Show or hide the repetitions (→, ←)' },
      `${logs.isExpanded(line) ? '▾' : '▸'} ${grouped(repeated.count)}×`, html('span', {}, time(repeated.last) && ` until ${time(repeated.last).slice(0, 8)}`));
    const [date, dateBefore] = [line, Math.floor(rows[row - 1] / 3)].map((one) => (Number.isFinite(merged.times[one]) ? run.zone.date(merged.times[one]) : ''));
    const isNewDay = date !== dateBefore && date !== '' && dateBefore !== '';
    const name = this.names[store.writer[line]];
    const element = html('div', {
      class: ['log-row', `level-${level}`, isCurrent && 'current', logs.cited.has(line) && 'cited', (isNewDay || logs.breaks.has(line)) && 'break'].filter(Boolean).join(' '),
      id: isCurrent && 'current-line', ...position, 'aria-selected': String(isCurrent),
      'data-file': file, 'data-line': store.line[line],
    }, html('span', { class: 'time', title: date }, time(line)), html('span', { class: 'writer', title: name }, withoutExtension(name)),
    html('span', { class: 'level' }, store.level[line] > 0 && level.replace('warning', 'warn')),
    html('span', { class: 'text' }, ...marked(this.spans(store, line), this.pattern)), badge || null, isNewDay && html('span', { class: 'day' }, date),
    html('span', { class: 'place' }, placeName(trace, { file, line: store.line[line], part: store.part[line] }, true)));
    element.addEventListener('click', ({ target }) => {
      const isOnBadge = target instanceof Node && badge?.contains(target);
      if (isOnBadge) logs.expand(line, !logs.isExpanded(line));
      else if (String(getSelection()) === '') logs.goTo(line);
      else return;
      if (!isOnBadge) this.showsDetail = true;
      this.state.changed();
    });
    return element;
  }

  /**
   * @private
   * @param {import('./line-store.js').LineStore} store
   * @param {number} line
   */
  spans(store, line) {
    const { display, showsOriginals } = this.state.logs;
    if (showsOriginals) return [{ text: store.text[line].slice(0, ROW_LENGTH_MAXIMUM) }];
    const { message, details } = display.parts(store, line);
    const rest = details === '' ? [] : display.named(` ${details.slice(0, ROW_LENGTH_MAXIMUM)}`).map((span) => ({ ...span, isDetail: true }));
    return [...display.named(message.slice(0, ROW_LENGTH_MAXIMUM)), ...rest];
  }

  /**
   * @private
   * @param {number} line
   */
  showEvent(line) {
    const { logs } = this.state;
    const step = logs.merged ? logs.merged.stepOfLine[line] : -1;
    if (step < 0) return;
    this.state.showsLogs = false;
    this.state.select(step);
  }

  /**
   * Moves by some rows, and on to the next line if that is a gap.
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
    this.showsDetail = true;
    this.state.changed();
  }

  /**
   * The keys that only the list has.
   * @private
   * @param {KeyboardEvent} event
   */
  press(event) {
    const { logs } = this.state;
    const { current } = logs;
    if (event.ctrlKey || event.metaKey || event.altKey || !['ArrowRight', 'ArrowLeft', 'Enter'].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    if (current >= 0 && event.key === 'Enter') this.showEvent(current);
    else if (current >= 0) logs.expand(current, event.key === 'ArrowRight');
    this.state.changed();
  }
}
