import { Comparison } from './comparison.js';
import { LineStore } from './line-store.js';
import { Viewer } from './viewer.js';

/**
 * Parses the JSON of a data element. A large page holds it compressed and in Base64.
 * @param {string} id
 * @returns {Promise<any>}
 */
async function parse(id) {
  const { type, text } = /** @type {HTMLScriptElement} */ (document.getElementById(id));
  if (type === 'application/json') return JSON.parse(text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  const inflater = new (/** @type {any} */ (window).DecompressionStream)('gzip');
  return new Response(new Response(bytes).body?.pipeThrough(inflater)).json();
}

/** @param {import('./data.js').TraceData[]} traces */
async function addLines(traces) {
  if (document.readyState === 'loading') {
    await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
  }
  /** @type {{traces: import('./data.js').LinesData[]}} */
  const lines = await parse('lines');
  traces.forEach((trace, i) => { trace.lines = new LineStore(lines.traces[i], trace.writers.length); });
}

async function main() {
  /** @type {import('./data.js').PageData} */
  const { traces, comparison } = await parse('data');
  // The original lines are most of a large file. They follow this script, so that the page can be drawn while they load.
  const linesAreAtHand = document.readyState !== 'loading' && document.querySelector('#lines[type="application/json"]');
  if (linesAreAtHand) await addLines(traces);
  const page = comparison ? new Comparison(document.body, traces, comparison) : new Viewer(document.body, traces[0]);
  if (!linesAreAtHand) {
    await addLines(traces);
    page.refresh();
  }
  document.documentElement.setAttribute('data-loaded', 'true');
}

main();
