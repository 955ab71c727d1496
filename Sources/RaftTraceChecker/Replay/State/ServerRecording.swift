/// How much of one server's life the trace shows.
struct ServerRecording {
  var key: HistoryKey?
  /// Whether the trace has every message of the server since `beginning`.
  var hasEveryMessage = false
  var hadEveryMessage = false
  var beginning: Moment?
  /// Whether the lines of its messages show its exact state.
  var showsEachState = false
  var hasStarted = false
  /// The line of the latest restart; nil during the first incarnation.
  var restart: Witness?
  /// The term at the server's first line if that is a start; any message of a higher term was sent after it.
  var seenSince: Term?
  /// The first term in which all of a leader's requests arrive within the trace.
  var firstFollowedTerm: Term?
  private(set) var followsGap = false
  /// Whether its steps or messages were followed before that gap.
  private(set) var wasReplayed = false
  /// Whether the running process may still handle a request that arrived in a gap.
  var mayHaveUnseenRequest = false
  /// Whether its configuration was last shown before a gap.
  var mayHaveUnseenConfiguration = false

  /// Whether no message that concerns a promise can be missing.
  @inline(__always) func showsEachPromise(_ dialect: SourceDialect) -> Bool {
    dialect.isComplete || hasEveryMessage
  }

  func afterGap(hadEveryStep: Bool) -> ServerRecording {
    var next = ServerRecording()
    next.key = key
    next.wasReplayed = wasReplayed || hasEveryMessage || hadEveryStep
    next.hasEveryMessage = hasEveryMessage
    next.hadEveryMessage = hadEveryMessage
    next.showsEachState = showsEachState
    next.followsGap = true
    next.mayHaveUnseenRequest = true
    next.mayHaveUnseenConfiguration = true
    return next
  }
}

/// The place of a line in an ordered input.
struct Moment {
  var input: Int
  var count: Int
}
