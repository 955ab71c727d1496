import { byId, capitalized, fill, make, makeButton, setEnabled } from './dom.js';

const USUAL_HINT = 'You are the clocks, the clients and the network. Point at a grey step to see why it is disabled.';

/** One button per step, grouped by server. A message is listed with its receiver. */
export class StepPanel {
  /** @param {(step: string) => void} onStep */
  constructor(onStep) {
    this.onStep = onStep;
    this.container = byId('steps');
    this.shortcuts = byId('shortcuts');
    this.hint = byId('hint');
    this.container.addEventListener('keydown', (event) => this.moveBetweenRows(event));
  }

  /** @param {import('./api.js').Board} board */
  show(board) {
    const restoreFocus = this.rememberFocus();
    const scrolled = this.container.scrollTop;
    fill(this.container, ...board.servers.map((server) => this.card(server, board)));
    fill(this.shortcuts, ...board.shortcuts.map((button) => this.button(button)));
    this.container.scrollTop = scrolled;
    restoreFocus();
    if (!document.querySelector('[data-step]:focus-visible')) this.explain(null);
  }

  /**
   * @param {import('./api.js').Server} server
   * @param {import('./api.js').Board} board
   */
  card(server, board) {
    const [isDown, isSeparated] = [board.down.includes(server.name), board.separated.includes(server.name)];
    const role = make('span', 'wb-role', `${isDown ? 'down' : server.role}, term ${server.term}`);
    const side = board.separated.length > 0 ? [make('span', 'wb-side', isSeparated ? 'side B' : 'side A')] : [];
    const votes = server.votes.length > 0 ? [make('span', 'wb-note', `votes: ${server.votes.join(', ')}`)] : [];
    const card = make('div', 'wb-card', make('h3', '', make('span', 'wb-name', server.name), ' ', role, ' ', ...side, ' ', ...votes));
    card.dataset.role = isDown ? 'down' : server.role;
    card.classList.toggle('wb-separated', isSeparated);
    card.setAttribute('role', 'group');
    card.setAttribute('aria-label', server.name);
    card.append(...server.rows.filter((row) => row.kind === 'own' || row.kind === 'fault').map((row) => this.row(row)));
    if (server.progress.length > 0) {
      const indices = server.progress.map((one) => make('span', '', `${one.follower} ${one.next}/${one.match}`));
      card.append(make('p', 'wb-progress', 'nextIndex/matchIndex', ...indices));
    }
    card.append(...server.rows.filter((row) => row.kind === 'message' || row.kind === 'thread').map((row) => this.row(row)));
    return card;
  }

  /** @param {import('./api.js').Row} row */
  row(row) {
    const element = make('div', `wb-row wb-${row.kind}-row`);
    if (row.label) element.append(make('span', 'wb-label', row.label));
    element.append(...row.buttons.map((button) => this.button(button)));
    if (row.detail) element.append(make('span', 'wb-detail', row.detail));
    return element;
  }

  /** @param {import('./api.js').StepButton} step */
  button(step) {
    const button = makeButton(step.label, () => (step.obstacle ? this.explain(step) : this.onStep(step.step)));
    button.dataset.step = step.step;
    button.title = step.obstacle ? `Disabled: ${step.obstacle}` : step.sentence;
    setEnabled(button, !step.obstacle);
    if (step.code.length > 0) {
      button.classList.add('wb-statement');
      button.append(make('code', '', ...step.code.map((line) => make('span', '', line))));
    }
    for (const event of ['focus', 'mouseenter']) button.addEventListener(event, () => this.explain(step));
    for (const event of ['blur', 'mouseleave']) button.addEventListener(event, () => this.explain(null));
    return button;
  }

  /** @param {import('./api.js').StepButton|null} step */
  explain(step) {
    if (!step) fill(this.hint, USUAL_HINT);
    else if (step.obstacle) fill(this.hint, make('strong', '', 'Disabled. '), `${capitalized(step.obstacle)}.`);
    else fill(this.hint, `${step.sentence}.`);
  }

  /** Returns a function that gives the focus back after redrawing: to the same step, or else to the next thing to do. */
  rememberFocus() {
    const focused = document.activeElement;
    if (!(focused instanceof HTMLElement) || !focused.dataset.step) return () => {};
    const name = focused.dataset.step;
    const card = Array.from(this.container.children).findIndex((child) => child.contains(focused));
    const preventScroll = !focused.matches(':focus-visible');
    return () => {
      const own = this.container.children[card] || this.container;
      const pending = '.wb-message-row button, .wb-thread-row button';
      const same = Array.from(document.querySelectorAll('button')).find((button) => button.dataset.step === name);
      const next = same || own.querySelector(pending) || this.container.querySelector(pending) || own.querySelector('button');
      if (next instanceof HTMLElement) next.focus({ preventScroll });
    };
  }

  /** @param {KeyboardEvent} event */
  moveBetweenRows(event) {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    const rows = Array.from(this.container.querySelectorAll('.wb-row:not(.wb-fault-row), .wb-row:focus-within'));
    const row = rows[rows.findIndex((one) => one.contains(document.activeElement)) + (event.key === 'ArrowDown' ? 1 : -1)];
    const button = row && (row.querySelector('button[aria-disabled="false"]') || row.querySelector('button'));
    if (button instanceof HTMLElement) button.focus();
    event.preventDefault();
  }
}
