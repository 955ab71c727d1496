import LoggedErrors
package import TraceEvents

/// What is known about the processes of one server; a class, so that the parts of `AttemptAnalysis` share one copy.
///
/// A *start* is the line at which a process starts Raft. A *launch* is its very first line, which a failed start has too.
final class AttemptEvidence {
  let record: ServerRecord
  let lines: ProcessLines
  /// What systemd or the kernel logged, in order.
  let exits: [ProcessExit]
  let peers: PeerReports
  private let clock: CommonClock

  init(
    _ record: ServerRecord, exits: [ProcessExit], lines: ProcessLines, _ clock: CommonClock,
    _ peers: PeerReports
  ) {
    self.record = record
    self.exits = exits
    self.lines = lines
    self.clock = clock
    self.peers = peers
  }

  /// A line of the server, with its time on the common clock.
  func sighting(_ stamp: Stamp) -> Sighting { clock.sighting(stamp, of: record.server) }

  func isRequested(_ stop: Stamp) -> Bool { record.stopRequests[stop.position] != nil }

  func launch(after line: Stamp, before limit: Stamp) -> Stamp? {
    let launches = lines.launches
    guard let first = launches[launches.partitioningIndex { line.isBeforeInLog($0) }...].first else {
      return nil
    }
    return first.isBeforeInLog(limit) ? first : nil
  }

  /// The first line of the process that came after one, if it precedes a limit.
  func nextLaunch(after process: Attempt, before limit: Stamp) -> Stamp? {
    guard let firstLaunch = lines.launches.first else { return nil }
    if let start = process.start { return launch(after: start.stamp, before: limit) }
    // The lines of a failed start may name the server, which is then the first event of the log.
    guard let begin = record.first, !firstLaunch.isBeforeInLog(begin) else { return nil }
    return launch(after: begin, before: limit)
  }

  /// When peers lost the server, between one of its lines and its next start.
  func endSeenByPeers(after line: Sighting?, before next: Stamp?) -> PeerReports.End? {
    peers.end(of: record.server, after: line, until: next.flatMap { sighting($0).time })
  }

  /// What systemd or the kernel logged about the end of the process that wrote a line.
  func loggedExit(ofProcessAt line: Stamp, before next: Stamp?) -> ProcessExit? {
    guard let exit = exits[exits.partitioningIndex { line.isBeforeInLog($0.stamp) }...].first,
      let first = exit.firstLine
    else { return nil }
    let isOfLaterProcess = first.file == line.position.file && first.line > line.position.line
    guard !isOfLaterProcess, exit.stamp.precedes(nextStart: next) else { return nil }
    return exit
  }
}

extension ProcessExit {
  /// The process had ended by the time of this stamp.
  var stamp: Stamp { Stamp(position: position, time: .known(latestTime)) }
}

extension Stamp {
  /// Whether this line precedes another one of the same server: by its place in the same file, or else by its timestamp.
  package func isBeforeInLog(_ other: Stamp) -> Bool {
    position.file == other.position.file ? position < other.position : isBefore(other)
  }

  /// Whether this line precedes the start of its server's next process; true if there is none.
  func precedes(nextStart: Stamp?) -> Bool { nextStart.map(isBeforeInLog) ?? true }
}
