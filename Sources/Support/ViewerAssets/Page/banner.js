import { fill, html, iconButton } from './dom.js';
import { clipped } from './format.js';

/**
 * @typedef {object} BannerText
 * @property {import('./data.js').Grade} tone
 * @property {string} word The verdict, or the state of a cluster.
 * @property {string} name The property or warning; may be empty.
 * @property {string} headline
 * @property {import('./data.js').AnswerData[]} [answers]
 * @property {{label: string, text: string}[]} details
 */

/** The top of the page: what went wrong, and a list of the other findings or differences. */
export class Banner {
  /**
   * @param {object} options
   * @param {string} options.title
   * @param {string} [options.verdict] Shown beside the title, if the headline is not the verdict.
   * @param {string[]} options.notices
   * @param {string} options.noun What the list holds.
   * @param {string[]} options.choices
   * @param {(number: number) => void} options.onChoose The number may be one beyond either end of the list.
   * @param {() => void} options.onHelp
   */
  constructor({ title, verdict = '', notices, noun, choices, onChoose, onHelp }) {
    this.text = html('div', { class: 'banner-text', role: 'group', tabindex: 0, 'aria-label': 'Result' });
    const list = html('select', { 'aria-label': `Current ${noun}` },
      ...choices.map((choice, i) => html('option', {}, `${i + 1} of ${choices.length}: ${clipped(choice, 110)}`)));
    list.addEventListener('change', () => onChoose(list.selectedIndex));
    this.list = list;
    /** @type {number|null} */
    this.shown = null;
    this.element = html('header', { class: 'banner' }, this.text,
      html('div', { class: 'banner-tools' },
        html('div', { class: 'inputs' }, verdict && html('b', {}, verdict), html('span', { title }, title), iconButton('help', 'Help', '?', onHelp)),
        choices.length > 1 && html('div', { class: 'joined' },
          iconButton('left', `Previous ${noun}`, 'Shift+F', () => onChoose(list.selectedIndex - 1)), list,
          iconButton('right', `Next ${noun}`, 'F', () => onChoose(list.selectedIndex + 1)))),
      ...notices.map((notice) => html('p', { class: 'notice' }, notice)));
  }

  /**
   * @param {number} number The place in the list.
   * @param {BannerText} text
   */
  show(number, { tone, word, name, headline, answers = [], details }) {
    if (number === this.shown) return;
    this.shown = this.list.selectedIndex = number;
    this.element.dataset.tone = tone;
    this.element.classList.toggle('summary', number < 0);
    fill(this.text,
      // Red is for a word that is bad news itself.
      html('h1', { title: headline }, html('span', { class: 'verdict', 'data-tone': tone === 'bad' && !['VIOLATES', 'OUTAGE'].includes(word) && 'unknown' }, word, name && html('b', {}, ` ${name}`)), ' ', headline),
      answers.length > 0 && html('div', { class: 'answers' },
        ...answers.map(({ question, grade, text }) => html('span', { 'data-tone': grade }, html('b', {}, `${question}: `), text))),
      ...details.map(({ label, text }) => html('p', { title: text }, label && html('b', {}, `${label} `), text)));
  }
}
