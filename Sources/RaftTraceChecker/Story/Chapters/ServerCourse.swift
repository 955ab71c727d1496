import SafetyRules

/// What the chapters so far know about one server.
struct ServerCourse {
  /// Nil before its first line.
  var state: RecordedState?
  var isDown = false
  var isCutOff = false
  /// Whether the chapters have said that it is cut off.
  var isToldCutOff = false
  /// The highest commit index that any of its processes has shown.
  var commitIndex = LogIndex.zero
  /// Its latest fault, until it has caught up.
  var episode: Int?
  var lag: Lag?
  /// How often the leader has committed since this log last grew, while it lacked an earlier commit.
  var missedCommits = 0
  /// The entries that it has received and that no fact mentions yet.
  var untold: ImpliedRequest?
  var members = MemberChanges()

  /// The entries that a server needs in order to catch up.
  struct Lag {
    let first: LogIndex
    let last: LogIndex
    /// The place among the facts of the truncation that has removed them.
    var drop: Int?
  }

  /// The highest index that its log or its snapshot is known to have.
  var reach: LogIndex { state.map { max($0.log.reach, $0.commitIndex) } ?? .zero }

  /// Whether its log reaches an entry, and is not known to differ there.
  func mayHold(_ entry: CommittedEntry) -> Bool {
    guard let state, reach >= entry.index else { return false }
    guard state.commitIndex < entry.index, let term = entry.term else { return true }
    return state.log.holds(LogPosition(term: term, index: entry.index)) ?? (state.term >= term)
  }

  /// Removes and returns the part of the untold request that ends at an index.
  mutating func takeRequest(through index: LogIndex) -> ImpliedRequest? {
    guard var request = untold else { return nil }
    guard let entries = request.entries, entries.upperBound > index else {
      untold = nil
      return request
    }
    guard entries.lowerBound <= index else { return nil }
    request.content = .entries(entries.lowerBound...index)
    untold?.content = .entries(index.next...entries.upperBound)
    return request
  }
}

/// The last entry that any server has committed.
struct CommittedEntry {
  var index = LogIndex.zero
  var term: Term?
}

/// Follows the configurations of one server.
struct MemberChanges {
  private(set) var current: ConfigurationID?
  /// The one before a proposal, which the server's states may show until the proposal is committed.
  private var replaced: ConfigurationID?

  /// - Returns: the former configuration, if the state has a new one.
  mutating func follow(_ state: RecordedState) -> ConfigurationID? {
    guard let shown = state.configuration, shown != current else { return nil }
    if shown == replaced, state.statesConfiguration, state.leads { return nil }
    let former = current
    replaced = state.statesConfiguration ? nil : former
    current = shown
    return former
  }
}
