import TraceCore

/// One process of a server, with the lines that date it.
package struct ServerProcess {
  package var start: Sighting?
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

  /// Whether its start is shown, and comes after a line of its server.
  func starts(after line: Stamp) -> Bool {
    guard let start else { return false }
    return line.isBeforeInLog(start.stamp)
  }

  package var process: ClusterHistory.Process {
    let moment = ClusterHistory.Moment(earliest: serving, latest: ended)
    return ClusterHistory.Process(
      start: start?.stamp.position, end: manner.map { ClusterHistory.ProcessEnd(manner: $0, moment: moment) })
  }
}
