/// A step of Raft that would have explained an event, had its requirement been met.
package struct NearMiss: Hashable, Sendable {
  /// The requirement that failed.
  package internal(set) var rule: Rule
  /// What the requirement asks for, where that is a value.
  package var expected: ReplayValue?
  /// What the trace shows instead.
  package var found: ReplayValue?
  /// The follower that the requirement's formula calls j, if it has one.
  package var follower: ServerID?
  /// Whether the line is only a warning, because it is not proven unsafe.
  private(set) var isDeviation: Bool
  /// Whether it is not proven harmless either.
  package private(set) var mayBeHarmful = false
  /// The dialect parameter that accepts the line if it is harmless.
  var dialectParameter: String?

  package init(
    of rule: Rule, expected: ReplayValue? = nil, found: ReplayValue? = nil, follower: ServerID? = nil
  ) {
    self.rule = rule
    self.expected = expected
    self.found = found
    self.follower = follower
    isDeviation = rule.harm == nil
    dialectParameter = rule.dialectParameter
  }

  /// A requirement that fails because no majority of these voters agrees.
  init(of rule: Rule, voters: [ServerID], agrees: (ServerID) -> Bool) {
    self.init(
      of: rule, expected: .count(Quorum.majority(of: voters.count)), found: .servers(voters.filter(agrees)))
  }

  /// Two servers that the failed requirement assumes to be different.
  var distinctServers: [ServerID] {
    guard case .server(let expected?)? = expected, case .server(let found?)? = found else { return [] }
    return [expected, found]
  }

  /// Marks the harmless form of a rule whose other forms can break safety.
  func harmless(if condition: Bool = true) -> NearMiss {
    assert(rule.harmlessness != nil, "the definition must say why \(rule.name) can be harmless")
    var miss = self
    miss.isDeviation = isDeviation || condition
    return miss
  }

  /// Marks a form that is neither proven unsafe nor proven harmless; a report then does not call it safe.
  func inDoubt() -> NearMiss {
    var miss = self
    miss.isDeviation = true
    miss.mayBeHarmful = true
    return miss
  }
}

/// A value in a requirement that failed, as data.
package enum ReplayValue: Hashable, Sendable {
  case term(Term)
  case index(LogIndex)
  case role(Role)
  /// nil is "none".
  case server(ServerID?)
  case servers([ServerID])
  case position(LogPosition)
  case count(Int)
  case configuration(ConfigurationID)
}
