/// The variables of raft.tla that a state sequence is written in.
enum StateVariable: String, CaseIterable {
  case currentTerm
  case state
  case votedFor
  case log
  case commitIndex
  /// The bag of messages in flight.
  case messages
  /// The name of the event that led to the state; Quint uses a similar variable.
  case action = "action_taken"
  /// True if the trace does not show every step, so that two consecutive states may be several steps apart.
  case stepsMayBeMissing
}

extension ExportedServer {
  /// Whether the server's part of a variable is known.
  func knows(_ variable: StateVariable) -> Bool {
    switch variable {
    case .currentTerm: currentTerm.isKnown
    case .state: role.isKnown
    case .votedFor: votedFor.isKnown
    case .log: log.isKnown
    case .commitIndex: commitIndex.isKnown
    case .messages, .action, .stepsMayBeMissing: true
    }
  }

  /// The server's part of a variable; nil if it is unknown or the variable is not per server.
  func value(
    of variable: StateVariable, entriesHaveValues: Bool, symbols: TraceSymbols
  ) -> SpecValue? {
    switch variable {
    case .currentTerm: currentTerm.value.map { .natural($0.rawValue) }
    case .state: role.value.map { .text($0.nameInTLA) }
    case .votedFor: votedFor.value.map { .text($0.map { symbols.legibleName($0) } ?? "Nil") }
    case .commitIndex: commitIndex.value.map { .natural($0.rawValue) }
    case .log: log.value?.allEntries.map { .sequence($0.map { $0.value(hasPayload: entriesHaveValues) }) }
    case .messages, .action, .stepsMayBeMissing: nil
    }
  }
}

extension LogEntry {
  /// The record of an entry whose term is known.
  func value(hasPayload: Bool) -> SpecValue {
    var fields = [SpecValue.Pair(.text("term"), .natural((term.value ?? .zero).rawValue))]
    if hasPayload, let payload = payload.value {
      fields.append(SpecValue.Pair(.text("value"), .text(payload.description)))
    }
    return .function(fields)
  }
}

extension Role {
  fileprivate var nameInTLA: String {
    switch self {
    case .follower: "Follower"
    case .preCandidate: "PreCandidate"
    case .candidate: "Candidate"
    case .leader: "Leader"
    case .learner: "Learner"
    }
  }
}
