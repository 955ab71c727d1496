// Connects the whiteboard's panels. The server computes every step and every fact about Raft; the page only draws.

import { fetchCatalogue, fetchExport } from './api.js';
import { byId, make, makeButton } from './dom.js';
import { GuidePanel } from './guide.js';
import { HistoryBar } from './history-bar.js';
import { ModelDialog } from './model-dialog.js';
import { Narration } from './narration.js';
import { Player } from './player.js';
import { PropertyPanel } from './property-panel.js';
import { RunViews } from './run-views.js';
import { SearchPanel } from './search-panel.js';
import { Session } from './session.js';
import { StepPanel } from './step-panel.js';

const session = new Session(show, say);
const goTo = (/** @type {number} */ position) => session.goTo(() => position);
const panels = [
  new StepPanel((step) => session.take(step)), new HistoryBar(session), new GuidePanel(session),
  new PropertyPanel(goTo), new SearchPanel(session), new Player(session),
];
const narration = new Narration(goTo);
const views = new RunViews(goTo);
/** @type {import('./api.js').Board|null} */
let shown = null;

/** @param {import('./api.js').Answer} answer */
function show({ board, trace }) {
  say(null);
  document.title = `${board.title} · Raft whiteboard`;
  byId('model').textContent = board.title;
  byId('summary').textContent = byId('summary').title = board.summary;
  for (const panel of panels) panel.show(board);
  const first = firstNewStep(shown, board);
  shown = board;
  narration.show(board, first);
  views.show({ board, trace }, first);
}

/**
 * The first step of the latest move. Deliver all and a scenario's Next take several steps at once.
 * @param {import('./api.js').Board|null} before
 * @param {import('./api.js').Board} after
 */
function firstNewStep(before, after) {
  if (!before || before.base !== after.base || before.position >= after.position) return after.position;
  const isContinued = before.steps.slice(0, before.position).every((step, index) => step.name === after.steps[index].name);
  return isContinued ? before.position + 1 : after.position;
}

/** @param {string|null} message */
function say(message) {
  byId('message').hidden = !message;
  byId('message-text').textContent = message;
}

/** @param {string} format */
async function save(format) {
  await session.queue;
  const link = make('a', '');
  link.href = URL.createObjectURL(await fetchExport(session.address, format));
  link.download = `whiteboard.${format}`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

/** Closes a menu after a choice, a click elsewhere or Escape. */
function connectMenus() {
  for (const menu of Array.from(document.querySelectorAll('details')).filter((one) => one.classList.contains('wb-menu'))) {
    const close = () => {
      if (menu.contains(document.activeElement)) menu.querySelectorAll('summary')[0].focus();
      menu.open = false;
    };
    document.addEventListener('click', ({ target }) => {
      if (menu.open && target instanceof Element && (!menu.contains(target) || target.closest('button'))) close();
    });
    menu.addEventListener('keydown', (event) => event.key === 'Escape' && close());
  }
  for (const button of byId('save-menu').querySelectorAll('button')) {
    button.addEventListener('click', () => save(button.dataset.format || '').catch((error) => say(error.message)));
  }
}

async function start() {
  const catalogue = await fetchCatalogue();
  const dialog = new ModelDialog(catalogue, (address) => session.open(address));
  byId('model').addEventListener('click', () => session.board && dialog.open(session.board.setup));
  byId('dismiss').addEventListener('click', () => say(null));
  byId('scenarios').append(...catalogue.scenarios.map(({ name, title }) => makeButton(title, async () => {
    if (await session.open(`scenario=${name}`)) byId('guide-next').focus();
  })));
  connectMenus();
  window.addEventListener('hashchange', () => session.restore(location.hash.slice(1) || catalogue.opening));

  const address = location.hash.slice(1);
  if (address && (await session.restore(address))) return;
  // A URL that cannot be executed stays in the browser's history, so that it can be corrected.
  const problem = byId('message-text').textContent;
  if (await (address ? session.open(catalogue.opening) : session.restore(catalogue.opening))) say(problem || catalogue.notice);
}

start().catch((error) => say(error.message));
