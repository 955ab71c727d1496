import TraceCore

/// Reports which servers could be elected: those whose logs a majority would accept.
///
/// Raft §5.4.1. Uses the last log end that each server showed. That end is out of date if the server later led or heard from a
/// leader, unless the source shows every append.
struct Electable {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let voters = group.voters
    let known = voters.compactMap { server -> (server: ServerID, end: LogEnd, at: Stamp)? in
      guard let history = group.history(of: server), let at = history.lastLogAt,
        history.lastLog.index.isKnown || history.lastLog.term.isKnown, !history.logMayHaveGrown
      else { return nil }
      return (server, history.lastLog, at)
    }
    guard known.count >= 2 else { return .notObservable(.electable, [.logEnds] + group.missingLogs) }
    var findings: [Electability] = []
    var electable: [ServerID] = []
    var isOpen = false
    for own in known {
      let refusing = known.filter { own.end.isCertainlyBehind($0.end) }
      // `open` counts the voters whose logs are unknown or not comparable, and that could vote either way.
      let open =
        voters.count - known.count
        + known.filter { $0.server != own.server && !own.end.isComparable(to: $0.end) }.count
      let willing = voters.count - refusing.count
      if willing < group.majority {
        findings.append(electability(own, betterLogs: refusing.map(\.server)))
      } else if willing - open >= group.majority {
        electable.append(own.server)
        findings.append(electability(own, betterLogs: []))
      } else {
        isOpen = true
      }
    }
    var idle: IdleElectableServer?
    if let only = electable.first, electable.count == 1, !isOpen, known.count == voters.count,
      findings.contains(where: { !$0.betterLogs.isEmpty }),
      !group.campaigns.contains(where: { $0.server == only })
    {
      idle = IdleElectableServer(server: only)
    }
    let lacks: [Lack] = isOpen || known.count < voters.count ? [.logEnds] : []
    return findings.isEmpty
      ? .notObservable(.electable, [.logEnds] + group.missingLogs)
      : StatisticsAnswer(.electable, idle.asList, findings, missing: lacks + group.missingLogs)
  }

  private func electability(_ own: (server: ServerID, end: LogEnd, at: Stamp), betterLogs: [ServerID])
    -> Electability
  {
    Electability(
      server: own.server, lastIndex: own.end.index.value, lastTerm: own.end.term.value,
      betterLogs: betterLogs,
      lines: [own.at.position])
  }
}
