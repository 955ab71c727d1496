// Rearranges a line for reading. The values of JSON are copied as text, because parsing would round 64-bit numbers and fail on a cut line.

const MEMBER = /"((?:[^"\\]|\\.)*)"\s*:\s*(?:"((?:[^"\\]|\\.)*)"?|(\[[^\]{]*\]|[^\s,{}[\]]+))/g;
const MESSAGE_KEYS = ['msg', 'message', '@message', 'M', '@m', 'MESSAGE', 'short_message', 'text', 'event', 'body', 'log', 'line', 'textPayload'];
const ERROR_KEY = /^(err|error|reason|cause|exception)$/i;
/** The keys whose values the pane has columns for, or that say where a line was logged. */
const HEADER_KEY = /^[@$]?(ts|t|time|timestamp|date|level|lvl|severity|s|l|caller|logger|module|stream)$/i;
/** How Docker Compose and kubectl say whose line it is. */
const SOURCE = /^(?:[a-zA-Z][\w.-]* +\| |\[pod\/\S+\] )/;

/** @param {string} text The content of a JSON string; only escapes of printable ASCII are resolved. */
function unescaped(text) {
  return text.replace(/\\(?:u00([2-6][0-9a-f])|(["\\/])|.)/gi, (whole, code, character) => (code ? String.fromCharCode(parseInt(code, 16)) : character || whole));
}

/**
 * The message of a line, and the other values of a JSON line: errors first, and without its header.
 * @param {string} line
 * @param {number} header The length of the logger's header, which `LineHeader` in Swift has found.
 * @returns {{message: string, details: string}}
 */
function messageFirst(line, header) {
  // A field of a CSV file doubles its quotation marks.
  const record = line.includes('"{""') ? line.replace(/""/g, '"') : line;
  const start = record.indexOf('{"');
  const members = start < 0 ? [] : [...record.slice(start).matchAll(MEMBER)];
  const own = MESSAGE_KEYS.map((key) => members.find((member) => member[1] === key && member[2] !== undefined)).find(Boolean);
  // A text line may quote an object; only a collector's prefix may precede a JSON line.
  if (!own || (start > 0 && !members.some(([, key]) => HEADER_KEY.test(key)))) {
    const [source = ''] = SOURCE.exec(line) || [];
    return { message: source + line.slice(Math.max(header, source.length)), details: '' };
  }
  // A collector's record may hold the program's JSON line.
  const skipped = header - (start + (own.index || 0) + own[0].indexOf(own[2], own[1].length + 2));
  const text = record === line && skipped > 0 && skipped < own[2].length && !own[2].includes('{\\"') ? own[2].slice(skipped) : own[2];
  const inner = messageFirst(unescaped(text.replace(/\\n$/, '')), 0);
  const others = members.filter((member) => member !== own && !HEADER_KEY.test(member[1])).map(([, key, quoted, bare]) => ({
    weight: ERROR_KEY.test(key) ? 0 : key.startsWith('local-') ? 2 : 1,
    pair: `${key}=${quoted === undefined ? bare : /^\S+$/.test(quoted) ? unescaped(quoted) : `"${unescaped(quoted)}"`}`,
  }));
  const details = [inner.details, ...others.sort((a, b) => a.weight - b.weight).map(({ pair }) => pair)];
  return { message: inner.message, details: details.filter(Boolean).join(' ') };
}

/** The lines as the page shows them: without what the columns say, and with the servers' names in place of their IDs. */
export class LineDisplay {
  /** @param {import('./data.js').TraceData} trace */
  constructor({ ids }) {
    // etcd prints an ID in decimal in its lists of voters.
    const decimals = ids.filter(([id]) => /^[0-9a-f]{12,16}$/.test(id)).map(([id, name]) => /** @type {const} */ ([String(BigInt(`0x${id}`)), name]));
    this.nameOf = new Map([...decimals, ...ids]);
    this.names = ids.map(([, name]) => name);
    /** @type {string[]} The texts that a search has needed. */
    this.texts = [];
  }

  /**
   * Splits a text at its IDs. An ID inside a path or a URL stays, as does a short one inside an address.
   * @param {string} text
   * @returns {{text: string, id?: string}[]}
   */
  named(text) {
    let end = 0;
    const spans = [...(this.nameOf.size > 0 ? text.matchAll(/[\w/-]{4,}/g) : [])].flatMap(({ 0: id, index = 0 }) => {
      const name = this.nameOf.get(id);
      if (name === undefined) return [];
      const isInAddress = /[\w:][.:]$/.test(text.slice(Math.max(index - 2, 0), index)) || /^[.:][\w:]/.test(text.slice(index + id.length, index + id.length + 2));
      if (id.length < 8 && isInAddress) return [];
      const before = text.slice(end, index);
      end = index + id.length;
      return [{ text: before }, { text: name, id }];
    });
    return [...spans, { text: text.slice(end) }];
  }

  /**
   * @param {import('./line-store.js').LineStore} store
   * @param {number} line
   */
  parts(store, line) {
    return messageFirst(store.text[line], store.header[line]);
  }

  /**
   * @param {import('./line-store.js').LineStore} store
   * @param {number} line
   */
  text(store, line) {
    if (this.texts[line] === undefined) {
      const { message, details } = this.parts(store, line);
      this.texts[line] = this.named(details === '' ? message : `${message} ${details}`).map(({ text }) => text).join('');
    }
    return this.texts[line];
  }
}
