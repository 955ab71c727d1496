package import LoggedErrors
package import TraceEvents

/// Tracks replication from a leader's lines: the time from append to commit, and the followers' lag.
package struct LeaderWork {

  private static let pendingMaximum = 4096

  package private(set) var latencies = Durations()
  @OutOfLine package private(set) var slowest:
    (duration: Duration, index: LogIndex, appended: Stamp, committed: Stamp)?
  package private(set) var lags: [ServerID: Lag] = [:]
  private var pending: [(index: LogIndex, stamp: Stamp)] = []
  private var newest = LogIndex.zero
  /// Whether the server logged an append, or a commit, while it led.
  package private(set) var showsAppends = false
  var showsCommits = false
  /// The latest server, follower or leader, that stored entries, and their last index.
  var lastStored: (server: ServerID, index: LogIndex)?
  /// For each server, the number of commits whose quorum it completed.
  package private(set) var quorumMakers: [ServerID: Repetition] = [:]
  /// The intervals between consecutive heartbeats to one follower, with no entries in between.
  package private(set) var heartbeatIntervals = Durations()
  @OutOfLine package private(set) var lastHeartbeat: Stamp?
  private var heartbeats: [ServerID: Stamp] = [:]

  /// Discards the pending entries when a leadership begins or ends.
  ///
  /// - Parameter end: the known end of the log, up to which earlier leaders appended.
  mutating func reset(after end: LogIndex = .zero) {
    pending.removeAll(keepingCapacity: true)
    newest = end
    lastStored = nil
    heartbeats = [:]
  }

  func isReset(after end: LogIndex) -> Bool {
    pending.isEmpty && newest == end && lastStored == nil && heartbeats.isEmpty
  }

  mutating func send(to follower: ServerID, isHeartbeat: Bool, _ stamp: Stamp) {
    if isHeartbeat, let interval = heartbeats[follower]?.duration(to: stamp) {
      heartbeatIntervals.add(interval)
      lastHeartbeat = stamp
    }
    heartbeats[follower] = isHeartbeat ? stamp : nil
  }

  /// - Parameter isSure: whether the line reports the append itself; a line that only sends entries may send old ones.
  mutating func append(through index: LogIndex, isSure: Bool, _ stamp: Stamp) {
    guard index > newest else { return }
    let isFirstShown = newest == .zero
    newest = index
    guard isSure || !isFirstShown else { return }
    showsAppends = true
    if pending.count < Self.pendingMaximum { pending.append((index, stamp)) }
  }

  mutating func commit(through index: LogIndex, _ stamp: Stamp) {
    if let lastStored, lastStored.index >= index, !lags.isEmpty {
      quorumMakers[lastStored.server, default: Repetition(stamp)].add(stamp)
    }
    let done = pending.prefix { $0.index <= index }
    for entry in done {
      guard let duration = entry.stamp.duration(to: stamp) else { continue }
      latencies.add(duration)
      if !(slowest?.duration).isAtLeast(duration) { slowest = (duration, entry.index, entry.stamp, stamp) }
    }
    pending.removeFirst(done.count)
  }

  mutating func acknowledge(by follower: ServerID, match: LogIndex, last: LogIndex?, _ stamp: Stamp) {
    lastStored = (follower, match)
    // What a leader has sent is in its log.
    guard last != nil || newest > .zero else { return }
    lags[follower, default: Lag(stamp)].note(match, behind: max(last ?? .zero, newest), stamp)
  }
}
