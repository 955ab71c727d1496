import TraceEvents
import TraceHistory

/// Reports how far each follower lags behind its leader, by its last acknowledgement, and which followers needed snapshots.
///
/// Raft §5.3 (matchIndex), §7.
struct ReplicationLag {
  /// This many snapshots for one server, at most `Thresholds.snapshotLoop` apart on average, are a loop.
  private static let loopMinimum = 3

  let group: GroupRecord
  /// The followers that the checker has found to stand still.
  let stalls: [any Fact]

  var answer: StatisticsAnswer {
    let findings = group.servers.flatMap { record in
      record.works.flatMap { $0.lags.sorted { group.isBefore($0.key, $1.key) } }.map { follower, lag in
        EntryLag(
          server: record.server, follower: group.symbols.canonical(follower), lag: lag, lines: lag.lines)
      }
    }
    let all = [any Fact](joining: stalls, snapshots, findings)
    guard !all.isEmpty else { return .notObservable(.replicationLag, [.answers]) }
    return StatisticsAnswer(.replicationLag, all, missing: findings.isEmpty ? [.answers] : [])
  }

  /// One series per receiver, from either its own lines or the senders', because both report the same snapshots.
  private var snapshots: [SnapshotSeries] {
    var most: [ServerID: SnapshotSeries] = [:]
    var sent: [ServerID: [Repetition]] = [:]
    for history in group.servers {
      for (name, (transfers, index)) in history.snapshots.flatMap({ $0.receivers.sorted { $0.key < $1.key } })
      {
        let receiver = group.symbols.canonical(name)
        if receiver != history.server { sent[receiver, default: []].append(transfers) }
        guard transfers.count > most[receiver]?.count ?? 0 else { continue }
        let isLoop =
          transfers.count >= Self.loopMinimum
          && (transfers.length ?? .unbounded) / (transfers.count - 1) <= Thresholds.snapshotLoop
        most[receiver] = SnapshotSeries(
          server: receiver, count: transfers.count, lastIndex: index,
          duration: transfers.count > 1 ? transfers.duration(clock: history.server) : nil,
          isLoop: isLoop, lines: transfers.lines)
      }
    }
    // Several leaders together may have sent more snapshots than any one log shows.
    for (receiver, transfers) in sent where most[receiver]?.isLoop == false {
      guard case let count = transfers.reduce(0, { $0 + $1.count }), count > most[receiver]?.count ?? 0 else {
        continue
      }
      most[receiver] = SnapshotSeries(server: receiver, count: count, lines: transfers.map(\.first.position))
    }
    return most.sorted { group.isBefore($0.key, $1.key) }.map(\.value)
  }
}
