import { SYMBOLS } from '../../ViewerAssets/Page/data.js';
import { LogTable } from '../../ViewerAssets/Page/log-table.js';
import { Run } from '../../ViewerAssets/Page/run.js';
import { ServerTable } from '../../ViewerAssets/Page/server-table.js';
import { SpaceTimeDiagram } from '../../ViewerAssets/Page/space-time-diagram.js';
import { byId } from './dom.js';
import { latestViolation } from './property-panel.js';

/** A run with sentences that fit a narrow column. The arrows and the tables show what they leave out. */
class BriefRun extends Run {
  /** @param {import('../../ViewerAssets/Page/data.js').TraceData} trace */
  constructor(trace) {
    super(trace);
    /** @type {Map<number, string>} The short label of the message that an event sends or receives. */
    this.labels = new Map();
    for (const [, to, sent, ended, , , text] of this.data.messages) {
      this.labels.set(sent, `sends ${this.lanes[to].name} “${trace.texts[text]}”`).set(ended, `receives “${trace.texts[text]}”`);
    }
  }

  /** @param {number} event */
  sentence(event) {
    const [full, symbol] = [super.sentence(event), SYMBOLS[this.steps.symbol[event]]];
    if (symbol === 'message' && this.labels.has(event)) return `${this.lanes[this.steps.lane[event]].name} ${this.labels.get(event)}`;
    return symbol === 'start' ? full.split(' with ')[0] : full.replace(/, payload [0-9a-f…]+/, '');
  }
}

/** The viewer's diagram and tables. They count in events, and one step of the model produces any number of those. */
export class RunViews {
  /** @param {(position: number) => void} goTo */
  constructor(goTo) {
    /** @type {number[]} The step that produced each event. */
    this.steps = [];
    this.diagram = new SpaceTimeDiagram(byId('diagram'), { onSelect: (event) => goTo(this.steps[event]) });
    this.servers = new ServerTable(byId('server-table'));
    this.logs = new LogTable(byId('log-table'), 2);
  }

  /**
   * @param {import('./api.js').Answer} answer
   * @param {number} first The first step whose changes the tables mark.
   */
  show({ board, trace }, first) {
    const run = new BriefRun(trace);
    const steps = run.steps.line.map((line) => board.lineSteps[line]);
    this.steps = steps;
    const last = run.count - 1;
    const since = board.position === 0 ? last : steps.filter((step) => step < first).length - 1;
    const violated = latestViolation(board);
    const finding = violated && trace.findings.find((one) => one.name === violated.name);
    this.diagram.show(run, last, {
      marks: finding ? finding.marks.filter((mark) => mark.number > 0).map((mark) => ({ ...mark, text: '' })) : [],
      label: (event) => (steps[event] > 0 && steps[event] !== steps[event - 1] ? String(steps[event]) : ''),
    });
    this.servers.show(run, last, since);
    this.logs.show(run, last, [], since);
  }
}
