import { button, html } from './dom.js';

/**
 * One line of the help, with an action for each of its keys.
 * @typedef {{text: string, keys: Record<string, () => void>}} Shortcut
 */

const KEY_NAMES = new Map([['ArrowUp', '↑'], ['ArrowDown', '↓'], ['ArrowLeft', '←'], ['ArrowRight', '→'], ['PageUp', 'PgUp'], ['PageDown', 'PgDn']]);

/**
 * The shortcuts that move through the rows of a diagram or a list.
 * @param {(distance: number) => void} move
 * @param {(direction: number) => void} turnPage
 * @param {(distance: number) => void} [moveSideways] For ← and →.
 * @returns {Shortcut[]}
 */
export function steppingShortcuts(move, turnPage, moveSideways = move) {
  const [back, forward] = [() => move(-1), () => move(1)];
  return [
    { text: 'Next event or line', keys: { ArrowDown: forward, ArrowRight: () => moveSideways(1), j: forward } },
    { text: 'Previous event or line', keys: { ArrowUp: back, ArrowLeft: () => moveSideways(-1), k: back } },
    { text: 'Next or previous screen', keys: { PageDown: () => turnPage(1), PageUp: () => turnPage(-1) } },
    { text: 'First or last event or line', keys: { Home: () => move(-Infinity), End: () => move(Infinity) } },
  ];
}

/**
 * Whether the focused element needs the key itself, or the browser needs it to scroll the report or the page.
 * @param {KeyboardEvent} event
 */
function isTaken({ target, key }) {
  if (!(target instanceof Element)) return false;
  const { scrollHeight, clientHeight } = document.documentElement;
  if (/^(Page|Home|End)/.test(key) && scrollHeight > clientHeight && !target.matches('[role=listbox]')) return true;
  if (/^Arrow(Left|Right)/.test(key) && target.matches('.points *, .cluster')) return false;
  return target.matches('select, input[type=search]') || (key.length > 1 && target.matches('input[type=range], .report *, [tabindex]:not([role=listbox])'));
}

/**
 * Binds the shortcuts, and adds a dialog that lists them.
 * @param {Shortcut[]} shortcuts
 * @param {string} summary What was read and checked.
 * @returns {() => void} Opens the dialog.
 */
export function bindKeys(shortcuts, summary) {
  const rows = shortcuts.map(({ text, keys }) => html('tr', {},
    html('td', {}, ...Object.keys(keys).map((key) => html('kbd', {}, KEY_NAMES.get(key) || key))), html('td', {}, text)));
  const dialog = html('dialog', { 'aria-label': 'Help' }, html('h2', {}, 'Keys'), html('table', {}, ...rows),
    html('h2', {}, 'About this page'), html('p', { class: 'summary' }, summary),
    html('p', {}, 'The address links to the current step. The page was written by raft-trace and makes no network requests.'));
  dialog.append(button({}, () => dialog.close(), 'Close'));
  document.body.append(dialog);
  const open = () => dialog.showModal();
  const actions = new Map([['?', open], ...shortcuts.flatMap((shortcut) => Object.entries(shortcut.keys))]);
  addEventListener('keydown', (event) => {
    const action = actions.get(event.key);
    if (!action || event.ctrlKey || event.metaKey || event.altKey || dialog.open || isTaken(event)) return;
    event.preventDefault();
    action();
  });
  return open;
}
