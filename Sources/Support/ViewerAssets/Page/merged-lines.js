/** The lines of all files on the clock of one group, merged by time. */
export class MergedLines {
  /**
   * @param {import('./line-store.js').LineStore} store
   * @param {import('./run.js').Run} run
   */
  constructor(store, run) {
    const { count, stream, writer } = store;
    this.store = store;
    this.run = run;
    /** What turns a line's timestamp into one like those of the steps. */
    this.offset = store.data.clockOffsets[run.index];
    /** The lane of each writer, or -1. */
    this.lanes = run.trace.writers.map((name) => run.lanes.findIndex((lane) => lane.isServer && lane.name === name));
    /** Each line's time on the timeline. A line without a timestamp has that of the line before it; NaN if its stream has none. */
    this.times = new Float64Array(count);
    const latest = new Float64Array(store.streamCount).fill(NaN);
    const shifts = this.lanes.map((lane) => (lane < 0 ? 0 : run.lanes[lane].shift));
    for (let i = count - 1; i >= 0; i--) {
      this.times[i] = store.time[i] + this.offset + (shifts[writer[i]] || 0);
      if (!Number.isNaN(this.times[i])) latest[stream[i]] = this.times[i];
    }
    // Sorting by the greatest time so far keeps the order of each stream, even if its clock steps back.
    const [keys, greatest] = [new Float64Array(count), latest.map((time) => (Number.isNaN(time) ? Number.MAX_VALUE : time))];
    for (let i = 0; i < count; i++) {
      if (Number.isNaN(this.times[i])) this.times[i] = latest[stream[i]];
      latest[stream[i]] = this.times[i];
      if (this.times[i] > greatest[stream[i]]) greatest[stream[i]] = this.times[i];
      keys[i] = greatest[stream[i]];
    }
    /** The lines in merged order. The one file of a test has its order already, and its clock may restart with each test. */
    this.order = Array.from(keys.keys());
    if (!run.trace.isTest || run.trace.files.length > 1) this.order.sort((a, b) => keys[a] - keys[b] || store.head[a] - store.head[b] || a - b);
    /** Each line's position in `order`. */
    this.positions = new Int32Array(count);
    this.order.forEach((line, position) => { this.positions[line] = position; });
    /** The line of each step, or -1. */
    this.lineOfStep = Int32Array.from(run.steps.file, (file, step) => store.find(file, run.steps.line[step], run.steps.part[step]));
    /** The last step of each line, or -1. */
    this.stepOfLine = new Int32Array(count).fill(-1);
    this.lineOfStep.forEach((line, step) => { if (line >= 0) this.stepOfLine[line] = step; });
  }

  /**
   * Tests whether a line is in a range of the timeline.
   * @param {import('./timeline-scale.js').TimelineScale} scale
   * @param {[number, number]} range
   * @returns {(line: number) => boolean}
   */
  within(scale, [from, to]) {
    if (scale.isTime) return (line) => this.times[line] >= from && this.times[line] <= to;
    // On an axis of events, the range covers the lines from its first event to its last; without timestamps, file by file.
    const section = (/** @type {number} */ line) => (Number.isNaN(this.times[line]) ? this.store.stream[line] : -1);
    /** @type {Map<number, number[]>} */
    const bounds = new Map();
    this.lineOfStep.forEach((line, step) => {
      if (line < 0 || scale.values[step] < from || scale.values[step] > to) return;
      const [first, last] = bounds.get(section(line)) || [Infinity, -1];
      bounds.set(section(line), [Math.min(first, this.positions[line]), Math.max(last, this.positions[line])]);
    });
    return (line) => {
      const own = bounds.get(section(line));
      return own !== undefined && this.positions[line] >= own[0] && this.positions[line] <= own[1];
    };
  }
}
