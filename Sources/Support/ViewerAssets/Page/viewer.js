import { Banner } from './banner.js';
import { fill, html, panel } from './dom.js';
import { counted, grouped } from './format.js';
import { Fragment, describe, restore } from './fragment.js';
import { bindKeys, steppingShortcuts } from './keyboard.js';
import { legend } from './legend.js';
import { LogPane } from './log-pane.js';
import { LogTable } from './log-table.js';
import { MessageList } from './message-list.js';
import { OperationList } from './operation-list.js';
import { Overview } from './overview.js';
import { PropertyList } from './property-list.js';
import { ServerTable } from './server-table.js';
import { SourcePane } from './source-pane.js';
import { SpaceTimeDiagram } from './space-time-diagram.js';
import { Timeline } from './timeline.js';
import { Toolbar } from './toolbar.js';
import { ViewState } from './view-state.js';

/**
 * @param {import('./data.js').TraceData} trace
 * @param {import('./data.js').FindingData|undefined} finding
 * @returns {import('./banner.js').BannerText}
 */
function bannerText(trace, finding) {
  const word = trace.verdict.toUpperCase();
  if (!finding) {
    const details = [trace.remarks, trace.summary, trace.names].flatMap((text) => (text ? [{ label: '', text }] : []));
    return { tone: trace.grade, word: trace.state ?? word, name: '', headline: trace.headline, answers: trace.answers, details };
  }
  const { name, headline } = finding;
  const details = [...finding.details];
  if (finding.run < 0) details.push({ label: 'Note:', text: 'this page holds no event for the lines that it cites.' });
  else if (trace.runs.length > 1 && details.length > 0) details[0] = { label: `Group ${trace.runs[finding.run].group}. ${details[0].label}`, text: details[0].text };
  if (finding.severity === 'violation') return { tone: 'bad', word, name, headline, answers: trace.answers, details };
  if (finding.severity === 'result') return { tone: trace.grade, word, name, headline, details };
  return { tone: trace.answers[1].grade === 'bad' ? 'bad' : 'warn', word: 'WARNING', name, headline, answers: trace.answers, details };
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
    this.panels = {
      servers: panel('Servers', 'servers'), logs: panel('Raft logs', 'logs'), messages: panel('Messages in flight', 'messages'),
      properties: panel('Properties', 'properties'), operations: panel('Open client operations', 'operations'),
    };
    this.state = state;
    this.toolbar = new Toolbar(state, () => this.toggleLogs());
    this.legend = html('div', { class: 'legend' });
    this.extent = html('span', { class: 'extent' });
    this.banner = new Banner({
      title: trace.title, verdict: trace.findings[0]?.severity === 'warning' ? trace.verdictLine : '',
      notices: trace.notices, noun: 'finding', choices: trace.findings.map((one) => `${one.name} – ${one.headline}`),
      onChoose: (number) => state.chooseFinding(number), onHelp: () => openHelp(),
    });
    const { servers, logs, messages, properties, operations } = this.panels;
    this.overview = new Overview(state);
    this.workspace = html('div', { class: 'workspace' },
      html('div', { class: 'events' }, diagram, html('div', { class: 'diagram-footer' }, this.legend, this.extent), source),
      html('div', { class: 'state', role: 'group', tabindex: 0, 'aria-label': 'State after the current step' },
        servers.section, logs.section, properties.section, messages.section, operations.section));
    this.logSection = html('section', { class: 'log-pane', 'aria-label': 'Logs', hidden: true });
    /** @type {LogPane|null} Null until it is first opened. */
    this.logPane = null;
    this.main = html('main', {}, this.overview.element, this.workspace, this.logSection);
    root.append(this.banner.element, timeline, this.toolbar.element, this.main);

    this.timeline = new Timeline(timeline, state, () => this.fragment.write(describe(state)));
    this.diagram = new SpaceTimeDiagram(diagram, options);
    this.source = new SourcePane(source, { ...options, onShowLine: (file, line, part) => state.showLine(file, line, part) });
    this.servers = new ServerTable(servers.body);
    this.logs = new LogTable(logs.body);
    this.messages = new MessageList(messages.body, options);
    this.operations = new OperationList(operations.body, options);
    this.properties = new PropertyList(properties.body, { onSelect: (_, finding) => state.chooseFinding(finding) });
    /** @type {import('./run.js').Run|null} */
    this.run = null;
    const openHelp = bindKeys(this.shortcuts(), `${trace.summary}\n${trace.names || ''}`);
    this.fragment = new Fragment((parameters) => restore(state, parameters));
    this.fragment.read();
  }

  /**
   * @private
   * @returns {import('./keyboard.js').Shortcut[]}
   */
  shortcuts() {
    const { state, timeline } = this;
    /** @type {(direction: number) => () => void} */
    const cited = (direction) => () => state.jump(state.marks.filter((mark) => mark.number > 0).map((mark) => mark.step).sort((a, b) => a - b), direction);
    return [
      ...steppingShortcuts((distance) => state.move(distance), () => this.diagram.pageLength),
      { text: 'Next or previous finding', keys: { f: () => state.chooseFinding(state.findingNumber + 1), F: () => state.chooseFinding(state.findingNumber - 1) } },
      { text: 'Next or previous numbered event', keys: { m: cited(1), M: cited(-1) } },
      { text: 'Next or previous election', keys: { e: () => state.jump(state.run.data.elections, 1), E: () => state.jump(state.run.data.elections, -1) } },
      { text: 'All events, or only the story', keys: { a: () => state.chooseScope(state.scope === 'all' && state.story.length > 0 ? 'story' : 'all') } },
      { text: 'Only what the current event depends on', keys: { d: () => state.chooseScope(state.scope === 'past' && state.anchor === state.step ? 'all' : 'past') } },
      { text: 'The overview, or the events', keys: { o: () => state.choosePage(!state.isOverview) } },
      { text: 'Open or close the logs. There, → and ← expand and collapse repetitions, and Enter goes to a line’s event', keys: { l: () => this.toggleLogs() } },
      { text: 'Search', keys: { '/': () => this.toolbar.search.focus() } },
      { text: 'Next or previous match', keys: { n: () => state.nextMatch(1), N: () => state.nextMatch(-1) } },
      { text: 'Zoom the timeline in, out, or to the whole run', keys: { '+': () => timeline.zoom(2), '-': () => timeline.zoom(0.5), 0: () => timeline.zoom(0) } },
    ];
  }

  /** @private */
  toggleLogs() {
    const opens = this.state.logs.size === 'closed';
    this.state.chooseForLogs({ size: opens ? 'open' : 'closed' });
    if (opens) this.logPane?.list.element.focus();
  }

  /** Draws the page again, after the original lines have loaded. */
  refresh() {
    this.state.changed();
    this.fragment.cancel();
  }

  /** @private */
  show() {
    const { state } = this;
    const { run, step, trace, marks, rows, localFinding } = state;
    if (run !== this.run) {
      this.run = run;
      fill(this.legend, ...legend(run));
      for (const { section } of [this.panels.servers, this.panels.logs, this.panels.messages]) section.hidden = run.servers.length === 0;
      this.panels.operations.section.hidden = run.data.operations.length === 0;
    }
    const finding = state.isOverview && trace.verdict !== 'violates' ? -1 : state.findingNumber;
    this.banner.show(finding, bannerText(trace, trace.findings[finding]));
    this.toolbar.show();
    this.timeline.show();
    this.fragment.write(describe(state));
    this.workspace.hidden = state.isOverview;
    this.overview.element.hidden = !state.isOverview;
    // The diagram's height changes with the pane, so it must bring the current event into view again.
    if (this.main.dataset.logs !== state.logs.size) this.diagram.layout = null;
    this.main.dataset.logs = state.logs.size;
    this.logSection.hidden = state.logs.size === 'closed';
    if (!this.logSection.hidden) (this.logPane = this.logPane || new LogPane(this.logSection, state)).show();
    if (state.isOverview) {
      this.overview.show();
      return;
    }
    const extent = rows.length === run.count ? counted(run.count, run.unit) : `${grouped(rows.length)} of ${counted(run.count, run.unit)}`;
    const scopes = { all: '', story: localFinding ? ' that explain it' : ': elections and faults', past: ` that ${run.name(state.anchor)} depends on` };
    this.extent.textContent = extent + scopes[state.scope];
    this.servers.show(run, step);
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
