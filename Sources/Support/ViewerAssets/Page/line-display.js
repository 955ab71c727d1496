// Rearranges a line for reading. The values of JSON are copied as text, because parsing would round 64-bit numbers and fail on a cut line.

const MEMBER = /"((?:[^"\\]|\\.)*)"\s*:\s*(?:"((?:[^"\\]|\\.)*)"?|(\[[^\]{]*\]|[^\s,{}[\]]+))/g;
const MESSAGE_KEYS = ['msg', 'message', '@message', 'M', '@m', 'MESSAGE', 'short_message', 'text', 'event', 'body', 'log', 'line', 'textPayload'];
const ERROR_KEY = /^(err|error|reason|cause|exception)$/i;
/** The keys whose values the pane has columns for, or that say where a line was logged. */
const HEADER_KEY = /^[@$]?(ts|t|time|timestamp|date|level|lvl|severity|s|l|caller|logger|module|stream)$/i;
/** The time and the host of syslog. */
const SYSLOG = /^(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?|\d{4}-\d\d-\d\dT\S+) [\w.-]+ (?=[\w./-]+(?:\[\d+\])?: )/;
/** How Docker Compose and kubectl say whose line it is. */
const SOURCE = /^(?:[a-zA-Z][\w.-]* +\| |\[pod\/\S+\] )/;
/** The levels that need no mention, and those that the pane has a column for. A fatal level says more than the column. */
const QUIET = 'TRACE|TRC|DEBUG|DBG|INFO|INF|NOTICE';
const LOUD = 'WARNING|WARN|WRN|ERROR|ERR';
const DATE_TIME = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| UTC| ?[+-]\d\d:?\d\d)?`;
const CALLER = String.raw`\[?[\w./@-]+\.(?:go|cc|cpp|c|rs):\d+\]?`;

/**
 * A logger's header: a timestamp, with the level, the process, the sequence number and the caller around it. The groups capture the level.
 * @param {string} words The levels that belong to it.
 * @param {string} letters Their abbreviations.
 */
function headerPattern(words, letters) {
  const level = String.raw`(\[(?:${words}|${words.toLowerCase()}) *\]|(?:${words}):?|level=(?:${words.toLowerCase()})|[${letters}] \|)`;
  const process = String.raw`(?:[\w./-]+\[\d+\]: |\[\d+\] )?\s*`;
  const stamp = String.raw`(?:raft|time=|ts=)?["[]?${DATE_TIME}["\]]?`;
  const forms = [
    String.raw`${stamp}\|\d+\|(?:\w+\|(${words})\|)?`, // Open vSwitch
    String.raw`([${letters}])\d{4,8} \d\d:\d\d:\d\d\.\d+ +\d+ (?:${CALLER} )?`, // glog
    String.raw`LIB[A-Z]+ +(?:\[\d+\] )?\d{19} `, // dqlite
    String.raw`${level} +${stamp}\s`,
    String.raw`${stamp}\s+(?:std(?:out|err) [FP] )?(?:${CALLER}\s+)?(?:${level}\s+)?(?:(?:${CALLER}|<\d+\.\d+\.\d+>)\s)?`,
  ];
  return new RegExp(String.raw`^${process}(?:${forms.join('|')})\s*`);
}

/** By whether the column shows a level. */
const HEADERS = [headerPattern(QUIET, 'DI'), headerPattern(`${QUIET}|${LOUD}`, 'DIWE')];

/**
 * @param {string} message
 * @param {boolean} showsLevel Whether the column says that it is a warning or an error.
 */
function withoutHeader(message, showsLevel) {
  const [source = ''] = SOURCE.exec(message) || [];
  const [header, line] = [HEADERS[Number(showsLevel)], message.slice(source.length).replace(SYSLOG, '')];
  const [first = '', ...levels] = header.exec(line) || [];
  const rest = line.slice(first.length);
  // A timestamp without a level may be a collector's, which the program's own header follows.
  return source + (levels.some(Boolean) ? rest : rest.replace(header, ''));
}

/** @param {string} text The content of a JSON string; only escapes of printable ASCII are resolved. */
function unescaped(text) {
  return text.replace(/\\(?:u00([2-6][0-9a-f])|(["\\/])|.)/gi, (whole, code, character) => (code ? String.fromCharCode(parseInt(code, 16)) : character || whole));
}

/**
 * The message of a line, and the other values of a JSON line: errors first, and without its header.
 * @param {string} line
 * @returns {{message: string, details: string}}
 */
function messageFirst(line) {
  // A field of a CSV file doubles its quotation marks.
  const record = line.includes('"{""') ? line.replace(/""/g, '"') : line;
  const start = record.indexOf('{"');
  const members = start < 0 ? [] : [...record.slice(start).matchAll(MEMBER)];
  const own = MESSAGE_KEYS.map((key) => members.find((member) => member[1] === key && member[2] !== undefined)).find(Boolean);
  // A text line may quote an object; only a collector's prefix may precede a JSON line.
  if (!own || (start > 0 && !members.some(([, key]) => HEADER_KEY.test(key)))) return { message: line, details: '' };
  // A collector's record may hold the program's JSON line.
  const inner = messageFirst(unescaped(own[2].replace(/\\n$/, '')));
  const others = members.filter((member) => member !== own && !HEADER_KEY.test(member[1])).map(([, key, text, bare]) => ({
    weight: ERROR_KEY.test(key) ? 0 : key.startsWith('local-') ? 2 : 1,
    pair: `${key}=${text === undefined ? bare : /^\S+$/.test(text) ? unescaped(text) : `"${unescaped(text)}"`}`,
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
    const { message, details } = messageFirst(store.text[line]);
    return { message: Number.isNaN(store.time[line]) ? message : withoutHeader(message, store.level[line] > 0), details };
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
