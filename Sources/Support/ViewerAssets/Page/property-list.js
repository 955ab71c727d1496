import { button, fill, html } from './dom.js';

/** @param {import('./run.js').Run} run */
function violatedWord(run) {
  return run.trace.isConditional ? 'suspected' : 'violated';
}

/** Which properties hold, and from which step on the trace proves the others violated. */
export class PropertyList {
  /**
   * @param {HTMLElement} container The component fills it. The page must load palette.css and components.css.
   * @param {{onSelect?: (step: number, finding: number) => void}} [options]
   */
  constructor(container, options = {}) {
    this.onSelect = options.onSelect;
    this.violated = html('ul', { class: 'properties' });
    this.held = html('details', { class: 'property-group held' });
    this.undecided = html('details', { class: 'property-group' });
    /** @type {import('./run.js').Run|null} */
    this.run = null;
    /** @type {{item: HTMLElement, state: HTMLElement, from: number}[]} */
    this.rows = [];
    fill(container, this.violated, this.held, this.undecided);
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   */
  show(run, step) {
    if (run !== this.run) this.list(run);
    for (const { item, state, from } of this.rows) {
      item.className = step >= from ? 'violated' : 'later';
      state.textContent = step >= from ? `${violatedWord(run)} at ${run.name(from)}` : `not yet; ${run.name(from)}`;
    }
  }

  /**
   * @private
   * @param {import('./run.js').Run} run
   */
  list(run) {
    const { onSelect } = this;
    const { properties } = run.trace;
    this.run = run;
    this.rows = [];
    /** @type {(name: string, state: HTMLElement) => HTMLElement} */
    const item = (name, state) => {
      const property = properties.find((one) => one.name === name);
      return html('li', { class: 'later' }, html('span', { class: 'name', title: property && property.rule }, name), state);
    };
    for (const { property, step, finding } of run.data.violations) {
      const state = onSelect ? button({ class: 'link' }, () => onSelect(step, finding)) : html('span');
      this.rows.push({ item: item(property, state), state, from: step });
    }
    const elsewhere = properties.filter((one) => one.status === 'violated' && !run.data.violations.some((own) => own.property === one.name));
    fill(this.violated, ...this.rows.map((row) => row.item), ...elsewhere.map((one) => item(one.name, html('span', {}, `${violatedWord(run)} elsewhere`))));
    this.violated.hidden = this.violated.childElementCount === 0;

    /** @type {(group: HTMLElement, status: string, one: string, many: string) => void} */
    const summarize = (group, status, one, many) => {
      const members = properties.filter((property) => property.status === status);
      group.hidden = members.length === 0;
      // The report counts the replay apart from the properties.
      const count = members.filter((property) => property.name !== 'Conformance').length;
      const replay = count < members.length && !run.trace.isConditional ? '; the replay conforms' : '';
      fill(group, html('summary', {}, `${count} ${count === 1 ? one : many}${replay}`),
        html('ul', {}, ...members.map((property) => html('li', { title: property.rule }, property.name))));
    };
    const extent = run.trace.isConditional ? 'if the guess is right' : 'throughout';
    summarize(this.held, 'held', `holds ${extent}`, `hold ${extent}`);
    summarize(this.undecided, 'notObservable', 'is not observable in this trace', 'are not observable in this trace');
  }
}
