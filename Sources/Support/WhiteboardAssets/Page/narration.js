import { byId, fill, make } from './dom.js';
import { latestViolation, violationDetails } from './property-panel.js';

/** Says what the latest step did, and explains the latest violation. */
export class Narration {
  /** @param {(position: number) => void} goTo */
  constructor(goTo) {
    this.goTo = goTo;
    this.container = byId('narration');
  }

  /**
   * @param {import('./api.js').Board} board
   * @param {number} first The first step of the latest move.
   */
  show(board, first) {
    const isSeveral = first < board.position && board.accounts.length > 1;
    fill(this.container, make('div', 'wb-caption', ...(isSeveral ? report(board, first) : caption(board))), ...this.violation(board));
  }

  /** @param {import('./api.js').Board} board */
  violation(board) {
    const latest = latestViolation(board);
    if (!latest) return [];
    const title = make('p', '', make('strong', '', `✗ ${latest.name} is violated.`), ` The rule: ${latest.rule}.`);
    const note = 'This violation is found in the model’s state. If you save the run, raft-trace check and the diagrams report no violation.';
    const notes = board.escapesCheck ? [make('p', 'wb-note', note)] : [];
    return [make('div', 'wb-violation', title, ...violationDetails(latest, this.goTo), ...notes)];
  }
}

/** @param {string[]} clauses */
function sentences(clauses) {
  return clauses.length > 0 ? clauses.map((clause) => `${clause}.`).join(' ') : 'No server’s term, vote or log changes.';
}

/** @param {import('./api.js').Board} board */
function caption(board) {
  if (board.position > 0) return account(board, board.position);
  const advice = board.guide ? 'Follow the scenario, or take any step on the left.'
    : 'Press Play, let a server time out to start an election, or open a guided scenario.';
  return [make('p', '', make('strong', '', 'Nothing has happened yet.')), make('p', '', advice)];
}

/**
 * What a move of several steps changed in all, and then each of its steps.
 * @param {import('./api.js').Board} board
 * @param {number} first
 */
function report(board, first) {
  const numbers = board.accounts.map((_, index) => board.position - board.accounts.length + index + 1);
  const list = make('ol', 'wb-accounts', ...numbers.map((number) => make('li', '', ...account(board, number))));
  list.tabIndex = 0;
  list.setAttribute('aria-label', 'The steps of this move');
  return [make('p', 'wb-changes', make('strong', '', `Steps ${first}–${board.position}: `), sentences(board.changes)), list];
}

/**
 * One step of the latest move: what happened, what it changed, and why.
 * @param {import('./api.js').Board} board
 * @param {number} number
 */
function account(board, number) {
  const step = board.steps[number - 1];
  const { effects, reason } = board.accounts[board.accounts.length - 1 - (board.position - number)];
  const lines = [make('p', '', make('strong', '', `${number}. ${step.sentence}`)), make('p', '', sentences(effects))];
  if (step.departure) lines.push(make('p', 'wb-departure', make('strong', '', 'The bug acts here: '), `${step.departure}.`));
  if (reason) lines.push(make('p', 'wb-reason', make('strong', '', 'Why: '), reason));
  return lines;
}
