import { button, fill, html } from './dom.js';
import { placeName } from './format.js';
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
   * Shows a line that is no event of the page, such as that of a cut.
   * @param {import('./run.js').Run} run
   * @param {import('./data.js').PlaceData|undefined} place
   * @param {string} sentence
   */
  showLine(run, place, sentence) {
    this.show(run, -1);
    this.sentence.textContent = this.sentence.title = sentence;
    if (!place) return;
    const { file, line, part } = place;
    fill(this.facts, this.link(place, placeName(run.trace, place)));
    this.list(-RADIUS, RADIUS, (offset) => [String(line + offset), run.lineOf(file, line + offset, offset === 0 ? part : 0)]);
  }

  /**
   * @private
   * @param {import('./data.js').PlaceData} place
   * @param {string} name
   */
  link({ file, line, part }, name) {
    const { onShowLine } = this;
    const code = html('code', {}, name);
    return onShowLine ? button({ class: 'link', title: 'Show this line in the logs' }, () => onShowLine(file, line, part), code) : code;
  }

  /**
   * Lists the lines between two distances from the current one, and scrolls to that.
   * @private
   * @param {number} from
   * @param {number} to
   * @param {(offset: number) => [number: string, text: string|undefined]} lineAt
   */
  list(from, to, lineAt) {
    fill(this.lines);
    let own = this.lines;
    for (let offset = from; offset <= to; offset++) {
      const [number, text] = lineAt(offset);
      if (text === undefined) continue;
      const row = html('div', { class: offset === 0 ? 'line own' : 'line' }, html('span', {}, number), html('code', {}, text));
      this.lines.append(row);
      if (offset === 0) own = row;
    }
    this.lines.scrollTop = own.offsetTop - LINE * Math.floor(Math.max(this.lines.clientHeight - own.offsetHeight, 0) / 2 / LINE);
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
    const { file, line, part } = run.steps;
    fill(this.facts, causes.length > 0 && html('span', { class: 'causes' }, 'depends on', ...causes),
      this.link({ file: file[step], line: line[step], part: part[step] || 0 }, run.location(step)));
    if (run.line(step) === undefined) {
      const { files, lines } = run.trace;
      const isRead = lines && lines.data.files[file[step]].total > 0;
      const reason = isRead ? 'This line was left out to limit the size of the page.'
        : run.isBehavior ? 'The page does not have a model checker’s text of this state.'
        : `This line is not in the page, because ${files[file[step]].name} was not given as an input, or is not a text file.`;
      fill(this.lines, html('p', { class: 'nothing' }, lines ? reason : 'Loading the original lines…'));
      return;
    }
    // A state of a behavior lasts until the next one begins.
    const isSpread = run.isBehavior && !run.hasOwnState(step);
    const length = clamp((line[step + 1] ?? Infinity) - line[step], 1, STATE_LINES);
    this.list(isSpread ? 0 : -RADIUS, isSpread ? length - 1 : RADIUS,
      (offset) => [run.hasOwnState(step) ? `#${part[step] + offset}` : String(line[step] + offset), run.line(step, offset)]);
  }
}
