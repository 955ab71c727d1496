import { fill, html, iconButton } from './dom.js';

/**
 * @typedef {object} BannerText
 * @property {import('./data.js').Grade} tone
 * @property {string} word The verdict, or the state of a cluster.
 * @property {string} [name] The property or warning.
 * @property {string} headline
 * @property {string} [aside] A short remark at the right end.
 */

/** The one line at the top of the page. */
export class Banner {
  /**
   * @param {() => void} onHelp
   * @param {(isCut: boolean) => void} [onFit] Says whether the line is too short for the headline.
   */
  constructor(onHelp, onFit = () => {}) {
    this.heading = html('h1');
    this.aside = html('span', { class: 'aside' });
    this.element = html('header', { class: 'banner' }, this.heading, this.aside, iconButton('help', 'Help', '?', onHelp));
    this.shown = '';
    this.measure = () => onFit(this.heading.scrollWidth > this.heading.clientWidth);
    addEventListener('resize', this.measure);
  }

  /** @param {BannerText} text */
  show(text) {
    const { tone, word, name, headline, aside = '' } = text;
    if (JSON.stringify(text) === this.shown) return;
    this.shown = JSON.stringify(text);
    this.element.dataset.tone = tone;
    this.heading.title = headline;
    this.aside.textContent = this.aside.title = aside;
    // A word has the colour of a fault only if it is bad news itself.
    const isNeutral = tone === 'bad' ? !['VIOLATES', 'OUTAGE'].includes(word) : tone === 'warn' && word === 'NO FAULT';
    fill(this.heading, html('span', { class: 'verdict', 'data-tone': isNeutral && 'unknown' }, word, name ? ` ${name}` : ''), ' ', headline);
    this.measure();
  }
}
