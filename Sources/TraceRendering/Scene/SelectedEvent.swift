import TraceFormat

/// An event that is drawn, and what the trace had shown of its server before and after it.
struct SelectedEvent: Sendable {
  /// What the server's log holds after an event.
  enum Sequel: Sendable {
    case more
    case restart
    case nothing
  }

  var event: TraceEvent
  /// Counted from 1 in the order of reading.
  let ordinal: Int
  let before: ServerView
  let after: ServerView
  var logBefore = KnownLog()
  var logAfter = KnownLog()
  /// The story's mark, if this is the event of the marked line that shows what the report cites.
  var mark: StoryMark?
  /// Whether the filter admits the event.
  var isAdmitted = true
  /// Whether this is the server's first event.
  var isFirst = false
  /// The number of the server's earlier events for which `isTurn` holds; a jump between two events means that some were left out.
  var earlierTurns = 0
  var sequel = Sequel.more

  /// The term that the event is about, or else the server's own as far as it is known.
  var term: Observed<Term> { event.ownTerm.or(after.term) }

  /// Whether the server starts, stops or changes its role.
  var isTurn: Bool {
    before.role != after.role || event.kind.category == .lifecycle || becomes(.leader)
  }
}

extension SelectedEvent {
  /// Follows a server through an event.
  ///
  /// - Parameter previous: the server's previous event.
  init(_ event: TraceEvent, ordinal: Int, following previous: SelectedEvent?) {
    let view = previous?.after ?? ServerView()
    self.init(event: event, ordinal: ordinal, before: view, after: view.after(event))
    isFirst = previous == nil
    if let previous {
      logBefore = previous.logAfter
      earlierTurns = previous.earlierTurns + (previous.isTurn ? 1 : 0)
    }
    logAfter = logBefore
    logAfter.follow(event)
  }
}

extension TraceEvent {
  /// The term that the event itself shows: of its vote, of its message, or of the server's state.
  var ownTerm: Observed<Term> {
    if case .voteDecided(let vote) = kind { return vote.term.or(observation.currentTerm) }
    return (kind.message?.term ?? .unknown).or(observation.currentTerm)
  }
}
