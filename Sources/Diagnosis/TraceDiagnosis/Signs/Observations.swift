import LoggedErrors
import TraceEvents
import TraceHistory

/// What the rules may read besides the ledger: the recorded history of a group, its errors, and what its logs cover.
///
/// It is a class, because every rule holds it, and copying its fields took longer than most rules.
final class Observations {
  let evidence: GroupEvidence
  var history: ClusterHistory
  /// The last leadership, unless a line shows its end.
  let incumbent: ClusterHistory.Leadership?
  let coverage: Coverage
  private(set) var errors: ProblemBuilder
  /// For the servers that report anything.
  private(set) var departures: [ServerID: Departures] = [:]
  /// False for a group whose servers log errors, but which is not the main group to which those are assigned.
  let seesErrors: Bool
  /// Whether the input has no log besides those of this cluster.
  let seesAllLogs: Bool
  private(set) var areVotersStated = false
  /// Zero for a trace of events.
  let lineCount: Int
  private(set) var hasFewLines = false
  /// Whether a later lifetime of the cluster has replaced this one.
  let isReplaced: Bool
  /// The ends of processes that systemd or the kernel logged, in order.
  private(set) var exits: [Party: [ProcessExit]] = [:]

  var group: GroupRecord { evidence.group }
  var end: WallTime { coverage.end }
  var hasTimestamps: Bool { coverage.lastTime != nil }
  /// Whether the rules see errors and timestamps, and no server has the complete trace of a test.
  var seesDatedLogs: Bool { seesErrors && hasTimestamps && !group.servers.contains(where: \.isComplete) }

  init(_ analysis: HistoryAnalysis, _ files: [FileErrors], allFiles: [FileID: FileErrors]) {
    seesErrors = !files.isEmpty || allFiles.isEmpty
    evidence = analysis.evidence
    history = analysis.history
    incumbent = analysis.incumbent
    isReplaced = evidence.group.lifetimes.isReplaced(evidence.group.group)
    let groups = files.flatMap(\.groups)
    let directory =
      files.isEmpty ? PeerDirectory(evidence.group.symbols) : PeerDirectory(evidence.group, files)
    coverage = Coverage(evidence, files, allFiles: allFiles, directory, isReplaced: isReplaced)
    errors = ProblemBuilder(groups, evidence, directory, coverage)
    seesAllLogs = files.count >= allFiles.count
    lineCount = files.reduce(0) { $0 + Int($1.last?.position.line ?? 0) }
    hasFewLines = areFewLines(files)
    for record in group.servers where !groups.isEmpty || !record.signs.isEmpty {
      departures[record.server] = Departures(record)
    }
    var sorted = errors
    sorted.dismiss(Noise(seen: self))
    errors = sorted
    for exit in files.flatMap(\.exits).sorted(by: { $0.latestTime < $1.latestTime }) where !isReplaced {
      let named = exit.server.map(group.symbols.canonical)
      let writers =
        if let named, coverage.logs[.server(named)] != nil { [named] } else {
          directory.writers(of: exit.position.file)
        }
      guard writers.count <= 1 else { continue }
      let turned = exit.relocated(LineNumbers(symbols: group.symbols).turned)
      exits[writers.first.map(Party.server) ?? .file(exit.position.file), default: []].append(turned)
    }
    areVotersStated = findWhetherVotersAreStated()
  }

  /// The time of a line on the common clock; the end of the logs if it has no timestamp.
  func time(_ line: SourcePosition?) -> WallTime { evidence.clock.time(of: line) ?? end }

  func time(_ sighting: Sighting) -> WallTime { sighting.time ?? end }

  func time(_ stamp: Stamp, of server: ServerID) -> WallTime {
    time(evidence.clock.sighting(stamp, of: server))
  }

  func moment(_ line: SourcePosition?) -> Interval { Interval(at: time(line)) }

  func record(of party: Party) -> ServerRecord? { party.server.flatMap(group.history) }

  func attempts(of party: Party) -> [Attempt] { party.server.flatMap { evidence.attempts[$0] } ?? [] }
  func startTimes(of party: Party) -> [WallTime] { attempts(of: party).compactMap(\.start?.time) }
  func endsInCampaign(_ party: Party) -> Bool { record(of: party)?.segments.last?.isCampaigning == true }

  /// The positions of the leaderships that get claims.
  var detailedLeaderships: Range<Int> { history.leaderships.indices.suffix(Thresholds.detail) }

  /// The places of a server's attempts that get claims.
  ///
  /// A disk does not record how a process ended, but a trace that declares durable lines may.
  func detailedPlaces(of server: ServerID) -> [Int] {
    let all = attempts(of: .server(server))
    let isFromDisk = group.history(of: server)?.isFromDisk == true
    return all.indices.suffix(Thresholds.detail).filter { !isFromDisk || all[$0].isCrashLogged }
  }

  /// The attempts that get claims, each with the next one of its server.
  var detailedAttempts: [(server: ServerID, process: Attempt, next: Attempt?)] {
    group.servers.flatMap { record in
      let all = attempts(of: .server(record.server))
      return detailedPlaces(of: record.server).map {
        (server: record.server, process: all[$0], next: all.dropFirst($0 + 1).first)
      }
    }
  }

  /// The server that held the latest leadership at a time, unless that had ended.
  func leader(at time: WallTime) -> ServerID? {
    let place = history.leaderships.partitioningIndex { self.time($0.start) > time } - 1
    guard place >= 0, !history.leaderships[place].hasCertainlyEnded(by: time) else { return nil }
    return history.leaderships[place].leader
  }

  /// The change that removed a server, if it is no longer a member.
  func certainRemoval(of server: ServerID) -> (change: ClusterHistory.MembershipChange, at: Sighting)? {
    // A host that rejoined under a new ID is ambiguous, and its later lines may be those of the new member.
    guard evidence.membership.isRemoved(server), !group.symbols.isDoubtful(server) else { return nil }
    return evidence.membership.changes.last { $0.change.server == server }
  }

  // MARK: - Observed claims

  /// Enters what the lines say without any rule.
  func enter(into ledger: inout Ledger) {
    for writer in coverage.writers {
      guard let log = coverage.logs[writer] else { continue }
      ledger.observe(
        Proposition(.logShows, [writer]), during: Interval(log.first.time, log.last.time),
        lines: [log.first.line, log.last.line])
    }
    enterElections(into: &ledger)
    enterRemovals(into: &ledger)
    for problem in errors.problems where !problem.isNoise {
      ledger.observe(
        Proposition(.reported, problem.culprit.asList, others: [problem.reporter], cause: problem.cause),
        during: problem.interval, problem.hasEnded ? .ended : .open, lines: problem.lines,
        fact: problem)
    }
    let omittedProcesses = evidence.attempts.values.reduce(0) { $0 + max($1.count - Thresholds.detail, 0) }
    ledger.omittedCount = omittedProcesses + history.leaderships.count - detailedLeaderships.count
  }

  private func enterElections(into ledger: inout Ledger) {
    for leadership in history.leaderships[detailedLeaderships] {
      ledger.observe(
        Proposition(.elected, [.server(leadership.leader)], term: leadership.term),
        during: moment(leadership.start),
        leadership.start == incumbent?.start ? .open : .ended, lines: [leadership.start])
    }
  }

  private func enterRemovals(into ledger: inout Ledger) {
    for server in group.participants {
      guard let (change, at) = certainRemoval(of: server) else { continue }
      ledger.observe(
        Proposition(.removed, [.server(server)]), during: Interval(time(at), end), .current,
        lines: change.lines,
        fact: change)
    }
  }
}

extension ClusterHistory.Leadership {
  /// Whether lines show that it was over at a time on the common clock.
  func hasCertainlyEnded(by time: WallTime) -> Bool { end?.moment.commonLatest ?? .distantFuture <= time }
}
