import { Comparison } from './comparison.js';
import { Viewer } from './viewer.js';

const element = /** @type {HTMLElement} */ (document.getElementById('data'));
/** @type {import('./data.js').PageData} */
const { traces, comparison } = JSON.parse(element.textContent || '');

if (comparison) new Comparison(document.body, traces, comparison);
else new Viewer(document.body, traces[0]);
