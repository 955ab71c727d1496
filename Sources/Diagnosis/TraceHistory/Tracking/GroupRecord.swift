package import TraceEvents

/// Everything that is kept of one group after its trace has been read; the input of every answer.
///
/// Servers are related by terms and messages, never by timestamps or by the order of their files.
package struct GroupRecord {
  package let group: GroupID
  package let symbols: TraceSymbols
  /// The servers that have lines of their own, sorted by name.
  package var servers: [ServerRecord]
  package let leaderTerms: [LeaderTerm]
  /// The sightings of leaders that show no term.
  package let looseSightings: [LeaderSighting]
  /// The leaderships of a program that logs no terms.
  let termlessLeaders: [LeaderTerm]
  /// The shortest election timeout that a server logs.
  package let electionTimeout: Duration?
  /// The leaders of each term.
  package let leaders: [Term: [ServerID]]
  /// The period that the user asked about; diagnostics and storms outside of it are ignored.
  package let period: Period
  package let campaigns: [Campaign]
  /// The campaigns that only voters' lines show.
  package let heardCampaigns: [Campaign]
  package let attempts: [ElectionAttempts]
  package let offsets: ClockOffsets
  package let clocks: HostClocks
  /// Every server that a membership names.
  package let members: [ServerID]
  /// Every server that took part by a line, a membership, a message or a vote, by name.
  package let participants: [ServerID]
  /// The voters of the latest configuration, or else all participants.
  package let voters: [ServerID]
  /// The largest of the memberships that the servers show last; none of these is known to be older than another.
  package let latest: ConfigurationID?
  /// Members and participants without lines of their own.
  package let withoutLog: [ServerID]
  /// Whether the trace is a recording of a test, whose faults are deliberate.
  package var isRecordedTest = false
  /// What the tester has done, if a test has recorded the run.
  package var test = TestNotes()
  /// The required steps that the checker has found missing in an implementer's run.
  package var stalls: [(term: Term, fact: any Fact)] = []
  /// The servers whose logs do not name them, and were found by a guess.
  package var presumed: Set<ServerID> = []
  package var addressChanges: [AddressChange] = []
  /// Whether any source of the input is read by a guess.
  package var hasGuesses = false
  /// The lifetimes of all groups of the input.
  package var lifetimes = ClusterLifetimes()
  private let serverPlaces: [ServerID: Int]
  private let campaignsByServer: [ServerID: [Int]]
  /// The campaigns that are not pre-votes, by term.
  private let electionsByTerm: [Term?: [Int]]
  private let leaderTermsByLeader: [ServerID: [Int]]
  private let leaderTermsByRank: [LeaderTerm.Rank: [Int]]

  package init(
    group: GroupID, symbols: TraceSymbols, tracks: [ServerTrack], period: Period, clocks: HostClocks
  ) {
    self.clocks = clocks
    self.period = period
    self.group = group
    self.symbols = symbols
    let servers = Self.join(tracks, symbols)
    self.servers = servers
    let sightings = servers.map(\.leaderSightings)
    looseSightings = sightings.joined().filter { $0.term == nil }
    leaderTerms = LeaderTerms.all(sightings, by: servers, symbols)
    termlessLeaders = leaderTerms.isEmpty ? LeaderTerms.termless(sightings, by: servers, clocks) : []
    electionTimeout = servers.flatMap(\.signs).filter { $0.notice == .electionTimeout }.compactMap(
      \.longest
    ).min()
    leaders = Dictionary(grouping: leaderTerms, by: \.term).mapValues { $0.map(\.leader) }
    campaigns = Campaign.all(servers)
    heardCampaigns = Campaign.heardOf(servers, besides: campaigns)
    attempts = ElectionAttempts.all(servers, besides: campaigns + heardCampaigns)
    let campaigns = campaigns
    let leaderTerms = leaderTerms
    let elections = campaigns.indices.filter { !campaigns[$0].isPreVote }
    campaignsByServer = Dictionary(grouping: campaigns.indices) { campaigns[$0].server }
    electionsByTerm = Dictionary(grouping: elections) { campaigns[$0].term }
    leaderTermsByLeader = Dictionary(grouping: leaderTerms.indices) { leaderTerms[$0].leader }
    leaderTermsByRank = Dictionary(grouping: leaderTerms.indices) { leaderTerms[$0].rank }
    offsets = ClockOffsets(servers)
    let configurations = servers.flatMap(\.configurations)
    let members = Set(configurations.flatMap { symbols[$0].members }.map(symbols.canonical))
    self.members = Self.sorted(members, symbols)
    participants = Self.sorted(
      members.union(servers.map(\.server)).union(servers.flatMap(\.named.keys)), symbols)
    let serverPlaces = Dictionary(uniqueKeysWithValues: zip(servers.map(\.server), 0...))
    self.serverPlaces = serverPlaces
    withoutLog = participants.filter { serverPlaces[$0] == nil }
    latest = servers.compactMap(\.lastConfiguration).uniqued.max {
      Self.isSmaller(symbols[$0], symbols[$1], symbols)
    }
    voters =
      latest.map { Self.sorted(Set(symbols[$0].voters.map(symbols.canonical)), symbols) } ?? participants
  }

  package var missingLogs: [Lack] { withoutLog.map { .logOf($0) } }

  /// Whether some server is known only by the name of its file.
  package var hasNamelessLog: Bool { servers.contains { symbols.isNamedByFile($0.server) } }

  package func voters(of id: ConfigurationID) -> Set<ServerID> {
    Set(symbols[id].voters.map(symbols.canonical))
  }

  package var hasTimes: Bool {
    servers.contains {
      $0.times.contains { $0.withTime > 0 } || $0.signs.contains { $0.first.time.isKnown }
    }
  }

  /// The record of a server; nil if it has no lines of its own.
  package func history(of server: ServerID) -> ServerRecord? { serverPlaces[server].map { servers[$0] } }

  package func campaigns(of server: ServerID) -> [Campaign] {
    campaignsByServer[server, default: []].map { campaigns[$0] }
  }

  /// The servers' own campaigns, and then those that only voters' lines show; none is copied.
  package var allCampaigns: FlattenSequence<[[Campaign]]> { [campaigns, heardCampaigns].joined() }

  /// The campaigns for a term that are not pre-votes.
  package func elections(in term: Term) -> [Campaign] {
    electionsByTerm[term, default: []].map { campaigns[$0] }
  }

  /// The candidates of each term, without pre-votes.
  package func candidatesByTerm() -> [Term: [ServerID]] {
    let all = allCampaigns.lazy.compactMap { one in one.isPreVote ? nil : one.term.map { ($0, [one.server]) }
    }
    return Dictionary(all, uniquingKeysWith: +).mapValues(\.uniqued)
  }

  /// Whether the group had a term regression, after which term numbers are ambiguous.
  package var termsWentBack: Bool { (leaderTerms.last?.turn).isKnownAbove(0) }

  func leaderTerms(of leader: ServerID) -> some Collection<LeaderTerm> {
    leaderTermsByLeader[leader, default: []].lazy.map { [leaderTerms] in leaderTerms[$0] }
  }

  private func leaderTerms(at rank: LeaderTerm.Rank) -> [LeaderTerm] {
    leaderTermsByRank[rank, default: []].map { leaderTerms[$0] }
  }

  /// The index in `campaigns` of a server's election for a term.
  package func campaign(of server: ServerID, in term: Term) -> Int? {
    electionsByTerm[term]?.last { campaigns[$0].server == server }
  }

  /// The pre-vote round that led to a campaign, or else the campaign.
  func firstAttempt(of place: Int) -> Campaign {
    guard place > 0, case let round = campaigns[place - 1], round.server == campaigns[place].server,
      round.isPreVote,
      case .won = round.outcome
    else { return campaigns[place] }
    return round
  }

  package func hasLed(_ server: ServerID, _ term: Term) -> Bool { leaders[term]?.contains(server) == true }

  /// The other servers that led the same term.
  func rivals(of leaderTerm: LeaderTerm) -> [ServerID] {
    leaderTerms(at: leaderTerm.rank).map(\.leader).filter { $0 != leaderTerm.leader }
  }

  /// Merges each leader that is known only by its file name with the leader that others name for the same term.
  ///
  /// - Returns: whether any servers were merged.
  package func identifyLeaders() -> Bool {
    var isIdentified = false
    for leaderTerm in leaderTerms where symbols.isNamedByFile(leaderTerm.leader) {
      // An unnamed process may belong to a server whose other incarnations are named.
      let isGuess =
        symbols.isNamedByGuess(leaderTerm.leader)
        && leaderTerms(at: leaderTerm.rank).count { $0.witness == $0.leader } == 1
      let namesakes = rivals(of: leaderTerm).filter {
        (isGuess || history(of: $0) == nil) && !symbols.isNamedByFile($0)
      }
      guard let namesake = namesakes.sole else { continue }
      symbols.unite(leaderTerm.leader, namesake)
      isIdentified = true
    }
    for history in servers where symbols.isNamedByFile(history.server) {
      // A collector's name for the server is often the host in a name such as `rabbit@host`.
      let hosted = withoutLog.filter { symbols[$0].hasSuffix("@" + symbols.displayName(history.server)) }
      guard let leader = history.ownName ?? hosted.sole, self.history(of: leader) == nil else { continue }
      symbols.unite(history.server, leader)
      isIdentified = true
    }
    return isIdentified
  }

  /// Whether lines show a leader of an unknown term that may be a later one.
  package func mayHaveSuccessor(_ leaderTerm: LeaderTerm) -> Bool {
    guard leaderTerm.hasTerm else { return false }
    return servers.contains { history in
      history.segments.contains { segment in
        guard let leader = segment.leader, leader != leaderTerm.leader, !segment.leaderTermIsShown,
          segment.ledTerm == nil
        else { return false }
        // A follower may name the previous leader until it has heard from the new one.
        let elected = clocks.time(of: leaderTerm.begin, by: leaderTerm.witness)
        let named = clocks.time(of: segment.begin, by: history.server)
        let isOutdated = elected.map { named.isBefore($0 + Thresholds.usualTimeout) } == true
        if isOutdated, self.history(of: leader) != nil, leader != history.server { return false }
        return segment.term.map { $0 >= leaderTerm.term } ?? true
      }
    }
  }

  /// Whether any leader logs a commit.
  package var showsCommits: Bool { servers.contains { $0.works.contains(where: \.showsCommits) } }

  package var majority: Int { Quorum.majority(of: voters.count) }

  package func isBefore(_ a: ServerID, _ b: ServerID) -> Bool {
    NaturalOrder.isBefore(symbols.displayName(a), symbols.displayName(b))
  }

  private static func isSmaller(_ a: Configuration, _ b: Configuration, _ symbols: TraceSymbols) -> Bool {
    func names(_ configuration: Configuration) -> String {
      configuration.voters.map { symbols[$0] }.sorted().joined(separator: ",")
    }
    return a.voters.count != b.voters.count ? a.voters.count < b.voters.count : names(a) < names(b)
  }

  private static func sorted(_ servers: Set<ServerID>, _ symbols: TraceSymbols) -> [ServerID] {
    servers.sorted { a, b in
      let first = symbols.displayName(a)
      let second = symbols.displayName(b)
      return first == second ? symbols[a] < symbols[b] : NaturalOrder.isBefore(first, second)
    }
  }

  /// Joins each server's tracks into one record, ordered by first term if all have one, then by timestamp, then by file name.
  private static func join(_ tracks: [ServerTrack], _ symbols: TraceSymbols) -> [ServerRecord] {
    // A track is large, so only its index is grouped and sorted.
    let byServer = Dictionary(grouping: tracks.indices) { symbols.canonical(tracks[$0].server) }
    return sorted(Set(byServer.keys), symbols).map { server in
      let places = byServer[server, default: []]
      let showsTerms = places.allSatisfy { tracks[$0].firstTerm != nil }
      let own = places.sorted { a, b in
        let first = tracks[a].firstTerm ?? .zero
        let second = tracks[b].firstTerm ?? .zero
        if showsTerms, first != second { return first < second }
        if let x = tracks[a].first?.time.value, let y = tracks[b].first?.time.value, x != y { return x < y }
        return NaturalOrder.isBefore(symbols[tracks[a].file], symbols[tracks[b].file])
      }
      // If the server also has a log, its disk contents do not count as a separate incarnation.
      let isLogged = own.contains { !tracks[$0].isFromDisk }
      var record = ServerRecord(server)
      for i in own where !(isLogged && tracks[i].isFromDisk) { record.append(tracks[i], symbols) }
      for i in own where isLogged && tracks[i].isFromDisk { record.appendTotals(of: tracks[i]) }
      return record
    }
  }
}

extension ServerRecord {
  /// The server's own name: the leader that it names in a segment in which it reports something that only a leader does.
  ///
  /// Nil if its lines show neither roles nor configurations, because warnings alone would not show an election in between.
  fileprivate var ownName: ServerID? {
    guard milestones.contains(where: \.showsRole) || !memberships.isEmpty else { return nil }
    for spell in signs where spell.endsLeadership {
      let stretch = segments.last { $0.begin.isAbove(spell.first) }
      if let leader = stretch?.leader, leader != server { return leader }
    }
    return nil
  }

  /// The memberships that the server shows, in its order.
  package var configurations: [ConfigurationID] { memberships.compactMap(\.configuration) }
}

extension Configuration {
  /// All voters and learners, without duplicates.
  package var members: [ServerID] { Set(voters + outgoingVoters + learners).sorted() }
}
