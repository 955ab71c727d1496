/// Some of a server's variables (Raft Figure 2).
struct StateVariables: OptionSet, Sendable {
  let rawValue: UInt8

  static let term = StateVariables(rawValue: 1 << 0)
  static let role = StateVariables(rawValue: 1 << 1)
  static let vote = StateVariables(rawValue: 1 << 2)
  static let log = StateVariables(rawValue: 1 << 3)
  static let commit = StateVariables(rawValue: 1 << 4)
  static let configuration = StateVariables(rawValue: 1 << 5)

  /// What each state says, if only that.
  static let standing: StateVariables = [.term, .role]
  /// What a whole state says.
  static let whole: StateVariables = [.term, .role, .vote, .log, .commit]
}

extension StateVariables {
  /// Those whose values a line states.
  init(statedBy event: TraceEvent) {
    let state = event.observation

    self = []
    if state.currentTerm.isKnown { insert(.term) }
    if event.shownRole != nil { insert(.role) }
    if state.votedFor.isKnown { insert(.vote) }
    if state.lastLogIndex.isKnown || event.observedLog != nil || event.listsChangeOfLog { insert(.log) }
    if state.commitIndex.isKnown { insert(.commit) }
    if state.configuration.isKnown { insert(.configuration) }
  }
}

extension TraceEvent {
  /// Whether the line states all that its server has after it.
  var statesAllVariables: Bool {
    observation.moment == .after && StateVariables(statedBy: self).isSuperset(of: .whole)
  }

  var listsChangeOfLog: Bool { name == .entriesAppended || name == .logTruncated }
}
