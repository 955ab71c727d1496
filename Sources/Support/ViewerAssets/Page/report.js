import { Derivation, withCode } from './derivation.js';
import { fill, html } from './dom.js';
import { counted, placeName } from './format.js';
import { linkTo } from './fragment.js';
import { PointList } from './point-list.js';

/** @typedef {import('./data.js').EntryData} Entry */
/** @typedef {import('./dom.js').Child} Child */

/** The left pane: the turning points, the first screen of the report, the chosen finding or group above it, and the group's history below. */
export class Report {
  /** @param {import('./view-state.js').ViewState} state */
  constructor(state) {
    this.state = state;
    /** The headline, which is shown here if the header lacks it or cuts it off. */
    this.headline = html('p', { class: 'headline' });
    this.points = new PointList(state);
    this.parts = { chosen: html('div', { class: 'chosen' }), screen: html('div'), more: html('section', { class: 'more' }) };
    this.element = html('section', { class: 'report', tabindex: 0, 'aria-label': 'Report' }, this.headline, this.points.element, ...Object.values(this.parts));
    /** What each part was drawn for; drawing it again would fold its derivations. */
    this.drawn = { chosen: '', screen: '', more: '' };
  }

  show() {
    const { run, findingNumber, trace, scene } = this.state;
    this.points.show();
    const zone = String(run.zone.isLocal);
    const wanted = { chosen: `${zone} ${run.index} ${findingNumber}`, screen: `${zone} ${scene !== undefined}`, more: `${zone} ${run.index}` };
    if (wanted.screen !== this.drawn.screen) {
      fill(this.parts.screen, ...trace.report.map((part) => this.part(part)),
        section('Marks', run.data.userMarks.map((mark) => this.userMark(mark))),
        section('Notes', trace.notices.map((notice) => html('p', { class: 'notice' }, ...this.words(notice)))));
    }
    if (wanted.more !== this.drawn.more) fill(this.parts.more, html('h2', {}, 'More'), ...this.more());
    if (wanted.chosen !== this.drawn.chosen) {
      fill(this.parts.chosen, this.finding(), this.group());
      if (this.parts.chosen.hasChildNodes()) this.element.scrollTop = 0;
    }
    this.drawn = wanted;
  }

  /**
   * A section of the first screen. Its list of steps is folded if the turning points tell the same.
   * @private
   * @param {{title: string, items: import('./data.js').ItemData[]}} part
   */
  part({ title, items }) {
    const { run, scene } = this.state;
    const rows = items.map((item) => this.item(item));
    const isTold = scene !== undefined && title !== '' && items.some(({ kind }) => kind === 'step' || kind === 'wrongStep');
    return isTold ? html('div', { class: 'more told' }, fold(`${title} in full`, [html('div', { class: 'items' }, ...rows)])) : section(run.zone.text(title), rows);
  }

  /**
   * @private
   * @param {string} text
   * @param {boolean} [hasLinks]
   */
  words(text, hasLinks) {
    return withCode(this.state.run.zone.text(text), hasLinks);
  }

  /**
   * @private
   * @param {string} label
   * @param {string} text
   * @param {boolean} [hasLinks]
   */
  labelled(label, text, hasLinks) {
    return [label !== '' && html('b', {}, `${label} `), ...this.words(text, hasLinks)];
  }

  /**
   * A link to an entry's line or event, or only its text if it has neither.
   * @private
   * @param {Partial<import('./data.js').ItemData>} entry
   * @param {Child[]} content
   */
  link(entry, ...content) {
    const { state } = this;
    const target = { run: state.run.index, ...entry };
    if (!entry.line && (entry.step ?? -1) < 0) return html('span', {}, ...content);
    return html('a', { href: linkTo(state, target), title: entry.line && placeName(state.trace, entry.line) }, ...content);
  }

  /**
   * A paragraph, or a row with a first column, followed by its "Why?".
   * @private
   * @param {string} kind
   * @param {import('./data.js').ClaimData[]} why
   * @param {Child} first
   * @param {Child[]} content
   */
  row(kind, why, first, ...content) {
    const derivation = new Derivation(this.state, why);
    return html('div', { class: `item ${kind}${first ? ' has-columns' : ''}` }, first, html('p', {}, ...content, ' ', derivation.button), derivation.button && derivation.element);
  }

  /**
   * @private
   * @param {import('./data.js').ItemData} item
   */
  item(item) {
    const { kind, why, line, cells: [first, text, note] } = item;
    const { trace, run } = this.state;
    const place = line ? placeName(trace, line, true) : '';
    if (kind === 'server') return this.row(kind, why, this.link(item, html('b', {}, first)), ...this.words(text), note !== '' && html('span', { class: 'note' }, ' · ', ...this.words(note)));
    if (kind === 'past') return this.row(kind, why, this.link(item, run.zone.text(first) || place), ...this.words(text));
    if (kind === 'evidence') return this.row(kind, why, false, place !== '' && this.link(item, place), ' ', ...this.words(text));
    if (kind === 'text' || kind === 'advice') return this.row(kind, why, false, ...this.labelled(first, text, kind === 'advice'));
    const number = first || (line && trace.files.length === 1 ? `line ${line.line}` : place);
    return this.row(kind === 'step' ? kind : 'step wrong', why, this.link(item, number), ...this.words(text), note !== '' && html('span', { class: 'note' }, ' ', html('code', {}, note)));
  }

  /**
   * @private
   * @param {import('./data.js').UserMarkData} mark
   */
  userMark([from, to, label]) {
    const { state } = this;
    const { scale } = state;
    const isDrawn = scale.userMarks.some((mark) => mark[0] === from);
    return this.row('user-mark', [], html('span', { class: 'note' }, scale.moment(from).replace(/\.000$/, '')),
      html(isDrawn ? 'a' : 'span', { href: isDrawn && linkTo(state, { run: state.run.index, period: [from, to] }) }, label));
  }

  /**
   * The chosen finding, unless the first screen is about it.
   * @private
   */
  finding() {
    const { state } = this;
    const { finding, findingNumber: number, trace } = state;
    if (!finding || number === state.leadingFinding) return false;
    const marks = finding.marks.filter((mark) => mark.text !== '').map(({ step, number: label, text }) => this.row('step', [],
      html('a', { href: linkTo(state, { run: finding.run, finding: number, step }) }, label > 0 ? String(label) : '•'), ...this.words(text)));
    return section(`Finding ${number + 1} of ${trace.findings.length}`, [
      ...finding.details.map(({ label, text }, i) => this.row('text', (i === 0 && finding.why) || [], false, ...this.labelled(label, text))), ...marks,
      finding.run < 0 && html('p', {}, 'This page holds no event for the lines that it cites.'), html('p', {}, html('a', { href: '#' }, 'Back to the report'))]);
  }

  /**
   * The chosen group, unless the first screen is about it.
   * @private
   */
  group() {
    const { run, openingGroup, trace } = this.state;
    if (run.index === openingGroup) return false;
    return section(`Group ${run.data.group}`, [...this.finalState(), ...run.data.overview.incidents.slice(0, 1).map((entry) => this.incident(entry)),
      html('p', { class: 'note' }, 'The report below is about the whole input. ', html('a', { href: '#' }, `Back to group ${trace.runs[openingGroup].group}`))]);
  }

  /** @private */
  finalState() {
    return this.state.run.data.overview.states.map(({ cells, why }) => this.row('final-state', why, false, ...this.words(cells[0])));
  }

  /** @private */
  more() {
    const { state } = this;
    const { run, trace } = state;
    const { incidents, changes, leaders, omittedIncidents, omittedLeaders, explainedWarnings } = run.data.overview;
    const findings = trace.findings.flatMap((finding, number) => (finding.severity === 'result' || explainedWarnings.includes(finding.name) ? [] : [
      this.row('finding', finding.why || [], false, html('a', { href: linkTo(state, { finding: number }) }, finding.name), ' – ', ...this.words(`${finding.headline}.`))]));
    const groups = trace.runs.flatMap((other, number) => (other === run.data || other.overview.incidents.length === 0 ? [] : [
      html('p', {}, html('a', { href: linkTo(state, { run: number }) }, `Group ${other.group}`), ': ', ...this.words(other.overview.incidents[0].cells[0]))]));
    const condition = trace.isConditional ? ' if the guess is right' : '';
    const properties = [['violated', `Violated${condition}:`], ['held', `Held${condition}:`], ['notObservable', 'Not observable:']].flatMap(([status, label]) => {
      const members = trace.properties.filter((one) => one.status === status);
      return members.length === 0 ? [] : [html('p', {}, html('b', {}, label), ...members.map(({ name, rule }, i) => html('span', { title: rule }, `${i > 0 ? ',' : ''} ${name}`)))];
    });
    return [
      fold('Final state', run.index === state.openingGroup ? this.finalState() : []),
      fold('Incidents', [...[...incidents].sort(inOrder).map((entry) => this.incident(entry)), ...omission(omittedIncidents, 'lesser incident')]),
      fold('Findings', findings), fold('Other groups', groups),
      fold('Leaders', [...leaders.map((entry) => this.leader(entry)), ...omission(omittedLeaders, 'earlier leader')]),
      fold('Members', changes.map((entry) => this.row('change', entry.why, false, this.link(entry, ...this.words(entry.cells[0]))))),
      fold('Properties', [...trace.answers.map(({ question, grade, text }) => html('p', { class: 'answer', 'data-tone': grade }, ...this.labelled(`${question}:`, text))), ...properties]),
      fold('Input', [trace.title, run.zone.text(trace.summary), trace.names || '', trace.ids.map(([id, name]) => `${name} = ${id}`).join(', ')].filter(Boolean).map((text) => html('p', {}, text))),
      trace.isFromLogs && html('p', {}, html('a', { href: linkTo(state, { run: run.index, onlyProblems: true }) }, 'Warnings and errors in the logs')),
    ];
  }

  /**
   * @private
   * @param {Entry} entry
   */
  incident(entry) {
    const [headline, details, status] = entry.cells;
    const isGuess = entry.why.some(({ basis }) => basis === 'guessed');
    const period = entry.period.length > 0 ? this.state.scale.describeTimes(entry.period) : 'Show it';
    return html('article', { class: `incident ${status}${isGuess ? ' guess' : ''}` },
      html('h3', {}, html('span', { class: 'status' }, status), ' ', ...this.words(headline)),
      ...details.split('\n').filter((line) => line !== '').map((line) => line.split('\t')).map(([label, text], i) => html('p', {}, ...this.labelled(label, text, i > 0))),
      this.row('period', entry.why, false, this.link(entry, period)));
  }

  /**
   * @private
   * @param {Entry} entry
   */
  leader(entry) {
    const [time, term, leader, reason, gap] = entry.cells;
    return this.row('leader', entry.why, false, this.link(entry, `${leader}, term ${term}`), html('span', { class: 'note' }, ` ${this.state.run.zone.text(time)}`), html('br'),
      ...this.words(reason), gap !== '' && html('span', { class: 'note' }, ` Time without a leader: ${gap}.`));
  }
}

/**
 * Current incidents stay first, the most serious at the top. The others follow in the order of time.
 * @param {Entry} a
 * @param {Entry} b
 */
function inOrder(a, b) {
  const [first, second] = [a, b].map(({ cells, period }) => (['ongoing', 'current'].includes(cells[2]) ? -Number.MAX_VALUE : period[0] ?? 0));
  return first < second ? -1 : Number(first > second);
}

/**
 * @param {number} count
 * @param {string} noun
 */
function omission(count, noun) {
  return count > 0 ? [html('p', { class: 'note' }, `and ${counted(count, noun)}`)] : [];
}

/**
 * A part of the report; nothing if it has no content.
 * @param {string} title
 * @param {Child[]} content
 */
function section(title, content) {
  return content.length > 0 && html('section', {}, title !== '' && html('h2', {}, title), html('div', { class: 'items' }, ...content));
}

/**
 * A part that is closed at first; nothing if it has no content.
 * @param {string} title
 * @param {Child[]} content
 */
function fold(title, content) {
  return content.length > 0 && html('details', {}, html('summary', {}, title), ...content);
}
