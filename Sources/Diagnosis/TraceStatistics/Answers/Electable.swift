import TraceEvents
import TraceHistory

/// Reports which servers could be elected: those whose logs a majority would accept.
///
/// Raft §5.4.1. Uses the last log end that each server showed. That end is out of date if the server later led or heard from a
/// leader, unless the source shows every append.
struct Electable {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let voters = group.voters
    let known = voters.compactMap(group.history).filter(\.showsFinalLogEnd)
    let findings = known.compactMap { electability(of: $0, among: known, voterCount: voters.count) }
    guard known.count >= 2, !findings.isEmpty else {
      return .notObservable(.electable, [.logEnds] + group.missingLogs)
    }
    guard findings.count >= voters.count else {
      return StatisticsAnswer(.electable, findings, missing: [.logEnds] + group.missingLogs)
    }
    return StatisticsAnswer(
      .electable, idleServer(among: findings).asList, findings, missing: group.missingLogs)
  }

  /// Nil if the outcome depends on voters that could vote either way.
  private func electability(of own: ServerRecord, among known: [ServerRecord], voterCount: Int)
    -> Electability?
  {
    let refusing = known.filter { own.lastLog.isCertainlyBehind($0.lastLog) }
    // `open` counts the voters whose logs are unknown or not comparable, and that could vote either way.
    let open =
      voterCount - known.count
      + known.filter { $0.server != own.server && !own.lastLog.isComparable(to: $0.lastLog) }.count
    let willing = voterCount - refusing.count
    let isRejected = willing < group.majority
    guard isRejected || willing - open >= group.majority else { return nil }
    return Electability(
      server: own.server, lastIndex: own.lastLog.index.value, lastTerm: own.lastLog.term.value,
      betterLogs: isRejected ? refusing.map(\.server) : [], lines: own.lastLogAt.asList.map(\.position))
  }

  /// The only server that could be elected, if it never campaigned.
  private func idleServer(among findings: [Electability]) -> IdleElectableServer? {
    let electable = findings.filter(\.betterLogs.isEmpty).map(\.server)
    guard electable.count == 1, group.campaigns(of: electable[0]).isEmpty else { return nil }
    return IdleElectableServer(server: electable[0])
  }
}

extension ServerRecord {
  /// Whether a line shows where the server's log ends, and the log cannot have grown since.
  fileprivate var showsFinalLogEnd: Bool {
    lastLogAt != nil && lastLog.hasKnownIndexOrTerm && !logMayHaveGrown
  }
}
