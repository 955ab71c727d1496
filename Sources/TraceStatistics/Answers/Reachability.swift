import TraceCore

/// Tells whom each server's messages reached.
///
/// A line of the receiver, a voter's decision and an answer are evidence; that none is shown is evidence of nothing where the
/// receiver's lines show no message of anybody.
struct Reachability {
  /// With more servers than this, pairs of which no line shows a message are left out.
  private static let matrixMaximum = 32

  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    let members = Set(group.members)
    let servers = group.participants.filter { group.place(of: $0) != nil || members.contains($0) }
    let showsMessages = group.servers.contains {
      !$0.contacts.received.isEmpty || !$0.contacts.sent.isEmpty
    }
    guard servers.count > 1 && showsMessages || !selfRefusals().isEmpty else {
      return .notObservable(.reachability, (showsMessages ? [] : [.messages]) + group.missingLogs)
    }
    let cells = destinations(among: servers).enumerated().flatMap { source, destinations in
      destinations.filter { $0 != source }.map { cell(servers[source], servers[$0]) }
    }
    return StatisticsAnswer(.reachability, selfRefusals() + isolations() + cells, missing: group.missingLogs)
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

  private func cell(_ source: ServerID, _ destination: ServerID) -> Finding {
    let sent = group.history(of: source)?.contacts.sent[destination]
    let received =
      group.history(of: destination)?.contacts.received[source]
      ?? group.history(of: source)?.contacts.answered[destination]
    let hears = group.history(of: destination).map { !$0.contacts.received.isEmpty } ?? false
    let kind: FindingKind = received != nil ? .reaches : sent != nil && hears ? .neverArrives : .reachUnknown
    return Finding(kind) {
      $0.server = source
      $0.others = [destination]
      $0.count = received?.count ?? 0
      $0.total = sent?.count ?? 0
      $0.evidence = [received?.first, received?.last ?? sent?.last].compactMap { $0?.position }.uniqued
    }
  }

  /// A server that is asked by itself as if it were another one.
  private func selfRefusals() -> [Finding] {
    group.servers.compactMap { history in
      let places = history.milestones.compactMap { milestone -> SourcePosition? in
        guard case .decided(let vote, let voter) = milestone.kind, vote.candidate == history.server,
          !vote.isGranted
        else { return nil }
        // Who has another log is another server, which has the same name.
        let log = LogEnd(index: vote.lastLogIndex, term: vote.lastLogTerm)
        guard !log.isCertainlyOther(than: voter.lastLog) else { return nil }
        return milestone.stamp.position
      }
      guard !places.isEmpty else { return nil }
      return Finding(.refusesItself) {
        $0.server = history.server
        $0.count = places.count
        $0.evidence = [places[0], places[places.count - 1]].uniqued
      }
    }
  }

  /// Stretches of campaigns of one server that nobody answered, and in which it heard of nobody.
  private func isolations() -> [Finding] {
    var result: [Finding] = []
    for history in group.servers {
      var run: [Campaign] = []
      let signs = history.milestones.filter { $0.isSign(ofOthersThan: history.server) }.map(\.stamp.position)
      var passed = 0
      for campaign in group.campaigns(of: history.server) {
        while passed < signs.count, let last = run.last, signs[passed] <= last.begin.position { passed += 1 }
        if let last = run.last, last.showsContact(before: campaign) { close(&run, &result) }
        if !run.isEmpty, passed < signs.count, signs[passed] <= campaign.begin.position {
          close(&run, &result)
        }
        if campaign.answered.isEmpty, !campaign.asked.isEmpty {
          run.append(campaign)
        } else {
          close(&run, &result)
        }
      }
      close(&run, &result)
    }
    return result
  }

  private func close(_ run: inout [Campaign], _ result: inout [Finding]) {
    if run.count >= 2, let first = run.first, let last = run.last {
      let duration = first.begin.duration(to: last.end ?? last.begin)
      result.append(
        Finding(.isolated) {
          $0.server = first.server
          $0.count = run.count
          $0.others = run.flatMap(\.asked).uniqued
          $0.duration = DurationBounds(lower: duration, upper: duration, clock: first.server)
          $0.evidence = [first.begin.position, last.end?.position ?? last.begin.position]
        })
    }
    run = []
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

extension Milestone {
  /// Whether the line shows that something of another server arrived.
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
