import { button, fill, html } from './dom.js';
import { grouped } from './format.js';
import { staysOpen } from './run.js';

const ROW_MAXIMUM = 10;

/** The clients' operations that were called and may still take effect, the latest first. */
export class OperationList {
  /**
   * @param {HTMLElement} container
   * @param {{onSelect: (step: number) => void}} options
   */
  constructor(container, { onSelect }) {
    this.container = container;
    this.onSelect = onSelect;
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   */
  show(run, step) {
    const { texts } = run.trace;
    const open = run.data.operations.filter((one) => one[0] >= 0 && one[0] <= step && (one[1] < 0 || one[1] >= step || staysOpen(one)));
    const items = open.slice(-ROW_MAXIMUM).reverse().map(([, returned, client, text, outcome, , label]) => html('li', {},
      html('b', {}, `client ${texts[client]}`), html('span', { class: 'label', title: texts[text] }, texts[label]),
      outcome === 'unknown' || returned === step
        ? html('span', { class: 'fate' }, returned < 0 ? 'no return shown' : outcome === 'unknown' ? 'outcome unknown' : 'returns now')
        : button({ class: 'link' }, () => this.onSelect(returned), `returns at ${grouped(returned + 1)}`)));
    const more = open.length - items.length;
    fill(this.container, items.length === 0 ? html('p', { class: 'nothing' }, 'None at this step.') : html('ul', { class: 'operations' }, ...items),
      more > 0 && html('p', { class: 'caption' }, `and ${grouped(more)} older`));
  }
}
