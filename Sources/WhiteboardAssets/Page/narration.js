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
    const several = first < board.position
      ? [make('p', 'wb-note', `The tables mark what steps ${first}–${board.position} changed. The last step was:`)] : [];
    fill(this.container, make('div', 'wb-caption', ...several, ...caption(board)), ...this.violation(board));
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

/** @param {import('./api.js').Board} board */
function caption(board) {
  const step = board.steps[board.position - 1];
  if (!step) {
    const advice = board.guide ? 'Follow the scenario, or take any step on the left.'
      : 'Let a server time out to start an election, or open a guided scenario.';
    return [make('p', '', make('strong', '', 'Nothing has happened yet.')), make('p', '', advice)];
  }
  const effects = board.effects.length > 0 ? board.effects.map((effect) => `${effect}.`).join(' ') : 'No server’s term, vote or log changes.';
  const lines = [make('p', '', make('strong', '', `${board.position}. ${step.sentence}`)), make('p', '', effects)];
  if (step.departure) lines.push(make('p', 'wb-departure', make('strong', '', 'The bug acts here: '), `${step.departure}.`));
  return lines;
}
