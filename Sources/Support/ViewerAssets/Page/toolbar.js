import { button, fill, html, iconButton } from './dom.js';
import { FilterMenu } from './filter-menu.js';
import { grouped } from './format.js';
import { rank } from './sorted.js';

/** @typedef {import('./view-state.js').ViewState} ViewState */

/** The controls for stepping, jumping, filtering and searching. */
export class Toolbar {
  /**
   * @param {ViewState} state
   * @param {() => void} onLogs Opens or closes the log pane.
   */
  constructor(state, onLogs) {
    this.state = state;
    /** @type {import('./run.js').Run|null} */
    this.run = null;
    this.overview = button({ title: 'The final state, the incidents and the leaders (O)' }, () => state.choosePage(true), 'Overview');
    this.scopes = {
      story: button({ title: 'Only the events that explain the result (A)' }, () => state.chooseScope('story'), 'Story'),
      all: button({ title: 'Every event (A)' }, () => state.chooseScope('all'), 'All events'),
      past: button({ title: 'Only what the current event depends on (D)' }, () => state.chooseScope('past'), 'Depends on'),
    };
    this.slider = html('input', { type: 'range', min: 0, 'aria-label': 'Step' });
    this.slider.addEventListener('input', () => state.select(state.rows[Number(this.slider.value)]));
    this.position = html('span', { class: 'position' });
    this.election = button({ title: 'Next election (E); Shift+E goes back' }, () => state.jump(state.run.data.elections, 1), 'Next election');
    this.groups = html('select', { 'aria-label': 'Group' }, ...state.trace.runs.map((run) => html('option', {}, `Group ${run.group}`)));
    this.groups.addEventListener('change', () => state.chooseGroup(this.groups.selectedIndex));
    this.keys = html('select', { 'aria-label': 'Key' });
    this.keys.addEventListener('change', () => state.chooseKey(Number(this.keys.value)));
    this.servers = new FilterMenu(state.run.servers.length > 0 ? 'Servers' : 'Clients', (lane) => state.toggle(state.hiddenLanes, lane));
    this.kinds = new FilterMenu('Kinds', (kind) => state.toggle(state.hiddenKinds, kind));
    this.search = html('input', { type: 'search', placeholder: 'Search  /', 'aria-label': 'Search the lines', title: 'A regular expression; Enter goes to the next match' });
    this.search.addEventListener('input', () => state.search(this.search.value));
    this.search.addEventListener('keydown', (event) => {
      if (event.key === 'Enter') state.nextMatch(event.shiftKey ? -1 : 1);
      if (event.key === 'Escape') this.search.blur();
    });
    this.matches = html('span', { class: 'matches' });
    this.summary = html('span', { role: 'status' });
    this.matchCase = button({ class: 'link' }, () => state.chooseForLogs({ matchesCase: !state.logs.matchesCase }));
    this.result = html('p', { class: 'search-result' }, this.summary, ' ', this.matchCase);
    this.logs = button({ title: 'The lines of all servers, merged by time (L)' }, onLogs, 'Logs');
    /** The controls that the overview has no use for. */
    this.stepping = [
      html('div', { class: 'joined' }, iconButton('up', 'Previous event', '↑', () => state.move(-1)), iconButton('down', 'Next event', '↓', () => state.move(1))),
      this.slider, this.position, this.election, this.keys, this.servers.element, this.kinds.element,
    ];
    this.element = html('nav', { class: 'toolbar', 'aria-label': 'Steps and filters' },
      html('div', { class: 'joined', role: 'group', 'aria-label': 'Events to show' }, state.hasOverview && this.overview, ...Object.values(this.scopes)),
      this.logs, state.trace.runs.length > 1 && this.groups, ...this.stepping, html('div', { class: 'search' }, this.search, this.matches), this.result);
  }

  show() {
    const { run, step, rows, scope, query, isOverview, logs } = this.state;
    if (run !== this.run) {
      this.run = run;
      this.groups.selectedIndex = run.index;
      this.servers.offer(run.lanes.map((lane) => lane.name), run.steps.lane);
      this.kinds.offer(run.trace.kinds, run.steps.kind);
      const keys = [...new Set(run.keys)].filter((key) => key >= 0).map((key) => new Option(`Key ${run.trace.texts[key]}`, String(key)));
      fill(this.keys, new Option('All keys', '-1'), ...keys.sort((a, b) => a.text.localeCompare(b.text, 'en', { numeric: true })));
      this.scopes.all.textContent = `All ${run.unit}s`;
      this.election.disabled = run.data.elections.length === 0;
    }
    for (const [name, element] of Object.entries(this.scopes)) element.setAttribute('aria-pressed', String(!isOverview && name === scope));
    this.overview.setAttribute('aria-pressed', String(isOverview));
    for (const element of this.stepping) element.hidden = isOverview;
    this.keys.hidden = isOverview || this.keys.length < 3;
    this.keys.value = String(this.state.key);
    this.election.hidden = isOverview || run.servers.length === 0;
    this.scopes.story.disabled = this.state.story.length === 0;
    this.position.textContent = `${run.isBehavior ? 'State' : 'Step'} ${grouped(run.number(step))} of ${grouped(run.number(run.count - 1))}`;
    this.slider.max = String(Math.max(rows.length - 1, 0));
    this.slider.value = String(rank(rows, step));
    this.slider.disabled = rows.length === 0;
    this.slider.setAttribute('aria-valuetext', this.position.textContent);
    this.servers.show(this.state.hiddenLanes);
    this.kinds.show(this.state.hiddenKinds);
    if (this.search.value !== query) this.search.value = query;
    const [place, count] = this.state.placeAmongMatches;
    this.matches.textContent = !logs.search ? '' : place > 0 ? `${grouped(place)} of ${grouped(count)}` : `${grouped(count)} found`;
    this.result.hidden = !logs.search;
    if (this.summary.textContent !== logs.searchSummary) this.summary.textContent = logs.searchSummary;
    this.matchCase.textContent = logs.matchesCase ? 'Ignore case' : 'Match case';
    this.logs.setAttribute('aria-pressed', String(logs.size !== 'closed'));
  }
}
