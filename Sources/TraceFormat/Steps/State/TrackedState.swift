/// A value that a line showed, and what is known about the steps since.
package struct TrackedValue<Value: Sendable & BitwiseCopyable>: Sendable, BitwiseCopyable {
  package let value: Value
  /// Whether every step since has had a line.
  package fileprivate(set) var isCurrent: Bool
  /// The kinds of steps that have had a line, without exception, since the value was shown.
  package fileprivate(set) var logged: LoggedSteps

  /// Whether no step of this kind can have happened without a line.
  package func rulesOut(_ step: LoggedStep) -> Bool { isCurrent || logged.contains(step) }
}

/// A vote, or a request for one.
package struct Ballot: Sendable, BitwiseCopyable {
  package let term: Term
  /// Nil if the server has not voted.
  package let candidate: ServerID?

  package init(term: Term, candidate: ServerID? = nil) {
    self.term = term
    self.candidate = candidate
  }
}

/// The term, role, vote and configuration of one process, each for as long as no step without a line can have changed it.
///
/// Raft Figure 2 (State). The replay enters what the rules imply, and `ShownState` what is probable.
package struct TrackedState: Sendable, BitwiseCopyable {
  /// The steps that the process is known to log.
  package var logged = LoggedSteps()
  /// Whether a new value is current until it is doubted; otherwise only `logged` makes it last.
  package var isExact = true
  /// The current term is not lower.
  package private(set) var lastTerm: TrackedValue<Term>?
  package private(set) var lastRole: TrackedValue<Role>?
  package private(set) var lastVote: TrackedValue<Ballot>?
  package private(set) var lastConfiguration: TrackedValue<ConfigurationID>?

  package init(isExact: Bool = true) { self.isExact = isExact }

  package var term: Term? { lastTerm?.rulesOut(.termChange) == true ? lastTerm?.value : nil }
  package var role: Role? { lastRole?.isCurrent == true ? lastRole?.value : nil }
  /// The current term, if the program logs each change of it before any other line shows it.
  package var loggedTerm: Term? { lastTerm?.logged.contains(.termChange) == true ? term : nil }

  /// A vote lasts as long as its term, but the lack of one only until the next step without a line.
  package var vote: Observed<ServerID?> {
    guard let ballot = lastVote?.value, ballot.term == term else { return .unknown }
    return ballot.candidate != nil || lastVote?.isCurrent == true ? .known(ballot.candidate) : .unknown
  }

  package var configuration: ConfigurationID? {
    lastConfiguration?.rulesOut(.configuration) == true ? lastConfiguration?.value : nil
  }

  package mutating func enter(_ term: Term) { lastTerm = known(term) }
  package mutating func assume(_ role: Role?) { lastRole = role.map(known) }
  package mutating func cast(_ ballot: Ballot?) { lastVote = ballot.map(known) }
  package mutating func use(_ id: ConfigurationID?) { lastConfiguration = id.map(known) }
  package mutating func confirmVote() { lastVote?.isCurrent = isExact }
  package mutating func restoreRole(of earlier: TrackedState) { lastRole = earlier.lastRole }
  package mutating func restoreVote(of earlier: TrackedState) { lastVote = earlier.lastVote }

  // A doubted value still lasts if each step that changes it is logged.
  package mutating func doubtTerm() { lastTerm?.isCurrent = false }
  package mutating func doubtRole() { lastRole?.isCurrent = false }
  package mutating func doubtVote() { lastVote?.isCurrent = false }
  package mutating func allowForUnloggedTerm() { lastTerm?.logged = [] }
  package mutating func allowForUnloggedVote() { lastVote?.logged = [] }
  package mutating func forget() { self = TrackedState(isExact: isExact) }

  package func known<Value>(_ value: Value) -> TrackedValue<Value> {
    TrackedValue(value: value, isCurrent: isExact, logged: logged)
  }
}
