import { button, fill, html } from './dom.js';
import { counted } from './format.js';

/** @typedef {import('./data.js').ClaimData} Claim */

/** The number of lines that a claim quotes before the user asks for all of them. */
const QUOTED = 3;
const MEANINGS = { observed: 'the lines say it', inferred: 'it follows from the claims below it', guessed: 'likely, but it rests on an assumption' };

/**
 * Whether a sentence with this derivation states a guess.
 * @param {Claim[]} claims
 */
export function isGuess(claims) {
  return claims.some(({ basis }) => basis === 'guessed');
}

/** A "Why?" button, and the tree of claims that it unfolds. Each line of the tree leads to its place in the logs. */
export class Derivation {
  /**
   * @param {import('./view-state.js').ViewState} state
   * @param {Claim[]} claims
   * @param {(isOpen: boolean) => void} [onToggle]
   */
  constructor(state, claims, onToggle = () => {}) {
    this.state = state;
    this.element = html('div', { class: 'derivation', hidden: true });
    const toggle = button({ class: 'link why', 'aria-expanded': 'false' }, () => {
      const isOpen = this.element.hidden;
      // The lines load after the page, so the tree is built when it is shown.
      fill(this.element, this.tree(claims, new Set()), html('p', { class: 'key' }, ...Object.entries(MEANINGS).flatMap(([name, text]) => [tag(name), ` ${text} `])));
      this.element.hidden = !isOpen;
      toggle.setAttribute('aria-expanded', String(isOpen));
      onToggle(isOpen);
    }, 'Why?');
    this.button = claims.length > 0 && toggle;
  }

  /**
   * @private
   * @param {Claim[]} claims
   * @param {Set<string>} shown The claims and rules that the tree already has.
   * @returns {HTMLElement}
   */
  tree(claims, shown) {
    /** @param {string} key */
    const isNew = (key) => !shown.has(key) && Boolean(shown.add(key));
    return html('ul', {}, ...claims.map(({ text, basis, rule, assuming, toConfirm, isRepeated, isBackground, lines, premises }) => {
      if (isBackground) return html('li', {}, html('details', {}, html('summary', {}, tag(basis), ` ${text}`), this.tree(premises, shown)));
      if (isRepeated || (premises.length === 0 && !isNew(JSON.stringify([text, lines])))) return html('li', {}, html('p', {}, tag(basis), ` ${text}`, html('i', {}, ' (as above)')));
      return html('li', {},
        html('p', {}, tag(basis), ` ${text}`),
        rule !== undefined && isNew(rule) && html('p', { class: 'rule' }, `Rule ${rule}.`),
        assuming !== undefined && html('p', { class: 'assumption' }, html('b', {}, 'Assuming that '), `${assuming}. `, html('b', {}, 'To confirm it: '), toConfirm || ''),
        this.quotations(lines, QUOTED),
        premises.length > 0 && this.tree(premises, shown));
    }));
  }

  /**
   * @private
   * @param {import('./data.js').PlaceData[]} places
   * @param {number} limit
   * @returns {HTMLElement}
   */
  quotations(places, limit) {
    const { state } = this;
    const element = html('div', {}, ...places.slice(0, limit).map(({ file, line, part }) => {
      const place = `${state.trace.files[file].name}:${line}${part ? `#${part}` : ''}`;
      const original = state.run.lineOf(file, line, part);
      if (original === undefined) return html('p', { class: 'quotation' }, html('b', {}, place));
      return html('p', { class: 'quotation' }, button({ class: 'link' }, () => state.showLine(file, line, part), place), html('code', {}, original));
    }));
    if (places.length > limit) {
      element.append(button({ class: 'link' }, () => element.replaceWith(this.quotations(places, Infinity)), counted(places.length - limit, 'more line')));
    }
    return element;
  }
}

/** @param {string} basis */
function tag(basis) {
  return html('span', { class: 'basis', 'data-basis': basis }, basis);
}
