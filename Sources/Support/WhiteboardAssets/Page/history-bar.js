import { byId, fill, selectById, setEnabled } from './dom.js';

/** Undo, redo and the list of steps, with their keys. */
export class HistoryBar {
  /** @param {import('./session.js').Session} session */
  constructor(session) {
    this.list = selectById('history');
    const move = (/** @type {number} */ distance) => session.goTo((board) => board.position + distance);
    byId('undo').addEventListener('click', () => move(-1));
    byId('redo').addEventListener('click', () => move(1));
    this.list.addEventListener('change', () => {
      const position = this.list.selectedIndex;
      session.goTo(() => position);
    });
    document.addEventListener('keydown', (event) => {
      const distance = distanceOf(event);
      if (distance === 0) return;
      event.preventDefault();
      move(distance);
    });
  }

  /** @param {import('./api.js').Board} board */
  show(board) {
    const texts = ['Start', ...board.steps.map((step, index) => `${index + 1}. ${step.sentence}${step.departure ? ' (bug)' : ''}`)];
    const isListed = this.list.length === texts.length && texts.every((text, index) => this.list.options[index].text === text);
    if (!isListed) fill(this.list, ...texts.map((text) => new Option(text)));
    this.list.selectedIndex = board.position;
    setEnabled(byId('undo'), board.position > 0);
    setEnabled(byId('redo'), board.position < board.steps.length);
  }
}

/**
 * How many steps a key moves; 0 if it is not one of this bar's.
 * @param {KeyboardEvent} event
 */
function distanceOf(event) {
  if (event.defaultPrevented || event.altKey) return 0;
  if (event.target instanceof Element && event.target.closest('select, dialog')) return 0;
  if (event.ctrlKey || event.metaKey) return event.key.toLowerCase() !== 'z' ? 0 : event.shiftKey ? 1 : -1;
  return event.key === 'ArrowLeft' ? -1 : event.key === 'ArrowRight' ? 1 : 0;
}
