// Rearranges a JSON line for reading. Values are copied as text, because parsing would round 64-bit numbers and fail on a cut line.

const MEMBER = /"((?:[^"\\]|\\.)*)"\s*:\s*(?:"((?:[^"\\]|\\.)*)"?|(\[[^\]{]*\]|[^\s,{}[\]]+))/g;
const MESSAGE_KEYS = ['msg', 'message', '@message', 'M', '@m', 'MESSAGE', 'short_message', 'text', 'event', 'body', 'log', 'line', 'textPayload'];
const ERROR_KEY = /^(err|error|reason|cause|exception)$/i;
/** The keys whose values the pane has columns for, or that say where a line was logged. */
const HEADER_KEY = /^[@$]?(ts|t|time|timestamp|date|level|lvl|severity|s|l|caller|logger|module|stream)$/i;

/** @param {string} text The content of a JSON string; only escapes of printable ASCII are resolved. */
function unescaped(text) {
  return text.replace(/\\(?:u00([2-6][0-9a-f])|(["\\/])|.)/gi, (whole, code, character) => (code ? String.fromCharCode(parseInt(code, 16)) : character || whole));
}

/**
 * The message of a line, and the other values of a JSON line: errors first, and the header last.
 * @param {string} line
 * @returns {{message: string, details: string}}
 */
export function messageFirst(line) {
  // A field of a CSV file doubles its quotation marks.
  const record = line.includes('"{""') ? line.replace(/""/g, '"') : line;
  const start = record.indexOf('{"');
  const members = start < 0 ? [] : [...record.slice(start).matchAll(MEMBER)];
  const own = MESSAGE_KEYS.map((key) => members.find((member) => member[1] === key && member[2] !== undefined)).find(Boolean);
  // A text line may quote an object; only a collector's prefix may precede a JSON line.
  if (!own || (start > 0 && !members.some(([, key]) => HEADER_KEY.test(key)))) return { message: line, details: '' };
  // A collector's record may hold the program's JSON line.
  const inner = messageFirst(unescaped(own[2].replace(/\\n$/, '')));
  const others = members.filter((member) => member !== own).map(([, key, text, bare]) => ({
    weight: ERROR_KEY.test(key) ? 0 : HEADER_KEY.test(key) ? 2 : 1,
    pair: `${key}=${text === undefined ? bare : /^\S+$/.test(text) ? unescaped(text) : `"${unescaped(text)}"`}`,
  }));
  const details = [inner.details, ...others.sort((a, b) => a.weight - b.weight).map(({ pair }) => pair), record.slice(0, start).trim()];
  return { message: inner.message, details: details.filter(Boolean).join(' ') };
}
