package import LoggedErrors
import TraceEvents

/// One run of a server's process: how it began, whether it became ready, and how it ended.
///
/// A server is up only while its last attempt is ready and has not ended.
package struct Attempt {
  /// The line at which it started Raft.
  package var start: Sighting?
  /// The first line that shows it ready to serve, with a leader, or campaigning.
  package var ready: Sighting?
  /// Its last words, if it ended with an error.
  package var failure: Failure?
  /// Whether it failed before it had worked, so that it was no restart.
  package var isFailedStart = false
  /// The time from its first line to its failure, if it is a failed start and the lines show that.
  package var timeToFailure: Duration?
  /// Nil if nothing shows that it ended.
  package var manner: ClusterHistory.ProcessEnd.Manner?
  /// The last line at which the process is known to have served; for a shutdown, the request to stop.
  package var serving: Sighting?
  /// It had ended by this line.
  package var ended: Sighting?
  /// Whether only its peers show that it ended.
  package var isShownByPeers = false
  /// The line at which it stopped Raft after a failure, and kept running.
  package var raftStopped: Sighting?
  /// What systemd or the kernel logged about its end, unless its own lines show that.
  package var exit: ProcessExit?

  /// It no longer took part in its group by this line.
  var left: Sighting? { raftStopped ?? ended }

  /// The line of its start, or the panic of a process that failed before it could log one.
  var firstLine: Sighting? { manner == .fatalError ? start ?? ended : start }

  /// Whether the trace has an event for the crash itself, as the trace of a test does.
  package var isCrashLogged: Bool {
    guard manner == .killed, !isShownByPeers, let ended else { return false }
    return ended.stamp == serving?.stamp
  }

  /// Whether it ended without a last line of its own that says so.
  package var endedSilently: Bool { manner == .killed && !isCrashLogged }

  /// Whether its start is shown, and comes after a line of its server.
  func starts(after line: Stamp) -> Bool {
    guard let start else { return false }
    return line.isBeforeInLog(start.stamp)
  }

  package var process: ClusterHistory.Process {
    let moment = ClusterHistory.Moment(earliest: serving, latest: ended)
    var process = ClusterHistory.Process(
      start: start?.stamp.position, end: manner.map { ClusterHistory.ProcessEnd(manner: $0, moment: moment) })
    process.isFailedStart = isFailedStart
    return process
  }
}
