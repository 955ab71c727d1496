/// Collects the apparent leaders of each term, including those that no line proves.
///
/// A leader's line without a term gets the last term that the incarnation showed or campaigned for. Lines may be missing in
/// between, so this yields only suspicions. A server that mentions no peer may lead a standalone cluster, as each RabbitMQ node
/// does until it joins.
struct LeadershipClaims {
  private struct Election: Hashable {
    var group: GroupID
    var term: Term
  }

  private var terms = SlotArray<Term?>(nil)
  /// Whether the server's lines in this group mention a peer.
  private var hasMet = SlotArray<Bool>(false)
  /// The leaderships of the current incarnation of a server that has not mentioned a peer yet.
  private var lonely = SlotArray<[(Election, PossibleRivals.Claim)]>([])
  private var claims: [Election: [PossibleRivals.Claim]] = [:]
  /// The rank of the last line that showed the server's term.
  private var termLines = SlotArray<UInt64>(.max)
  /// The servers that state both their election and its term in one line.
  private var stated: [Election: Set<ServerID>] = [:]

  /// The founder of a cluster leads term 1, so two leaders of that term belong to two clusters.
  private static let firstContested = Term(2)
  /// The most contested terms that are reported.
  private static let maximum = 100
  /// The most claims that are kept for one term, and in `lonely` for one server.
  private static let leaderMaximum = 8

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    let slot = context.slot
    if event.isStart {
      terms[slot] = nil
      lonely[slot] = []
    }
    if let term = event.electionTerm ?? event.observation.currentTerm.value {
      terms[slot] = term
      termLines[slot] = event.position.rank
    } else if event.beginsCampaign {
      terms[slot] = nil
    }
    if !hasMet[slot], event.namesOtherServer(context.symbols) {
      hasMet[slot] = true
      for (election, claim) in lonely[slot] { note(claim, election) }
      lonely[slot] = []
    }
    guard event.isElection, let term = terms[slot] else { return }
    let election = Election(group: event.group, term: term)
    if termLines[slot] == event.position.rank, !event.observation.currentTerm.isKnown {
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

  /// Decides ElectionSafety for logs whose elections prove no leader, because a group's name may be reused.
  ///
  /// Two claims to one term may then come from two groups. If no term has two claims, the property held in every group.
  func completing(_ result: PropertyResult, _ symbols: TraceSymbols) -> PropertyResult {
    guard result.kind == .electionSafety, result.status == .notObservable, !stated.isEmpty,
      result.missing == result.kind.text.needs
    else { return result }
    let isContested = stated.values.contains { Set($0.map(symbols.canonical)).count > 1 }
    return PropertyResult(
      kind: result.kind, status: isContested ? .notObservable : .held, facts: isContested ? 0 : stated.count,
      violationCount: 0,
      missing: isContested ? [Needs.oneCluster.evidence] : [])
  }

  /// Whether a server, by its canonical name, seems to be the only one that led a term.
  func hasLed(_ server: ServerID, _ term: Term, of group: GroupID, _ symbols: TraceSymbols) -> Bool {
    claims[Election(group: group, term: term)]?.allSatisfy { symbols.canonical($0.leader) == server } ?? false
  }

  /// The terms that several servers seem to have led, except those that a violation already reports.
  func rivals(unreportedBy violations: [Finding], _ symbols: TraceSymbols) -> [PossibleRivals] {
    let reported = Set(violations.compactMap(\.contestedElection).map { Election(group: $0, term: $1) })
    let contested = claims.filter { $1.count > 1 && !reported.contains($0) }
    let rivals = contested.compactMap { election, claims -> PossibleRivals? in
      var seen: Set<ServerID> = []
      let leaders = claims.sorted { NaturalOrder.isBefore(symbols[$0.leader], symbols[$1.leader]) }
        .filter { !symbols.isDoubtful($0.leader) && seen.insert(symbols.canonical($0.leader)).inserted }
      guard leaders.count > 1 else { return nil }
      return PossibleRivals(group: election.group, term: election.term, claims: leaders)
    }
    return Array(
      rivals.sorted { a, b in
        let first = symbols[a.group]
        let second = symbols[b.group]
        return first == second ? a.term < b.term : NaturalOrder.isBefore(first, second)
      }.prefix(Self.maximum))
  }
}

extension TraceEvent {
  /// The term of the server's own election, if the event shows it.
  fileprivate var electionTerm: Term? {
    switch kind {
    case .campaignStarted, .roleChanged(.candidate):
      // A candidate increments its term.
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
  fileprivate func namesOtherServer(_ symbols: TraceSymbols) -> Bool {
    var namesOther = false
    forEachOther { if $0 != server { namesOther = true } }
    forEachConfiguration { id in
      let configuration = symbols[id]
      if configuration.voters.count + configuration.learners.count > 1 { namesOther = true }
    }
    return namesOther
  }
}

extension Finding {
  /// The group and the term that have two proven leaders.
  fileprivate var contestedElection: (GroupID, Term)? {
    if case .twoLeaders(_, _, let term) = values { (group, term) } else { nil }
  }
}
