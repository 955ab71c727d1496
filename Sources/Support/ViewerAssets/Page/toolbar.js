import { button, fill, html, iconButton } from './dom.js';
import { FilterMenu } from './filter-menu.js';
import { grouped } from './format.js';
import { rank } from './sorted.js';

/** @typedef {import('./view-state.js').ViewState} ViewState */

/** The tabs, and the controls for stepping, jumping, filtering and searching. */
export class Toolbar {
  /**
   * @param {ViewState} state
   * @param {HTMLElement} logTools
   */
  constructor(state, logTools) {
    this.state = state;
    /** @type {import('./run.js').Run|null} */
    this.run = null;
    this.logTools = logTools;
    this.tabs = {
      cluster: button({ role: 'tab', title: 'Every server at a turning point, or after any step (C)' }, () => state.chooseTab('cluster'), 'Cluster'),
      logs: button({ role: 'tab', title: 'The lines of all servers, merged by time (L)' }, () => state.chooseTab('logs'), 'Logs'),
      messages: button({ role: 'tab', title: 'The messages between the servers' }, () => state.chooseTab('messages'), 'Messages'),
      events: button({ role: 'tab', title: 'The steps, and the state after each (L)' }, () => state.chooseTab('events'), state.run.isBehavior ? 'States' : 'Events'),
    };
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
    const extent = (/** @type {typeof state.logs.extent} */ name, /** @type {string} */ text) => button({}, () => state.chooseForLogs({ extent: name }), text);
    this.extents = { matches: extent('matches', 'Only matches'), around: extent('around', 'Lines around'), all: extent('all', 'All lines') };
    this.extentGroup = html('div', { class: 'joined' }, ...Object.values(this.extents));
    this.result = html('div', { class: 'search-result' }, html('p', {}, this.summary, ' ', this.matchCase), this.extentGroup);
    this.scopeGroup = html('div', { class: 'joined', role: 'group', 'aria-label': 'Events to show' }, ...Object.values(this.scopes));
    this.eventTools = html('div', { class: 'tools' }, this.keys, this.servers.element, this.kinds.element);
    this.stepping = html('div', { class: 'tools stepping' }, this.scopeGroup,
      html('div', { class: 'joined' }, iconButton('up', 'Previous event', '←', () => state.move(-1)), iconButton('down', 'Next event', '→', () => state.move(1))),
      this.slider, this.position, this.election);
    this.element = html('nav', { class: 'toolbar', 'aria-label': 'Steps and filters' },
      html('div', { class: 'joined', role: 'tablist' }, ...Object.values(this.tabs)), state.trace.runs.length > 1 && this.groups,
      html('div', { class: 'search' }, this.search, this.matches), logTools, this.eventTools, this.stepping, this.result);
  }

  show() {
    const { run, step, rows, scope, query, tab, showsLogs, logs } = this.state;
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
    for (const [name, element] of Object.entries(this.scopes)) element.setAttribute('aria-pressed', String(name === scope));
    for (const [name, element] of Object.entries(this.tabs)) element.setAttribute('aria-selected', String(name === tab));
    for (const [name, element] of Object.entries(this.extents)) element.setAttribute('aria-pressed', String(name === logs.extent));
    this.tabs.cluster.hidden = !this.state.scene;
    this.tabs.messages.hidden = run.data.messages.length === 0;
    this.tabs.events.disabled = run.count === 0;
    this.stepping.hidden = this.eventTools.hidden = showsLogs;
    this.logTools.hidden = !showsLogs;
    this.scopeGroup.hidden = tab === 'messages' || tab === 'cluster';
    this.extentGroup.hidden = !showsLogs || logs.search?.kind !== 'text';
    this.keys.hidden = this.keys.length < 3;
    this.keys.value = String(this.state.key);
    this.election.hidden = run.servers.length === 0;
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
  }
}
