package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// An event that is drawn, and what the trace had shown of its server before and after it.
package struct SelectedEvent: Sendable {
  /// What follows the event at its server: more events of the same process, a restart, or nothing.
  package enum Sequel: Sendable {
    case more
    case restart
    case nothing
  }

  package var event: TraceEvent
  /// Counted from 1 in the order of reading.
  package let ordinal: Int
  package let before: ShownState
  package let after: ShownState
  var logBefore = ShownLog()
  package var logAfter = ShownLog()
  /// The end of the snapshot; a restart keeps it if the printed log still begins there.
  var snapshotEnd: LogIndex?
  /// The commit index that a leader has announced, before and after the event, if no line of its own shows more.
  var announcedBefore: LogIndex?
  var announced: LogIndex?
  /// The story's mark, if this is the event of the marked line that shows what the report cites.
  package var mark: StoryMark?
  /// The state's number and the sentence of the step that the event stands for, in a model checker's behavior.
  package var step: (number: Int, sentence: String)?
  /// The messages of other types than Raft's that this step sends or handles.
  package var namedArrows: [NamedArrow] = []
  /// Nil unless the event is drawn for a story.
  package var cue: SequenceScript.Cue?
  /// Whether the filter admits the event.
  package var isAdmitted = true
  /// Whether no earlier event shows that the server has run.
  package var isFirst = false
  /// Whether the event is a further line about the start or shutdown that the server's previous event reported.
  package var isContinuation = false
  /// Whether the server's previous event was a message that ended its leadership, without showing its new role.
  var followsDeposingMessage = false
  /// The number of the server's earlier events.
  var earlierEvents = 0
  /// The number of the server's earlier turns (see `isTurn`), which shows whether a selection omits any.
  package var earlierTurns = 0
  var sequel = Sequel.more
  /// The place in the display order of all pooled events, which include the messages that a diagram omits.
  var displayRank: Int?
  /// If the pool lacks the server's next event, the ordinal up to which `after` is known to hold.
  var knownUntil: Int?

  package init(event: TraceEvent, ordinal: Int, before: ShownState, after: ShownState) {
    self.event = event
    self.ordinal = ordinal
    self.before = before
    self.after = after
  }

  /// Whether the line reports a setting, which a process logs before its start.
  package var isSetting: Bool {
    if case .reported(let report) = event.kind { report.notice == .electionTimeout } else { false }
  }

  /// The term that the event is about, or else the server's own as far as it is known.
  package var term: Observed<Term> { event.term(leaving: after) }

  /// The highest index that the server is known to have committed after the event.
  package var commitIndex: LogIndex? { announced ?? after.commitIndex.lowerBound }

  /// Sorts the events of one pool into the order of display.
  var displayKey: Int { displayRank ?? ordinal }

  /// Whether the event is a "turn": the server starts, stops, changes its role or is elected again.
  package var isTurn: Bool {
    DrawnRole(before) != DrawnRole(after) || event.kind.category == .lifecycle || becomes(.leader)
  }

  /// Whether a leader becomes a follower, or reports that a message has just made it one.
  var stepsDown: Bool {
    after.role == .known(.follower)
      && (before.role == .known(.leader) || (followsDeposingMessage && event.kind.category == .roles))
  }

  /// Whether the server learns that it is no longer a member.
  package var isRemoval: Bool { after.isRemoved && !before.isRemoved }
}

extension SelectedEvent {
  /// The longest time between two lines about one start, in nanoseconds.
  private static let startDuration: Int64 = 250_000_000

  /// Advances a server's state past an event; `previous` is the server's previous event.
  init(
    _ event: TraceEvent, ordinal: Int, following previous: SelectedEvent?, tracker: inout StateTracker,
    dialect: SourceDialect
  ) {
    let before = previous?.after ?? ShownState()
    let (after, log) = tracker.state(after: event, from: before, dialect: dialect)
    self.init(event: event, ordinal: ordinal, before: before, after: after)
    isFirst = tracker.isFirstStart(event) || previous.map { $0.isFirst && $0.mayPrecedeFirstStart } ?? true
    if let previous {
      isContinuation = Self.continues(previous.event, with: event)
      followsDeposingMessage =
        previous.before.role == .known(.leader) && previous.event.kind.message != nil
        && !previous.event.observation.role.isKnown
      earlierEvents = previous.earlierEvents + 1
      logBefore = previous.logAfter
      earlierTurns = previous.earlierTurns + (previous.isTurn ? 1 : 0)
    }
    logAfter = log
    let keepsSnapshot = event.observedLog.map { $0.base.index == previous?.snapshotEnd } ?? !event.isStart
    snapshotEnd = log.snapshotIndex.value ?? (keepsSnapshot ? previous?.snapshotEnd : nil)
    announcedBefore = previous?.announced
    announced = event.kind == .start ? nil : previous?.announced
    if case .messageSent(let message) = event.kind, let index = Statement.sent(message).commitIndex {
      announced = max(index, announced ?? index)
    }
    let showsOwn = event.observation.commitIndex.isKnown || event.kind.name == .committed
    if showsOwn || announced ?? .zero <= after.commitIndex.lowerBound ?? .zero { announced = nil }
  }

  /// Whether a server can log the event while it is set up.
  private var mayPrecedeFirstStart: Bool {
    switch event.kind {
    case .serverNamed, .configurationProposed, .configurationInUse, .observed: after.isBlank
    case .reported(let report):
      [.memberAdded, .electionTimeout].contains(report.notice) && after.isBlank
    default: false
    }
  }

  /// Whether both events are lines about the same start or shutdown.
  package static func continues(_ previous: TraceEvent, with event: TraceEvent) -> Bool {
    if previous.kind == .stop, event.kind == .stop { return true }
    guard previous.kind == .start, event.kind == .start, let earlier = previous.time.value,
      let later = event.time.value
    else { return false }
    return (0...startDuration).contains(later.nanoseconds &- earlier.nanoseconds)
  }
}

extension [SelectedEvent] {
  var areFromOneFile: Bool { allSatisfy { $0.event.position.file == first?.event.position.file } }
}

extension TraceEvent {
  /// The term that the event is about, given the state in which it leaves its server.
  package func term(leaving state: ShownState) -> Observed<Term> {
    if kind == .campaignStarted, let term = state.campaignTerm { return .known(term) }
    // A line that shows the state before a change of role may show the old term.
    if kind.category == .roles, observation.moment == .before { return state.term.exact }
    return ownTerm.or(state.term.exact)
  }

  /// The term by which a filter places the event: if its own is not known, the last one that its server showed.
  package func latestTerm(leaving state: ShownState) -> Observed<Term> {
    term(leaving: state).or(Observed(state.term.lowerBound))
  }

  /// The term that the event itself shows: of its vote, of its message, or of the server's state.
  var ownTerm: Observed<Term> {
    if case .voteDecided(let vote) = kind { return vote.term.or(observation.currentTerm) }
    return (kind.message?.term ?? .unknown).or(observation.currentTerm)
  }
}

extension EventLabels {
  /// What the event did, to follow its server's name; for an observation, what it newly shows.
  package func label(_ selected: SelectedEvent) -> String {
    if selected.isContinuation, selected.event.kind == .start { return "is still starting" }
    if selected.isContinuation, selected.event.kind == .stop { return "is still shutting down" }
    if selected.event.kind == .start, !selected.isFirst { return "restarts" }
    if selected.isRemoval { return "is removed from the cluster" }
    guard selected.event.kind == .observed else { return label(selected.event, term: selected.term) }
    let news = StateColumn.allCases.compactMap { selected.after.news(in: $0, since: selected.before, self) }
    if selected.event.summarizes != nil { return Numerals.list(["takes further steps"] + news, "and") }
    return news.isEmpty ? "reports no change" : Numerals.list(news, "and")
  }
}
