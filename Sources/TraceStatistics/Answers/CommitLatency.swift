import TraceCore

/// Tells how long an entry takes from the leader's log to its commit, by the leader's own clock.
struct CommitLatency {
  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    let findings = group.servers.compactMap { history -> Finding? in
      var all = Durations()
      for work in history.works { all.add(work.latencies) }
      guard all.count > 0,
        let slowest = history.works.compactMap(\.slowest).max(by: { $0.duration < $1.duration })
      else { return nil }
      return Finding(.commitLatency) {
        $0.server = history.server
        $0.count = all.count
        $0.index = slowest.index
        $0.duration = DurationBounds(
          lower: .known(all.quantile(0.5)), upper: .known(all.maximum), clock: history.server)
        $0.quantile99 = all.quantile(0.99)
        $0.evidence = [slowest.appended.position, slowest.committed.position]
      }
    }
    let stalls = group.servers.flatMap(stalls)
    guard !findings.isEmpty || !stalls.isEmpty else {
      var lacks: [Lack] = []
      if !group.showsCommits { lacks.append(.commits) }
      if lacks.isEmpty
        || !group.servers.contains(where: { $0.works.contains(where: \.showsAppends) })
      {
        lacks.insert(.appends, at: 0)
      }
      if !group.hasTimes { lacks.append(.times) }
      return .notObservable(.commitLatency, lacks)
    }
    return StatisticsAnswer(.commitLatency, stalls + findings + group.servers.flatMap(quorumMakers))
  }

  private func stalls(of history: ServerRecord) -> [Finding] {
    history.commitStalls.map { stall in
      Finding(.commitStalled) {
        ($0.server, $0.term) = (history.server, stall.term)
        $0.others = stall.followers.map(group.symbols.canonical).sorted(by: group.isBefore)
        ($0.earlierIndex, $0.index) = (stall.commit, stall.acknowledged)
        stall.persistence.describe(in: &$0, clock: history.server)
      }
    }
  }

  /// Whose answer, or the leader's own write, came last before each commit; the most frequent first.
  private func quorumMakers(of history: ServerRecord) -> [Finding] {
    history.works.flatMap { work in
      let total = work.quorumMakers.values.reduce(0) { $0 + $1.count }
      return work.quorumMakers.sorted {
        ($1.value.count, $0.value.first.position) < ($0.value.count, $1.value.first.position)
      }.map { maker, commits in
        Finding(.quorumMaker) {
          ($0.server, $0.others) = (history.server, [group.symbols.canonical(maker)])
          ($0.count, $0.total, $0.evidence) = (commits.count, total, [commits.first.position])
        }
      }
    }
  }
}
