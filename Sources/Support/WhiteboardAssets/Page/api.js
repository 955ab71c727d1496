// The requests that the server answers (Sources/Tools/ExplorerServer/HTTP/Router.swift), and their JSON.
// An address is the text that names a model, the steps of a run and a position in it, such as `model=raft&steps=timeout.n1&at=0`.

/**
 * @typedef {object} Setup
 * @property {string} model
 * @property {string} [mutation] Empty for correct Raft.
 * @property {number} [servers]
 * @property {number} [members]
 * @property {string[]} [features]
 * @property {number} [concurrent]
 */

/**
 * @typedef {object} Catalogue
 * @property {string} opening The address to show if the URL has none.
 * @property {string|null} notice Where the opening run came from.
 * @property {number} serverMaximum
 * @property {number} concurrentMaximum
 * @property {{name: string, text: string}[]} features
 * @property {(Setup & {rule: string, reference: string})[]} mutants
 * @property {(Setup & {title: string})[]} tutorials
 * @property {{name: string, title: string}[]} scenarios
 */

/**
 * @typedef {object} StepButton
 * @property {string} step The name to append to the address.
 * @property {string} label
 * @property {string} sentence
 * @property {string|null} obstacle The precondition that fails.
 * @property {string[]} code The statements that a step of the tutorial runs.
 */

/** @typedef {{kind: 'own'|'fault'|'message'|'thread', label: string, detail: string, buttons: StepButton[]}} Row */

/**
 * @typedef {object} Server
 * @property {string} name
 * @property {string} role
 * @property {number} term
 * @property {string[]} votes The votes that a candidate has counted.
 * @property {{follower: string, next: number, match: number}[]} progress A leader's view of its followers.
 * @property {Row[]} rows
 */

/**
 * @typedef {object} Property
 * @property {string} name
 * @property {string} rule
 * @property {string} reference
 * @property {'held'|'violated'|'untested'} status
 * @property {boolean} isGuarantee Whether it is one of the five in Figure 3 of the paper.
 * @property {{step: number, reason: string, facts: {step: number, text: string}[]}} [violation]
 */

/**
 * @typedef {object} Guide
 * @property {string} title
 * @property {number} followed How many steps of the run are the scenario's.
 * @property {{end: number, text: string}[]} beats Each text belongs to the steps up to `end`.
 */

/**
 * @typedef {object} Board
 * @property {string} base The address without steps and position.
 * @property {string} title
 * @property {string} summary
 * @property {Setup} setup
 * @property {number} position How many steps are taken; the others can be redone.
 * @property {{name: string, sentence: string, departure: string|null}[]} steps
 * @property {string[]} effects What the latest step changed.
 * @property {{effects: string[], reason: string|null}[]} accounts What each step of the latest move changed, and why.
 * @property {string[]} changes What a move of several steps changed in all.
 * @property {string|null} automaticStep The step that Play takes next.
 * @property {string[]} down The servers that stay down until they are resumed.
 * @property {string[]} separated One side of the partition; empty if there is none.
 * @property {Server[]} servers
 * @property {StepButton[]} shortcuts
 * @property {Property[]} properties
 * @property {boolean} escapesCheck Whether a property is violated although `check` finds no violation or deviation in the saved trace.
 * @property {number[]} lineSteps The step that produced each line of the trace, indexed by line number.
 * @property {Guide} [guide]
 */

/** @typedef {{board: Board, trace: import('../../ViewerAssets/Page/data.js').TraceData}} Answer */

/**
 * @typedef {object} SearchStatus
 * @property {number} id
 * @property {'running'|'found'|'notFound'|'cancelled'} phase
 * @property {string} text
 * @property {string[]} steps
 * @property {number} percent The share of the time limit that is used.
 */

/**
 * Sends a request, and throws the server's message if it is rejected.
 * @param {string} method
 * @param {string} path
 * @param {string} [body]
 */
async function request(method, path, body) {
  const response = await fetch(`/api/${path}`, { method, body, keepalive: method === 'DELETE' }).catch(() => {
    throw new Error('The server does not answer. If you start it again on the same port, this URL restores the run.');
  });
  if (!response.ok) throw new Error((await response.text()).trim());
  return response;
}

/** @returns {Promise<Catalogue>} */
export async function fetchCatalogue() {
  return (await request('GET', 'catalogue')).json();
}

/**
 * @param {string} address
 * @param {number|null} origin The position at which the move began.
 * @returns {Promise<Answer>}
 */
export async function fetchBoard(address, origin) {
  return (await request('POST', 'board', origin === null ? address : `${address}&origin=${origin}`)).json();
}

/**
 * @param {string} address
 * @param {string} format
 */
export async function fetchExport(address, format) {
  return (await request('POST', `export/${format}`, address)).blob();
}

/**
 * @param {string} address
 * @param {string} target Empty for any property.
 * @param {string} seconds
 * @returns {Promise<SearchStatus>}
 */
export async function startSearch(address, target, seconds) {
  return (await request('POST', 'search', `${address}&seconds=${seconds}${target ? `&target=${target}` : ''}`)).json();
}

/**
 * @param {number} id
 * @returns {Promise<SearchStatus>}
 */
export async function fetchSearch(id) {
  return (await request('GET', `search/${id}`)).json();
}

/** @param {number} id */
export async function cancelSearch(id) {
  await request('DELETE', `search/${id}`);
}
