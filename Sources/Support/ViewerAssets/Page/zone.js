import { DAY, clock } from './format.js';

/** A time of day in a sentence, with or without its date and zone; or a quotation or a command, which stays as it is. */
const TIME = /“[^”]*”|`[^`]*`|(^|[\s(–])(?:(\d{4}-\d\d-\d\d) )?(\d\d:\d\d(?::\d\d(?:\.\d{3})?)?)( UTC)?(?![\w-]|:\S|\.\d)/g;

/** Shows the times of a run as the logs have them or, if their zone is known, in the reader's zone. */
export class Zone {
  /** @param {import('./data.js').RunData} data */
  constructor({ dates }) {
    const days = Object.keys(dates).map(Number);
    this.dates = dates;
    this.isKnown = days.length > 0 && days.every((day) => dates[day].endsWith(' UTC'));
    /** Milliseconds from 1970 to the run's time 0. */
    this.origin = this.isKnown ? Date.parse(dates[days[0]].slice(0, 10)) - (days[0] * DAY) / 1000 : 0;
    /** The offsets of the reader's zone during the run; there are two if daylight saving time begins or ends. */
    this.offsets = [...new Set(days.flatMap((day) => [day, day + 1]).map((day) => this.localOffset(day * DAY)))];
    this.wantsLocal = false;
  }

  get isLocal() {
    return this.isKnown && this.wantsLocal;
  }

  /**
   * @private
   * @param {number} time
   */
  localOffset(time) {
    return -60e6 * new Date(this.origin + time / 1000).getTimezoneOffset();
  }

  /**
   * What is added to a time before it is shown, in microseconds.
   * @param {number} time
   */
  offset(time) {
    return this.isLocal ? this.localOffset(time) : 0;
  }

  /**
   * The zone in which a time is shown, such as `UTC+05:30`.
   * @param {number} time
   */
  name(time) {
    const offset = this.offset(time);
    return offset === 0 ? 'UTC' : `UTC${offset < 0 ? '−' : '+'}${clock(Math.abs(offset)).slice(0, 5)}`;
  }

  /** @param {number} time */
  clock(time) {
    return clock(time + this.offset(time));
  }

  /**
   * The date, without a zone; empty for a simulator's clock.
   * @param {number} time
   */
  date(time) {
    return this.isKnown ? new Date(this.origin + Math.floor((time + this.offset(time)) / 1000)).toISOString().slice(0, 10) : this.dates[Math.floor(time / DAY)] || '';
  }

  /**
   * One of the report's sentences, with its times in the chosen zone.
   * @param {string} sentence
   */
  text(sentence) {
    if (!this.isLocal) return sentence;
    return sentence.replace(TIME, (whole, before, date, time, zone) => {
      if (!time || (!date && time.length < 8)) return whole;
      const moment = (Date.parse(`${date || '1970-01-01'}T${time}Z`) - (date ? this.origin : 0)) * 1000;
      if (Number.isNaN(moment)) return whole;
      if (date) return `${before}${this.date(moment)} ${this.clock(moment).slice(0, time.length)}${zone ? ` ${this.name(moment)}` : ''}`;
      // Without a date, the offset is known only if the run has just one.
      return this.offsets.length > 1 || zone ? `${before}${time} UTC` : `${before}${clock(moment + this.offsets[0]).slice(0, time.length)}`;
    });
  }
}
