import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that restarts with less state than it had has lost its data.
  static let smallerStateAtRestart = DiagnosisRule(name: "SmallerStateAtRestart") { seen, ledger in
    let losses = Dictionary(
      grouping: seen.history.restarts.filter { $0 is TermLoss || ($0 as? LogLoss)?.isSignificant == true }
    ) { $0.datingLines.first }
    let empty = ledger.reports.filter { $0.problem.effect == .empty }
    guard !losses.isEmpty || !empty.isEmpty else { return }
    let processes = seen.detailedAttempts
    for (i, (server, process, next)) in processes.enumerated() {
      guard let start = next?.start, !seen.mayBeTwoServers(server, process, next) else { continue }
      let party = Party.server(server)
      let time = seen.time(start)
      let following = i + 1 < processes.count ? processes[i + 1].next?.start.map(seen.time) : nil
      let loss = losses[start.stamp.position]?.first
      let since = process.loggedEnd(of: server) ?? time - Thresholds.reaction
      let until = [following, next?.ended?.time].compactMap { $0 }.reduce(.distantFuture, min)
      // A process may log its empty state before it logs its start.
      let signs = empty.filter {
        $0.problem.reporter == party && $0.during.begin >= since && $0.during.begin < until
      }
      guard let record = seen.group.history(of: server) else { continue }
      let timesLed = record.segments.lazy.filter { $0.leader != nil }.map { seen.time($0.begin, of: server) }
      var election: [Claim] = []
      if loss == nil {
        guard !signs.isEmpty else { continue }
        if !timesLed.first.isBefore(time) {
          // Some followers never name their leader, so an earlier election has to stand in.
          guard seen.evidence.hasAllLogs,
            let elected = ledger.all(.elected).first(where: { $0.during.begin < time })
          else { continue }
          election = [elected]
        }
      }
      let lost = ledger.conclude(
        Proposition(.lostState, [party]), during: Interval(at: time),
        from: signs.map(\.observed) + election
          + ledger.clocks(of: [party] + election.compactMap(\.subject), seen),
        lines: loss?.lines ?? [start.stamp.position], fact: loss)
      let rejoined = timesLed.first { $0 > time }
      ledger.conclude(
        Proposition(party, suffers: .emptyDataDirectory), during: Interval(time, rejoined ?? seen.end),
        rejoined == nil ? .open : .ended, from: [lost])
    }
  }
}

extension Attempt {
  /// When its server logged its end; nil if it was killed.
  fileprivate func loggedEnd(of server: ServerID) -> WallTime? {
    guard manner != .killed, let ended, ended.server == server else { return nil }
    return ended.time
  }
}
