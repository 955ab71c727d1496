import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// One ID in two logs, at two addresses or at one time, is probably two servers.
  static let oneIDTwoLogs = DiagnosisRule(name: "OneIDTwoLogs") { seen, ledger in
    for (server, process, next) in seen.detailedAttempts where seen.mayBeTwoServers(server, process, next) {
      guard let start = next?.start else { continue }
      let party = Party.server(server)
      let time = seen.time(start)
      let lines = [start.stamp.position] + process.lastSightingAlive.map(\.stamp.position).asList
      ledger.conclude(
        Proposition(party, suffers: .duplicateIdentity), during: Interval(time, seen.end),
        .open, from: ledger.log(of: party), assuming: .firstStillRuns,
        lines: lines,
        fact: ServerNote(party: party, kind: .startedInSecondLog, lines: lines))
    }
  }
}

extension Observations {
  /// Whether two successive processes of a server may be those of two servers that share its ID.
  func mayBeTwoServers(_ server: ServerID, _ process: Attempt, _ next: Attempt?) -> Bool {
    guard process.endedSilently, !process.isShownByPeers, let later = next?.start,
      process.ended?.stamp == later.stamp,
      let earlier = process.lastSightingAlive, earlier.server == server,
      case let file = earlier.stamp.position.file, file != later.stamp.position.file
    else { return false }
    let isLoggedLater = later.stamp.position.time.map(coverage.fileEnds[file].isAfter) == true
    let continues = process.start?.stamp.position.file == file && isLoggedLater
    guard continues || hasSeveralAddresses(server) else { return false }
    let between = Interval(time(earlier) + Thresholds.startup, time(later))
    return !errors.problems.contains { $0.misses(.server(server)) && $0.interval.overlaps(between) }
  }

  /// The first lines of the processes that may be those of a second server with the ID of another.
  var startsOfDuplicates: [(server: ServerID, line: SourcePosition)] {
    detailedAttempts.filter(mayBeTwoServers).compactMap { server, _, next in
      next?.start.map { (server, $0.stamp.position) }
    }
  }

  /// Whether a server has more logs than the ends of its processes account for, so that they may be those of two servers.
  func hasSurplusLog(_ party: Party) -> Bool {
    guard let record = record(of: party), !record.isFromDisk else { return false }
    let processes = attempts(of: party)
    // Files that do not overlap are read as one log.
    let files =
      record.files + processes.compactMap(\.start).map { group.symbols.inOwnFile($0.stamp.position).file }
    let logs = Set(files.map { RotatedName(group.symbols.path(of: $0)).log })
    // Peers also lose their connections when a second server takes the ID, but they are not refused.
    let refusals = errors.problems.filter { $0.culprit == party && $0.effect == .refused }
    let ends = processes.dropLast().count { process in
      let ready = process.start.map { time($0) + Thresholds.startup } ?? .distantPast
      return !process.endedSilently
        || refusals.contains { $0.interval.end > ready }
    }
    return logs.count > ends + 1
  }

  private func hasSeveralAddresses(_ server: ServerID) -> Bool {
    Set(group.symbols.everyName(of: server).map(PeerDirectory.host).filter(PeerDirectory.isIP)).count > 1
  }
}
