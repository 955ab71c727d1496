import TraceCore

/// What servers report about their connections to each other, and what follows about a peer's process.
///
/// An operating system closes the connections of a process when it ends, and refuses new ones until it is started again. A timeout
/// does not distinguish a dead host from a partition or a pause.
struct PeerReports {
  /// A series of failures of one server to reach another.
  struct Report {
    var failure: Sign
    var first: Sighting
    var last: Sighting

    var reporter: ServerID { first.server }
  }

  private let group: GroupRecord
  private let clock: CommonClock
  /// By the peer that they are about, in the order of their first lines.
  private var reports: [ServerID: [Report]] = [:]
  private let connections: [ServerID: [(reporter: ServerID, stamp: Stamp)]]

  init(_ group: GroupRecord, _ hosts: HostEvidence, _ clock: CommonClock) {
    (self.group, self.clock, connections) = (group, clock, hosts.connections)
    var departures: [ServerID: Departures] = [:]
    let own = group.servers.flatMap { record in
      record.linkFailures.map { (reporter: record.server, failure: $0) }
    }
    let subjects =
      group.symbols.isUnnamed(group.group) ? [] : hosts.hosts.union(group.participants).sorted()
    for (reporter, failure) in own + subjects.flatMap({ hosts.linkFailures[$0] ?? [] })
    where failure.first.time.isKnown && reporter != failure.peer {
      guard let peer = failure.peer else { continue }
      if failure.symptom == .closed {
        departures[reporter] = departures[reporter] ?? group.history(of: reporter).map(Departures.init)
        if departures[reporter]?.explain(.closed, during: failure.period) == true { continue }
      }
      reports[peer, default: []].append(
        Report(
          failure: failure, first: clock.sighting(failure.first, of: reporter),
          last: clock.sighting(failure.last, of: reporter)))
    }
    reports = reports.mapValues { $0.sorted { $0.first.time ?? 0 < $1.first.time ?? 0 } }
  }

  /// The reports about a server that overlap a period of the common clock.
  func about(_ server: ServerID, from begin: Int64?, until end: Int64?) -> [Report] {
    guard let all = reports[server] else { return [] }
    let count = end.map { end in all.partitioningIndex { $0.first.time ?? 0 > end } } ?? all.count
    return all[..<count].filter { $0.last.time ?? 0 > begin ?? .min }
  }

  /// When peers saw a server's process end, between a line that shows it alive and a later time.
  ///
  /// - Returns: nil if they did not; `earliest` is nil if they only found it gone.
  func end(of server: ServerID, after alive: Sighting?, until limit: Int64?) -> (
    earliest: Sighting?, latest: Sighting
  )? {
    let since = max(alive?.time ?? .min, lastContact(with: server, until: limit) ?? .min)
    let all = about(server, from: since, until: limit)
    let refusal = all.filter { $0.failure.symptom == .refused && !isFromUnreliableLink($0, among: all) }.map {
      $0.first.time ?? 0 > since ? $0.first : $0.last
    }
    .filter { $0.time ?? 0 <= limit ?? .max }.earliest
    let closings = all.filter {
      $0.failure.symptom == .closed && $0.first.time ?? 0 > since
        && $0.first.time ?? 0 <= refusal?.time ?? .max && !isMutual($0)
    }
    let lastBurst = closings.filter {
      (closings.last?.first.time ?? 0) &- ($0.first.time ?? 0) <= Thresholds.reaction
    }
    guard let closing = lastBurst.first else { return refusal.map { (nil, $0) } }
    // Something still listens if connections are closed again and again.
    if refusal == nil, lastBurst.count < closings.count || !closing.failure.isPrompt { return nil }
    return (closing.failure.isPrompt ? closing.first.earlier(by: Thresholds.closing) : nil, closing.first)
  }

  /// The last moment at which a leader shows that it was still in contact with a follower that it then lost.
  func lastContact(of leader: ServerID, with follower: ServerID, from begin: Int64?, until end: Int64?)
    -> Sighting?
  {
    let since = max(begin ?? .min, lastContact(with: follower, until: end) ?? .min)
    let own = about(follower, from: since, until: end).filter {
      $0.reporter == leader && $0.first.time ?? 0 > since
    }
    if let report = own.last(where: { $0.failure.silence != nil }), let silence = report.failure.silence {
      return report.first.earlier(by: silence)
    }
    return own.first.flatMap {
      $0.failure.symptom == .closed && $0.failure.isPrompt ? $0.first.earlier(by: Thresholds.closing) : nil
    }
  }

  /// The time of the last line that shows a message from the server or a connection to it, if that is before a limit.
  private func lastContact(with server: ServerID, until limit: Int64?) -> Int64? {
    guard reports[server] != nil else { return nil }
    let messages = group.servers.compactMap { record in
      record.contacts.received[server].flatMap { clock.sighting($0.last, of: record.server).time }
    }
    // A new process may connect before it logs its start, so connections count only after the last one.
    let connected = (limit == nil ? connections[server] ?? [] : []).compactMap {
      clock.sighting($0.stamp, of: $0.reporter).time
    }
    return (messages + connected).filter { $0 <= limit ?? .max }.max()
  }

  /// Whether the reporter also had timeouts around a refusal; a live host refuses instead of timing out.
  private func isFromUnreliableLink(_ refusal: Report, among all: [Report]) -> Bool {
    all.contains { other in
      other.reporter == refusal.reporter && other.failure.symptom == .silent && other.failure.silence == nil
        && (other.last.time ?? 0) > (refusal.first.time ?? 0)
        && (other.first.time ?? 0) &- (refusal.last.time ?? 0) <= Thresholds.reaction
    }
  }

  /// Whether the peer reported the same connection as lost, so that it was running.
  private func isMutual(_ report: Report) -> Bool {
    let time = report.first.time ?? 0
    return about(report.reporter, from: time &- Thresholds.closing, until: time &+ Thresholds.closing)
      .contains {
        $0.reporter == report.failure.peer
      }
  }
}
