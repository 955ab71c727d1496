import { cancelSearch, fetchSearch, startSearch } from './api.js';
import { byId, fill, selectById } from './dom.js';

const POLL_PAUSE = 150;
/** A counterexample is played in about this many milliseconds, but no step is shown for longer than the second number. */
const PLAY_DURATION = 8000;
const STEP_PAUSE_MAXIMUM = 700;

/** "Break it for me": starts a search, shows its progress and plays its counterexample. */
export class SearchPanel {
  /** @param {import('./session.js').Session} session */
  constructor(session) {
    this.session = session;
    this.button = byId('search');
    this.target = selectById('target');
    this.progress = /** @type {HTMLProgressElement} */ (byId('search-progress'));
    this.status = byId('search-status');
    /** @type {{id: number|null, isCancelled: boolean}|null} */
    this.running = null;
    this.isPlaying = false;
    this.base = '';
    this.button.addEventListener('click', () => {
      if (this.running) this.running.isCancelled = true;
      else this.search();
    });
    window.addEventListener('pagehide', () => {
      if (this.running && this.running.id !== null) cancelSearch(this.running.id).catch(() => {});
    });
  }

  /** @param {import('./api.js').Board} board */
  show(board) {
    if (!this.running && !this.isPlaying) this.status.textContent = 'Searches from this state for a violation.';
    if (board.base === this.base) return;
    this.base = board.base;
    const names = (/** @type {boolean} */ isGuarantee) =>
      board.properties.filter((one) => one.isGuarantee === isGuarantee).map((one) => one.name).sort();
    fill(this.target, new Option('any property', ''), new Option('a guarantee of Figure 3', 'guarantees'),
      ...names(true).concat(names(false)).map((name) => new Option(name)));
  }

  async search() {
    const running = { id: /** @type {number|null} */ (null), isCancelled: false };
    this.setRunning(running);
    try {
      await this.session.queue;
      const result = await this.watch(running);
      this.setRunning(null);
      this.status.textContent = result ? result.text : 'Search cancelled.';
      if (result && result.phase === 'found') await this.play(result.steps);
    } catch (error) {
      this.setRunning(null);
      this.status.textContent = error instanceof Error ? error.message : String(error);
    }
  }

  /**
   * Runs a search to its end. Returns null if the user cancels it or leaves the state from which it started.
   * @param {{id: number|null, isCancelled: boolean}} running
   */
  async watch(running) {
    const moves = this.session.moves;
    let status = await startSearch(this.session.address, this.target.value, selectById('seconds').value);
    running.id = status.id;
    while (!running.isCancelled && moves === this.session.moves) {
      if (status.phase !== 'running') return status;
      this.status.textContent = status.text;
      this.progress.value = status.percent;
      await new Promise((resolve) => setTimeout(resolve, POLL_PAUSE));
      status = await fetchSearch(status.id);
    }
    await cancelSearch(status.id);
    return null;
  }

  /** @param {string[]} steps */
  async play(steps) {
    const isAnimated = !window.matchMedia('(prefers-reduced-motion: reduce)').matches;
    this.isPlaying = true;
    await this.session.play(steps, isAnimated ? Math.min(STEP_PAUSE_MAXIMUM, PLAY_DURATION / steps.length) : 0);
    this.isPlaying = false;
  }

  /** @param {{id: number|null, isCancelled: boolean}|null} running */
  setRunning(running) {
    this.running = running;
    this.button.textContent = running ? 'Cancel the search' : 'Break it for me';
    this.progress.hidden = !running;
    this.progress.value = 0;
    // Screen readers announce the result, not each report of progress.
    this.status.setAttribute('aria-busy', String(Boolean(running)));
  }
}
