import { Comparison } from './comparison.js';
import { Viewer } from './viewer.js';

/** @param {string} id */
function parse(id) {
  return JSON.parse(/** @type {HTMLElement} */ (document.getElementById(id)).textContent || '');
}

/** @type {import('./data.js').PageData} */
const { traces, comparison } = parse('data');

function addLines() {
  /** @type {{traces: {files: Pick<import('./data.js').FileData, 'excerpts'|'states'>[]}[]}} */
  const lines = parse('lines');
  traces.forEach((trace, i) => trace.files.forEach((file, j) => Object.assign(file, lines.traces[i].files[j])));
}

// The original lines are most of a large file. They follow this script, so that the page can be drawn while they load.
const isLoading = document.readyState === 'loading';
if (!isLoading) addLines();
const page = comparison ? new Comparison(document.body, traces, comparison) : new Viewer(document.body, traces[0]);
if (isLoading) {
  document.addEventListener('DOMContentLoaded', () => {
    addLines();
    page.refresh();
  });
}
