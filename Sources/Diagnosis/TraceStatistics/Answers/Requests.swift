import TraceCore

/// Reports the client reads and proposals that servers logged as delayed or dropped.
///
/// Dissertation §6.4 (reads): a server that knows no leader cannot serve them.
struct Requests {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let findings = group.troubles([
      .proposalAborted, .leaderUnknown, .readDropped, .proposalDropped, .slowRead,
    ])
    guard !findings.isEmpty else { return .notObservable(.requests, [.requests]) }
    return StatisticsAnswer(.requests, findings, missing: group.missingLogs)
  }
}
