/**
 * One leaf that a step changes, as in a native trace.
 * @typedef {{kind: 'value'|'element'|'copies', path: string[], key?: string, old?: string, new?: string}} Difference
 */

const CLOSINGS = new Map([['[', ']'], ['{', '}'], ['<<', '>>'], ['(', ')']]);

/**
 * Splits a text at the separators that are outside brackets and strings.
 * @param {string} text
 * @param {string} separator
 */
function splitOutside(text, separator) {
  const parts = [''];
  let depth = 0;
  for (const token of text.match(/"(?:\\.|[^"\\])*"|<<|>>|[,:] |[^]/g) ?? []) {
    if (CLOSINGS.has(token)) depth += 1;
    if ([']', '}', '>>', ')'].includes(token)) depth -= 1;
    if (depth === 0 && token === separator) parts.push('');
    else parts[parts.length - 1] += token;
  }
  return text === '' ? [] : parts;
}

/** A value of a specification, which the differences of the steps update. */
export class SpecValue {
  /** @param {string} text As reports print it. */
  constructor(text) {
    /** A bracket, or a variant's tag with its parenthesis; empty for a word, a number or a string. */
    this.opening = /^(\[|\{|<<|\w+\()/.exec(text)?.[0] ?? '';
    this.word = text;
    const inner = this.opening ? text.slice(this.opening.length, -this.closing.length) : '';
    /** @type {{key: string|null, value: SpecValue}[]} */
    this.parts = splitOutside(inner, ', ').map((part) => {
      const [first, ...rest] = splitOutside(part, ': ');
      return rest.length > 0 ? { key: first, value: new SpecValue(rest.join(': ')) } : { key: null, value: new SpecValue(part) };
    });
  }

  get closing() {
    return CLOSINGS.get(this.opening) ?? ')';
  }

  /**
   * @param {boolean} [isSorted] Whether sets and functions are sorted, so that equal values have one text.
   * @returns {string}
   */
  text(isSorted = false) {
    if (!this.opening) return this.word;
    if (this.opening === '[' && this.parts.length === 0) return '<<>>';
    const parts = this.parts.map(({ key, value }) => (key === null ? '' : `${key}: `) + value.text(isSorted));
    return this.opening + (isSorted && this.opening !== '<<' ? parts.sort() : parts).join(', ') + this.closing;
  }

  /**
   * @param {Difference} difference
   * @returns {boolean} False if the value lacks the leaf.
   */
  apply(difference) {
    const keys = difference.path.map((part) => part.replace(/^\.|^\[([^]*)\]$/, '$1'));
    const key = difference.kind === 'value' ? keys.pop() : difference.key;
    /** @type {SpecValue|undefined} */
    let holder = this;
    for (const name of keys) holder = holder?.parts[holder.place(name)]?.value;
    if (!holder?.opening) return false;
    if (difference.kind === 'element') return holder.exchange(difference);
    holder.assign(key ?? '', difference.new);
    return true;
  }

  /**
   * @private
   * @param {string} key
   */
  place(key) {
    if (this.closing === ')') return 0;
    const wanted = new SpecValue(key).text(true);
    return this.parts.findIndex((part, i) => new SpecValue(part.key ?? String(i + 1)).text(true) === wanted);
  }

  /**
   * @private
   * @param {string} key
   * @param {string} [text] The key is removed without it.
   */
  assign(key, text) {
    const place = this.place(key);
    if (place >= 0 && text !== undefined) {
      this.parts[place].value = new SpecValue(text);
      return;
    }
    // A sequence whose keys change becomes a function.
    this.opening = '[';
    this.parts = this.parts.map((part, i) => ({ ...part, key: part.key ?? String(i + 1) })).filter((_, i) => i !== place);
    if (text !== undefined) this.parts.push({ key, value: new SpecValue(text) });
  }

  /**
   * Adds or removes an element of a set or a sequence.
   * @private
   * @param {Difference} difference
   */
  exchange({ key, old, new: added }) {
    if (key !== undefined && this.opening === '[') {
      this.opening = '<<';
      this.parts = this.parts.sort((a, b) => Number(a.key) - Number(b.key)).map(({ value }) => ({ key: null, value }));
    }
    if (added !== undefined) {
      this.parts.splice(key === undefined ? this.parts.length : Number(key) - 1, 0, { key: null, value: new SpecValue(added) });
      return true;
    }
    const wanted = new SpecValue(old ?? '').text(true);
    const place = key === undefined ? this.parts.findIndex(({ value }) => value.text(true) === wanted) : Number(key) - 1;
    return place >= 0 && this.parts.splice(place, 1).length === 1;
  }
}
