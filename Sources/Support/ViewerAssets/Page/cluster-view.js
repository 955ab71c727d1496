import { fill, html, svg } from './dom.js';
import { fanShapes, fansWidth } from './fan-shapes.js';
import { clipped, counted } from './format.js';
import { LogCells, rangeName } from './log-cells.js';
import { termClass } from './log-table.js';
import { pointBadge } from './point-list.js';

/** @typedef {import('./cluster-moment.js').Moment} Moment */

/** Below this width, a card's parts are above each other, as in cluster.css. */
const NARROW = 620;
/** The width of what stands beside the logs, except the fans, in a wide and in a narrow view. */
const [BESIDE_WIDE, BESIDE_NARROW] = [464, 130];
const NAME_MAXIMUM = 24;
const CARD_MAXIMUM = 64;
const FAN_MAXIMUM = 6;
const CUT_MAXIMUM = 8;

/** The cluster at one moment: a card for each server, the walls of a partition, and the messages. */
export class ClusterView {
  /** @param {HTMLElement} container */
  constructor(container) {
    this.container = container;
    this.heading = html('div', { class: 'cluster-heading' });
    this.sheet = html('div', { class: 'cluster-sheet' });
    this.arrows = svg('svg', { class: 'fans', 'aria-hidden': 'true' });
    this.footer = html('div', { class: 'cluster-footer' });
    /** @type {Parameters<ClusterView['show']>|null} */
    this.shown = null;
    this.width = 0;
    container.classList.add('cluster');
    fill(container, this.heading, this.sheet, this.footer);
    // Drawing changes the size, which an observer must not do at once.
    new ResizeObserver(() => requestAnimationFrame(() => {
      if (this.shown && container.clientWidth !== this.width) this.show(...this.shown);
    })).observe(container);
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {Moment} moment
   * @param {Set<number>} hiddenLanes
   */
  show(run, moment, hiddenLanes) {
    this.shown = [run, moment, hiddenLanes];
    this.width = this.container.clientWidth;
    const name = (/** @type {number} */ lane) => clipped(run.lanes[lane].name, NAME_MAXIMUM);
    const wanted = moment.cards.filter(({ lane }) => !hiddenLanes.has(lane));
    const cards = new Map(wanted.filter(({ lane }, i) => i < CARD_MAXIMUM || lane === moment.lane).map((card) => [card.lane, card]));
    const fans = moment.fans.map((fan) => ({ ...fan, ends: fan.ends.filter(([lane]) => cards.has(lane) && lane !== fan.from) }))
      .filter(({ from, ends }) => cards.has(from) && ends.length > 0).slice(0, FAN_MAXIMUM);
    const room = this.width - fansWidth(fans.length) - (this.width < NARROW ? BESIDE_NARROW : BESIDE_WIDE);
    const logs = new LogCells([...cards.values()], run.data.scene?.indices || [], room);
    const { sides, cutOff, cuts } = moment.network;
    const groups = sides.filter((side) => side.some((lane) => cards.has(lane))).map((side) => {
      const isCutOff = side.every((lane) => cutOff.includes(lane));
      const rows = side.flatMap((lane) => cards.get(lane) || []).flatMap((card) => [
        messageWords(card.lane, fans, name), serverCard(card, name(card.lane), logs, moment, !isCutOff && cutOff.includes(card.lane))]);
      return html('div', { class: isCutOff ? 'cluster-side cut-off' : 'cluster-side' },
        isCutOff && html('p', { class: 'side-name' }, 'cut off'), ...rows);
    });
    fill(this.heading, pointBadge(moment), html('div', {}, html('h2', {}, moment.caption), ...moment.notes.map((note) => html('p', {}, note))));
    this.heading.dataset.part = moment.tone;
    this.sheet.style.setProperty('--fans', `${fansWidth(fans.length)}px`);
    fill(this.sheet, logs.columns.length > 0 && html('div', { class: 'cluster-ruler' }, html('span', {}, 'index'), logs.ruler()),
      ...groups.flatMap((group, i) => [i > 0 && html('div', { class: 'wall', role: 'separator', 'aria-label': 'Partition' }), group]), this.arrows);
    const links = cuts.slice(0, CUT_MAXIMUM).map(([from, to]) => `${name(from)} → ${name(to)}`).join(', ');
    const omitted = run.servers.filter((lane) => !hiddenLanes.has(lane)).length - cards.size;
    const sentences = [
      cuts.length > 0 && `Cut links: ${links}${cuts.length > CUT_MAXIMUM ? ` and ${cuts.length - CUT_MAXIMUM} more` : ''}.`,
      omitted > 0 && `Not drawn: ${counted(omitted, 'more server')}.`,
      logs.columns.length > 0 && 'A cell shows an entry’s term. It is underlined if committed, and outlined if it has just changed.',
      fans.some((fan) => fan.isInferred) && 'The messages are inferred from the servers’ states.',
      ...(run.data.scene?.sources || []),
    ];
    fill(this.footer, ...moment.variables.map(({ path, text, isNew }) => html('p', { class: 'variable' }, html('b', {}, `${path}: `), html(isNew ? 'mark' : 'span', {}, text))),
      html('p', { class: 'caption' }, sentences.filter(Boolean).join(' ')));
    this.drawFans(fans);
  }

  /**
   * @private
   * @param {import('./data.js').FanData[]} fans
   */
  drawFans(fans) {
    const frame = this.sheet.getBoundingClientRect();
    const middle = (/** @type {Element} */ element) => {
      const { top, height } = element.getBoundingClientRect();
      return Math.round(top + height / 2 - frame.top);
    };
    const cards = [...this.sheet.querySelectorAll('.card')];
    const edge = (cards[0]?.getBoundingClientRect().left ?? 0) - frame.left;
    const centres = new Map(cards.map((card) => [Number(card.getAttribute('data-lane')), middle(card)]));
    fill(this.arrows, ...fanShapes(fans, { edge, centres, walls: [...this.sheet.querySelectorAll('.wall')].map(middle) }));
  }
}

/**
 * What a server sends, and what it refuses or does not get.
 * @param {number} lane
 * @param {import('./data.js').FanData[]} fans
 * @param {(lane: number) => string} name
 */
function messageWords(lane, fans, name) {
  const sent = fans.filter(({ from }) => from === lane).map(({ label, ends }) => html('b', { title: `to ${ends.map(([to]) => name(to)).join(', ')}` }, label));
  const fates = fans.flatMap(({ ends }) => ends.filter(([to, fate]) => to === lane && (fate === 'lost' || fate === 'refused')).map(([, fate]) => fate));
  return html('div', { class: 'says' }, ...sent, ...[...new Set(fates)].map((fate) => html('span', { class: fate }, fate)));
}

/**
 * @param {import('./data.js').CardData} card
 * @param {string} name
 * @param {LogCells} logs
 * @param {Moment} moment
 * @param {boolean} isCutOffAlone Whether it is cut off, although its side is not.
 */
function serverCard(card, name, logs, moment, isCutOffAlone) {
  const { lane, role, status, remarks, dropped, isWrong } = card;
  const tallies = moment.tallies.flatMap((tally) => {
    if (tally.lane === lane) return [html('span', { class: tally.isQuorum ? 'tally quorum' : 'tally', title: tally.isQuorum ? 'A majority' : 'Too few' }, tally.label)];
    return tally.supporters.includes(lane) ? [html('span', { class: 'support' }, tally.support)] : [];
  });
  const loss = dropped && html('span', {}, 'drops ',
    html('del', { class: termClass(dropped[2] === null ? null : BigInt(dropped[2])) }, rangeName({ first: BigInt(dropped[0]), last: BigInt(dropped[1]) })));
  return html('div', { class: isWrong ? 'card wrong' : 'card', 'data-lane': lane, 'data-role': role },
    html('div', { class: 'card-head' }, html('b', {}, name), html('span', {}, status)), logs.cells(card),
    html('div', { class: 'remarks' }, ...tallies, loss || null, isCutOffAlone && html('span', { class: 'lost' }, 'cut off'), ...remarks.map((remark) => html('span', {}, remark))));
}
