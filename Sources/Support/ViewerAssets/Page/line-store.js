import { counted } from './format.js';
import { partition } from './sorted.js';

/**
 * @param {number} line
 * @param {number} part
 */
function placeKey(line, part) {
  return part > 0 ? `${line}#${part}` : line;
}

/** The lines of all input files, numbered file by file. Each array has one element per line. */
export class LineStore {
  /**
   * @param {import('./data.js').LinesData} data
   * @param {number} writerCount
   */
  constructor(data, writerCount) {
    const { files } = data;
    this.data = data;
    this.text = /** @type {string[]} */ ([]).concat(...files.map((file) => file.text));
    const count = this.text.length;
    this.count = count;
    /** The number of each file's first line. */
    this.starts = /** @type {number[]} */ ([]);
    this.line = new Uint32Array(count);
    this.part = new Uint32Array(count);
    this.level = new Uint8Array(count);
    /** Where the message begins in the text. */
    this.header = new Uint16Array(count);
    /** An index into the trace's `writers`; for an unknown writer, their count plus the number of the file. */
    this.writer = new Int32Array(count);
    this.stream = new Int32Array(count);
    /** Microseconds since 1970 by the writer's clock; NaN if the line has no timestamp. */
    this.time = new Float64Array(count);
    /** The first of the lines that this one repeats, or itself. */
    this.series = new Int32Array(count);
    /** The line itself, or the timestamped line that it continues. */
    this.head = new Int32Array(count);
    /** @type {Map<number, number>} How many lines were left out before a line. */
    this.gapsBefore = new Map();
    /** @type {Map<number, number>} How many were left out after a file's last line. */
    this.gapsAfter = new Map();
    this.streamCount = 0;
    /** @type {Map<number|string, number>[]} */
    this.places = [];
    let start = 0;
    files.forEach((file, number) => {
      this.starts.push(start);
      this.add(file, start, writerCount + number);
      start += file.text.length;
    });
  }

  /**
   * @private
   * @param {import('./data.js').FileLinesData} file
   * @param {number} start
   * @param {number} unknownWriter
   */
  add(file, start, unknownWriter) {
    const { length } = file.text;
    /** @type {number[]} The latest timestamped line of each stream, or -1. */
    const heads = [];
    let [line, time] = [0, 0];
    for (let own = 0; own < length; own++) {
      const [i, stream, delay] = [start + own, file.stream[own], file.time[own]];
      this.line[i] = line += file.line[own];
      this.time[i] = delay === null ? NaN : (time += delay);
      this.writer[i] = file.server[own] < 0 ? unknownWriter : file.server[own];
      this.stream[i] = this.streamCount + stream;
      this.series[i] = file.repeats[own] > 0 ? this.series[i - file.repeats[own]] : i;
      if (delay !== null || stream === heads.length) heads[stream] = delay === null ? -1 : i;
      this.head[i] = heads[stream] < 0 ? i : heads[stream];
      if (file.skipped[own] > 0) this.gapsBefore.set(i, file.skipped[own]);
    }
    if (length > 0 && file.skipped[length] > 0) this.gapsAfter.set(start + length - 1, file.skipped[length]);
    this.part.set(file.part, start);
    this.level.set(file.level, start);
    this.header.set(file.message, start);
    this.streamCount += heads.length;
  }

  /** @param {number} index */
  file(index) {
    return partition(this.starts.length, (i) => this.starts[i] <= index) - 1;
  }

  /**
   * The index of exactly this line or part of a line; -1 if the page does not hold it.
   * @param {number} file
   * @param {number} line
   * @param {number} [part]
   */
  indexOf(file, line, part = 0) {
    if (!this.data.files[file]) return -1;
    if (!this.places[file]) {
      this.places[file] = new Map();
      // A line that has only parts is found by its first.
      for (let i = this.starts[file] + this.data.files[file].text.length - 1; i >= this.starts[file]; i--) {
        this.places[file].set(this.line[i], i).set(placeKey(this.line[i], this.part[i]), i);
      }
    }
    return this.places[file].get(placeKey(line, part)) ?? -1;
  }

  /**
   * Like `indexOf`, but gives the whole line if it was not divided into parts.
   * @param {number} file
   * @param {number} line
   * @param {number} [part]
   */
  find(file, line, part = 0) {
    const [exact, whole] = [this.indexOf(file, line, part), this.indexOf(file, line)];
    return exact < 0 && this.part[whole] === 0 ? whole : exact;
  }

  /** The number of lines in the input, including those that were left out. */
  get total() {
    return this.data.files.reduce((sum, file) => sum + file.total, 0);
  }

  /** Sentences about the text that the page lacks. */
  get omissions() {
    const { files, isShortened, isFiltered } = this.data;
    const cutCount = files.reduce((sum, file) => sum + file.cutCount, 0);
    const reasons = [isShortened && 'to limit its size', isFiltered && 'by the filters on the command line'].filter(Boolean).join(' and ');
    return [
      ...(this.total > this.count ? [`The page leaves out ${counted(this.total - this.count, 'line')}${reasons && ` ${reasons}`}.`] : []),
      ...(cutCount > 0 ? [`The page leaves out the end of ${counted(cutCount, 'very long line')}.`] : []),
    ];
  }
}
