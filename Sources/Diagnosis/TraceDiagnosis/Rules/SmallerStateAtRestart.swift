import TraceCore

extension Rule {
  /// A server that restarts with less state than it had has lost its data.
  static let smallerStateAtRestart = Rule(name: "SmallerStateAtRestart") { seen, ledger in
    let losses = Dictionary(
      grouping: seen.history.restarts.filter { $0 is TermLoss || ($0 as? LogLoss)?.isSignificant == true }
    ) { $0.datingLines.first }
    let empty = ledger.reports.filter { $0.problem.effect == .empty }
    guard !losses.isEmpty || !empty.isEmpty else { return }
    let processes = seen.detailedProcesses
    for (i, (server, process, next)) in processes.enumerated() {
      guard let start = next?.start, !seen.mayBeTwoServers(server, process, next) else { continue }
      let (party, time) = (Party.server(server), seen.time(start))
      let following = i + 1 < processes.count ? processes[i + 1].next?.start.map(seen.time) : nil
      let loss = losses[start.stamp.position]?.first
      // A process may log its empty state before it logs its start.
      let since = process.ended?.server == server && process.manner != .killed ? process.ended?.time : nil
      let signs = empty.filter {
        $0.problem.reporter == party && $0.during.begin >= since ?? time - Thresholds.reaction
          && $0.during.begin < min(following ?? .distantFuture, next?.ended?.time ?? .distantFuture)
      }
      guard let record = seen.group.history(of: server) else { continue }
      let followed =
        record.segments.first { $0.leader != nil }.map { seen.time($0.begin, of: server) < time } == true
      // Some followers never name their leader, so an earlier election has to stand in.
      let elected = ledger.all(.elected).first { $0.during.begin < time }
      guard loss != nil || !signs.isEmpty && (followed || elected != nil && seen.evidence.hasAllLogs) else {
        continue
      }
      let election = loss != nil || followed ? [] : elected.asList
      let lost = ledger.conclude(
        Proposition(.lostState, [party]), during: Interval(at: time),
        from: signs.map(\.observed) + election
          + ledger.clocks(of: [party] + election.compactMap(\.subject), seen),
        lines: loss?.lines ?? [start.stamp.position], fact: loss)
      let rejoined = record.segments.lazy.filter { $0.leader != nil }.map { seen.time($0.begin, of: server) }
        .first { $0 > time }
      ledger.conclude(
        Proposition(.suffers, [party], others: [party], cause: .emptyDataDirectory),
        during: Interval(time, rejoined ?? seen.end), rejoined == nil ? .open : .ended, from: [lost])
    }
  }
}
