import LoggedErrors
import TraceEvents

/// What servers report about their connections to each other, and what follows about a peer's process.
///
/// An operating system closes the connections of a process when it ends, and refuses new ones until it is started again. A timeout
/// does not distinguish a dead host from a partition or a pause.
struct PeerReports {
  typealias End = (earliest: Sighting?, latest: Sighting)

  /// A series of failures of one server to reach another.
  struct Report {
    var failure: Sign
    var first: Sighting
    var last: Sighting
    /// The time of the first line; a failure without a timestamp is no report.
    var begin: WallTime

    var reporter: ServerID { first.server }

    /// When a connection was probably last open, if its closing is logged as it happens.
    var lastMomentOpen: Sighting? {
      guard failure.symptom == .closed, failure.isPrompt else { return nil }
      return first.earlier(by: Thresholds.closing)
    }

    /// True if the time is nil.
    func begins(after time: WallTime?) -> Bool { !time.isAtOrAfter(begin) }
  }

  private let group: GroupRecord
  private let clock: CommonClock
  /// By the peer that they are about, in the order of their first lines.
  private var reports: [ServerID: [Report]] = [:]
  private let connections: [ServerID: [(reporter: ServerID, stamp: Stamp)]]

  init(_ group: GroupRecord, _ hosts: HostEvidence, _ clock: CommonClock) {
    self.group = group
    self.clock = clock
    connections = hosts.connections
    var departures: [ServerID: Departures] = [:]
    let own = group.servers.flatMap { record in
      record.linkFailures.map { (reporter: record.server, failure: $0) }
    }
    let subjects =
      group.symbols.isUnnamed(group.group) ? [] : hosts.hosts.union(group.participants).sorted()
    for (reporter, failure) in own + subjects.flatMap({ hosts.linkFailures[$0, default: []] })
    where reporter != failure.peer {
      let first = clock.sighting(failure.first, of: reporter)
      guard let peer = failure.peer, let begin = first.time else { continue }
      if failure.symptom == .closed {
        departures[reporter] = departures[reporter] ?? group.history(of: reporter).map(Departures.init)
        if departures[reporter]?.explain(.closed, during: failure.period) == true { continue }
      }
      reports[peer, default: []].append(
        Report(failure: failure, first: first, last: clock.sighting(failure.last, of: reporter), begin: begin)
      )
    }
    reports = reports.mapValues { $0.sorted(byTime: \.begin) }
  }

  /// The reports about a server that overlap a period of the common clock, whose ends are open if they are nil.
  func about(_ server: ServerID, from begin: WallTime?, until end: WallTime?) -> [Report] {
    guard let all = reports[server] else { return [] }
    let begun = all[..<all.partitioningIndex { end.isBefore($0.begin) }]
    guard let begin else { return Array(begun) }
    return begun.filter { $0.last.time.isAfter(begin) }
  }

  /// When peers saw a server's process end, between a line that shows it alive and a later time.
  ///
  /// - Returns: nil if they did not; `earliest` is nil if they only found it gone.
  func end(of server: ServerID, after alive: Sighting?, until limit: WallTime?) -> End? {
    let since = lastSign(of: server, besides: alive?.time, until: limit)
    let all = about(server, from: since, until: limit)
    let refusal = all.filter { isRefusal($0, among: all) }.map {
      $0.begins(after: since) ? $0.first : $0.last
    }
    .filter { $0.time.map(limit.isBefore) != true }.earliest
    let closings = all.filter { report in
      guard report.failure.symptom == .closed, report.begins(after: since) else { return false }
      return !(refusal?.time).isBefore(report.begin) && !isMutual(report)
    }
    guard let latest = closings.last else { return refusal.map { (nil, $0) } }
    let lastBurst = closings.filter { latest.begin - $0.begin <= Thresholds.reaction }
    let closing = lastBurst[0]
    // Something still listens if connections are closed again and again.
    if refusal == nil, lastBurst.count < closings.count || !closing.failure.isPrompt { return nil }
    return (closing.lastMomentOpen, closing.first)
  }

  /// The last moment at which a leader shows that it was still in contact with a follower that it then lost.
  func lastContact(of leader: ServerID, with follower: ServerID, from begin: WallTime?, until end: WallTime?)
    -> Sighting?
  {
    let since = lastSign(of: follower, besides: begin, until: end)
    let own = about(follower, from: since, until: end).filter {
      $0.reporter == leader && $0.begins(after: since)
    }
    if let report = own.last(where: { $0.failure.silence != nil }), let silence = report.failure.silence {
      return report.first.earlier(by: silence)
    }
    return own.first?.lastMomentOpen
  }

  /// The later of a known time and the last line before a limit that shows a message from a server or a connection to it.
  private func lastSign(of server: ServerID, besides known: WallTime?, until limit: WallTime?) -> WallTime? {
    guard reports[server] != nil else { return known }
    let messages = group.servers.compactMap { record in
      record.contacts.received[server].flatMap { clock.sighting($0.last, of: record.server).time }
    }
    // A new process may connect before it logs its start, so connections count only after the last one.
    let connected = (limit == nil ? connections[server, default: []] : []).compactMap {
      clock.sighting($0.stamp, of: $0.reporter).time
    }
    let contacts = (messages + connected).filter { !limit.isBefore($0) }
    return (known.asList + contacts).max()
  }

  /// Whether a connection was refused over a link that works; a live host refuses instead of timing out.
  private func isRefusal(_ refusal: Report, among all: [Report]) -> Bool {
    guard refusal.failure.symptom == .refused else { return false }
    return !all.contains { other in
      guard other.reporter == refusal.reporter, other.failure.symptom == .silent, other.failure.silence == nil
      else { return false }
      return other.last.time.isAfter(refusal.begin)
        && refusal.last.time.isAtOrAfter(other.begin - Thresholds.reaction)
    }
  }

  /// Whether the peer reported the same connection as lost, so that it was running.
  private func isMutual(_ report: Report) -> Bool {
    about(report.reporter, from: report.begin - Thresholds.closing, until: report.begin + Thresholds.closing)
      .contains { $0.reporter == report.failure.peer }
  }
}
