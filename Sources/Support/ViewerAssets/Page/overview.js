import { Derivation, isGuess } from './derivation.js';
import { button, fill, html } from './dom.js';
import { counted } from './format.js';

/** @typedef {import('./data.js').EntryData} Entry */

const LEADER_HEADINGS = ['elected', 'term', 'leader', 'why', 'time without a leader', 'evidence'];

/** What happened to a group: its final state, its incidents with cause and action, and its leaders. Each has a derivation. */
export class Overview {
  /** @param {import('./view-state.js').ViewState} state */
  constructor(state) {
    this.state = state;
    this.element = html('div', { class: 'overview', role: 'group', tabindex: 0, 'aria-label': 'Overview' });
    /** @type {import('./run.js').Run|null} */
    this.run = null;
  }

  show() {
    const { run, trace } = this.state;
    if (run === this.run) return;
    this.run = run;
    const { incidents, changes, leaders, omittedIncidents, omittedLeaders, explainedWarnings } = run.data.overview;
    // Only a cluster's main group has a final state.
    const states = run.data.overview.states.length > 0 ? run.data.overview.states : trace.runs.flatMap(({ overview }) => overview.states);
    const warnings = trace.findings.map((finding, number) => ({ finding, number }))
      .filter(({ finding }) => finding.severity === 'warning' && (finding.run === run.index || finding.run < 0) && !explainedWarnings.includes(finding.name));
    fill(this.element,
      section('Final state', states.flatMap(({ cells, why }) => this.sentence('final-state', why, cells[0]))),
      section('Other groups', trace.runs.flatMap((other, number) => (other === run.data || other.overview.incidents.length === 0 ? [] : [
        html('p', {}, button({ class: 'link' }, () => this.state.chooseGroup(number), `Group ${other.group}`), `: ${other.overview.incidents[0].cells[0]}`)]))),
      section('Incidents', [...[...incidents].sort(inOrder).map((entry) => this.incident(entry)), ...omission(omittedIncidents, 'lesser incident')]),
      section(incidents.length > 0 ? 'Other warnings' : 'Warnings', warnings.flatMap(({ finding, number }) => this.sentence('other-warning', finding.why || [],
        button({ class: 'link' }, () => this.state.chooseFinding(number, false), finding.name), ` – ${finding.headline}. ${finding.details[0].text}`))),
      section('Membership', changes.flatMap(({ cells, why }) => this.sentence('change', why, cells[0]))),
      section('Leaders', leaders.length === 0 ? [] : [
        html('table', { class: 'leaders' }, html('thead', {}, html('tr', {}, ...LEADER_HEADINGS.map((text) => html('th', { scope: 'col' }, text)))),
          ...leaders.map((entry) => this.leader(entry))),
        ...omission(omittedLeaders, 'earlier leader')]));
    if (this.element.querySelector('.guess, .guess-text')) {
      this.element.append(html('p', { class: 'caption' }, 'A ', html('span', { class: 'guess-text' }, 'dashed line'), ' marks a guess. “Why?” names what it assumes.'));
    }
  }

  /**
   * @private
   * @param {string} kind The class of the paragraph.
   * @param {import('./data.js').ClaimData[]} why
   * @param {import('./dom.js').Child[]} content
   */
  sentence(kind, why, ...content) {
    const derivation = new Derivation(this.state, why);
    return [html('p', { class: kind }, html('span', { class: isGuess(why) && 'guess-text' }, ...content), derivation.button), derivation.element];
  }

  /**
   * @private
   * @param {Entry} entry
   */
  incident(entry) {
    const [headline, details, status] = entry.cells;
    const derivation = new Derivation(this.state, entry.why);
    return html('article', { class: `incident ${status}${isGuess(entry.why) ? ' guess' : ''}` },
      html('h3', {}, html('span', { class: 'status' }, status), ' ', headline),
      ...details.split('\n').filter((line) => line !== '').map((line) => line.split('\t')).map(([label, text]) => html('p', {}, html('b', {}, `${label} `), ...withCode(text))),
      html('p', { class: 'actions' }, entry.period.length > 0 && html('span', {}, `In the logs: ${this.state.scale.describeTimes(entry.period)}`), this.events(entry), derivation.button),
      derivation.element);
  }

  /**
   * @private
   * @param {Entry} entry
   */
  leader(entry) {
    const fold = html('tr', { hidden: true });
    const derivation = new Derivation(this.state, entry.why, (isOpen) => { fold.hidden = !isOpen; });
    fold.append(html('td', { colspan: LEADER_HEADINGS.length }, derivation.element));
    return html('tbody', {},
      html('tr', {}, ...entry.cells.map((text) => html('td', { class: /\bprobably\b/.test(text) && 'guess-text' }, text)),
        html('td', {}, html('span', { class: 'actions' }, this.events(entry), derivation.button))), fold);
  }

  /**
   * @private
   * @param {Entry} entry
   */
  events(entry) {
    return button({ class: 'link' }, () => this.state.showEntry(entry), 'Events');
  }
}

/**
 * Ongoing incidents stay first, the most serious at the top. The others follow in the order of time.
 * @param {Entry} a
 * @param {Entry} b
 */
function inOrder(a, b) {
  const [first, second] = [a, b].map(({ cells, period }) => (cells[2] === 'ongoing' ? -Number.MAX_VALUE : period[0] ?? 0));
  return first < second ? -1 : Number(first > second);
}

/**
 * Shows the commands between backticks as code.
 * @param {string} text
 */
function withCode(text) {
  return text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? html('code', {}, part) : part));
}

/**
 * @param {number} count
 * @param {string} noun
 */
function omission(count, noun) {
  return count > 0 ? [html('p', { class: 'caption' }, `and ${counted(count, noun)}`)] : [];
}

/**
 * A titled part of the overview; nothing if it has no content.
 * @param {string} title
 * @param {HTMLElement[]} content
 */
function section(title, content) {
  return content.length > 0 && html('section', {}, html('h2', {}, title), ...content);
}
