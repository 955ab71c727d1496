import TraceEvents
import TraceHistory

/// Reports which processes panicked, and what their panic messages prove.
///
/// A server that is asked to commit beyond the end of its log once had those entries, because a leader sends a commit index no
/// higher than the follower acknowledged (Raft §5.3, matchIndex). If they were missing at startup, the disk was wiped or
/// restored. Otherwise the disk lost them or a leader without them truncated them; the line does not show which.
struct Panics {
  let group: GroupRecord

  var answer: StatisticsAnswer {
    let facts = group.servers.flatMap { history in
      history.signs.filter { $0.trouble == .panic }.map { fact($0, history) }
    }
    return group.answer(.panics, facts, needs: .panics)
  }

  private func fact(_ panic: Sign, _ history: ServerRecord) -> ServerPanic {
    var fact = ServerPanic(server: history.server, detail: panic.detail, lines: [panic.first.position])
    // A panic about missing entries gives the index that the log should have had, and how many entries it lacks up to there.
    guard let index = panic.index, let missing = UInt64(exactly: panic.count), missing > 0,
      missing <= index.rawValue
    else { return fact }
    fact.missing = LogIndex(index.rawValue - missing + 1)...index
    let start = history.milestones.last {
      $0.isStart && $0.stamp.position.file == panic.first.position.file
        && $0.stamp.position <= panic.first.position
    }
    guard let start, case .start(let recovered) = start.kind else { return fact }
    // One line can report both the start and the panic.
    fact.lines = [panic.first.position, start.stamp.position].uniqued
    fact.wereMissingAtStart = fact.lines.count == 1 || recovered.lastHeldIndex.isKnownBelow(index)
    return fact
  }
}
