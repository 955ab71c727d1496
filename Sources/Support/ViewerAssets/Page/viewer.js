import { Banner } from './banner.js';
import { momentAt } from './cluster-moment.js';
import { ClusterView } from './cluster-view.js';
import { fill, html, panel } from './dom.js';
import { dropDown } from './filter-menu.js';
import { counted, grouped } from './format.js';
import { Fragment, describe, restore } from './fragment.js';
import { bindKeys, steppingShortcuts } from './keyboard.js';
import { legend } from './legend.js';
import { LogPane } from './log-pane.js';
import { LogTable } from './log-table.js';
import { MessageList } from './message-list.js';
import { OperationList } from './operation-list.js';
import { PropertyList } from './property-list.js';
import { Report } from './report.js';
import { ServerTable } from './server-table.js';
import { SourcePane } from './source-pane.js';
import { SpaceTimeDiagram } from './space-time-diagram.js';
import { Splitter } from './splitter.js';
import { Timeline } from './timeline.js';
import { Toolbar } from './toolbar.js';
import { VariableTable } from './variable-table.js';
import { ViewState } from './view-state.js';

/**
 * @param {ViewState} state
 * @returns {import('./banner.js').BannerText}
 */
function bannerText({ trace, finding, findingNumber, leadingFinding, run }) {
  const word = trace.verdict.toUpperCase();
  const [safety] = trace.answers;
  const aside = safety && trace.verdict !== 'violates' ? `${safety.question}: ${safety.text}` : '';
  if (!finding || findingNumber === leadingFinding) {
    return { tone: trace.grade, word: trace.state ?? word, name: finding?.severity === 'violation' ? finding.name : '', headline: run.zone.text(trace.headline), aside };
  }
  const isViolation = finding.severity === 'violation';
  return { tone: isViolation ? 'bad' : 'warn', word: isViolation ? word : 'WARNING', name: finding.name, headline: run.zone.text(finding.headline), aside };
}

/** The page for one trace. */
export class Viewer {
  /**
   * @param {HTMLElement} root
   * @param {import('./data.js').TraceData} trace
   */
  constructor(root, trace) {
    const state = new ViewState(trace, () => this.show());
    const options = { onSelect: (/** @type {number} */ step) => state.select(step) };
    const [timeline, diagram, source] = [html('section', { 'aria-label': 'Timeline' }), html('div'), html('section', { 'aria-label': 'Current event' })];
    const cluster = html('section', { tabindex: 0, 'aria-label': 'Cluster' });
    this.panels = {
      servers: panel('Servers', 'servers'), logs: panel('Raft logs', 'logs'), messages: panel('Messages in flight', 'messages'),
      properties: panel('Properties', 'properties'), operations: panel('Open client operations', 'operations'),
      variables: panel('Variables', 'variables'),
    };
    this.state = state;
    /** The tab's title, with the times as the logs have them. */
    this.title = document.title;
    this.legend = html('div', { class: 'legend menu' });
    this.extent = html('span', { class: 'extent' });
    this.report = new Report(state);
    this.banner = new Banner(() => openHelp(), (isCut) => { this.report.headline.hidden = !isCut && !trace.userTitle; });
    const { servers, logs, messages, properties, operations, variables } = this.panels;
    const panels = html('div', { class: 'state', role: 'group', tabindex: 0, 'aria-label': 'State after the current step' },
      variables.section, servers.section, logs.section, properties.section, messages.section, operations.section);
    this.workspace = html('div', { class: 'workspace' },
      html('div', { class: 'events' }, cluster, diagram, html('div', { class: 'diagram-footer' }, this.extent, dropDown(html('summary', {}, 'Symbols'), this.legend)), source),
      new Splitter(panels, 'state', 'right').element, panels);
    this.logSection = html('section', { class: 'log-pane', 'aria-label': 'Logs' });
    this.logPane = new LogPane(this.logSection, state);
    this.toolbar = new Toolbar(state, this.logPane.tools);
    this.splitters = [new Splitter(this.report.element, 'report', 'left'), new Splitter(timeline, 'timeline', 'up')];
    const evidence = html('div', { class: 'evidence-pane' }, timeline, this.splitters[1].element, this.toolbar.element, this.logSection, this.workspace);
    root.append(this.banner.element, html('main', { class: 'viewer' }, this.report.element, this.splitters[0].element, evidence));
    let leadsToEvidence = false;
    this.report.element.addEventListener('click', ({ target, ctrlKey, metaKey, shiftKey }) => {
      leadsToEvidence = !ctrlKey && !metaKey && !shiftKey && target instanceof Element && target.closest('a[href*="line="], a[href*="step="], a[href*="logs="]') !== null;
    });

    // On a narrow page, the cluster is below the report.
    this.report.points.element.addEventListener('click', () => cluster.scrollIntoView({ block: 'nearest' }));

    this.timeline = new Timeline(timeline, state, () => this.writeFragment());
    this.diagram = new SpaceTimeDiagram(diagram, options);
    this.cluster = new ClusterView(cluster);
    this.source = new SourcePane(source, { ...options, onShowLine: (file, line, part) => state.showLine(file, line, part) });
    this.servers = new ServerTable(servers.body);
    this.variables = new VariableTable(variables.body);
    this.logs = new LogTable(logs.body);
    this.messages = new MessageList(messages.body, options);
    this.operations = new OperationList(operations.body, options);
    this.properties = new PropertyList(properties.body, { onSelect: (_, finding) => state.chooseFinding(finding) });
    /** @type {import('./run.js').Run|null} */
    this.run = null;
    const openHelp = bindKeys(this.shortcuts(), `${trace.summary}\n${trace.names || ''}`);
    this.fragment = new Fragment((parameters) => {
      if (parameters.get('logs') === 'full') for (const splitter of this.splitters) splitter.collapse(true);
      restore(state, parameters);
      if (leadsToEvidence) setTimeout(() => this.enter(evidence));
      leadsToEvidence = false;
    });
    this.fragment.read();
  }

  /**
   * @private
   * @returns {import('./keyboard.js').Shortcut[]}
   */
  shortcuts() {
    const { state, timeline } = this;
    /** @type {(direction: number) => () => void} */
    const cited = (direction) => () => (state.showsCluster ? state.movePoint(direction) : state.jump(state.timelineMarks.map((mark) => mark.step).sort((a, b) => a - b), direction));
    const step = (/** @type {number} */ distance) => (state.showsLogs ? this.logPane : state).move(distance);
    return [
      ...steppingShortcuts((distance) => (state.showsCluster ? state.movePoint(distance) : step(distance)),
        (direction) => (state.showsLogs ? this.logPane.list.turnPage(direction) : state.move(direction * this.diagram.pageLength)), step),
      { text: 'The cluster, where ↓ and ↑ go to the next or previous turning point', keys: { c: () => state.scene && state.chooseTab('cluster') } },
      { text: 'Next or previous finding', keys: { f: () => state.chooseFinding(state.findingNumber + 1), F: () => state.chooseFinding(state.findingNumber - 1) } },
      { text: 'Next or previous numbered event', keys: { m: cited(1), M: cited(-1) } },
      { text: 'Next or previous election', keys: { e: () => state.jump(state.run.data.elections, 1), E: () => state.jump(state.run.data.elections, -1) } },
      { text: 'All events, or only the story', keys: { a: () => state.chooseScope(state.scope === 'all' && state.story.length > 0 ? 'story' : 'all') } },
      { text: 'Only what the current event depends on', keys: { d: () => state.chooseScope(state.scope === 'past' && state.anchor === state.step ? 'all' : 'past') } },
      { text: 'Hide or show the report', keys: { o: () => this.splitters[0].collapse(!this.report.element.hidden) } },
      { text: 'The logs, or the events. In the logs, → and ← expand and collapse repetitions, and Enter goes to a line’s event', keys: { l: () => this.toggleLogs() } },
      { text: 'Search', keys: { '/': () => this.toolbar.search.focus() } },
      { text: 'Next or previous match', keys: { n: () => state.nextMatch(1), N: () => state.nextMatch(-1) } },
      { text: 'Zoom the timeline in, out, or to the whole run', keys: { '+': () => timeline.zoom(2), '-': () => timeline.zoom(0.5), 0: () => timeline.zoom(0) } },
    ];
  }

  /**
   * Gives the keys to the list that a link has led to. On a narrow page, that list is below the report.
   * @private
   * @param {HTMLElement} evidence
   */
  enter(evidence) {
    const list = this.state.showsLogs ? this.logPane.list.element : this.workspace.querySelector('[role=listbox]');
    if (list instanceof HTMLElement) list.focus({ preventScroll: true });
    evidence.scrollIntoView({ block: 'nearest' });
  }

  /** @private */
  toggleLogs() {
    const opens = !this.state.showsLogs;
    this.state.chooseTab(opens ? 'logs' : this.state.wantsCluster ? 'cluster' : 'events');
    if (opens) this.logPane.list.element.focus();
  }

  /** @private */
  writeFragment() {
    const { state } = this;
    this.fragment.write(describe(state), `${state.tab} ${state.run.index} ${state.findingNumber}`);
  }

  /** Draws the page again, after the original lines have loaded. */
  refresh() {
    this.state.changed();
    this.fragment.cancel();
  }

  /** @private */
  showCluster() {
    const { run, step, currentRow, hiddenLanes } = this.state;
    this.cluster.show(run, currentRow || momentAt(run, step), hiddenLanes);
    if (!currentRow || currentRow.isEvent) this.source.show(run, step);
    else this.source.showLine(run, currentRow.line, currentRow.caption);
  }

  /** @private */
  show() {
    const { state } = this;
    const { run, step, trace, marks, rows, localFinding } = state;
    if (run !== this.run) {
      this.run = run;
      fill(this.legend, ...legend(run));
      const isOtherSystem = run.data.variables !== undefined;
      for (const { section } of [this.panels.servers, this.panels.logs, this.panels.messages]) section.hidden = run.servers.length === 0 || isOtherSystem;
      this.panels.properties.section.hidden = isOtherSystem && run.data.violations.length === 0;
      this.panels.variables.section.hidden = !isOtherSystem;
      this.panels.operations.section.hidden = run.data.operations.length === 0;
    }
    const text = bannerText(state);
    this.report.headline.textContent = text.headline;
    this.banner.show({ ...text, headline: trace.userTitle ?? text.headline });
    if (!trace.userTitle) document.title = run.zone.text(this.title);
    this.report.show();
    this.toolbar.show();
    // A hidden pane loses its place, so it must bring the current event or line into view again.
    if (this.workspace.dataset.tab !== state.tab) [this.diagram.layout, this.logPane.shown.moves] = [null, -1];
    this.workspace.dataset.tab = state.tab;
    this.workspace.hidden = state.showsLogs;
    this.logSection.hidden = !state.showsLogs;
    this.timeline.show();
    this.writeFragment();
    if (state.showsLogs) {
      this.logPane.show();
      return;
    }
    if (state.showsCluster) {
      this.showCluster();
      return;
    }
    const extent = rows.length === run.count ? counted(run.count, run.unit) : `${grouped(rows.length)} of ${counted(run.count, run.unit)}`;
    const scopes = { all: '', messages: ': messages', story: localFinding ? ' that explain it' : state.scene ? ': turning points' : ': elections and faults', past: ` that ${run.name(state.anchor)} depends on` };
    this.extent.textContent = extent + scopes[state.scope];
    this.servers.show(run, step);
    this.variables.show(run, step);
    this.logs.show(run, step, localFinding ? localFinding.indices : []);
    this.messages.show(run, step);
    this.operations.show(run, step);
    this.properties.show(run, step);
    this.source.show(run, step);
    const hidesMessages = state.hiddenKinds.has(trace.kinds.indexOf('messages'));
    const arrows = localFinding && state.scope === 'story' ? localFinding.arrows : [];
    this.diagram.show(run, step, { rows, marks, arrows, lanes: state.lanes, hidesMessages, matches: state.matchSet });
  }
}
