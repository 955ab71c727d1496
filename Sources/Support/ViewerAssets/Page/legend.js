import { SYMBOLS } from './data.js';
import { band, symbol } from './diagram-shapes.js';
import { html, svg } from './dom.js';
import { roleClasses, roleWords, staysOpen } from './run.js';

const ORDER = ['leader', 'candidate',  'follower', 'learner', 'down', 'paused', 'unreachable', 'cut off', 'silent', 'failing', 'removed', 'possibly down', null];

/**
 * @param {string} text
 * @param {Element} shape Centred on the origin.
 */
function entry(text, shape) {
  return html('span', {}, svg('svg', { viewBox: '-9 -7 18 14', width: 18, height: 14, 'aria-hidden': 'true' }, shape), text);
}

/**
 * What the shapes of a run's diagram mean. It lists only those that the run has.
 * @param {import('./run.js').Run} run
 */
export function legend(run) {
  const line = { x1: -8, x2: 8 };
  /** @type {(text: string, name: string) => HTMLElement} */
  const message = (text, name) => entry(text, svg('g', { class: `message ${name}` }, svg('line', line), svg('path', { class: 'head', d: 'M9 0 3-3v6z' })));
  /** @type {(text: string, name: string) => HTMLElement} */
  const bar = (text, name) => entry(text, svg('g', { class: `operation ${name}` }, svg('rect', { x: -5, y: -6, width: 10, height: 12, rx: 2 })));
  const bands = new Map(run.servers.flatMap((lane) => run.tracks[lane].bands)
    .map(({ role, certainty }) => ({ role: role === 'pre-candidate' || role === 'campaigning' ? /** @type {const} */ ('candidate') : role, certainty }))
    .map((one) => [roleWords(one.role, one.certainty), one]));
  const entries = [...bands].sort(([, a], [, b]) => ORDER.indexOf(a.role) - ORDER.indexOf(b.role))
    .map(([text, { role, certainty }]) => entry(text, band(roleClasses(role, certainty), { ...line, y1: 0, y2: 0 })));
  if (run.steps.symbol.includes(SYMBOLS.indexOf('start'))) entries.push(entry('start', symbol('start')));
  if (run.data.messages.length > 0) entries.push(message('request', ''), message('reply', 'reply'));
  if (run.data.operations.length > 0) entries.push(bar('read', 'read'), bar('write', 'write'));
  if (run.data.operations.some((one) => one[4] !== 'ok' && !staysOpen(one))) entries.push(bar('no effect', 'failed'));
  if (run.data.operations.some(staysOpen)) {
    entries.push(entry('outcome unknown: open to the end', svg('g', { class: 'operation write' }, svg('path', { d: 'M-5 7V-6H5V1' }))));
  }
  return entries;
}
