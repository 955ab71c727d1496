import TraceCore

/// Tells which entries servers took off the ends of their logs: writes that were under way when a leader was lost.
///
/// Raft §5.3, §5.4.2. Whether a client was told of their success, and whether one that was committed is gone, is a question for
/// `check`.
struct LostEntries {
  private let group: GroupHistory
  private let abandoned: [AbandonedEntries]

  init(_ group: GroupHistory, _ missingEntries: MissingEntries?) {
    self.group = group
    abandoned = missingEntries?.all(group.symbols) { group.hasLed($1, $2) } ?? []
  }

  var answer: StatisticsAnswer {
    let cuts = group.servers.flatMap { history in history.cuts.map { finding($0, history) } }
    let findings = cuts + abandoned.map { Finding($0) } + group.troubles([.entriesLost, .logDiscarded])
    guard !findings.isEmpty else { return .notObservable(.lostEntries, [.cuts]) }
    return StatisticsAnswer(.lostEntries, findings, missing: group.missingLogs)
  }

  private func finding(_ cut: LogCut, _ history: ServerRecord) -> Finding {
    Finding(.entriesCut) {
      $0.server = history.server
      $0.term = cut.term
      $0.earlierIndex = cut.first
      $0.index = cut.last
      if let last = cut.last, last >= cut.first {
        $0.count = Int(clamping: last.rawValue - cut.first.previous.rawValue)
      }
      if let commit = cut.commit, commit >= cut.first { $0.reason = .wasCommitted }
      $0.evidence = [cut.stamp.position]
    }
  }
}

extension Finding {
  /// The finding that a leader was elected without some entries.
  package init(_ entries: AbandonedEntries) {
    self.init(.entriesAbandoned)
    (server, term, others) = (entries.leader, entries.term, [entries.holder])
    (earlierIndex, index, entryTerm) = (
      entries.elected.end.index.next, entries.held.index, entries.elected.end.term
    )
    count = Int(clamping: entries.held.index.rawValue - entries.elected.end.index.rawValue)
    if entries.wereCommitted { reason = .wasCommitted }
    evidence = [entries.held.at, entries.elected.at.position].uniqued
  }
}
