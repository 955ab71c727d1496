/** One Raft group of a trace, indexed for drawing. */
export class Run {
  /**
   * @param {import('./data.js').TraceData} trace The parsed `ViewerTrace.json`.
   * @param {number} [index] The group.
   */
  constructor(trace, index = 0) {
    this.trace = trace;
    this.data = trace.runs[index];
    /** The number of steps. Components take a step from 0 to `count - 1`, or -1 for the time before the first event. */
    this.count = this.data.steps.lane.length;
  }
}
