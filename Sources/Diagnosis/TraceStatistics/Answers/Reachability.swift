import TraceEvents
import TraceHistory

/// Reports which servers each server's messages reached.
///
/// The evidence is a line of the receiver, a vote decision or a reply. Its absence proves nothing if the receiver logs no
/// messages at all.
struct Reachability {
  /// With more servers than this, pairs of which no line shows a message are left out.
  private static let matrixMaximum = 32

  let group: GroupRecord

  var answer: StatisticsAnswer {
    let members = Set(group.members)
    let servers = group.participants.filter { group.history(of: $0) != nil || members.contains($0) }
    let showsMessages = group.servers.contains {
      !$0.contacts.received.isEmpty || !$0.contacts.sent.isEmpty
    }
    let isolations = group.servers.flatMap(isolations)
    let showsFlows = servers.count > 1 && showsMessages
    guard showsFlows || !selfRefusals().isEmpty || !isolations.isEmpty else {
      return .notObservable(.reachability, (showsMessages ? [] : [.messages]) + group.missingLogs)
    }
    let cells = destinations(among: servers).enumerated().flatMap { source, destinations in
      destinations.filter { $0 != source }.map { cell(servers[source], servers[$0]) }
    }
    return StatisticsAnswer(.reachability, selfRefusals(), isolations, cells, missing: group.missingLogs)
  }

  /// For each server, the indices of those to which its messages are reported, in ascending order.
  private func destinations(among servers: [ServerID]) -> [[Int]] {
    guard servers.count > Self.matrixMaximum else { return servers.map { _ in Array(servers.indices) } }
    let places = Dictionary(uniqueKeysWithValues: zip(servers, 0...))
    var destinations = [Set<Int>](repeating: [], count: servers.count)
    for history in group.servers {
      guard let own = places[history.server] else { continue }
      let contacts = history.contacts
      destinations[own].formUnion(
        (Array(contacts.sent.keys) + contacts.answered.keys).compactMap { places[$0] })
      for source in contacts.received.keys.compactMap({ places[$0] }) { destinations[source].insert(own) }
    }
    return destinations.map { $0.sorted() }
  }

  private func cell(_ source: ServerID, _ destination: ServerID) -> MessageFlow {
    let sent = group.history(of: source)?.contacts.sent[destination]
    let received =
      group.history(of: destination)?.contacts.received[source]
      ?? group.history(of: source)?.contacts.answered[destination]
    let wouldShowArrival = sent != nil && logsArrivals(destination)
    return MessageFlow(
      server: source, destination: destination, sent: sent?.count ?? 0,
      arrived: received?.count ?? (wouldShowArrival ? 0 : nil),
      lines: [received?.first, received?.last ?? sent?.last].compactMap { $0?.position }.uniqued)
  }

  /// Whether a server's log shows any message that it received.
  private func logsArrivals(_ server: ServerID) -> Bool {
    guard let record = group.history(of: server), !record.printsSomeMessages else { return false }
    return !record.contacts.received.isEmpty
  }

  /// The servers that received and rejected their own vote requests.
  private func selfRefusals() -> [SelfRejection] {
    group.servers.compactMap { history in
      let places = history.milestones.compactMap { milestone -> SourcePosition? in
        guard case .decided(let vote, let voter) = milestone.kind, vote.candidate == history.server,
          !vote.isGranted
        else { return nil }
        // A candidate with a different log is another server with the same name.
        let log = LogEnd(index: vote.lastLogIndex, term: vote.lastLogTerm)
        guard !log.isCertainlyOther(than: voter.lastLog) else { return nil }
        return milestone.stamp.position
      }
      guard !places.isEmpty else { return nil }
      return SelfRejection(server: history.server, count: places.count, lines: places.firstAndLast)
    }
  }

  /// The series of campaigns that no server answered, and during which the candidate heard from no server.
  private func isolations(of record: ServerRecord) -> [Isolation] {
    var runs: [[(campaign: Campaign, silent: [ServerID])]] = [[]]
    let signs = record.milestones.filter { $0.isSign(ofOthersThan: record.server) }.map(\.stamp.position)
    var passed = 0
    for campaign in group.campaigns(of: record.server) {
      let silent = silentVoters(of: campaign, record)
      if let last = runs.last?.last?.campaign {
        while passed < signs.count, signs[passed] <= last.begin.position { passed += 1 }
        let hasHeard = passed < signs.count && signs[passed] <= campaign.begin.position
        if silent.isEmpty || hasHeard || last.showsContact(before: campaign) { runs.append([]) }
      }
      if !silent.isEmpty { runs[runs.count - 1].append((campaign, silent)) }
    }
    return runs.filter { $0.count > 1 }.map { run in
      let first = run[0].campaign.begin
      let last = run[run.count - 1].campaign
      let end = last.end ?? last.begin
      return Isolation(
        server: record.server, attempts: run.count, asked: run.flatMap(\.silent).uniqued,
        duration: DurationBounds(exactly: first.duration(to: end), clock: record.server),
        lines: [first.position, end.position])
    }
  }

  /// The voters of a campaign that got no reply; empty if it got one.
  ///
  /// If the log shows no requests, these are the voters that it failed to reach, provided that the others are not a majority.
  private func silentVoters(of campaign: Campaign, _ record: ServerRecord) -> [ServerID] {
    guard campaign.answered.isEmpty else { return [] }
    guard campaign.asked.isEmpty else { return campaign.asked }
    if case .won = campaign.outcome { return [] }
    let failures = record.linkFailures.filter { $0.isLogged(inside: campaign) }
    let unreachable = failures.compactMap(\.peer).uniqued.sorted(by: group.isBefore)
    guard unreachable.count > 1 else { return [] }
    let voters = Set(group.voters + unreachable + [record.server]).count
    let reachesMajority = voters - unreachable.count >= Quorum.majority(of: voters)
    return reachesMajority ? [] : unreachable
  }
}

extension Campaign {
  /// Whether the candidate heard from a leader between this campaign and a later one: it became a follower, or its log changed.
  func showsContact(before later: Campaign) -> Bool {
    if case .gaveUp = outcome { return true }
    guard let log, let next = later.log else { return false }
    return log.isCertainlyOther(than: next)
  }
}

extension Sign {
  /// Whether its lines reach into a campaign in the same file; the lines that begin and end the campaign do not count.
  fileprivate func isLogged(inside campaign: Campaign) -> Bool {
    let begin = campaign.begin.position
    guard last.position.file == begin.file, last.position > begin else { return false }
    guard let end = campaign.end else { return true }
    return first.position < end.position
  }
}

extension Milestone {
  /// Whether the line shows that a message from another server arrived.
  fileprivate func isSign(ofOthersThan server: ServerID) -> Bool {
    switch kind {
    case .follows, .heard, .transferReceived: true
    case .answered(let voter, _, _): voter != server
    case .termRaised(let by, _): by != nil && by != server
    case .decided(let vote, _): vote.candidate != server
    case .start, .stop, .crash, .campaign, .role, .asked, .transferSent, .configuration: false
    }
  }
}
