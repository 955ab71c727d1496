import { fill, html } from './dom.js';
import { clamp, range } from './sorted.js';

/** The height of a row in page.css. */
const ROW = 18;
/** Browsers limit an element's height, some to 17 million device pixels. A taller list scrolls faster than its scroll bar. */
const HEIGHT_MAXIMUM = 4e6;
/** The rows that are drawn beyond each edge, so that scrolling shows no blank area before the next frame. */
const MARGIN = 12;

/** A scrolling list of equally tall rows, of which only those on the screen exist. */
export class VirtualList {
  /**
   * @param {import('./dom.js').Attributes} attributes
   * @param {(row: number) => HTMLElement} makeRow
   */
  constructor(attributes, makeRow) {
    this.makeRow = makeRow;
    this.count = 0;
    /** @type {Map<number, HTMLElement>} */
    this.drawn = new Map();
    this.window = html('div');
    this.sheet = html('div', { class: 'sheet' }, this.window);
    this.element = html('div', attributes, this.sheet);
    this.element.addEventListener('scroll', () => this.draw());
    new ResizeObserver(() => this.draw()).observe(this.element);
  }

  /**
   * Scrolls by a screen, and keeps one row in view.
   * @param {number} direction
   */
  turnPage(direction) {
    this.element.scrollTop += (direction * Math.max(Math.floor(this.element.clientHeight / ROW) - 1, 1) * ROW) / this.ratio;
  }

  /**
   * How many pixels the rows move for each pixel of scrolling.
   * @private
   */
  get ratio() {
    const [whole, visible] = [this.count * ROW, this.element.clientHeight];
    return whole > HEIGHT_MAXIMUM ? (whole - visible) / (HEIGHT_MAXIMUM - visible) : 1;
  }

  /**
   * Draws all rows anew.
   * @param {number} count
   * @param {number} target A row to bring into view, or -1.
   */
  show(count, target) {
    const { element } = this;
    this.count = count;
    this.sheet.style.height = `${Math.min(count * ROW, HEIGHT_MAXIMUM)}px`;
    const [top, y, room] = [element.scrollTop * this.ratio, target * ROW, element.clientHeight - ROW];
    // The list scrolls as little as possible to a row next to the screen, and centres any other.
    const isNear = y >= top - 2 * ROW && y <= top + room + 2 * ROW;
    if (target >= 0 && (y < top || y > top + room)) element.scrollTop = (isNear ? clamp(top, y - room, y) : y - ROW * Math.floor(room / ROW / 2)) / this.ratio;
    this.drawn.clear();
    fill(this.window);
    this.draw();
  }

  /** @private */
  draw() {
    const { scrollTop, clientHeight } = this.element;
    const top = scrollTop * this.ratio;
    const first = clamp(Math.floor(top / ROW) - MARGIN, 0, this.count);
    const end = Math.min(Math.ceil((top + clientHeight) / ROW) + MARGIN, this.count);
    for (const [row, element] of this.drawn) {
      if (row >= first && row < end) continue;
      element.remove();
      this.drawn.delete(row);
    }
    // The rows that stay are not touched, so that selected text stays selected.
    let next = /** @type {HTMLElement|null} */ (null);
    for (const row of range(Math.max(end - first, 0)).map((i) => end - 1 - i)) {
      if (!this.drawn.has(row)) this.drawn.set(row, this.window.insertBefore(this.makeRow(row), next));
      next = this.drawn.get(row) || null;
    }
    this.window.style.top = `${scrollTop - top + first * ROW}px`;
  }
}
