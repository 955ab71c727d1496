import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// How long the cluster had no leader between two leaderships.
  static let outageBounds = DiagnosisRule(name: "OutageBounds") { seen, ledger in
    let ends = Dictionary(ledger.all(.leadershipEnded).map { ($0.says.count, $0) }) { first, _ in first }
    for (place, elected) in zip(seen.detailedLeaderships, ledger.all(.elected)) {
      let leadership = seen.history.leaderships[place]
      guard case let outage = leadership.outageBefore, let previous = outage.previous,
        outage.least.isOver(.zero) || outage.most.isOver(.zero)
      else { continue }
      let end = ends[leadership.predecessor].flatMap { $0.isGuess && !outage.isGuess ? nil : $0 }
      ledger.conclude(
        Proposition(
          .outage, [.server(leadership.leader)], others: [.server(previous.leader)], term: leadership.term),
        during: Interval(end?.during.begin ?? elected.during.begin, elected.during.end),
        from: end.asList + [elected],
        assuming: seen.doubt(aboutOutageBefore: leadership), lines: outage.lines, fact: outage)
    }
  }
}

extension Observations {
  /// What must be assumed for the bounds of the outage before a leadership; nil if the logs prove them.
  func doubt(aboutOutageBefore leadership: ClusterHistory.Leadership) -> Assumption? {
    guard let place = leadership.predecessor, let end = history.leaderships[place].end else { return nil }
    if leadership.outageBefore.assumesClocksAgree { return .clocksAgree }
    let logs = [end.server, leadership.leader].map { coverage.logs[.server($0)] }
    if logs.allSatisfy({ $0?.isComplete == true }) { return nil }
    // A leader that steps down or meets a higher term may have been without a quorum for long.
    let isDated = [.transfer, .shutdown, .fatalError, .killed].contains(end.reason)
    guard isDated, evidence.hasAllLogs, logs.allSatisfy({ $0 != nil }) else { return .timelyLines }
    return doubt(about: end)
  }
}
