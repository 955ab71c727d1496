import TraceCore

/// All properties with their findings.
package struct PropertySet {
  private var electionSafety = Checked(ElectionSafetyProperty())
  private var oneVotePerTerm = Checked(OneVotePerTermProperty())
  private var voteDurable = Checked(VoteDurableProperty())
  private var termMonotonic = Checked(TermMonotonicProperty())
  private var voteUpToDate = Checked(VoteUpToDateProperty())
  private var campaignWellFormed = Checked(CampaignWellFormedProperty())
  private var logWellFormed = Checked(LogWellFormedProperty())
  private var leaderAppendOnly = Checked(LeaderAppendOnlyProperty())
  private var logMatching = Checked(LogMatchingProperty())
  private var commitMonotonic = Checked(CommitMonotonicProperty())
  private var commitCurrentTerm = Checked(CommitCurrentTermProperty())
  private var commitLeLast = Checked(CommitLeLastProperty())
  private var committedNeverOverwritten = Checked(CommittedNeverOverwrittenProperty())
  private var leaderCompleteness = Checked(LeaderCompletenessProperty())
  private var stateMachineSafety = Checked(StateMachineSafetyProperty())
  private var appliedLeCommit = Checked(AppliedLeCommitProperty())
  private var applyInOrder = Checked(ApplyInOrderProperty())
  private var stateHashAgrees = Checked(StateHashAgreesProperty())
  private var prevLogConform = Checked(PrevLogConformProperty())
  private var followerCommitBound = Checked(FollowerCommitBoundProperty())
  private var leaderHasQuorum = Checked(LeaderHasQuorumProperty())
  private var commitQuorum = Checked(CommitQuorumProperty())
  private var identityStable = Checked(IdentityStableProperty())
  private var ackedSurvives = Checked(AckedSurvivesProperty())
  private var linearizability = Checked(LinearizabilityProperty())

  /// The descriptions of the properties, in the order of `PropertyName`.
  package static let descriptions: [PropertyDescription] = PropertyName.allCases.map(description(of:))

  package static func description(of name: PropertyName) -> PropertyDescription {
    switch name {
    case .electionSafety: ElectionSafetyProperty.description
    case .oneVotePerTerm: OneVotePerTermProperty.description
    case .voteDurable: VoteDurableProperty.description
    case .termMonotonic: TermMonotonicProperty.description
    case .voteUpToDate: VoteUpToDateProperty.description
    case .campaignWellFormed: CampaignWellFormedProperty.description
    case .logWellFormed: LogWellFormedProperty.description
    case .leaderAppendOnly: LeaderAppendOnlyProperty.description
    case .logMatching: LogMatchingProperty.description
    case .commitMonotonic: CommitMonotonicProperty.description
    case .commitCurrentTerm: CommitCurrentTermProperty.description
    case .commitLeLast: CommitLeLastProperty.description
    case .committedNeverOverwritten: CommittedNeverOverwrittenProperty.description
    case .leaderCompleteness: LeaderCompletenessProperty.description
    case .stateMachineSafety: StateMachineSafetyProperty.description
    case .appliedLeCommit: AppliedLeCommitProperty.description
    case .applyInOrder: ApplyInOrderProperty.description
    case .stateHashAgrees: StateHashAgreesProperty.description
    case .prevLogConform: PrevLogConformProperty.description
    case .followerCommitBound: FollowerCommitBoundProperty.description
    case .leaderHasQuorum: LeaderHasQuorumProperty.description
    case .commitQuorum: CommitQuorumProperty.description
    case .identityStable: IdentityStableProperty.description
    case .ackedSurvives: AckedSurvivesProperty.description
    case .linearizability: LinearizabilityProperty.description
    }
  }

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    electionSafety.consider(event, context)
    oneVotePerTerm.consider(event, context)
    voteDurable.consider(event, context)
    termMonotonic.consider(event, context)
    voteUpToDate.consider(event, context)
    campaignWellFormed.consider(event, context)
    logWellFormed.consider(event, context)
    leaderAppendOnly.consider(event, context)
    logMatching.consider(event, context)
    commitMonotonic.consider(event, context)
    commitCurrentTerm.consider(event, context)
    commitLeLast.consider(event, context)
    committedNeverOverwritten.consider(event, context)
    leaderCompleteness.consider(event, context)
    stateMachineSafety.consider(event, context)
    appliedLeCommit.consider(event, context)
    applyInOrder.consider(event, context)
    stateHashAgrees.consider(event, context)
    prevLogConform.consider(event, context)
    followerCommitBound.consider(event, context)
    leaderHasQuorum.consider(event, context)
    commitQuorum.consider(event, context)
    identityStable.consider(event, context)
  }

  /// Passes a client's call or return to the properties about clients.
  mutating func considerClients(_ event: TraceEvent, _ context: EventContext, followsGap: Bool) {
    ackedSurvives.consider(event, context)
    linearizability.property.followsGap = followsGap
    linearizability.consider(event, context)
  }

  /// Whether a violation was found whose report prints the payloads of entries or states.
  var hasViolationWithPayloads: Bool {
    logMatching.isViolated || stateMachineSafety.isViolated || committedNeverOverwritten.isViolated
      || stateHashAgrees.isViolated
  }

  /// Ends every property; in the order of `PropertyName`.
  mutating func finish(_ names: ServerNames, adding messages: MessageProperties)
    -> [(PropertyDescription, Findings)]
  {
    PropertyName.allCases.map { name in
      var findings = finish(name, names)
      messages.add(to: &findings, of: name)
      return (Self.description(of: name), findings)
    }
  }

  private mutating func finish(_ name: PropertyName, _ names: ServerNames) -> Findings {
    switch name {
    case .electionSafety: electionSafety.finish(names)
    case .oneVotePerTerm: oneVotePerTerm.finish(names)
    case .voteDurable: voteDurable.finish(names)
    case .termMonotonic: termMonotonic.finish(names)
    case .voteUpToDate: voteUpToDate.finish(names)
    case .campaignWellFormed: campaignWellFormed.finish(names)
    case .logWellFormed: logWellFormed.finish(names)
    case .leaderAppendOnly: leaderAppendOnly.finish(names)
    case .logMatching: logMatching.finish(names)
    case .commitMonotonic: commitMonotonic.finish(names)
    case .commitCurrentTerm: commitCurrentTerm.finish(names)
    case .commitLeLast: commitLeLast.finish(names)
    case .committedNeverOverwritten: committedNeverOverwritten.finish(names)
    case .leaderCompleteness: leaderCompleteness.finish(names)
    case .stateMachineSafety: stateMachineSafety.finish(names)
    case .appliedLeCommit: appliedLeCommit.finish(names)
    case .applyInOrder: applyInOrder.finish(names)
    case .stateHashAgrees: stateHashAgrees.finish(names)
    case .prevLogConform: prevLogConform.finish(names)
    case .followerCommitBound: followerCommitBound.finish(names)
    case .leaderHasQuorum: leaderHasQuorum.finish(names)
    case .commitQuorum: commitQuorum.finish(names)
    case .identityStable: identityStable.finish(names)
    case .ackedSurvives: ackedSurvives.finish(names)
    case .linearizability: linearizability.finish(names)
    }
  }
}

/// A property and its findings.
private struct Checked<Property: FactProperty> {
  var property: Property
  private var findings = Findings(of: Property.name)

  init(_ property: Property) { self.property = property }

  var isViolated: Bool { findings.violationCount > 0 }

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    property.consider(event, context, &findings)
  }

  mutating func finish(_ names: ServerNames) -> Findings {
    property.finish(names, &findings)
    for violation in findings.violations { names.nameless.identify(voterOf: violation.clash, names.symbols) }
    findings.dropViolations { $0.clash.isVoid(names.symbols) }
    let clashCount = findings.violationCount
    findings.dropViolations(where: names.isAmbiguous)
    if findings.violationCount < clashCount {
      findings.retract(clashCount - findings.violationCount, forWantOf: ServerNames.clusterNeed)
    }
    // The lines may belong to one cluster after all, so the property cannot count as held.
    if findings.lacking.contains(ServerNames.clusterNeed), findings.violationCount == 0 {
      findings.retract(findings.facts, forWantOf: ServerNames.clusterNeed)
    }
    return findings
  }
}
