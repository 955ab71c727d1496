import { Banner } from './banner.js';
import { fill, html, iconButton } from './dom.js';
import { clipped, grouped } from './format.js';
import { Fragment, ordinal } from './fragment.js';
import { bindKeys, steppingShortcuts } from './keyboard.js';
import { LogTable } from './log-table.js';
import { Run } from './run.js';
import { ServerTable } from './server-table.js';
import { clamp } from './sorted.js';
import { SourcePane } from './source-pane.js';
import { SpaceTimeDiagram } from './space-time-diagram.js';

/** One of the two traces: its diagram, its state and its current line. */
class Side {
  /**
   * @param {HTMLElement} parent
   * @param {import('./data.js').TraceData} trace
   * @param {string} name
   * @param {() => void} onChange
   */
  constructor(parent, trace, name, onChange) {
    const [diagram, servers, logs, source] = [html('div'), html('div'), html('div'), html('div')];
    const onSelect = (/** @type {number} */ step) => {
      this.step = step;
      onChange();
    };
    this.name = name;
    this.run = new Run(trace);
    this.step = 0;
    /** @type {import('./data.js').MarkData[]} */
    this.marks = [];
    this.position = html('span', { class: 'position' });
    const violation = trace.findings.find((finding) => finding.severity === 'violation');
    parent.append(html('section', { class: 'side', 'aria-label': `Trace ${name}` },
      html('div', { class: 'side-header', 'data-tone': trace.grade },
        html('h2', { title: trace.title }, html('b', {}, name), trace.title),
        html('span', { class: 'verdict', title: trace.headline }, `${trace.verdict.toUpperCase()}${violation ? ` ${violation.name}` : ''}`), this.position),
      diagram, html('div', { class: 'side-state', role: 'group', tabindex: 0, 'aria-label': `State of ${name}` }, servers, logs), source));
    this.diagram = new SpaceTimeDiagram(diagram, { onSelect, label: `Events of ${name}`, id: name });
    this.servers = new ServerTable(servers);
    this.logs = new LogTable(logs);
    this.source = new SourcePane(source, { onSelect, label: `Original lines of ${name}` });
  }

  /** @param {import('./data.js').DifferenceData['sides'][0]} place */
  open({ run, step, own }) {
    this.run = new Run(this.run.trace, run);
    this.step = Math.max(step, 0);
    this.marks = own.map((one) => ({ step: one, number: 0, part: 'difference', text: '' }));
  }

  show() {
    const { run } = this;
    const step = Math.min(this.step, run.count - 1);
    const group = run.trace.runs.length > 1 ? `Group ${run.data.group}, step` : 'Step';
    this.position.textContent = `${group} ${grouped(step + 1)} of ${grouped(run.count)}`;
    this.servers.show(run, step);
    this.logs.show(run, step);
    this.source.show(run, step);
    this.diagram.show(run, step, { marks: this.marks, isCentred: true });
  }
}

/** The page for two traces, side by side from their first difference. Keys step through both; a click moves one. */
export class Comparison {
  /**
   * @param {HTMLElement} root
   * @param {import('./data.js').TraceData[]} traces
   * @param {import('./data.js').ComparisonData} comparison
   */
  constructor(root, traces, comparison) {
    const { differences } = comparison;
    const columns = html('main', { class: 'sides' });
    this.comparison = comparison;
    this.number = 0;
    this.banner = new Banner(() => openHelp());
    this.details = html('div', { class: 'difference-text', role: 'group', tabindex: 0, 'aria-label': 'Result' });
    this.list = html('select', { 'aria-label': 'Current difference' },
      ...differences.map(({ title }, i) => html('option', {}, `${i + 1} of ${differences.length}: ${clipped(title, 110)}`)));
    this.list.addEventListener('change', () => this.choose(this.list.selectedIndex));
    const notices = traces.flatMap((trace, i) => trace.notices.map((notice) => html('p', { class: 'notice' }, `${'AB'[i]}: ${notice}`)));
    this.slider = html('input', { type: 'range', min: 0, 'aria-label': 'Step of both traces' });
    this.slider.addEventListener('input', () => this.move(Number(this.slider.value) - this.leader.step));
    root.append(this.banner.element, html('section', { class: 'differences', 'aria-label': 'Difference' }, this.details, ...notices), html('nav', { class: 'toolbar', 'aria-label': 'Steps' },
      differences.length > 1 && html('div', { class: 'joined' }, iconButton('left', 'Previous difference', 'Shift+F', () => this.choose(this.number - 1)), this.list,
        iconButton('right', 'Next difference', 'F', () => this.choose(this.number + 1))),
      html('div', { class: 'joined' }, iconButton('up', 'Previous event', '↑', () => this.move(-1)), iconButton('down', 'Next event', '↓', () => this.move(1))),
      this.slider, html('span', { class: 'hint' }, 'Keys and the slider step through both traces. A click moves only one.')), columns);
    this.sides = traces.map((trace, i) => new Side(columns, trace, 'AB'[i], () => this.show()));
    const openHelp = bindKeys([
      ...steppingShortcuts((distance) => this.move(distance), (direction) => this.move(direction * this.sides[0].diagram.pageLength)),
      { text: 'Next or previous difference', keys: { f: () => this.choose(this.number + 1), F: () => this.choose(this.number - 1) } },
    ], comparison.summary);
    this.fragment = new Fragment((parameters) => {
      this.open(ordinal(parameters, 'difference', differences.length) || 0);
      for (const side of this.sides) {
        const step = ordinal(parameters, side.name.toLowerCase(), side.run.count);
        if (step !== null) side.step = step;
      }
      this.show();
    });
    this.fragment.read();
  }

  /** The longer side, which the slider follows. */
  get leader() {
    return this.sides[this.sides[1].run.count > this.sides[0].run.count ? 1 : 0];
  }

  /**
   * @private
   * @param {number} number Wraps around.
   */
  open(number) {
    const { differences } = this.comparison;
    if (differences.length === 0) return;
    this.number = (number + differences.length) % differences.length;
    this.sides.forEach((side, i) => side.open(differences[this.number].sides[i]));
  }

  /** @param {number} number */
  choose(number) {
    this.open(number);
    this.show();
  }

  /** @param {number} distance */
  move(distance) {
    for (const side of this.sides) side.step = clamp(side.step + distance, 0, side.run.count - 1);
    this.show();
  }

  /** Draws the page again, after the original lines have loaded. */
  refresh() {
    this.show();
    this.fragment.cancel();
  }

  /** @private */
  show() {
    const { verdict, headline, summary, differences } = this.comparison;
    const difference = differences[this.number];
    fill(this.details, ...(difference ? [difference.text] : summary.trim().split('\n')).map((text) => html('p', {}, text)));
    this.list.selectedIndex = this.number;
    const words = { same: 'SAME', differ: 'DIFFER', notComparable: 'NOTHING TO COMPARE' };
    this.banner.show({ tone: verdict === 'same' ? 'good' : 'warn', word: words[verdict], headline: this.number > 0 ? difference.title : headline });
    for (const side of this.sides) side.show();
    this.slider.max = String(Math.max(this.leader.run.count - 1, 0));
    this.slider.value = String(this.leader.step);
    const [a, b] = this.sides.map((side) => String(side.step + 1));
    this.fragment.write(new URLSearchParams({ difference: String(this.number + 1), a, b }));
  }
}
