import { byId, setEnabled } from './dom.js';

/** The commentary of a guided scenario, with buttons that move from one remark to the next. */
export class GuidePanel {
  /** @param {import('./session.js').Session} session */
  constructor(session) {
    this.next = byId('guide-next');
    this.back = byId('guide-back');
    /** @param {'next'|'back'} direction */
    const follow = (direction) => session.moveFrom((board) => {
      if (!board.guide) return null;
      const position = locate(board.guide, board.position)[direction];
      // The user's own steps are dropped, so they stay in the browser's history.
      const isNew = board.guide.followed < board.steps.length;
      return position === null ? null : { address: `${board.base}&at=${position}`, isNew };
    });
    this.next.addEventListener('click', () => follow('next'));
    this.back.addEventListener('click', () => follow('back'));
  }

  /** @param {import('./api.js').Board} board */
  show(board) {
    byId('guide').hidden = !board.guide;
    if (!board.guide) return;
    const { beats, title } = board.guide;
    const { beat, next, back } = locate(board.guide, board.position);
    byId('guide-title').textContent = beat === null ? title : `${title} · ${beat + 1} of ${beats.length}`;
    byId('guide-text').textContent = beat === null ? 'You have left the scenario. Try what you like, and resume at any time.' : remark(beats[beat], board.position);
    this.next.textContent = beat === null ? 'Resume' : next === null ? 'The end' : 'Next';
    setEnabled(this.next, next !== null);
    setEnabled(this.back, back !== null);
  }
}

/**
 * A remark describes the state after its last step, so before that step it is marked as still to come.
 * @param {{end: number, text: string}} beat
 * @param {number} position
 */
function remark({ end, text }, position) {
  return position < end ? `Coming up, by step ${end}: ${text}` : text;
}

/**
 * Finds the remark for a position, and the positions that the buttons lead to; null where there is none.
 * @param {import('./api.js').Guide} guide
 * @param {number} position
 */
function locate(guide, position) {
  if (position > guide.followed) return { beat: null, next: guide.followed, back: null };
  const ends = guide.beats.map((beat) => beat.end);
  const later = ends.filter((end) => end > position);
  const earlier = ends.filter((end) => end < position);
  return {
    beat: earlier.length,
    next: later.length > 0 ? later[0] : null,
    back: earlier.length > 0 ? earlier[earlier.length - 1] : null,
  };
}
