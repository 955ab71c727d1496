import TraceFormat

/// Collects who seems to have led which term, also where no line proves it.
///
/// The term of a leader's line without one is the last that the server showed, or campaigned for, in the same life. Lines may be missing
/// between, so nothing is refuted by that; but a person should know of it. A server that nothing joins with others may lead a cluster
/// of its own, as each node of RabbitMQ does until it joins.
struct LeadershipClaims {
  private struct Election: Hashable {
    var group: GroupID
    var term: Term
  }

  private var terms = SlotArray<Term?>(nil)
  /// Whether the server's lines of this group speak of others.
  private var hasMet = SlotArray<Bool>(false)
  /// Leaderships of the present life of a server that has met nobody yet.
  private var lonely = SlotArray<[(Election, PossibleRivals.Claim)]>([])
  private var claims: [Election: [PossibleRivals.Claim]] = [:]
  /// The last line that showed the server's term.
  private var termLines = SlotArray<SourcePosition?>(nil)
  /// Who says in one line that it leads, and which term.
  private var stated: [Election: Set<ServerID>] = [:]

  /// The first term is led by whoever founds a cluster: two such leaders are of two clusters.
  private static let firstContested = Term(2)
  /// More are not told one by one.
  private static let maximum = 100
  private static let leaderMaximum = 8

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    let slot = context.slot
    if event.isStart {
      terms[slot] = nil
      lonely[slot] = []
    }
    if let term = event.electionTerm ?? event.observation.currentTerm.value {
      terms[slot] = term
      termLines[slot] = event.position
    } else if event.beginsCampaign {
      terms[slot] = nil
    }
    if !hasMet[slot], event.tellsOfOthers(context.symbols) {
      hasMet[slot] = true
      for (election, claim) in lonely[slot] { note(claim, election) }
      lonely[slot] = []
    }
    guard event.isElection, let term = terms[slot] else { return }
    let election = Election(group: event.group, term: term)
    if termLines[slot] == event.position, !event.observation.currentTerm.isKnown {
      stated[election, default: []].insert(event.server)
    }
    guard term >= Self.firstContested else { return }
    let claim = PossibleRivals.Claim(leader: event.server, position: event.position)
    if hasMet[slot] {
      note(claim, election)
    } else if lonely[slot].count < Self.leaderMaximum {
      lonely[slot].append((election, claim))
    }
  }

  private mutating func note(_ claim: PossibleRivals.Claim, _ election: Election) {
    let known = claims[election] ?? []
    guard known.count < Self.leaderMaximum, !known.contains(where: { $0.leader == claim.leader }) else {
      return
    }
    claims[election, default: []].append(claim)
  }

  /// Decides the safety of elections where no event proves a leader, as a group's name may be used again.
  ///
  /// Two that say they lead one term may be of two groups then; but where no two do, it held in each of them.
  func completing(_ result: PropertyResult, _ symbols: TraceSymbols) -> PropertyResult {
    guard result.name == .electionSafety, result.status == .notObservable, !stated.isEmpty,
      result.missing == ElectionSafety.description.needs
    else { return result }
    let isContested = stated.values.contains { Set($0.map(symbols.canonical)).count > 1 }
    return PropertyResult(
      name: result.name, status: isContested ? .notObservable : .held, facts: isContested ? 0 : stated.count,
      violationCount: 0,
      missing: isContested ? [ServerNames.clusterNeed] : [])
  }

  /// Whether a server, by its canonical name, seems to be the only one that led a term.
  func hasLed(_ server: ServerID, _ term: Term, of group: GroupID, _ symbols: TraceSymbols) -> Bool {
    claims[Election(group: group, term: term)]?.allSatisfy { symbols.canonical($0.leader) == server } ?? false
  }

  /// The terms that several servers seem to have led, but for those of which a violation tells already.
  func rivals(untoldBy violations: [Violation], _ symbols: TraceSymbols) -> [PossibleRivals] {
    let told = Set(violations.compactMap(\.contestedElection).map { Election(group: $0, term: $1) })
    let contested = claims.filter { $1.count > 1 && !told.contains($0) }
    let rivals = contested.compactMap { election, claims -> PossibleRivals? in
      var seen: Set<ServerID> = []
      let leaders = claims.sorted { NaturalOrder.isBefore(symbols[$0.leader], symbols[$1.leader]) }
        .filter { !symbols.isDoubtful($0.leader) && seen.insert(symbols.canonical($0.leader)).inserted }
      guard leaders.count > 1 else { return nil }
      return PossibleRivals(group: election.group, term: election.term, claims: leaders)
    }
    return Array(
      rivals.sorted { a, b in
        let (first, second) = (symbols[a.group], symbols[b.group])
        return first == second ? a.term < b.term : NaturalOrder.isBefore(first, second)
      }.prefix(Self.maximum))
  }
}

extension TraceEvent {
  /// The term of the server's own election, where the event tells of it.
  fileprivate var electionTerm: Term? {
    switch kind {
    case .campaignStarted, .roleChanged(.candidate):
      // Who begins to campaign raises its term by one.
      observation.moment == .before
        ? observation.currentTerm.value.flatMap { $0.rawValue < .max ? Term($0.rawValue + 1) : nil } : nil
    case .messageSent(let message):
      if case .requestVoteRequest = message.body, message.source == server { message.term.value } else { nil }
    case .voteDecided(let vote):
      vote.candidate == server && vote.isGranted && !vote.isPreVote ? vote.term.value : nil
    default: nil
    }
  }

  /// Whether the server is in a new term from then on.
  fileprivate var beginsCampaign: Bool {
    switch kind {
    case .campaignStarted, .roleChanged(.candidate): true
    default: false
    }
  }

  /// Whether the event names another server of the group.
  fileprivate func tellsOfOthers(_ symbols: TraceSymbols) -> Bool {
    var isTold = false
    forEachOther { if $0 != server { isTold = true } }
    forEachConfiguration { id in
      let configuration = symbols[id]
      if configuration.voters.count + configuration.learners.count > 1 { isTold = true }
    }
    return isTold
  }
}

extension Violation {
  /// The group and the term of which two leaders are proven.
  fileprivate var contestedElection: (GroupID, Term)? {
    if case .twoLeaders(_, _, let term) = clash { (group, term) } else { nil }
  }
}
