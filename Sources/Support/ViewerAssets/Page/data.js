// The data that Swift writes for the page (Sources/Output/TraceRendering/Viewer). It is not a stable format.
//
// A step is an event's place in the order of display, counted from 0. -1 means "none", and null means that the trace does not show a value.
// Terms and indices are strings if they exceed 2^53. Components read this data through `Run` (run.js).

/**
 * One checked trace.
 * @typedef {object} TraceData
 * @property {string} title The names of the input files.
 * @property {'conforms'|'violates'|'inconclusive'} verdict
 * @property {boolean} [isConditional] Whether the violations and the properties' results hold only if a guess is right.
 * @property {string} [userTitle] The title that the user gave.
 * @property {string} [state] The word for a cluster's state.
 * @property {string} headline The sentence that says what the check found.
 * @property {{title: string, items: ItemData[]}[]} report The sections of the report's first screen.
 * @property {ItemData} [opening] The deciding line, and the period of the current or else the worst incident.
 * @property {boolean} isFromLogs Whether the input is the output of programs, and not a trace or a model's states.
 * @property {boolean} isTest
 * @property {[id: string, name: string][]} ids The long IDs that the log pane replaces.
 * @property {Grade} grade The worse of the answers.
 * @property {AnswerData[]} answers Safety and availability; empty for a behavior.
 * @property {string} summary How much was checked.
 * @property {string} [names] How the names of servers were shortened.
 * @property {string[]} notices What the page leaves out, and what could not be read.
 * @property {string[]} kinds The names of the kinds of events.
 * @property {PropertyData[]} properties
 * @property {FindingData[]} findings The violations, then the warnings; the first one leads the report.
 * @property {RunData[]} runs One for each Raft group; there is at least one.
 * @property {FileData[]} files
 * @property {string[]} writers The names of the servers that lines refer to.
 * @property {import('./line-store.js').LineStore} [lines] The page adds them once they have loaded.
 * @property {string[]} texts Sentences and labels, which other tables refer to by number.
 */

/** @typedef {'bad'|'warn'|'unknown'|'good'} Grade */
/** @typedef {{question: string, grade: Grade, text: string}} AnswerData */

/**
 * @typedef {object} PropertyData
 * @property {string} name
 * @property {'held'|'violated'|'notObservable'} status The result for the whole trace.
 * @property {string} rule
 */

/**
 * A violation or a warning.
 * @typedef {object} FindingData
 * @property {'violation'|'warning'|'result'} severity A result is the story of a behavior that keeps Raft's rules.
 * @property {string} name The property or the warning.
 * @property {string} headline
 * @property {{label: string, text: string}[]} details The rule and the cause.
 * @property {ClaimData[]} [why] The derivation of a warning.
 * @property {number} run -1 if the page holds none of the cited lines.
 * @property {number} step The step that completes the proof.
 * @property {Numeral[]} indices The log indices that it is about.
 * @property {MarkData[]} marks
 * @property {number[]} story The steps that explain the finding, in order.
 * @property {number[]} arrows The ends of further messages that the story shows, without a row.
 */

/**
 * A line that a finding cites.
 * @typedef {object} MarkData
 * @property {number} step
 * @property {number} number Its number in the diagrams; 0 for context.
 * @property {'proof'|'cause'|'context'|'warning'|'difference'} part
 * @property {string} [word] What the row's tag says in place of the part.
 * @property {string} text The report's sentence.
 */

/**
 * The events of one Raft group.
 * @typedef {object} RunData
 * @property {string} group
 * @property {LaneData[]} lanes
 * @property {StepColumns} steps
 * @property {Record<number, string>} dates The date of each day that `steps.time` reaches.
 * @property {StateData[]} states
 * @property {LogData[]} logs
 * @property {[previous: number, first: Numeral, last: Numeral, term: Numeral][]} segments Consecutive entries of one term.
 * @property {[previous: number, index: Numeral, text: number][]} payloads
 * @property {MessageData[]} messages
 * @property {OperationData[]} operations
 * @property {{number: number, differences: import('./spec-value.js').Difference[]}[]} [variables] The states of a specification that is not about Raft.
 * @property {[step: number, earlier: number][]} dependencies What a step needs besides the earlier steps of its own lane.
 * @property {number[]} elections The steps at which a server became leader.
 * @property {[from: number, to: number, isGuess: number][]} outages The first and last step of each period without a leader.
 * @property {boolean} hasConditions Whether the diagnosis gives the servers' states between and after their events.
 * @property {TimelineData|null} timeline The history by time; null without timestamps.
 * @property {OverviewData} overview
 * @property {UserMarkData[]} userMarks
 * @property {[step: number, time: number][]} strays The steps whose timestamps contradict their neighbours, each with a time for the axis.
 * @property {number[]} outline The elections and faults, which summarize a run without a finding or a scene.
 * @property {SceneData} [scene] Only the group that the report tells by its turning points has one.
 * @property {(NetworkData & {step: number})[]} networks The links that a test has cut, from each of some steps on.
 * @property {{property: string, step: number, finding: number}[]} violations The first step at which each property is violated.
 * @property {{step: number, count: number}[]} cuts Events were omitted before these steps.
 * @property {[lane: number, step: number, state: number, log: number][]} resumptions States that begin without an event of their lane.
 */

/**
 * The turning points that all pictures of the run show (`Scene` in Swift).
 * @typedef {object} SceneData
 * @property {SceneRowData[]} rows
 * @property {Numeral[]} indices The log indices that a violation is about.
 * @property {string[]} sources Sentences on where the values come from.
 */

/**
 * @typedef {object} SceneRowData
 * @property {'point'|'opening'|'interlude'|'gap'|'closing'} kind
 * @property {number} number 0 unless it is a point.
 * @property {'proof'|'fault'|'cause'|'damage'} tone
 * @property {string} caption
 * @property {string[]} notes
 * @property {number} lane The server that acts.
 * @property {PlaceData} [line] Its last line.
 * @property {number} step That line's event, or else the latest one before it.
 * @property {boolean} isEvent Whether `step` is that line's.
 * @property {number[]} steps The events of all its lines.
 * @property {CardData[]} cards
 * @property {NetworkData} network
 * @property {FanData[]} fans
 * @property {{lane: number, label: string, isQuorum: boolean, supporters: number[], support: string}[]} tallies
 * @property {{path: string, text: string, isNew: boolean}[]} variables A model's values that no card shows.
 */

/**
 * One server at one moment.
 * @typedef {object} CardData
 * @property {number} lane
 * @property {Role} [role]
 * @property {string} status The role and the term in words.
 * @property {boolean} [isWrong] Whether it takes the wrong step.
 * @property {CardLogData} log
 * @property {CardLogData} [before]
 * @property {[first: Numeral, last: Numeral, term: Numeral|null]} [dropped]
 * @property {string[]} remarks
 */

/** @typedef {{segments: [first: Numeral, last: Numeral, term: Numeral][], end: Numeral|null, snapshot: Numeral|null, commit: Numeral|null}} CardLogData */

/**
 * @typedef {object} NetworkData
 * @property {number[][]} sides The lanes on each side of the walls.
 * @property {number[]} cutOff The lanes that reach no majority.
 * @property {[from: number, to: number][]} cuts The cut links within a side.
 */

/** @typedef {[lane: number, fate: 'arrived'|'refused'|'lost'|'sent']} FanEnd */
/** @typedef {{from: number, label: string, isReply: boolean, isInferred: boolean, ends: FanEnd[]}} FanData A message, or its broadcast. */

/**
 * The scene of the SVG timeline. Its times are those of `steps.time`, on the group's common clock.
 * @typedef {{from: number, to: number, legend: [style: string, isGuess: number, meaning: string][], phases: PhaseData[], rows: TimelineRowData[]}} TimelineData
 */

/**
 * @typedef {object} TimelineRowData
 * @property {string} name
 * @property {[from: number, to: number, style: string, isGuess: number, step: number, title: number, ...labels: number[]][]} bars
 * @property {[at: number, kind: 'crash'|'membership'|'process', step: number, title: number][]} pins
 * @property {RateData[]} rates
 */

/** @typedef {[from: number, to: number, label: string]} UserMarkData */
/** @typedef {[from: number, to: number, errors: number, slowOperations: number]} RateData */

/**
 * @typedef {object} OverviewData
 * @property {EntryData[]} states The sentences about the final state of each cluster in the group.
 * @property {EntryData[]} incidents The most serious first. The cells are the headline, the cause and the advice (a line for each label, with its text after a tab), and `ongoing`, `current`, `earlier` or `ended`.
 * @property {EntryData[]} changes The latest changes of membership.
 * @property {number} omittedIncidents
 * @property {string[]} explainedWarnings The warnings that say less than an incident.
 * @property {EntryData[]} leaders The cells are the time, the term, the leader, why it was elected, and the time without a leader.
 * @property {number} omittedLeaders
 */

/**
 * A sentence or a row of the report.
 * @typedef {object} EntryData
 * @property {string[]} cells
 * @property {number[]} period Its first and last time; empty without timestamps.
 * @property {number} step The event that stands for it.
 * @property {PlaceData} [line]
 * @property {ClaimData[]} why
 */

/**
 * An entry of the first screen; `run` is -1 if it belongs to no group.
 * The cells are a label, a sentence and a note. The label of a `server` is its name, that of `past` an age, and that of a step its number.
 * @typedef {EntryData & {kind: 'text'|'advice'|'evidence'|'server'|'past'|'step'|'wrongStep', run: number}} ItemData
 */

/**
 * A step of a derivation.
 * @typedef {object} ClaimData
 * @property {number} [id] The same for each use of one claim.
 * @property {string} text
 * @property {string} basis `observed`, `inferred`, `guessed`, or how a fact that is no claim relates to the sentence.
 * @property {string} [rule] Its name and summary.
 * @property {string} [assuming]
 * @property {string} [toConfirm]
 * @property {boolean} [isRepeated] Whether an earlier step shows its lines and premises.
 * @property {boolean} [isBackground] Whether it only gathers the claims about clocks and coverage.
 * @property {PlaceData[]} lines
 * @property {ClaimData[]} premises
 */

/** @typedef {{file: number, line: number, part: number}} PlaceData */

/**
 * @typedef {object} LaneData
 * @property {string} name
 * @property {boolean} isServer False for a client of a history. The servers come first.
 * @property {number} shift What turns its timestamps into the common time, in microseconds.
 * @property {boolean} isComplete Whether the server's state is still known after its last event.
 */

/**
 * Each array has one element per step.
 * @typedef {object} StepColumns
 * @property {number[]} [number] The model checker's number, if each step is a state of its behavior.
 * @property {number[]} lane
 * @property {number[]} kind An index into `kinds`.
 * @property {number[]} symbol An index into `SYMBOLS`.
 * @property {number[]} text What happened, as a sentence.
 * @property {number[]} state The lane's state after the step.
 * @property {number[]} changed Bit i is set if the step changed field i of the state.
 * @property {number[]} log The lane's log after the step.
 * @property {(number|null)[]} time Microseconds from the midnight before the first event.
 * @property {number[]} file
 * @property {number[]} line
 * @property {number[]} part Which of a line's states, counted from 1; empty if no line has several.
 */

/** @typedef {number|string} Numeral */
/**
 * A server's role, or the condition that replaces it (`ServerCondition` in Swift).
 * It is `campaigning` if the trace does not show whether it is a candidate or a pre-candidate.
 * @typedef {'follower'|'pre-candidate'|'candidate'|'campaigning'|'leader'|'learner'|'removed'|'down'|'possibly down'|'silent'|'failing'|'paused'|'unreachable'|'cut off'} Role
 */

/**
 * How sure the diagnosis is of a role; null if the server's own lines give it.
 * @typedef {'fact'|'guess'|'unknown'|null} Certainty
 */

/**
 * Bit i of `bounds` is set if field i is only a lower bound.
 * @typedef {[role: Role|null, term: Numeral|null, vote: string|null, lastIndex: Numeral|null, lastTerm: Numeral|null, commit: Numeral|null, bounds: number, certainty: Certainty]} StateData
 */

/**
 * A log is the last `count` elements of two linked lists, so that consecutive logs share most of their data.
 * @typedef {[segment: number, segmentCount: number, payload: number, payloadCount: number, end: Numeral|null, snapshot: Numeral|null]} LogData
 */

/** @typedef {[from: number, to: number, sent: number, ended: number, fate: number, isReply: number, text: number, route: number]} MessageData */

/**
 * A client's operation from its call to its return. If the outcome is unknown, `returned` is where the client gave up.
 * @typedef {[called: number, returned: number, client: number, text: number, outcome: 'ok'|'failed'|'unknown', isRead: number, label: number, key: number]} OperationData
 */

/**
 * @typedef {object} FileData
 * @property {string} name
 * @property {string} shortName Without what it shares with the other files.
 */

/**
 * The lines of one trace's input, which follow the page's script.
 * @typedef {object} LinesData
 * @property {FileLinesData[]} files In the order of `TraceData.files`.
 * @property {number[]} clockOffsets For each run, what turns microseconds since 1970 into its times.
 * @property {boolean} isShortened Whether lines were left out for lack of room.
 * @property {boolean} isFiltered Whether the command line excluded lines.
 */

/** @typedef {[from: number, to: number, tone: string, ...labels: number[]]} PhaseData The tone is a `Lane.Tone` in Swift. */

/**
 * The lines of a file that the page holds, oldest first. Each array has one element per line.
 * @typedef {object} FileLinesData
 * @property {number} total The number of lines in the file; 0 if it could not be read.
 * @property {number} cutCount The number of lines whose end is missing.
 * @property {string[]} text
 * @property {number[]} message Where the message begins in the text, after the logger's header.
 * @property {number[]} line The difference from the number of the previous line.
 * @property {number[]} part Which entry or state of a line with several, from 1; otherwise 0.
 * @property {(number|null)[]} time Microseconds since the previous timestamp, or since 1970.
 * @property {number[]} level An index into `LEVELS`.
 * @property {number[]} server An index into `writers`.
 * @property {number[]} stream Which of the logs in the file; each keeps its order when they are merged.
 * @property {number[]} repeats The distance to the earlier line that this one repeats, or 0.
 * @property {number[]} skipped How many lines were left out before this one. A further element counts those after the last.
 */

/**
 * Where two traces differ.
 * @typedef {object} ComparisonData
 * @property {string} headline
 * @property {'same'|'differ'|'notComparable'} verdict
 * @property {string} summary What was compared, and what was not.
 * @property {DifferenceData[]} differences The first of all comes first.
 */

/**
 * @typedef {object} DifferenceData
 * @property {string} title
 * @property {string} text
 * @property {{run: number, step: number, own: number[]}[]} sides Where it is in each trace, and the steps that only this trace has.
 */

/**
 * @typedef {object} PageData
 * @property {TraceData[]} traces One trace, or the two sides of a comparison.
 * @property {ComparisonData|null} comparison
 */

/** The bits of `changed` and `bounds` that belong to each value of a state. */
export const BITS = { role: 1, term: 2, vote: 4, log: 24, commit: 32 };

/** The levels of lines; `info` includes lower levels and none. */
export const LEVELS = ['info', 'warning', 'error', 'fatal'];

/** How the diagram draws an event. */
export const SYMBOLS = ['plain', 'role', 'start', 'stop', 'crash', 'loss', 'trouble', 'message'];

/**
 * What became of a message. `pending` is still in the network when a complete trace ends, and `unknown` has no logged arrival.
 * `implied` is a request that only its vote shows; it is drawn from the candidacy.
 */
export const FATES = ['delivered', 'lost', 'pending', 'unknown', 'implied'];
