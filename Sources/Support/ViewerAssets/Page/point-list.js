import { button, fill, html } from './dom.js';
import { placeName } from './format.js';

/** How far each key moves in the list. */
const DISTANCES = new Map([['ArrowDown', 1], ['ArrowUp', -1], ['Home', -Infinity], ['End', Infinity]]);

/**
 * A turning point's number in a circle; an empty place for other rows.
 * @param {{number: number, tone: string}} row
 */
export function pointBadge({ number, tone }) {
  return html('span', { class: number > 0 ? `badge ${tone}` : 'badge none' }, number > 0 && String(number));
}

/** The turning points of the current group, with the opening, the interludes and the closing between them. */
export class PointList {
  /** @param {import('./view-state.js').ViewState} state */
  constructor(state) {
    this.state = state;
    this.list = html('ol');
    this.element = html('section', { class: 'points' }, html('h2', {}, 'Turning points'), this.list);
    /** @type {HTMLButtonElement[]} */
    this.buttons = [];
    /** @type {import('./data.js').SceneData|undefined} */
    this.scene = undefined;
    this.list.addEventListener('keydown', (event) => {
      const distance = DISTANCES.get(event.key);
      if (distance === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      state.movePoint(distance, this.buttons.findIndex((one) => one === event.target));
      this.buttons[state.point]?.focus();
    });
  }

  show() {
    const { scene, currentRow } = this.state;
    this.element.hidden = !scene;
    if (!scene) return;
    if (scene !== this.scene) {
      this.scene = scene;
      this.buttons = scene.rows.map((row, i) => this.row(row, i));
      fill(this.list, ...this.buttons.map((one) => html('li', {}, one)));
    }
    this.buttons.forEach((one, i) => one.setAttribute('aria-current', String(scene.rows[i] === currentRow)));
  }

  /**
   * @private
   * @param {import('./data.js').SceneRowData} row
   * @param {number} place
   */
  row(row, place) {
    const { trace, marks } = this.state;
    const { kind, number, tone, caption, line } = row;
    const where = !line ? '' : trace.files.length === 1 ? `:${line.line}` : placeName(trace, line, true);
    const part = (['cause', 'damage'].includes(tone) && marks.find((mark) => mark.number === number)?.word) || '';
    return button({ 'data-kind': kind, 'data-part': tone }, () => this.state.choosePoint(place), pointBadge(row),
      html('span', { class: 'words' }, caption, part !== '' && html('small', {}, ` ${part}`)), html('span', { class: 'where', title: line && placeName(trace, line) }, where));
  }
}
