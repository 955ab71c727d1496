import { byId, capitalized, fill, make, makeButton } from './dom.js';

/** @typedef {import('./api.js').Property} Property */

const MARKS = { violated: '✗', held: '✓', untested: '·' };
const WORDS = { violated: 'violated', held: 'holds', untested: 'not tested yet' };

/**
 * The property that was violated last. Of those that the same step violates, a guarantee of Figure 3 says the most.
 * @param {import('./api.js').Board} board
 * @returns {Property|undefined}
 */
export function latestViolation(board) {
  const rank = (/** @type {Property} */ one) => (one.violation ? 2 * one.violation.step + Number(one.isGuarantee) : 0);
  return board.properties.filter((one) => one.violation).sort((a, b) => rank(b) - rank(a))[0];
}

/**
 * The reason for a violation, and the facts that clash, each with a link to its step.
 * @param {Property} property
 * @param {(position: number) => void} goTo
 */
export function violationDetails(property, goTo) {
  if (!property.violation) return [];
  const facts = property.violation.facts.map((fact) =>
    make('li', '', makeButton(fact.step > 0 ? `Step ${fact.step}` : 'Start', () => goTo(fact.step), 'wb-link'), ' ', fact.text));
  return [make('p', '', `${property.violation.reason}.`), make('ol', 'wb-facts', ...facts)];
}

/** The status of every property: the violated ones, the guarantees of Figure 3, and the others in a fold. */
export class PropertyPanel {
  /** @param {(position: number) => void} goTo */
  constructor(goTo) {
    this.goTo = goTo;
    this.container = byId('properties');
    /** @type {Set<string>} The folds that the user has opened. */
    this.opened = new Set();
  }

  /** @param {import('./api.js').Board} board */
  show(board) {
    const violated = board.properties.filter((one) => one.violation);
    const guarantees = board.properties.filter((one) => !one.violation && one.isGuarantee);
    const others = board.properties.filter((one) => !one.violation && !one.isGuarantee);
    fill(this.container, ...violated.concat(guarantees).map((one) => this.item(one)));
    if (others.length === 0) return;
    const held = others.filter((one) => one.status === 'held').length;
    const summary = make('summary', '', `${others.length} more: ${held} hold, ${others.length - held} not tested yet`);
    this.container.append(this.fold('others', 'wb-others', summary, () => others.map((one) => this.item(one))));
  }

  /** @param {Property} property */
  item(property) {
    const mark = make('span', 'wb-mark', MARKS[property.status]);
    mark.setAttribute('aria-hidden', 'true');
    const status = property.violation ? `violated in step ${property.violation.step}` : WORDS[property.status];
    const summary = make('summary', '', mark, make('span', '', property.name), ' ', make('span', 'wb-status', status));
    summary.title = capitalized(property.rule);
    const item = this.fold(property.name, 'wb-property', summary, () => [
      make('p', 'wb-rule', `${capitalized(property.rule)} (${property.reference}).`),
      ...violationDetails(property, this.goTo),
    ]);
    item.dataset.property = property.name;
    item.dataset.status = property.status;
    return item;
  }

  /**
   * A fold that stays open from step to step, and whose content is built when it is opened.
   * @param {string} key
   * @param {string} className
   * @param {HTMLElement} summary
   * @param {() => HTMLElement[]} content
   */
  fold(key, className, summary, content) {
    const details = make('details', className, summary);
    details.open = this.opened.has(key);
    if (details.open) details.append(...content());
    details.addEventListener('toggle', () => {
      if (!details.open) this.opened.delete(key);
      else this.opened.add(key);
      if (details.open && details.children.length === 1) details.append(...content());
    });
    return details;
  }
}
