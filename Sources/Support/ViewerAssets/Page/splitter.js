import { html, iconButton } from './dom.js';
import { clamp } from './sorted.js';

/** A pane that is dragged below this many pixels collapses. */
const SIZE_MINIMUM = 60;
/** The room that the neighbouring pane keeps. */
const REST_MINIMUM = 160;
const KEY_STEP = 24;

/** The border of a pane. Dragging it or the arrow keys resize the pane, and its button or Enter collapses it. */
export class Splitter {
  /**
   * @param {HTMLElement} pane Its style sheet reads `--size`.
   * @param {string} name
   * @param {'left'|'right'|'up'} side Where the pane is, seen from the border.
   */
  constructor(pane, name, side) {
    this.pane = pane;
    this.name = name;
    this.isRow = side !== 'up';
    this.handle = html('div', { role: 'separator', tabindex: 0, 'aria-label': `Size of the ${name}`, 'aria-orientation': this.isRow ? 'vertical' : 'horizontal', 'aria-valuenow': 0 });
    this.button = iconButton(side, '', 'Enter', () => this.collapse(!pane.hidden));
    this.element = html('div', { class: `splitter ${side}` }, this.handle, this.button);
    this.collapse(false);
    new ResizeObserver(() => this.handle.setAttribute('aria-valuenow', String(Math.round((100 * this.size) / Math.max(this.room, 1))))).observe(pane);
    this.listen(side === 'right' ? -1 : 1);
  }

  /** @private */
  get size() {
    return this.isRow ? this.pane.offsetWidth : this.pane.offsetHeight;
  }

  /** @private */
  get room() {
    const parent = this.pane.parentElement || this.pane;
    return this.isRow ? parent.clientWidth : parent.clientHeight;
  }

  /** @param {boolean} isCollapsed */
  collapse(isCollapsed) {
    this.pane.hidden = isCollapsed;
    this.button.title = `${isCollapsed ? 'Show' : 'Hide'} the ${this.name}`;
    this.button.setAttribute('aria-label', this.button.title);
    this.element.classList.toggle('collapsed', isCollapsed);
  }

  /**
   * @private
   * @param {number} size
   */
  resize(size) {
    this.collapse(size < SIZE_MINIMUM);
    if (size >= SIZE_MINIMUM) this.pane.style.setProperty('--size', `${clamp(size, SIZE_MINIMUM, this.room - REST_MINIMUM)}px`);
  }

  /**
   * @private
   * @param {number} sign 1 if the pane grows when its border moves right or down.
   */
  listen(sign) {
    const { handle } = this;
    const at = (/** @type {PointerEvent} */ event) => sign * (this.isRow ? event.clientX : event.clientY);
    let origin = 0;
    handle.addEventListener('pointerdown', (event) => {
      origin = at(event) - this.size;
      handle.setPointerCapture(event.pointerId);
    });
    handle.addEventListener('pointermove', (event) => {
      if (handle.hasPointerCapture(event.pointerId)) this.resize(at(event) - origin);
    });
    handle.addEventListener('keydown', (event) => {
      const direction = sign * (this.isRow ? ['ArrowLeft', '', 'ArrowRight'] : ['ArrowUp', '', 'ArrowDown']).reduce((found, key, i) => (key === event.key ? i - 1 : found), 0);
      if (event.altKey || (direction === 0 && event.key !== 'Enter')) return;
      event.preventDefault();
      if (direction === 0 || (this.pane.hidden && direction > 0)) this.collapse(!this.pane.hidden);
      else this.resize(this.size + direction * KEY_STEP);
    });
  }
}
