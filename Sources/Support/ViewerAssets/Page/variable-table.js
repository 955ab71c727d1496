import { fill, html } from './dom.js';
import { SpecValue } from './spec-value.js';

/** @param {import('./spec-value.js').Difference} difference */
function change({ kind, path, key, old, new: now }) {
  const leaf = path.join('') + (kind === 'copies' ? `[${key}]` : '');
  if (kind === 'element') return `${leaf}: ${now === undefined ? `− ${old}` : `+ ${now}`}`;
  if (now === undefined) return `${leaf} is removed`;
  return old === undefined ? `${leaf} = ${now}` : `${leaf}: ${old} → ${now}`;
}

/**
 * A short value on one line, or else a line for each of its parts.
 * @param {SpecValue} whole
 */
function lines(whole) {
  if (whole.text().length <= 40 || whole.parts.length < 2) return [whole.text()];
  const parts = whole.parts.map(({ key, value }) => (key === null ? '' : `${key}: `) + value.text());
  return parts.map((part, i) => (i === 0 ? whole.opening : '') + part + (i === parts.length - 1 ? whole.closing : ','));
}

/** Each variable of a specification with its value, and what the step changes. */
export class VariableTable {
  /** @param {HTMLElement} container The component fills it. */
  constructor(container) {
    this.container = container;
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   */
  show(run, step) {
    const number = run.data.steps.number?.[step] ?? -1;
    const states = (run.data.variables ?? []).filter((state) => state.number <= number);
    const variables = new SpecValue('[]');
    /** @type {Set<string>} */
    const unknown = new Set();
    for (const difference of states.flatMap((state) => state.differences)) {
      if (!variables.apply(difference)) unknown.add(difference.path[0]);
    }
    const latest = states.length > 1 ? states[states.length - 1].differences : [];
    const names = new Set([...latest.map(({ path }) => path[0]), ...variables.parts.map(({ key }) => key ?? ''), ...unknown]);
    const rows = [...names].flatMap((name) => {
      const value = unknown.has(name) ? undefined : variables.parts.find(({ key }) => key === name)?.value;
      const changes = latest.filter(({ path }) => path[0] === name).map((one) => html('div', {}, html('mark', {}, change(one))));
      const texts = value ? lines(value) : ['The page lacks its earlier value.'];
      return [html('dt', {}, name), html('dd', {}, ...changes, ...texts.map((text) => html('div', {}, text)))];
    });
    fill(this.container, html('dl', { class: 'variables' }, ...rows));
  }
}
