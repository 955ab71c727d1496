import TraceEvents

/// What a track knows about the start and the end of its server's processes.
struct ProcessMarks {
  /// The line at which the current process was asked to stop.
  @OutOfLine var stopRequest: Stamp?
  /// For each line that ends a process, the request to stop before it.
  private(set) var stopRequests: [SourcePosition: Stamp] = [:]
  /// Every request to stop, also one after which the log shows no end.
  var requests: [Stamp] = []
  /// The first segment of the current process and the number of milestones up to its start, if it logged that outside of its groups.
  var begin: (segment: Int, milestones: Int)?
  /// Whether the group has had no event since the process started, so that its start is no restart.
  var awaitsStart = false
  /// Whether the process logged its start before the group's first line.
  var precedesGroup = false
  /// The starts of the group within a process that kept running.
  var memberRestarts: Set<SourcePosition> = []
  /// For each line at which the server joined the group, its first election in the cluster that it had led alone.
  var ownClusters: [SourcePosition: SourcePosition] = [:]

  /// Whether the process was asked to stop shortly before a line; one that goes on for longer hangs, or is the next one.
  func isStopping(at stamp: Stamp) -> Bool {
    stopRequest.map { !$0.duration(to: stamp).isOver(Thresholds.shutdown) } ?? false
  }

  mutating func end(at stamp: Stamp) {
    if isStopping(at: stamp), stopRequests.count < ServerTrack.segmentMaximum {
      stopRequests[stamp.position] = stopRequest
    }
    stopRequest = nil
  }
}
