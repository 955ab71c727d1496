import { button, html } from './dom.js';

/**
 * One line of the help, with an action for each of its keys.
 * @typedef {{text: string, keys: Record<string, () => void>}} Shortcut
 */

const KEY_NAMES = new Map([['ArrowUp', '↑'], ['ArrowDown', '↓'], ['ArrowLeft', '←'], ['ArrowRight', '→'], ['PageUp', 'PgUp'], ['PageDown', 'PgDn']]);

/** The parameters of the address's fragment, each with its meaning. */
const LINK_PARAMETERS = [
  ['point=3, point=3.1, point=opening, point=closing', 'A turning point; 3.1 is the first unnumbered row after point 3'],
  ['step=93, finding=2, group=NAME', 'The current step, finding and group'],
  ['show=cluster, show=all, show=messages, past=93', 'The cluster at the step, all events, the messages, or a step’s causal past'],
  ['logs=open, logs=full, line=n2.log:93', 'The logs and their current line'],
  ['hide-server=n1, hide-kind=messages, hide-level=info, key=KEY', 'Filters'],
  ['search=PATTERN, case=match, lines=around, lines=all', 'The search'],
  ['repeats=all, text=original', 'Uncollapsed or original lines'],
  ['zoom=A..B, zoom=all, around=A..B, range=A..B', 'The visible and the selected period, in microseconds or events'],
  ['axis=time, axis=events', 'The timeline’s axis'],
];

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
  const parameters = LINK_PARAMETERS.map(([examples, meaning]) => html('li', {}, `${meaning}: `, html('code', {}, examples)));
  const dialog = html('dialog', { 'aria-label': 'Help' }, html('h2', {}, 'Keys'), html('table', {}, ...rows),
    html('h2', {}, 'Links'), html('p', {}, 'Join these with & after the # of the address.'), html('ul', {}, ...parameters),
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
