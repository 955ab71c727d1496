// What the Cluster tab draws: a row of the scene, or the same values at any other step.

import { FATES } from './data.js';
import { ShownLog } from './log-table.js';
import { roleWords } from './run.js';
import { partition } from './sorted.js';

/**
 * @typedef {Pick<import('./data.js').SceneRowData, 'number'|'tone'|'caption'|'notes'|'lane'|'cards'|'network'|'fans'|'tallies'|'variables'>} Moment
 */

/**
 * The links that the test has cut when a step happens.
 * @param {import('./run.js').Run} run
 * @param {number} step
 * @returns {import('./data.js').NetworkData}
 */
function networkAt(run, step) {
  const { networks } = run.data;
  return networks[partition(networks.length, (i) => networks[i].step <= step) - 1] || { sides: [run.servers], cutOff: [], cuts: [] };
}

/**
 * @param {import('./run.js').Run} run
 * @param {number} lane
 * @param {number} step
 * @returns {import('./data.js').CardLogData}
 */
function logAt(run, lane, step) {
  const { segments, end, snapshot, commit } = new ShownLog(run, lane, step);
  return {
    segments: segments.map(({ first, last, term }) => /** @type {[string, string, string]} */ ([first, last, term].map(String))).reverse(),
    end: end === null ? null : String(end), snapshot: String(snapshot), commit: String(commit),
  };
}

/**
 * @param {import('./run.js').Run} run
 * @param {number} lane
 * @param {number} step
 * @returns {import('./data.js').CardData}
 */
function cardAt(run, lane, step) {
  const { state } = run.at(lane, step);
  const [role, , , , , , , certainty] = state;
  const term = run.term(state);
  const status = [role !== null && roleWords(role, certainty), term !== null && `term ${term}`].filter(Boolean).join(', ');
  return { lane, role: role ?? undefined, status, log: logAt(run, lane, step), before: logAt(run, lane, step - 0.5), remarks: [] };
}

/**
 * The cluster after a step that is no row of the scene.
 * @param {import('./run.js').Run} run
 * @param {number} step
 * @returns {Moment}
 */
export function momentAt(run, step) {
  const fans = run.data.messages.filter(([, , sent, ended]) => sent === step || ended === step).map(([from, to, , ended, fate, isReply, text]) => {
    const outcome = ended !== step ? 'sent' : FATES[fate] === 'lost' ? 'lost' : 'arrived';
    return { from, label: run.trace.texts[text], isReply: isReply > 0, isInferred: FATES[fate] === 'implied', ends: [/** @type {import('./data.js').FanEnd} */ ([to, outcome])] };
  });
  return {
    number: 0, tone: 'proof', caption: run.sentence(step), notes: [], lane: run.steps.lane[step], cards: run.servers.map((lane) => cardAt(run, lane, step)),
    network: networkAt(run, step), fans, tallies: [], variables: [],
  };
}
