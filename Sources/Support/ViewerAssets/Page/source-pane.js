import { button, fill, html } from './dom.js';
import { clamp } from './sorted.js';

const RADIUS = 4;
const STATE_LINES = 400;
/** The height of a line in page.css. */
const LINE = 16;

/** The current event: its sentence, the events that it directly depends on, and its original line among its neighbours. */
export class SourcePane {
  /**
   * @param {HTMLElement} container
   * @param {{onSelect: (step: number) => void, onShowLine?: (file: number, line: number, part: number) => void, label?: string}} options
   */
  constructor(container, { onSelect, onShowLine, label = 'Original lines' }) {
    this.onSelect = onSelect;
    this.onShowLine = onShowLine;
    this.sentence = html('span', { class: 'sentence', 'aria-live': 'polite' });
    this.facts = html('span', { class: 'facts' });
    this.lines = html('div', { class: 'lines', role: 'group', tabindex: 0, 'aria-label': label });
    container.classList.add('source');
    fill(container, html('div', { class: 'source-header' }, this.sentence, this.facts), this.lines);
  }

  /**
   * @param {import('./run.js').Run} run
   * @param {number} step
   */
  show(run, step) {
    if (step < 0 || step >= run.count) {
      for (const part of [this.sentence, this.facts, this.lines]) fill(part);
      return;
    }
    this.sentence.textContent = this.sentence.title = run.sentence(step);
    const causes = [...new Set(run.causes(step))].map((cause) => (
      button({ class: 'link', title: run.sentence(cause) }, () => this.onSelect(cause), run.name(cause))));
    const [{ onShowLine }, { file, line, part }, place] = [this, run.steps, html('code', {}, run.location(step))];
    fill(this.facts, causes.length > 0 && html('span', { class: 'causes' }, 'depends on', ...causes),
      onShowLine ? button({ class: 'link', title: 'Show this line in the logs' }, () => onShowLine(file[step], line[step], part[step] || 0), place) : place);
    if (run.line(step) === undefined) {
      const { files, lines } = run.trace;
      const isRead = lines && lines.data.files[file[step]].total > 0;
      const reason = isRead ? 'This line was left out to limit the size of the page.'
        : run.isBehavior ? 'The page does not have a model checker’s text of this state.'
        : `This line is not in the page, because ${files[file[step]].name} was not given as an input, or is not a text file.`;
      fill(this.lines, html('p', { class: 'nothing' }, lines ? reason : 'Loading the original lines…'));
      return;
    }
    fill(this.lines);
    let own = this.lines;
    // A state of a behavior lasts until the next one begins.
    const isSpread = run.isBehavior && !run.hasOwnState(step);
    const length = clamp((line[step + 1] ?? Infinity) - line[step], 1, STATE_LINES);
    for (let offset = isSpread ? 0 : -RADIUS; offset <= (isSpread ? length - 1 : RADIUS); offset++) {
      const text = run.line(step, offset);
      if (text === undefined) continue;
      const number = run.hasOwnState(step) ? `#${part[step] + offset}` : String(line[step] + offset);
      const row = html('div', { class: offset === 0 ? 'line own' : 'line' }, html('span', {}, number), html('code', {}, text));
      this.lines.append(row);
      if (offset === 0) own = row;
    }
    this.lines.scrollTop = own.offsetTop - LINE * Math.floor(Math.max(this.lines.clientHeight - own.offsetHeight, 0) / 2 / LINE);
  }
}
