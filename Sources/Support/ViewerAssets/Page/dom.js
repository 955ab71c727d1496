// Builds elements. Text always becomes text nodes, so nothing from a trace is parsed as markup.

/** @typedef {Node|string|null|false} Child */
/** @typedef {Record<string, string|number|boolean|null|undefined>} Attributes */

/**
 * @template {Element} T
 * @param {T} element
 * @param {Attributes} attributes Those that are null, undefined or false are left out.
 * @param {Child[]} children
 */
function build(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== null && value !== undefined && value !== false) element.setAttribute(name, value === true ? '' : String(value));
  }
  for (const child of children) if (child) element.append(child);
  return element;
}

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Attributes} [attributes]
 * @param {Child[]} children
 * @returns {HTMLElementTagNameMap[K]}
 */
export function html(tag, attributes = {}, ...children) {
  return build(document.createElement(tag), attributes, children);
}

/**
 * @param {string} tag
 * @param {Attributes} [attributes]
 * @param {Child[]} children
 */
export function svg(tag, attributes = {}, ...children) {
  return build(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
}

/**
 * Replaces the children of an element.
 * @param {Element} element
 * @param {Child[]} children
 */
export function fill(element, ...children) {
  element.textContent = '';
  build(element, {}, children);
}

/**
 * @param {Attributes} attributes
 * @param {() => void} action
 * @param {Child[]} children
 */
export function button(attributes, action, ...children) {
  const element = html('button', { type: 'button', ...attributes }, ...children);
  element.addEventListener('click', action);
  return element;
}

const ICONS = {
  left: 'M10 3 5 8l5 5', right: 'm6 3 5 5-5 5', up: 'm3 10 5-5 5 5', down: 'm3 6 5 5 5-5', plus: 'M8 3v10M3 8h10', minus: 'M3 8h10',
  fit: 'M2 4v8M14 4v8M4.5 8h7', help: 'M5.5 6a2.5 2.5 0 1 1 3.7 2.2Q8 8.8 8 10m0 2.8v.2',
};

/**
 * A button that shows only an icon.
 * @param {keyof typeof ICONS} icon
 * @param {string} label
 * @param {string} key The keyboard shortcut.
 * @param {() => void} action
 */
export function iconButton(icon, label, key, action) {
  const picture = svg('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, svg('path', { d: ICONS[icon] }));
  return button({ class: 'icon', 'aria-label': label, title: `${label} (${key})` }, action, picture);
}

/**
 * A titled section, and the element that a component fills.
 * @param {string} title
 * @param {string} name
 */
export function panel(title, name) {
  const body = html('div', { class: 'panel-body' });
  return { body, section: html('section', { class: 'panel', 'data-panel': name }, html('h2', {}, title), body) };
}
