import TraceFormat

/// The servers' states in a whole trace, against which those of an excerpt are tested.
///
/// A picture carries a role or a log forward until a line changes it. An excerpt must therefore keep such a line if it keeps a
/// later one.
struct OriginalStates {
  private let states: [KnownState]
  private let histories: [HistoryKey]
  /// The places of each server's lines.
  private let places: [HistoryKey: [Int]]

  init(_ trace: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) {
    let histories = trace.lines.map { HistoryKey($0.event, input: $0.input) }
    states = trace.states(report, symbols)
    places = Dictionary(grouping: histories.indices) { histories[$0] }
    self.histories = histories
  }

  /// - Parameter shown: the states in the excerpt of the `kept` lines.
  func confirm(_ shown: [KnownState], at kept: [Int]) -> Bool {
    var leaders: [HistoryKey: ShownState] = [:]
    for (known, place) in zip(shown, kept) {
      guard states[place].state.implies(known.state), states[place].log.agrees(with: known.log) else {
        return false
      }
      leaders[histories[place]] = known.state.role == .known(.leader) ? known.state : nil
      guard leaders.allSatisfy({ stillLeads($0.key, $0.value, at: place) }) else { return false }
    }
    return true
  }

  /// Whether the same lines, read with fewer claims, contradict none of the states at some places.
  func agree(with shown: [KnownState], at places: [Int]) -> Bool {
    places.allSatisfy { confirm([shown[$0]], at: [$0]) }
  }

  /// Lines of different files have no order, so they contradict nothing.
  private func stillLeads(_ server: HistoryKey, _ shown: ShownState, at place: Int) -> Bool {
    guard server.file == histories[place].file, let own = places[server] else { return true }
    let state = states[own[own.partitioningIndex { $0 > place } - 1]].state
    return state.role == shown.role && state.term.agrees(with: shown.term)
  }
}

extension ShownState {
  /// Whether this state has the other's role, and contradicts none of its values.
  fileprivate func implies(_ other: ShownState) -> Bool {
    (!other.role.isKnown || other.role == role) && agrees(with: other)
  }
}

extension ShownLog {
  /// Whether this log may have each entry that is known of another.
  fileprivate func agrees(with other: ShownLog) -> Bool {
    other.runs.allSatisfy { run in
      run.indices.upperBound <= end.value ?? run.indices.upperBound
        && !runs.contains { $0.term != run.term && $0.indices.overlaps(run.indices) }
    }
  }
}
