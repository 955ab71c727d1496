package import TraceDiagnosis
public import TraceEvents
package import TraceHistory

/// A named problem that is not a proven safety violation, with the facts that show it.
public struct ClusterWarning: Hashable, Sendable {
  public var kind: WarningKind
  public var group: GroupID
  /// Most important first; never empty.
  package var facts: [any Fact]
  /// The claims about the end of the logs that the warning states, those about the cluster first.
  package let claims: [Claim]
  /// Whether an operator gets no remedy, because it could destroy data while the cluster is split or has lost some.
  package internal(set) var isRepairWithheld = false
  /// The place of its first fact among the stalls of its group; nil unless that fact is a missing step.
  package var stallRank: Int?
  /// Whether that step is an election, so that the warnings which say why elections fail come first.
  package var isAfterElectionFaults = false

  package init(_ kind: WarningKind, group: GroupID, facts: [any Fact], claims: [Claim] = []) {
    self.kind = kind
    self.group = group
    self.facts = facts
    self.claims = claims
  }

  /// The servers that the facts are about, without repetitions.
  public var servers: [ServerID] { facts.compactMap { $0.subject }.uniqued }

  /// The lines of all facts, without repetitions.
  public var evidence: [SourcePosition] { facts.flatMap { $0.lines }.uniqued }

  /// The number of facts that a short report must not cut: a recovery is shown with what it lost.
  package var essentialFactCount: Int { facts.dropFirst().first is RecoveryLoss ? 2 : 1 }

  /// Whether it says only that the logs end in an election, which may be an ordinary one.
  package var isAboutOneElection: Bool {
    facts.allSatisfy { ($0 as? StatedClaim)?.claim.kind == .lacksLeader }
  }

  /// Whether a report lists this warning before another; missing steps keep the order in which they were due.
  package func precedes(_ other: ClusterWarning) -> Bool {
    guard listedKind == other.listedKind else { return listedKind < other.listedKind }
    return stepRank < other.stepRank
  }

  /// The kind whose place in a report it takes.
  private var listedKind: WarningKind {
    // A lag that only vote requests show comes after the disruption that they caused.
    if facts.first is LaggingCandidate { return .leaderCrashes }
    if isAfterElectionFaults { return .timeoutsNotRandomized }
    return stallRank == nil ? kind : .requestsUnanswered
  }

  private var stepRank: Int { stallRank.map { $0 + 1 } ?? 0 }

  public static func == (a: Self, b: Self) -> Bool {
    a.kind == b.kind && a.group == b.group && a.facts.elementsEqual(b.facts) { $0.isSame(as: $1) }
  }

  public func hash(into hasher: inout Hasher) {
    hasher.combine(kind)
    hasher.combine(group)
    hasher.combine(evidence)
  }
}
