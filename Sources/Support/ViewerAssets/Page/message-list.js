import { FATES } from './data.js';
import { button, fill, html } from './dom.js';
import { grouped } from './format.js';

const ROW_MAXIMUM = 6;

/** The messages in flight, the latest first. A message without a logged arrival is listed only at the step that sends it. */
export class MessageList {
  /**
   * @param {HTMLElement} container The component fills it. The page must load palette.css and components.css.
   * @param {{onSelect?: (step: number) => void}} [options]
   */
  constructor(container, options = {}) {
    this.container = container;
    this.onSelect = options.onSelect;
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   */
  show(run, step) {
    const { messages } = run.data;
    const { texts } = run.trace;
    const open = messages.filter((one) => one[2] >= 0 && one[2] <= step && FATES[one[4]] !== 'implied'
      && (one[3] > step || one[2] === step || FATES[one[4]] === 'pending'));
    if (open.length === 0) {
      fill(this.container, html('p', { class: 'nothing' }, messages.length > 0 ? 'The trace shows none at this step.' : 'The trace shows no messages.'));
      return;
    }
    const items = open.sort((a, b) => b[2] - a[2]).slice(0, ROW_MAXIMUM).map(([, , , ended, fate, , text, route]) => (
      html('li', {}, html('b', {}, texts[route]), html('span', { class: 'label', title: texts[text] }, texts[text]), this.ending(run, FATES[fate], ended))));
    const more = open.length - items.length;
    fill(this.container, html('ul', { class: 'messages' }, ...items), more > 0 && html('p', { class: 'caption' }, `and ${grouped(more)} older`));
  }

  /**
   * @private
   * @param {import('./run.js').Run} run
   * @param {string} fate
   * @param {number} ended
   */
  ending(run, fate, ended) {
    const { onSelect } = this;
    if (ended < 0) return html('span', { class: 'fate' }, fate === 'unknown' && 'arrival not logged');
    const text = `${fate === 'lost' ? 'lost' : 'arrives'} at ${grouped(run.number(ended))}`;
    return onSelect ? button({ class: `link fate ${fate}` }, () => onSelect(ended), text) : html('span', { class: `fate ${fate}` }, text);
  }
}
