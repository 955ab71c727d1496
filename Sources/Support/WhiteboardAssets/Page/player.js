import { byId, selectById, setEnabled } from './dom.js';

/** Play: lets the cluster run by itself, one step of the model at a time, until the user makes a move. */
export class Player {
  /** @param {import('./session.js').Session} session */
  constructor(session) {
    this.session = session;
    this.button = byId('play');
    /** @type {object|null} Identifies the current playback, so that an earlier one that is still waiting ends. */
    this.playback = null;
    this.button.addEventListener('click', () => (this.playback ? this.set(null) : this.play()));
    // Each step redraws the buttons, which would swallow a click on one of them.
    byId('steps').addEventListener('pointerdown', () => this.set(null));
    byId('shortcuts').addEventListener('pointerdown', () => this.set(null));
  }

  /** @param {import('./api.js').Board} board */
  show(board) {
    setEnabled(this.button, board.automaticStep !== null);
  }

  /** @private */
  async play() {
    const { session } = this;
    const playback = {};
    this.set(playback);
    while (this.playback === playback) {
      const step = session.takeAutomaticStep();
      const moves = session.moves;
      if (!(await step)) break;
      await new Promise((resolve) => setTimeout(resolve, Number(selectById('speed').value)));
      if (moves !== session.moves) break;
    }
    if (this.playback === playback) this.set(null);
  }

  /**
   * @private
   * @param {object|null} playback
   */
  set(playback) {
    this.playback = playback;
    this.button.textContent = playback ? 'Pause' : 'Play';
  }
}
