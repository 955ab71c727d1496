import { LogTable } from '../../ViewerAssets/Page/log-table.js';
import { Run } from '../../ViewerAssets/Page/run.js';
import { ServerTable } from '../../ViewerAssets/Page/server-table.js';
import { SpaceTimeDiagram } from '../../ViewerAssets/Page/space-time-diagram.js';
import { byId } from './dom.js';
import { latestViolation } from './property-panel.js';

/** The viewer's diagram and tables. They count in events, and one step of the model produces any number of those. */
export class RunViews {
  /** @param {(position: number) => void} goTo */
  constructor(goTo) {
    /** @type {number[]} The step that produced each event. */
    this.steps = [];
    this.diagram = new SpaceTimeDiagram(byId('diagram'), { onSelect: (event) => goTo(this.steps[event]) });
    this.servers = new ServerTable(byId('server-table'));
    this.logs = new LogTable(byId('log-table'), 22);
  }

  /** @param {import('./api.js').Answer} answer */
  show({ board, trace }) {
    const run = new Run(trace);
    const steps = run.steps.line.map((line) => board.lineSteps[line]);
    this.steps = steps;
    const last = run.count - 1;
    const since = board.position === 0 ? last : steps.filter((step) => step < board.position).length - 1;
    const violated = latestViolation(board);
    const finding = violated && trace.findings.find((one) => one.name === violated.name);
    this.diagram.show(run, last, {
      marks: finding ? finding.marks : [],
      label: (event) => (steps[event] > 0 && steps[event] !== steps[event - 1] ? String(steps[event]) : ''),
    });
    this.servers.show(run, last, since);
    this.logs.show(run, last, [], since);
  }
}
