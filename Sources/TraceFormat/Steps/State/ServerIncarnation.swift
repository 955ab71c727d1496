/// The term, role and commit index that a server's lines have shown since its last start.
///
/// If lines are missing, the server may have advanced since, but never gone back.
package struct ServerIncarnation {
  /// 0 for the incarnation whose start is not shown; each start increments it.
  package private(set) var incarnation: UInt32
  @Indirect package private(set) var start: Cited<Recovered>?
  /// Whether a line shows its end, so that later lines belong to another incarnation.
  package private(set) var hasEnded = false
  /// The latest term, with the first line that showed it.
  package private(set) var shownTerm: Cited<Term>?
  /// Whether that term is 0 and may only mean that the server has not read its disk yet.
  package private(set) var isTermProvisional = false
  package private(set) var role: Role?
  /// The last role that the server is known to have assumed.
  ///
  /// Being *seen* as a follower does not count, because the server may be about to become a candidate in that term.
  package private(set) var assumedRole: Cited<(role: Role, term: Term)>?
  /// The shortest log that the server has shown in its latest campaign.
  @Indirect package private(set) var campaign: Cited<CandidateLog>?
  /// Nil unless the server has led the latest term that it showed.
  package private(set) var office: Office?
  package private(set) var commitIndex: Cited<LogIndex>?
  /// The highest commit index, if it has fallen since and not passed it again.
  private var abandonedCommit: Indirect<Cited<LogIndex>>?
  /// The term in which the server is a candidate, until a line suggests another.
  private var candidacy: Cited<Term>?
  /// Whether the latest line has raised the term by one, and shown nothing else.
  private var hasAssignedTerm = false

  package init(incarnation: UInt32 = 0) { self.incarnation = incarnation }

  package var highestCommit: Cited<LogIndex>? { abandonedCommit?.wrappedValue ?? commitIndex }

  package var term: Term? { shownTerm?.value }

  /// The line that shows the term, which at a start is part of the recovered state.
  package var termWitness: Witness? {
    guard let shownTerm else { return nil }
    guard let start, start.position == shownTerm.position, start.value.term.isKnown else {
      return shownTerm.witness(.inTerm(shownTerm.value))
    }
    return start.witness(.started(start.value))
  }

  /// The campaign that an election without a term has won, provided that no line is missing.
  func candidacy(wonBy event: TraceEvent) -> Cited<Term>? {
    event.isElection && !event.observation.currentTerm.isKnown ? candidacy : nil
  }

  /// - Parameter wonTerm: the term of an election whose line shows none.
  mutating func advance(past event: TraceEvent, wonTerm: Term?, _ dialect: SourceDialect) {
    followProcess(event)
    let assignsTerm = event.assigns(term?.next)
    let wasCandidate = role == .candidate || candidacy != nil
    followTerm(event)
    followRole(event)
    followCampaign(event)
    // A campaign may have one line for its term and another for its role, in either order.
    let assignsRole =
      hasAssignedTerm && event.newRole == .candidate && !event.observation.currentTerm.isKnown
    if assignsRole || assignsTerm && wasCandidate { candidacy = shownTerm }
    hasAssignedTerm = assignsTerm
    followOffice(event, wonTerm: wonTerm, dialect)
    guard let commit = event.shownCommit, commit != commitIndex?.value else { return }
    abandonedCommit = highestCommit.flatMap { commit > $0.value ? nil : Indirect(wrappedValue: $0) }
    commitIndex = Cited(commit, by: event)
  }

  private mutating func followProcess(_ event: TraceEvent) {
    switch event.name {
    case .start:
      self = ServerIncarnation(incarnation: incarnation + 1)
      start = Cited(Recovered(event.observation), by: event)
    case .stop, .crash: hasEnded = true
    default: break
    }
  }

  private mutating func followTerm(_ event: TraceEvent) {
    guard let shown = event.observation.currentTerm.value, shown != term || isTermProvisional else { return }
    if let term, shown > term { role = nil }
    isTermProvisional = term == nil && shown == .zero && !event.isStart
    shownTerm = Cited(shown, by: event)
  }

  private mutating func followRole(_ event: TraceEvent) {
    let isChange = event.name == .roleChanged
    let showsOldRole = isChange && event.observation.moment == .before
    role = showsOldRole ? nil : event.shownRole ?? role
    guard let shown = event.shownRole, shown == .candidate || isChange && !showsOldRole,
      let term = event.observation.currentTerm.value
    else { return }
    let isNew = assumedRole.map { $0.value != (shown, term) } ?? true
    if isNew { assumedRole = Cited((shown, term), by: event) }
  }

  private mutating func followCampaign(_ event: TraceEvent) {
    if let term = candidacy?.value,
      role.isKnownToDiffer(from: .candidate) || event.mayLeave(term) && !event.isBareOwnVote
    {
      candidacy = nil
    }
    if candidacy == nil, event.shownRole == .candidate {
      candidacy = event.termAfter.map { Cited($0, by: event) }
    }
    guard let log = event.candidateLog, log.candidate == event.server, let last = log.end.index.value else {
      return
    }
    let known = campaign?.value.term == log.term ? campaign?.value.end.index.value : nil
    if known.map({ last < $0 }) ?? true { campaign = Cited(log, by: event) }
  }

  private mutating func followOffice(_ event: TraceEvent, wonTerm: Term?, _ dialect: SourceDialect) {
    if let term = event.observation.currentTerm.value ?? wonTerm, term != office?.term {
      if event.shownRole == .leader {
        office = Office(term, shownBy: event)
      } else if let led = office?.term, term > led {
        office = nil
      }
    }
    if event.newRole == .follower, dialect.divergences.contains(.rollsBackAtStepDown) {
      office = nil
    }
    office?.follow(event, wonTerm: wonTerm)
  }
}

extension TraceEvent {
  /// Whether the line shows this term, and nothing else.
  fileprivate func assigns(_ term: Term?) -> Bool {
    guard case .observed = kind, let term else { return false }
    var bare = Observation()
    bare.currentTerm = .known(term)
    return observation == bare
  }

  fileprivate var isBareOwnVote: Bool {
    guard case .voteDecided(let vote) = kind else { return false }
    return vote.candidate == server && !vote.term.isKnown && !observation.currentTerm.isKnown
  }
}
