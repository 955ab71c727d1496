// The messages of the Cluster tab. Each fan is a trunk beside the cards, with a branch to each receiver.

import { svg } from './dom.js';

/** The distance between two trunks, and that of the first from the cards, in pixels. */
const [PITCH, MARGIN] = [13, 30];
/** The ends of all fans at one card lie within this height. */
const SPREAD = 24;

/**
 * The width that some fans need beside the cards.
 * @param {number} count
 */
export function fansWidth(count) {
  return MARGIN + PITCH * Math.max(count - 1, 0) + 12;
}

/**
 * A cross for a lost message, a circle for a refusal, and else an arrowhead, which is hollow if the message has only been sent.
 * @param {import('./data.js').FanEnd[1]} fate
 * @param {number} x
 * @param {number} y
 */
function tip(fate, x, y) {
  if (fate === 'lost') return svg('path', { class: 'cross', d: `M${x - 5} ${y - 5}l10 10m0-10-10 10` });
  if (fate === 'refused') return svg('circle', { class: 'hollow', cx: x - 3, cy: y, r: 4.5 });
  return svg('path', { class: fate === 'sent' ? 'hollow' : 'head', d: `M${x + 2} ${y}l-10-4.5v9z` });
}

/**
 * @param {import('./data.js').FanData[]} fans
 * @param {{edge: number, centres: Map<number, number>, walls: number[]}} places The cards' left edge, and the heights of their centres and of the walls.
 */
export function fanShapes(fans, { edge, centres, walls }) {
  return fans.map(({ from, ends, isReply }, i) => {
    const shift = (i - (fans.length - 1) / 2) * Math.min(10, SPREAD / Math.max(fans.length - 1, 1));
    const trunk = edge - MARGIN - PITCH * i;
    const height = (/** @type {number} */ lane) => Number(centres.get(lane)) + shift;
    const start = height(from);
    const isBehind = (/** @type {number} */ wall, /** @type {number} */ lane) => (wall - start) * (wall - height(lane)) < 0;
    // A wall that another copy passes is not what stopped this one.
    const closed = walls.filter((wall) => ends.every(([lane, fate]) => fate === 'lost' || !isBehind(wall, lane))).sort((a, b) => Math.abs(a - start) - Math.abs(b - start));
    const branches = [...ends].sort((a, b) => Number(b[1] === 'lost') - Number(a[1] === 'lost')).map(([lane, fate]) => {
      const end = height(lane);
      const turn = 6 * Math.sign(end - start);
      const wall = closed.find((one) => isBehind(one, lane));
      const [x, y] = wall === undefined ? [edge - (fate === 'lost' ? 11 : 4), end] : [trunk, wall - 2 * turn];
      const rest = wall === undefined ? `V${end - turn}q0 ${turn} 6 ${turn}H${x - 2}` : `V${y}`;
      return svg('g', { class: fate }, svg('path', { class: 'route', d: `M${edge} ${start}H${trunk + 6}q-6 0-6 ${turn}${rest}` }), tip(fate, x, y));
    });
    return svg('g', { class: isReply ? 'fan reply' : 'fan' }, ...branches, svg('circle', { class: 'head', cx: edge, cy: start, r: 3 }));
  });
}
