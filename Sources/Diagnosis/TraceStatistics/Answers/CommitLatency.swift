import LoggedErrors
import TraceEvents
import TraceHistory

/// Reports the time from append to commit, by the leader's own clock.
struct CommitLatency {
  let group: GroupRecord
  /// The commits that the checker has found to stand still.
  let stalls: [any Fact]

  var answer: StatisticsAnswer {
    let findings = group.servers.compactMap { history -> CommitTimes? in
      var all = Durations()
      for work in history.works { all.add(work.latencies) }
      guard all.count > 0,
        let slowest = history.works.compactMap(\.slowest).max(by: { $0.duration < $1.duration })
      else { return nil }
      return CommitTimes(
        server: history.server, count: all.count, median: all.quantile(0.5), quantile99: all.quantile(0.99),
        maximum: all.maximum, slowestIndex: slowest.index,
        lines: [slowest.appended.position, slowest.committed.position])
    }
    guard !findings.isEmpty || !stalls.isEmpty else {
      let showsAppends = group.servers.contains { $0.works.contains(where: \.showsAppends) }
      var lacks: [Lack] = group.showsCommits ? [.appends] : showsAppends ? [.commits] : [.appends, .commits]
      if !group.hasTimes { lacks.append(.times) }
      return .notObservable(.commitLatency, lacks)
    }
    return StatisticsAnswer(.commitLatency, stalls, findings, group.servers.flatMap(quorumMakers))
  }

  /// The servers whose acknowledgement or local write completed the quorum for a commit, most frequent first.
  private func quorumMakers(of history: ServerRecord) -> [QuorumCompletion] {
    history.works.flatMap { work in
      let total = work.quorumMakers.values.reduce(0) { $0 + $1.count }
      return work.quorumMakers.sorted {
        ($1.value.count, $0.value.first.position) < ($0.value.count, $1.value.first.position)
      }.map { maker, commits in
        QuorumCompletion(
          server: history.server, completer: group.symbols.canonical(maker), count: commits.count,
          total: total,
          lines: [commits.first.position])
      }
    }
  }
}
