/**
 * The number of leading positions for which a test holds, by bisection.
 * @param {number} length
 * @param {(position: number) => boolean} isBefore
 */
export function partition(length, isBefore) {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * The number of elements of an ascending array that are less than a value.
 * @param {number[]} numbers
 * @param {number} value
 */
export function rank(numbers, value) {
  return partition(numbers.length, (i) => numbers[i] < value);
}

/**
 * The next or previous element of an ascending array; undefined if there is none.
 * @param {number[]} numbers
 * @param {number} value
 * @param {number} direction
 * @returns {number|undefined}
 */
export function neighbour(numbers, value, direction) {
  return numbers[direction > 0 ? rank(numbers, value + 1) : rank(numbers, value) - 1];
}

/**
 * @param {number} value
 * @param {number} low
 * @param {number} high
 */
export function clamp(value, low, high) {
  return Math.max(low, Math.min(value, high));
}

/** @param {number} count */
export function range(count) {
  return Array.from({ length: count }, (_, i) => i);
}
