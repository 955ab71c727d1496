export const DAY = 86400e6;

/** @param {number} number */
export function grouped(number) {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}

/**
 * @param {number} number
 * @param {string} noun
 */
export function counted(number, noun) {
  return `${grouped(number)} ${noun}${number === 1 ? '' : 's'}`;
}

/**
 * The time of day as reports print it.
 * @param {number} microseconds
 */
export function clock(microseconds) {
  return new Date(Math.floor(microseconds / 1000)).toISOString().slice(11, 23);
}

/** @param {number} microseconds */
export function duration(microseconds) {
  const seconds = microseconds / 1e6;
  if (seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  if (seconds < 120) return `${seconds.toFixed(1)} s`;
  return seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;
}

/**
 * The two ends of a text that is too long; names in one cluster usually differ at an end.
 * @param {string} text
 * @param {number} length
 */
export function clipped(text, length) {
  const characters = [...text];
  if (characters.length <= length) return text;
  const kept = Math.max(length - 1, 2);
  return `${characters.slice(0, Math.ceil(kept / 2)).join('')}…${characters.slice(-Math.floor(kept / 2)).join('')}`;
}

/**
 * A line's `file:line`.
 * @param {import('./data.js').TraceData} trace
 * @param {import('./data.js').PlaceData} place
 * @param {boolean} [isShort] Whether to leave out what the names of the files share.
 */
export function placeName({ files }, { file, line, part }, isShort = false) {
  return `${isShort ? files[file].shortName : files[file].name}:${line}${part ? `#${part}` : ''}`;
}
