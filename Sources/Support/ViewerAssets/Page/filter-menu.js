import { fill, html } from './dom.js';
import { grouped } from './format.js';
import { range } from './sorted.js';

/**
 * A menu that Escape or a click elsewhere closes.
 * @param {HTMLElement} summary
 * @param {HTMLElement} menu
 */
export function dropDown(summary, menu) {
  const element = html('details', { class: 'filter' }, summary, menu);
  addEventListener('pointerdown', (event) => {
    if (event.target instanceof Node && !element.contains(event.target)) element.open = false;
  });
  element.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') return;
    element.open = false;
    summary.focus();
  });
  return element;
}

/** A drop-down list of check boxes. */
export class FilterMenu {
  /**
   * @param {string} title
   * @param {(member: number) => void} onToggle
   */
  constructor(title, onToggle) {
    this.title = title;
    this.onToggle = onToggle;
    this.summary = html('summary');
    this.list = html('div', { class: 'menu', role: 'group', 'aria-label': title });
    /** @type {Map<number, HTMLInputElement>} */
    this.boxes = new Map();
    this.element = dropDown(this.summary, this.list);
  }

  /**
   * Lists the members that occur.
   * @param {string[]} names
   * @param {Iterable<number>} column The member of each step or line.
   */
  offer(names, column) {
    const counts = names.map(() => 0);
    for (const member of column) counts[member]++;
    this.boxes.clear();
    fill(this.list, ...range(names.length).filter((member) => counts[member] > 0).map((member) => {
      const box = html('input', { type: 'checkbox' });
      box.addEventListener('change', () => this.onToggle(member));
      this.boxes.set(member, box);
      return html('label', {}, box, html('span', {}, names[member]), html('small', {}, grouped(counts[member])));
    }));
  }

  /** @param {Set<number>} hidden */
  show(hidden) {
    for (const [member, box] of this.boxes) box.checked = !hidden.has(member);
    const shown = [...this.boxes.values()].filter((box) => box.checked).length;
    this.summary.textContent = shown < this.boxes.size ? `${this.title} ${shown}/${this.boxes.size}` : this.title;
    this.element.classList.toggle('active', shown < this.boxes.size);
  }
}
