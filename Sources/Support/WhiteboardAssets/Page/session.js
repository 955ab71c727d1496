import { fetchBoard } from './api.js';

/** @typedef {import('./api.js').Board} Board */

/**
 * @param {Board} board
 * @param {string[]} [steps]
 * @param {number} [position]
 */
function addressOf(board, steps = board.steps.map((step) => step.name), position = board.position) {
  const listed = steps.length > 0 ? `&steps=${steps.join(',')}` : '';
  return board.base + listed + (position < steps.length ? `&at=${position}` : '');
}

/** The run that the page shows. It keeps the URL up to date, and applies the user's moves in the order in which they were made. */
export class Session {
  /**
   * @param {(answer: import('./api.js').Answer) => void} onBoard
   * @param {(message: string) => void} onError
   */
  constructor(onBoard, onError) {
    this.onBoard = onBoard;
    this.onError = onError;
    /** @type {Board|null} */
    this.board = null;
    /** Counts the user's moves, so that a search or a playback can notice that the user has taken over. */
    this.moves = 0;
    this.queue = Promise.resolve(true);
  }

  get address() {
    return this.board ? addressOf(this.board) : '';
  }

  /**
   * Shows another run. The browser's Back button returns to the present one.
   * @param {string} address
   */
  open(address) {
    return this.move(() => ({ address, isNew: true }));
  }

  /**
   * Shows the run that the URL already names.
   * @param {string} address
   */
  restore(address) {
    return this.move(() => ({ address, isNew: false }));
  }

  /**
   * Takes a step, unless an earlier move has made it impossible.
   * @param {string} name
   */
  take(name) {
    return this.moveFrom((board) => {
      const buttons = board.servers.flatMap((server) => server.rows).flatMap((row) => row.buttons).concat(board.shortcuts);
      return buttons.some((button) => button.step === name && !button.obstacle) ? branch(board, [name]) : null;
    });
  }

  /** Takes the step that would happen without the user, if there is one. */
  takeAutomaticStep() {
    return this.moveFrom((board) => (board.automaticStep ? branch(board, [board.automaticStep]) : null));
  }

  /** @param {(board: Board) => number} choose The new position. */
  goTo(choose) {
    return this.moveFrom((board) => {
      const position = Math.max(0, Math.min(board.steps.length, choose(board)));
      return position === board.position ? null : { address: addressOf(board, undefined, position), isNew: false };
    });
  }

  /**
   * Continues the run with these steps, one at a time, until the user makes a move.
   * @param {string[]} names
   * @param {number} pause Milliseconds between steps.
   */
  async play(names, pause) {
    let isShown = await this.moveFrom((board) => {
      const { address, isNew } = branch(board, names, true);
      return { address: `${address}&at=${board.position + 1}`, isNew };
    });
    for (let played = 1; isShown && played < names.length; played++) {
      const moves = this.moves;
      await new Promise((resolve) => setTimeout(resolve, pause));
      isShown = moves === this.moves && (await this.goTo((board) => board.position + 1));
    }
  }

  /** @param {(board: Board) => {address: string, isNew: boolean}|null} plan */
  moveFrom(plan) {
    return this.move(() => this.board && plan(this.board));
  }

  /**
   * @param {() => {address: string, isNew: boolean}|null} plan Called when the earlier moves are done.
   * @returns {Promise<boolean>} Whether a board was shown.
   */
  move(plan) {
    this.moves += 1;
    document.body.setAttribute('aria-busy', 'true');
    const result = this.queue.then(async () => {
      const planned = plan();
      if (!planned) return false;
      const answer = await fetchBoard(planned.address, this.board && this.board.position);
      this.board = answer.board;
      if (planned.isNew) history.pushState(null, '', `#${this.address}`);
      else history.replaceState(null, '', `#${this.address}`);
      this.onBoard(answer);
      return true;
    }).catch((error) => {
      this.onError(error.message);
      return false;
    }).finally(() => {
      if (this.queue === result) document.body.removeAttribute('aria-busy');
    });
    this.queue = result;
    return result;
  }
}

/**
 * Continues a run from its position. Steps that could be redone are dropped, unless the next of them is the step that is taken.
 * @param {Board} board
 * @param {string[]} names
 * @param {boolean} [alwaysDrops]
 */
function branch(board, names, alwaysDrops = false) {
  const steps = board.steps.map((step) => step.name);
  if (!alwaysDrops && steps[board.position] === names[0]) {
    return { address: addressOf(board, steps, board.position + 1), isNew: false };
  }
  const continued = steps.slice(0, board.position).concat(names);
  return { address: addressOf(board, continued, continued.length), isNew: board.position < steps.length };
}
