import { fill, html } from './dom.js';
import { barLook } from './timeline-painter.js';

/** The styles of bars that are no news. */
const ROUTINE = ['unknown', 'follower', 'learner', 'leader', 'leaderless', 'removed', 'read', 'write', 'possibleOutage', 'possiblyDown'];
/** The strip is divided into this many places, which bounds the number of its elements. */
const PLACES = 300;

/** The whole run in one line, with its faults, the user's marks, and the part that the timeline shows. Pointing moves that part. */
export class Strip {
  /**
   * @param {import('./view-state.js').ViewState} state
   * @param {() => void} onMove
   */
  constructor(state, onMove) {
    this.state = state;
    this.window = html('div', { class: 'strip-window' });
    this.track = html('div');
    const element = html('div', { class: 'strip', role: 'img', 'aria-label': 'The whole run' });
    const move = (/** @type {PointerEvent} */ event) => {
      const [{ scale }, { left, width }] = [state, this.track.getBoundingClientRect()];
      const whole = scale.maximum - scale.minimum;
      if (!scale.isZoomed) scale.span = whole / 8;
      scale.moveTo(scale.minimum + (whole * (event.clientX - left)) / width - scale.span / 2);
      onMove();
    };
    element.addEventListener('pointerdown', (event) => {
      element.setPointerCapture(event.pointerId);
      move(event);
    });
    element.addEventListener('pointermove', (event) => element.hasPointerCapture(event.pointerId) && move(event));
    this.element = element;
  }

  /** @param {import('./timeline-rows.js').Row[]} rows */
  draw(rows) {
    const { scale, run } = this.state;
    const place = (/** @type {number} */ value) => Math.round((PLACES * (value - scale.minimum)) / (scale.maximum - scale.minimum));
    // Long bars come first and outages last, so that neither a short fault nor an outage is covered.
    const bars = rows.flatMap((row) => row.bars).filter(({ style }) => !ROUTINE.includes(style) && (scale.isTime || style !== 'candidate'))
      .sort((a, b) => Number(a.style === 'outage') - Number(b.style === 'outage') || (b.to - b.from) - (a.to - a.from));
    const distinct = new Map(bars.map((bar) => [`${place(bar.from)} ${place(bar.to)}`, bar]));
    const faults = [...distinct.values()].map((bar) => {
      const box = this.place(html('div', { class: 'strip-fault', title: run.zone.text(bar.title) }), bar.from, bar.to);
      box.style.background = `var(--${barLook(bar, 0).narrowColour})`;
      return box;
    });
    const marks = scale.userMarks.map(([from, to, label]) => this.place(html('div', { class: 'strip-mark', title: label }), from, to));
    const ends = scale.ends.map((text) => html('span', {}, text));
    fill(this.track, ...faults, ...marks, this.window);
    fill(this.element, ends[0], this.track, ends[1]);
  }

  showWindow() {
    const { start, span } = this.state.scale;
    this.place(this.window, start, start + span);
  }

  /**
   * @private
   * @param {HTMLElement} element
   * @param {number} from
   * @param {number} to
   */
  place(element, from, to) {
    const { minimum, maximum } = this.state.scale;
    const [left, right] = [Math.max(from, minimum), Math.min(to, maximum)].map((value) => (100 * (value - minimum)) / (maximum - minimum));
    Object.assign(element.style, { left: `${left}%`, width: `${right - left}%` });
    return element;
  }
}
