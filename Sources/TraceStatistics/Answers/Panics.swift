import TraceCore

/// Tells which processes ended themselves, and what their last words prove.
///
/// A server that is to commit an index which its log does not have had that entry once: a leader tells a follower to commit what
/// it acknowledged, and no more (Raft §5.3, matchIndex). Where the log had ended so at the start already, the entries were lost
/// before it, as by a wiped or restored disk. Otherwise the disk lost them, or a leader that lacks them had them cut off: the line
/// does not say which.
struct Panics {
  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    let findings = group.servers.flatMap { history in
      history.troubles.filter { $0.trouble == .panic }.map { finding($0, history) }
    }
    guard !findings.isEmpty else { return .notObservable(.panics, [.panics]) }
    return StatisticsAnswer(.panics, findings, missing: group.missingLogs)
  }

  private func finding(_ panic: TroubleSpell, _ history: ServerRecord) -> Finding {
    var finding = Finding(.panicked)
    finding.server = history.server
    finding.evidence = [panic.first.position]
    finding.detail = panic.detail
    guard let index = panic.index, let missing = UInt64(exactly: panic.count), missing > 0,
      missing <= index.rawValue
    else { return finding }
    finding.index = index
    finding.earlierIndex = LogIndex(index.rawValue - missing)
    finding.count = panic.count
    let start = history.milestones.last {
      $0.isStart && $0.stamp.position.file == panic.first.position.file
        && $0.stamp.position <= panic.first.position
    }
    if case .start(let recovered)? = start?.kind, let end = recovered.lastHeldIndex,
      end.rawValue < index.rawValue
    {
      finding.reason = .lostBeforeStart
    }
    if start?.stamp.position == panic.first.position {
      finding.reason = .lostBeforeStart
    } else if let start {
      finding.evidence.append(start.stamp.position)
    }
    return finding
  }
}
