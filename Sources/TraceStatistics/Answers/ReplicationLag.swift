import TraceCore

/// Tells how far each follower is behind its leader, by what it acknowledged last, and who needed snapshots.
///
/// Raft §5.3 (matchIndex), §7.
struct ReplicationLag {
  /// So many snapshots for one server, so near to each other on average in nanoseconds, are a loop.
  private static let loopMinimum = 3
  private static let loopInterval: Int64 = 600_000_000_000

  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    var findings: [Finding] = []
    for history in group.servers {
      for work in history.works {
        for (follower, lag) in work.lags.sorted(by: { group.isBefore($0.key, $1.key) }) {
          findings.append(
            Finding(.replicationLag) {
              $0.server = history.server
              $0.others = [group.symbols.canonical(follower)]
              $0.count = Int(clamping: lag.largest)
              $0.total = Int(clamping: lag.last)
              $0.evidence = [lag.largestAt.position, lag.lastAt.position].uniqued
            })
        }
      }
    }
    let all = stuckFollowers + snapshots + findings
    guard !all.isEmpty else { return .notObservable(.replicationLag, [.answers]) }
    return StatisticsAnswer(.replicationLag, all, missing: findings.isEmpty ? [.answers] : [])
  }

  /// The followers that kept rejecting entries, by their own lines if those show messages, otherwise by their leaders' lines.
  private var stuckFollowers: [Finding] {
    group.servers.flatMap { history in
      history.rejectionRuns.compactMap { run -> Finding? in
        let follower = group.symbols.canonical(run.follower)
        let showsOwn = group.history(of: follower)?.contacts.sent[group.symbols.canonical(run.leader)] != nil
        guard follower == history.server || !showsOwn else { return nil }
        return Finding(.followerStuck) {
          ($0.server, $0.others, $0.term) = (follower, [group.symbols.canonical(run.leader)], run.term)
          ($0.index, $0.earlierIndex) = (run.previous, run.lastIndex)
          run.rejections.describe(in: &$0, clock: history.server)
        }
      }
    }
  }

  /// One finding a receiver, by its own lines or by those of all senders: both tell of the same ones.
  private var snapshots: [Finding] {
    var most: [ServerID: Finding] = [:]
    var sent: [ServerID: [Contact]] = [:]
    for history in group.servers {
      for (name, (transfers, index)) in history.snapshots.flatMap({ $0.receivers.sorted { $0.key < $1.key } })
      {
        let receiver = group.symbols.canonical(name)
        if receiver != history.server { sent[receiver, default: []].append(transfers) }
        guard transfers.count > most[receiver]?.count ?? 0 else { continue }
        let time = transfers.first.duration(to: transfers.last)
        let isLoop =
          transfers.count >= Self.loopMinimum
          && (time.value ?? .max) / Int64(transfers.count - 1) <= Self.loopInterval
        most[receiver] = Finding(isLoop ? .snapshotLoop : .snapshotsSent) {
          ($0.server, $0.count, $0.index) = (receiver, transfers.count, index)
          if transfers.count > 1 {
            $0.duration = DurationBounds(lower: time, upper: time, clock: history.server)
          }
          $0.evidence = [transfers.first.position, transfers.last.position].uniqued
        }
      }
    }
    for (receiver, transfers) in sent where most[receiver]?.kind == .snapshotsSent {
      guard case let count = transfers.reduce(0, { $0 + $1.count }), count > most[receiver]?.count ?? 0 else {
        continue
      }
      most[receiver] = Finding(.snapshotsSent) {
        ($0.server, $0.count, $0.evidence) = (receiver, count, transfers.map(\.first.position))
      }
    }
    return most.sorted { group.isBefore($0.key, $1.key) }.map(\.value)
  }
}
