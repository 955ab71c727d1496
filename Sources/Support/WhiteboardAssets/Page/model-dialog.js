import { byId, fill, make, selectById } from './dom.js';

/** @typedef {import('./api.js').Setup} Setup */

/** A cluster changes its members in one of these ways, not in both. */
const EXCLUSIVE_FEATURES = ['one-server', 'joint'];

/** The dialog in which the user chooses a model, its size and its features. */
export class ModelDialog {
  /**
   * @param {import('./api.js').Catalogue} catalogue
   * @param {(address: string) => void} onStart
   */
  constructor(catalogue, onStart) {
    this.catalogue = catalogue;
    this.dialog = /** @type {HTMLDialogElement} */ (byId('model-dialog'));
    this.choice = selectById('model-choice');
    this.servers = selectById('model-servers');
    this.members = selectById('model-members');
    this.concurrent = selectById('model-concurrent');
    /** @type {(Setup & {title: string, text: string, group: string})[]} */
    this.models = [
      { model: 'raft', mutation: '', servers: 3, members: 3, features: [], title: 'Raft', text: 'Correct Raft, as in Figure 2.', group: 'The paper' },
      ...catalogue.tutorials.map((one) => ({ ...one, text: 'The specification runs statement by statement.', group: 'The tutorial' })),
      ...catalogue.mutants.map((one) => ({
        ...one, title: one.mutation || '', text: `The broken rule: ${one.rule} (${one.reference}).`, group: 'Raft with one bug',
      })),
    ];
    for (const label of new Set(this.models.map((one) => one.group))) {
      const options = this.models.filter((one) => one.group === label).map((one) => new Option(one.title, keyOf(one)));
      this.choice.append(Object.assign(make('optgroup', '', ...options), { label }));
    }
    this.features = catalogue.features.map((feature) => this.addFeature(feature));
    this.choice.addEventListener('change', () => this.edit(this.chosen));
    this.servers.addEventListener('change', () => offerNumbers(this.members, Number(this.servers.value), Number(this.servers.value)));
    byId('model-cancel').addEventListener('click', () => this.dialog.close());
    byId('model-start').addEventListener('click', () => {
      this.dialog.close();
      onStart(this.address);
    });
  }

  /** @param {Setup} setup The model that is on the whiteboard. */
  open(setup) {
    this.choice.value = keyOf(setup);
    this.edit(setup);
    this.dialog.showModal();
  }

  get chosen() {
    return this.models[this.choice.selectedIndex];
  }

  get address() {
    const { model, mutation } = this.chosen;
    if (model !== 'raft') return `model=${model}&concurrent=${this.concurrent.value}`;
    const features = this.features.filter((box) => box.checked).map((box) => box.value);
    return `model=raft${mutation ? `&mutation=${mutation}` : ''}&servers=${this.servers.value}&members=${this.members.value}`
      + `&features=${features.join(',')}`;
  }

  /** @param {Setup} setup */
  edit(setup) {
    byId('model-rule').textContent = this.chosen.text;
    byId('raft-options').hidden = setup.model !== 'raft';
    byId('tutorial-options').hidden = setup.model === 'raft';
    offerNumbers(this.servers, this.catalogue.serverMaximum, setup.servers);
    offerNumbers(this.members, setup.servers || 1, setup.members);
    offerNumbers(this.concurrent, this.catalogue.concurrentMaximum, setup.concurrent);
    for (const box of this.features) box.checked = (setup.features || []).includes(box.value);
  }

  /** @param {{name: string, text: string}} feature */
  addFeature(feature) {
    const box = Object.assign(make('input', ''), { type: 'checkbox', value: feature.name });
    box.addEventListener('change', () => {
      if (!EXCLUSIVE_FEATURES.includes(box.value)) return;
      for (const other of this.features) if (other !== box && EXCLUSIVE_FEATURES.includes(other.value)) other.checked = false;
    });
    byId('model-features').append(make('label', '', box, feature.text));
    return box;
  }
}

/** @param {Setup} setup */
function keyOf(setup) {
  return setup.mutation || setup.model;
}

/**
 * @param {HTMLSelectElement} select
 * @param {number} maximum
 * @param {number} [selected]
 */
function offerNumbers(select, maximum, selected = 1) {
  fill(select, ...Array.from({ length: maximum }, (_, index) => new Option(String(index + 1))));
  select.value = String(selected);
}
