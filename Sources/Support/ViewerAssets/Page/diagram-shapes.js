// The shapes of the space-time diagram between two heights.

import { FATES, SYMBOLS } from './data.js';
import { ROW } from './diagram-layout.js';
import { svg } from './dom.js';
import { clipped } from './format.js';
import { roleClasses, roleWords, staysOpen } from './run.js';
import { partition } from './sorted.js';

/** @typedef {import('./diagram-layout.js').DiagramLayout} Layout */
/** @typedef {import('./data.js').MarkData} Mark */

/** At most this many arrows are drawn at once; those of the current step always are. */
const ARROW_MAXIMUM = 400;

/**
 * A stretch of a lane. A candidate has an outline, a guess and a downtime a dashed one, and a possible downtime a dotted one.
 * @param {string} classes
 * @param {{x1: number, x2: number, y1: number, y2: number}} ends
 */
export function band(classes, ends) {
  if (!/is-guess|down|candidate|campaigning/.test(classes)) return svg('line', { class: `band ${classes}`, ...ends });
  const half = classes.startsWith('follower') ? 3 : 6;
  const [dx, dy] = ends.x1 === ends.x2 ? [half, 0] : [0, half];
  return svg('rect', { class: `band ${classes}`, x: ends.x1 - dx, y: ends.y1 - dy, width: ends.x2 - ends.x1 + 2 * dx, height: ends.y2 - ends.y1 + 2 * dy });
}

/**
 * Each server's roles. The width of a band shows the role too, so that colour is not the only cue.
 * @param {Layout} layout
 * @param {number} top
 * @param {number} bottom
 */
export function bands(layout, top, bottom) {
  const group = svg('g');
  for (const lane of layout.servers) {
    const x = Number(layout.x(lane));
    const { bands: all, lastStep } = layout.run.tracks[lane];
    const logEnd = layout.run.lanes[lane].isComplete || layout.run.data.hasConditions ? Infinity : layout.y(lastStep);
    /** @type {(classes: string, y1: number, y2: number, title?: string) => void} */
    const draw = (classes, y1, y2, title) => {
      if (y2 - y1 > 0.2) group.append(svg('g', {}, title !== undefined && svg('title', {}, title), band(classes, { x1: x, x2: x, y1, y2 })));
    };
    if (!layout.run.data.hasConditions) draw('axis', top, bottom);
    for (let i = Math.max(partition(all.length, (j) => layout.y(all[j].start) <= top) - 1, 0); i < all.length; i++) {
      const y1 = Math.max(layout.y(all[i].start), top);
      if (y1 > bottom) break;
      const y2 = i + 1 < all.length ? Math.min(layout.y(all[i + 1].start), bottom) : bottom;
      const { role, certainty } = all[i];
      draw(roleClasses(role, certainty), y1, Math.min(y2, logEnd), `${layout.run.lanes[lane].name}: ${roleWords(role, certainty)}`);
      draw(`${roleClasses(role, certainty)} ended`, Math.max(y1, logEnd), y2);
    }
  }
  return group;
}

/**
 * The messages that have an end in a row. An end that the trace does not show is left open.
 * @param {Layout} layout
 * @param {number} top
 * @param {number} bottom
 * @param {number} first The first step between the heights.
 * @param {number} last
 * @param {number} current
 */
export function arrows(layout, top, bottom, first, last, current) {
  const group = svg('g');
  for (const message of layout.messages) {
    const [sent, ended] = [message[2], message[3]];
    if (Math.max(sent, ended) < first || (sent < 0 ? ended : sent) > last) continue;
    const isCurrent = sent === current || ended === current;
    if (!isCurrent && group.childElementCount >= ARROW_MAXIMUM) continue;
    const shape = arrow(layout, message, isCurrent, top, bottom);
    if (shape) group.append(shape);
  }
  return group;
}

/**
 * @param {Layout} layout
 * @param {import('./data.js').MessageData} message
 * @param {boolean} isCurrent
 * @param {number} top
 * @param {number} bottom
 */
function arrow(layout, [from, to, sent, ended, fate, isReply, text, route], isCurrent, top, bottom) {
  const [fromX, toX] = [layout.x(from), layout.x(to)];
  const known = fromX || toX;
  if (known === null) return null;
  const side = Math.sign((toX || known + 1) - (fromX || known - 1));
  const stub = side * Math.min(layout.laneWidth * 0.55, 40);
  const isLost = FATES[fate] === 'lost';
  const hasStart = sent >= 0 && fromX !== null;
  const hasEnd = ended >= 0 && toX !== null;
  if (!hasStart && !hasEnd) return null;
  const endX = hasEnd ? Number(toX) - side * (isLost ? 16 : 8) : Number(fromX) + stub;
  const startX = hasStart ? Number(fromX) + side * 4 : endX - stub;
  const startY = hasStart ? layout.y(sent) : layout.y(ended) - 8;
  const endY = hasEnd ? layout.y(ended) : startY + 8;
  const [dx, dy] = [endX - startX, endY - startY];
  // Dashes along a line that is far longer than the screen are slow to paint.
  const [t1, t2] = dy > bottom - top ? [Math.max((top - startY) / dy, 0), Math.min((bottom - startY) / dy, 1)] : [0, 1];
  const { texts } = layout.run.trace;
  return svg('g', { class: `message ${FATES[fate]}${isReply ? ' reply' : ''}${isCurrent ? ' current' : ''}` },
    svg('title', {}, `${texts[route]}: ${texts[text]}`),
    svg('line', { x1: startX + dx * t1, y1: startY + dy * t1, x2: startX + dx * t2, y2: startY + dy * t2 }),
    svg('path', {
      d: isLost ? 'M-4-4 4 4M-4 4 4-4' : hasEnd ? 'M0 0-7-3v6z' : 'M-5-3 0 0-5 3',
      class: hasEnd && !isLost ? 'head' : 'open',
      transform: `translate(${endX} ${endY}) rotate(${isLost ? 0 : (Math.atan2(dy, dx) * 180) / Math.PI})`,
    }));
}

/**
 * The clients' operations, each from its call to its return.
 * One that stays open has no lower edge, and its left edge continues to the end, beside the later bars of its column.
 * @param {Layout} layout
 * @param {number} top
 * @param {number} bottom
 * @param {Map<number, Mark>} marks
 */
export function bars(layout, top, bottom, marks) {
  const group = svg('g');
  const { texts } = layout.run.trace;
  const width = Math.max(layout.slotWidth - 6, 3);
  /** @type {Set<number>} */
  const continued = new Set();
  const [first, last] = [layout.rows[Math.max(layout.rowAt(top) - 2, 0)], layout.rows[layout.rowAt(bottom) + 2]];
  for (const { operation, slot } of layout.bars) {
    const isOpen = staysOpen(operation);
    if (operation[0] > last || (!isOpen && top > 2 * ROW && Math.max(operation[0], operation[1]) < first)) continue;
    const bar = { operation, slot, ...layout.extent(operation) };
    if (isOpen && bar.bottom <= bottom && !continued.has(bar.slot)) {
      continued.add(bar.slot);
      const edge = layout.slotX(bar.slot) - width / 2;
      const start = Math.max(bar.bottom + 8, top - ROW);
      group.append(svg('path', { class: 'open-end', d: `M${edge} ${start}l-3 6V${Math.max(bottom + ROW, start + 6)}` }));
    }
    if (bar.bottom < top || bar.top > bottom) continue;
    const [called, returned, , text, outcome, isRead, label] = bar.operation;
    const mark = marks.get(returned) || marks.get(called);
    const x = layout.slotX(bar.slot);
    const [y1, y2] = [Math.max(bar.top, top - ROW), Math.min(bar.bottom, bottom + ROW)];
    group.append(svg('g', { class: `operation ${isRead ? 'read' : 'write'} ${outcome}${mark ? ` ${mark.part}` : ''}` },
      svg('title', {}, texts[text]),
      isOpen
        ? svg('path', { d: `M${x - width / 2} ${y2 + 8}V${y1 - 8}h${width}V${y2 + 8}` })
        : svg('rect', { x: x - width / 2, y: y1 - 8, width, height: y2 - y1 + 16, rx: 3 }),
      width >= 34 && svg('text', { x, y: y1 + 4 }, clipped(texts[label], Math.floor(width / 6)))));
  }
  return group;
}

const PATHS = new Map([
  ['start', 'M-6-5H6L0 6z'], ['stop', 'M-4.5-4.5h9v9h-9z'], ['trouble', 'M0-6 6 0 0 6-6 0z'],
  ['crash', 'M-6-3.5-3.5-6 0-2.5 3.5-6 6-3.5 2.5 0 6 3.5 3.5 6 0 2.5-3.5 6-6 3.5-2.5 0z'],
]);

/**
 * The symbol of a kind of event, centred on the origin.
 * @param {string} name
 */
export function symbol(name) {
  const path = PATHS.get(name);
  const radius = name === 'role' ? 4.5 : name === 'plain' ? 3.5 : 2.8;
  return svg(path ? 'path' : 'circle', path ? { class: `symbol ${name}`, d: path } : { class: `symbol ${name}`, r: radius });
}

/**
 * The lines that lead from events to their sentences.
 * @param {Layout} layout
 * @param {number[]} steps
 */
export function guides(layout, steps) {
  return svg('path', { class: 'guide', d: steps.map((step) => `M${layout.stepX(step)} ${layout.y(step)}H${layout.right - 4}`).join('') });
}

/**
 * An event's symbol or number.
 * @param {Layout} layout
 * @param {number} step
 * @param {Mark|undefined} mark
 * @param {boolean} isCurrent
 */
export function eventShape(layout, step, mark, isCurrent) {
  const x = layout.stepX(step);
  const isNumbered = mark !== undefined && mark.number > 0;
  const name = SYMBOLS[layout.run.steps.symbol[step]];
  const isOnServer = layout.run.lanes[layout.run.steps.lane[step]].isServer;
  const hasSymbol = isOnServer && name !== 'loss';
  return svg('g', { transform: `translate(${x} ${layout.y(step)})` },
    isCurrent && (hasSymbol || isNumbered) && svg('circle', { class: 'halo', r: isNumbered ? 12 : 9 }),
    isNumbered
      ? svg('g', { class: `number ${mark.part}` }, svg('circle', { r: 9.5 }), svg('text', { y: 4 }, String(mark.number)))
      : hasSymbol && symbol(name));
}
