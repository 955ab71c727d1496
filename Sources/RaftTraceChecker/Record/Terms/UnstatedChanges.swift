import SafetyRules

/// The changes that a server's actions and messages have shown since its latest state.
///
/// A step is what a server does between two of its states. If the next state shows these changes, the lines were parts of
/// its step. If a variable changes twice first, the states skip steps, as polled states do.
struct UnstatedChanges {
  /// The furthest values that a line has shown; a line that repeats an earlier step changes none of them.
  private struct Headway {
    var term = Term.zero
    var role: Role?
    var vote: ServerID?
    var lastEntryTerm = Term.zero
    var reach = LogIndex.zero
    var commitIndex = LogIndex.zero
    var configuration: ConfigurationID?
  }

  /// One handler may write a line for each entry that it appends or commits.
  private static let repeatable: StateVariables = [.log, .commit]

  /// Nil if the server's latest line is a state.
  private var headway: Headway?
  private(set) var variables: StateVariables = []
  /// The first line with such a change.
  private(set) var firstLine: SourcePosition?
  /// Those that have changed twice, and the number of lines with a change.
  private(set) var repeated: StateVariables = []
  private var count = 0
  /// Whether a line has put entries on disk that no line has shown in the log.
  private(set) var persistsUnshownEntries = false

  var isEmpty: Bool { headway == nil && variables.isEmpty }
  var followsState: Bool { headway == nil }
  /// The most steps that the changes may stand for.
  var stepCount: Int { repeated.isEmpty ? min(count, 1) : count }

  /// Takes the values with which a step begins.
  mutating func begin(at state: RecordedState?) {
    guard let state else { return headway = Headway() }
    headway = Headway(
      term: state.term, role: state.role, vote: state.votedFor, lastEntryTerm: state.log.lastKnown.term,
      reach: state.log.reach, commitIndex: state.commitIndex, configuration: state.configuration)
  }

  /// Takes in a line that is no state.
  ///
  /// - Parameters:
  ///   - state: the server's values after the line.
  ///   - continuesHandler: whether the group's previous line is of the same server.

  mutating func add(_ event: TraceEvent, reaching state: RecordedState, continuesHandler: Bool) {
    var changed = advance(to: state, by: event)
    if case .persisted(let write) = event.kind, write.lastLogIndex.value.isKnownAbove(state.log.reach) {
      persistsUnshownEntries = true
      changed.insert(.log)
    }
    guard !changed.isEmpty else { return }
    repeated.formUnion(changed.intersection(variables).subtracting(continuesHandler ? Self.repeatable : []))
    variables.formUnion(changed)
    count += 1
    firstLine = firstLine ?? event.position
  }

  /// Whether a state shows the result of these changes; its log and its commit index outrank what other lines suggest.
  func areShown(by event: TraceEvent) -> Bool {
    guard let headway, StateVariables(statedBy: event).isSuperset(of: variables) else { return false }
    let state = event.observation
    if state.moment == .before || event.summarizes != nil { return false }
    if state.currentTerm.value.isKnownBelow(headway.term) { return false }
    // A state of a later term does not show in which term its server has changed.
    if !variables.isEmpty, state.currentTerm.value.isKnownAbove(headway.term) { return false }
    if variables.contains(.role), event.shownRole != headway.role { return false }
    return !variables.contains(.vote) || state.votedFor == .known(headway.vote)
  }

  /// Takes in a state.
  ///
  /// - Parameter awaited: the variables that a further line of the state may still show.
  mutating func end(awaiting awaited: StateVariables) {
    headway = nil
    variables.formIntersection(awaited)
    if !variables.contains(.log) { persistsUnshownEntries = false }
    repeated = []
    count = 0
    if variables.isEmpty { firstLine = nil }
  }

  /// Returns the variables that have advanced.
  private mutating func advance(to state: RecordedState, by event: TraceEvent) -> StateVariables {
    guard var known = headway else { return [] }
    defer { headway = known }
    var changed: StateVariables = []
    if state.term > known.term {
      // The state will not show a vote of the term that ends.
      changed.formUnion(variables.contains(.vote) ? [.term, .vote] : .term)
      known.term = state.term
      known.vote = nil
    }
    // Many programs print a pre-candidate as a follower.
    if let role = event.shownRole ?? state.role, role != known.role, role != .preCandidate {
      changed.insert(.role)
      known.role = role
    }
    if let vote = state.votedFor, vote != known.vote {
      changed.insert(.vote)
      known.vote = vote
    }
    let replacesEntries = state.log.lastKnown.term > known.lastEntryTerm
    if replacesEntries || state.log.reach > known.reach {
      changed.insert(.log)
      known.lastEntryTerm = state.log.lastKnown.term
      known.reach = state.log.reach
    }
    if state.commitIndex > known.commitIndex {
      changed.insert(.commit)
      known.commitIndex = state.commitIndex
    }
    if state.configuration != known.configuration {
      changed.insert(.configuration)
      known.configuration = state.configuration
    }
    return changed
  }
}
