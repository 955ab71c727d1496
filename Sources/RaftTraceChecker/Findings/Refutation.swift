/// An event that no step of Raft explains, with the failed requirements and the lines that led there.
public struct Refutation: Hashable, Sendable {
  public var group: GroupID
  public var server: ServerID
  public var position: SourcePosition
  /// The impossible statement that the line makes about its server.
  package var shown: Statement
  /// The closest matching actions, closest first, each with its failed requirement.
  package var nearMisses: [NearMiss]
  /// The lines on which the conclusion rests, in the order in which a person should read them; without the line itself.
  package var causes: [Witness]
  /// For a source that logs only some steps, the step that would explain the event if it had a line.
  package var missingStep: MissingStep?
  /// The one of the causes that is the message on which the server probably acted.
  package private(set) var trigger: Witness?
  /// What is wrong, if the record of terms has found the step.
  package var recordedFault: RuleFault?
  package var recordedTerm: Term?
  package var unlistedCount = 0

  package init(
    group: GroupID, server: ServerID, position: SourcePosition, shown: Statement, nearMisses: [NearMiss],
    causes: [Witness]
  ) {
    self.group = group
    self.server = server
    self.position = position
    self.shown = shown
    self.nearMisses = nearMisses
    self.causes = causes
  }

  /// The refuted line as a witness of its statement.
  package var witness: Witness { Witness(position: position, server: server, statement: shown) }

  mutating func add(trigger line: Witness?) {
    guard let line, line.position != position else { return }
    trigger = line
    causes.removeAll { $0.position == line.position }
    causes.append(line)
  }

  /// Refutes an event; causes on the event's own line are left out.
  init(of event: TraceEvent, _ shown: Statement, _ nearMisses: [NearMiss], causes: [Witness]) {
    self.init(
      group: event.group, server: event.server, position: event.position, shown: shown,
      nearMisses: nearMisses, causes: causes.filter { $0.position != event.position })
  }
}

extension Refutation: SampledFinding {
  package var sort: FindingSort {
    FindingSort(rules: nearMisses.map(\.rule.name), group: group, servers: [server] + distinctServers)
  }

  /// Two servers that the failed requirement assumes to be different.
  var distinctServers: [ServerID] {
    guard case .server(let expected?)? = nearMisses.first?.expected,
      case .server(let found?)? = nearMisses.first?.found
    else { return [] }
    return [expected, found]
  }
}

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
