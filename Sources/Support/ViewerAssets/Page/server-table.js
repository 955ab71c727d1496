import { BITS } from './data.js';
import { fill, html } from './dom.js';
import { clipped } from './format.js';
import { roleClasses, roleWords } from './run.js';

/** @typedef {import('./data.js').StateData} State */

/** Each column's heading, the bits of `changed` that belong to it, and its text. */
const COLUMNS = /** @type {[string, number, (state: State) => string|number|null][]} */ ([
  ['role', BITS.role, (state) => state[0] && roleWords(state[0], state[7])],
  ['term', BITS.term, (state) => state[1]],
  ['vote', BITS.vote, (state) => state[2]],
  ['last entry', BITS.log, ([, , , index, term]) => (index === 0 ? 'none' : index !== null && term !== null ? `${index}, term ${term}` : index)],
  ['commit', BITS.commit, (state) => state[5]],
]);

/** @type {Map<string|null, string>} */
const HINTS = new Map([
  ['failing', 'It runs, but logs errors with which it cannot take part.'],
  ['possibly down', 'Its process ended, and the trace does not show when.'], ['silent', 'Its followers stopped hearing it: it is paused, cut off or down.'],
  ['unreachable', 'Its peers cannot reach it.'], ['cut off', 'It cannot reach a majority.'],
]);

/**
 * A column's text. A lower bound is marked with ≥.
 * @param {State} state
 * @param {number} bits
 * @param {(state: State) => string|number|null} text
 */
function shown(state, bits, text) {
  const value = text(state);
  return value === null || (state[6] & bits) === 0 ? value : `≥${value}`;
}

/** Each server's role, term, vote, last entry and commit index, with the step's changes marked. */
export class ServerTable {
  /** @param {HTMLElement} container The component fills it. The page must load palette.css and components.css. */
  constructor(container) {
    this.container = container;
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   * @param {number} [since] Changes after this step are marked; by default only those of `step`.
   */
  show(run, step, since = step - 0.5) {
    const rows = run.servers.map((lane) => {
      const { name } = run.lanes[lane];
      const changed = run.changes(lane, since, step);
      const isActing = changed !== null;
      const { state } = run.at(lane, step);
      const before = run.at(lane, since).state;
      const cells = COLUMNS.map(([heading, bits, text]) => {
        const [value, old] = [shown(state, bits, text), shown(before, bits, text)];
        if (value === null) return html('td', { class: 'unknown', title: 'The trace does not show it.' }, '?');
        const isRole = heading === 'role';
        const isChanged = run.isBehavior ? step > 0 && old !== value
          : changed !== null && (changed & bits) !== 0 && !(isRole && state[7] !== null && old === value);
        const hint = (isRole && HINTS.get(state[0])) || String(value);
        return html('td', { title: isChanged && old !== null ? `${value}, was ${old}` : hint },
          isRole && html('span', { class: `swatch ${roleClasses(state[0], state[7])}` }),
          html(isChanged ? 'mark' : 'span', {}, clipped(String(value), isRole ? 20 : 14)),
          isChanged && !isRole && old !== null && old !== value && html('del', {}, clipped(String(old), 8)));
      });
      return html('tr', { class: isActing && 'acting' }, html('th', { scope: 'row', title: name }, clipped(name, 14)), ...cells);
    });
    const headings = ['server', ...COLUMNS.map((column) => column[0])].map((text) => html('th', { scope: 'col' }, text));
    fill(this.container, rows.length === 0
      ? html('p', { class: 'nothing' }, 'The trace shows no server.')
      : html('table', { class: 'servers' }, html('thead', {}, html('tr', {}, ...headings)), html('tbody', {}, ...rows)),
    run.servers.some((lane) => !run.lanes[lane].isComplete)
      && html('p', { class: 'caption' }, `The trace may omit changes. ${run.data.hasConditions ? 'The role is that of the timeline, and the rest is from the server’s' : 'Each row shows a server at its'} latest line; ≥ marks a lower bound.`));
  }
}
