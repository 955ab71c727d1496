public import TraceCore

@available(*, deprecated, message: "Use PropertyKind, which also has the properties that are added later.")
public typealias PropertyName = EarlyPropertyName

/// The names of the properties of the first releases.
///
/// This list is closed, so that a switch over it stays exhaustive. A later property appears under the most similar name.
public enum EarlyPropertyName: String, CaseIterable, Hashable, Sendable {
  case electionSafety = "ElectionSafety"
  case oneVotePerTerm = "OneVotePerTerm"
  case voteDurable = "VoteDurable"
  case termMonotonic = "TermMonotonic"
  case voteUpToDate = "VoteUpToDate"
  case campaignWellFormed = "CampaignWellFormed"
  case logWellFormed = "LogWellFormed"
  case leaderAppendOnly = "LeaderAppendOnly"
  case logMatching = "LogMatching"
  case commitMonotonic = "CommitMonotonic"
  case commitCurrentTerm = "CommitCurrentTerm"
  case commitLeLast = "CommitLeLast"
  case committedNeverOverwritten = "CommittedNeverOverwritten"
  case leaderCompleteness = "LeaderCompleteness"
  case stateMachineSafety = "StateMachineSafety"
  case appliedLeCommit = "AppliedLeCommit"
  case applyInOrder = "ApplyInOrder"
  case stateHashAgrees = "StateHashAgrees"
  case prevLogConform = "PrevLogConform"
  case followerCommitBound = "FollowerCommitBound"
  case leaderHasQuorum = "LeaderHasQuorum"
  case commitQuorum = "CommitQuorum"
  case identityStable = "IdentityStable"
  case ackedSurvives = "AckedSurvives"
  case linearizability = "Linearizability"

  /// Whether it checks the responses to clients, which the model does not have.
  public var isAboutClients: Bool { PropertyKind(self).isAboutClients }
}

extension PropertyKind {
  /// The property with a name of the first releases.
  public init(_ name: EarlyPropertyName) {
    guard let kind = PropertyKind(name: name.rawValue) else {
      preconditionFailure("the catalogue lacks \(name.rawValue)")
    }
    self = kind
  }
}

extension Violation {
  @available(*, deprecated, message: "Use kind.")
  public var property: EarlyPropertyName {
    get { kind.releasedAs }
    set { kind = PropertyKind(newValue) }
  }

  @available(*, deprecated, message: "Pass a PropertyKind.")
  @_disfavoredOverload
  public init(
    property: EarlyPropertyName, group: GroupID, clash: Clash, witnesses: [Witness],
    firstUnexplained: SourcePosition? = nil
  ) {
    self.init(
      property: PropertyKind(property), group: group, clash: clash, witnesses: witnesses,
      firstUnexplained: firstUnexplained)
  }
}

extension PropertyResult {
  @available(*, deprecated, message: "Use kind.")
  public var name: EarlyPropertyName {
    get { kind.releasedAs }
    set { kind = PropertyKind(newValue) }
  }

  @available(*, deprecated, message: "Pass a PropertyKind.")
  public init(
    name: EarlyPropertyName, status: PropertyStatus, facts: Int, violationCount: Int, missing: [String]
  ) {
    self.init(
      kind: PropertyKind(name), status: status, facts: facts, violationCount: violationCount, missing: missing
    )
  }
}

extension PropertyDescription {
  @available(*, deprecated, message: "Use kind.")
  public var name: EarlyPropertyName {
    get { kind.releasedAs }
    set { kind = PropertyKind(newValue) }
  }

  /// Describes a property in other words, for `ReportContext.describe`.
  public init(name: EarlyPropertyName, sentence: String, reference: String, why: String, needs: [String]) {
    self.init(PropertyKind(name))
    self.sentence = sentence
    self.reference = reference
    self.why = why
    self.needs = needs
  }
}

extension CheckReport {
  @available(*, deprecated, message: "Pass PropertyKinds.")
  @_disfavoredOverload
  public func restricted(to names: [EarlyPropertyName]) -> CheckReport {
    restricted(to: PropertyKind.all.filter { names.contains($0.releasedAs) })
  }

  @available(*, deprecated, message: "Pass a PropertyKind.")
  @_disfavoredOverload
  public mutating func leaveOpen(_ name: EarlyPropertyName, forWantOf missing: String) {
    leaveOpen(PropertyKind(name), forWantOf: missing)
  }
}
