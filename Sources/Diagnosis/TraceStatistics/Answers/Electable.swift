import TraceCore

/// Reports which servers could be elected: those whose logs a majority would accept.
///
/// Raft §5.4.1. Uses the last log end that each server showed. That end is out of date if the server later led or heard from a
/// leader, unless the source shows every append.
struct Electable {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let voters = group.voters
    let known = voters.compactMap(group.history).filter {
      $0.lastLogAt != nil && ($0.lastLog.index.isKnown || $0.lastLog.term.isKnown) && !$0.logMayHaveGrown
    }
    guard known.count >= 2 else { return .notObservable(.electable, [.logEnds] + group.missingLogs) }
    let findings = known.compactMap { own -> Electability? in
      let refusing = known.filter { own.lastLog.isCertainlyBehind($0.lastLog) }
      // `open` counts the voters whose logs are unknown or not comparable, and that could vote either way.
      let open =
        voters.count - known.count
        + known.filter { $0.server != own.server && !own.lastLog.isComparable(to: $0.lastLog) }.count
      let willing = voters.count - refusing.count
      guard willing < group.majority || willing - open >= group.majority else { return nil }
      return Electability(
        server: own.server, lastIndex: own.lastLog.index.value, lastTerm: own.lastLog.term.value,
        betterLogs: willing < group.majority ? refusing.map(\.server) : [],
        lines: own.lastLogAt.asList.map(\.position))
    }
    let lacks: [Lack] = findings.count < voters.count ? [.logEnds] : []
    let electable = findings.filter(\.betterLogs.isEmpty).map(\.server)
    let isIdle = lacks.isEmpty && electable.count == 1 && group.campaigns(of: electable[0]).isEmpty
    let idle = isIdle ? IdleElectableServer(server: electable[0]) : nil
    return findings.isEmpty
      ? .notObservable(.electable, [.logEnds] + group.missingLogs)
      : StatisticsAnswer(.electable, idle.asList, findings, missing: lacks + group.missingLogs)
  }
}
