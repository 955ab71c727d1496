import { button, fill, html } from './dom.js';
import { counted, placeName } from './format.js';
import { linkTo } from './fragment.js';

/** @typedef {import('./data.js').ClaimData} Claim */

/** The number of lines that a claim quotes before the user asks for all of them. */
export const QUOTED = 3;
const MEANINGS = new Map([['observed', 'The lines say it.'], ['inferred', 'It follows from other claims.'], ['guessed', 'It is likely, but rests on an assumption.']]);

/**
 * Claims and all their premises.
 * @param {Claim[]} claims
 * @returns {Claim[]}
 */
export function allClaims(claims) {
  return claims.flatMap((claim) => [claim, ...allClaims(claim.premises)]);
}

/** A "Why?" button, and the one level of claims that it unfolds. Each claim has its lines, and a button for its own premises. */
export class Derivation {
  /**
   * @param {import('./view-state.js').ViewState} state
   * @param {Claim[]} claims
   * @param {Claim[]} [roots] The whole derivation.
   * @param {string} [rule] The rule that leads from these claims to their conclusion.
   */
  constructor(state, claims, roots = claims, rule = undefined) {
    this.state = state;
    this.roots = roots;
    this.element = html('div', { class: 'derivation', hidden: true });
    const toggle = button({ class: 'link why', 'aria-expanded': 'false' }, () => {
      const isOpen = this.element.hidden;
      // The lines load after the page, so a level is built when it is shown.
      if (isOpen) fill(this.element, html('ul', {}, ...claims.map((claim) => this.claim(claim))), rule !== undefined && html('p', { class: 'rule' }, `Rule ${rule}.`));
      this.element.hidden = !isOpen;
      toggle.setAttribute('aria-expanded', String(isOpen));
    }, 'Why?');
    this.button = claims.length > 0 && toggle;
  }

  /**
   * @private
   * @param {Claim} claim
   */
  claim(claim) {
    const { state, roots } = this;
    // The data has the lines and premises of a claim only once.
    const whole = (claim.isRepeated && allClaims(roots).find((one) => !one.isRepeated && one.id === claim.id)) || claim;
    const { text, basis, rule, assuming, toConfirm = '', lines, premises } = whole;
    const next = new Derivation(state, premises, roots, rule);
    return html('li', {},
      html('p', {}, html('span', { class: 'basis', 'data-basis': basis, title: MEANINGS.get(basis) }, basis), ` ${state.run.zone.text(text)} `, next.button),
      assuming !== undefined && html('p', { class: 'assumption' }, html('b', {}, 'Assuming that '), `${assuming}. `, html('b', {}, 'To confirm it: '), ...withCode(toConfirm)),
      this.quotations(lines, QUOTED), next.button && next.element);
  }

  /**
   * @private
   * @param {import('./data.js').PlaceData[]} places
   * @param {number} limit
   * @returns {HTMLElement}
   */
  quotations(places, limit) {
    const { state } = this;
    const { trace } = state;
    const element = html('div', {}, ...places.slice(0, limit).map((line) => {
      const index = trace.lines?.find(line.file, line.line, line.part) ?? -1;
      if (!trace.lines || index < 0) return html('p', { class: 'quotation' }, html('b', {}, placeName(trace, line)));
      return html('p', { class: 'quotation' }, html('a', { href: linkTo(state, { run: state.run.index, line }) }, placeName(trace, line)),
        html('code', { title: trace.lines.text[index] }, state.logs.display.text(trace.lines, index)));
    }));
    if (places.length > limit) {
      element.append(button({ class: 'link' }, () => element.replaceWith(this.quotations(places, Infinity)), counted(places.length - limit, 'more line')));
    }
    return element;
  }
}

/**
 * Shows the commands between backticks as code. Quotations from the logs stay as they are.
 * @param {string} text
 * @param {boolean} [hasLinks] Whether addresses become links, which is only for advice.
 * @returns {import('./dom.js').Child[]}
 */
export function withCode(text, hasLinks = false) {
  return text.split(/(“[^”]*”|`[^`]+`|https:\/\/[^\s`]*[^\s`.,;:)])/).map((part, i) => {
    if (i % 2 === 0 || part.startsWith('“')) return part;
    if (part.startsWith('`')) return html('code', {}, part.slice(1, -1));
    return hasLinks ? html('a', { href: part, target: '_blank', rel: 'noopener noreferrer', title: part }, part.slice('https://'.length).replace(/\/.+\/(?=.)/, '/…/')) : part;
  });
}
