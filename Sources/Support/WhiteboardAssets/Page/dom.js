// Shorthands over the viewer's element builders, which set all text as text.

import { button, html } from '../../ViewerAssets/Page/dom.js';

export { fill } from '../../ViewerAssets/Page/dom.js';

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} className
 * @param {(Node|string)[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function make(tag, className, ...children) {
  return html(tag, { class: className || null }, ...children);
}

/**
 * @param {string} label
 * @param {() => void} action
 * @param {string} [className]
 */
export function makeButton(label, action, className = '') {
  return button({ class: className || null }, action, label);
}

/** @param {string} id */
export function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`index.html has no element "${id}"`);
  return element;
}

/** @param {string} id */
export function selectById(id) {
  return /** @type {HTMLSelectElement} */ (byId(id));
}

/**
 * Marks a button as unavailable but keeps it focusable, so that the keyboard's focus is not lost.
 * @param {HTMLElement} element
 * @param {boolean} isEnabled
 */
export function setEnabled(element, isEnabled) {
  element.setAttribute('aria-disabled', String(!isEnabled));
}

/** @param {string} text */
export function capitalized(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
