package import TraceCore

/// Rule 4: a leader appends entries of its term, and a follower's log only moves toward its leader's.
///
/// Raft §5.3. `leaders` has the leader of each term in which the follower may have taken its step.
package enum LeadersEntries {
  /// A leader removes nothing, and adds only entries of its term.
  package static func judge(leadersLog log: KnownLog, after earlier: KnownLog, in term: Term) -> Support {
    guard earlier.firstEntry(missingFrom: log) == nil else { return .contradicted }
    guard log.end ?? earlier.reach >= earlier.reach else { return .contradicted }
    guard let end = earlier.end else { return .unsupported }
    guard log.firstEntry(from: end.next, where: { $0.term != term }) == nil else { return .contradicted }
    return log.end == end || log.last != nil ? .supported : .unsupported
  }

  /// A follower extends only a prefix of its leader's log, and only by that log's entries.
  ///
  /// By Log Matching, the entry before the new ones stands for the whole prefix.
  package static func judge(addingFrom first: LogIndex, to log: KnownLog, leaders: [TermLeader?]) -> Support {
    leaders.best { leader in
      let foreign = log.firstEntry(from: first.previous) { leader.holds($0) == false }
      return foreign == nil ? Support(log.last.flatMap(leader.holds)) : .contradicted
    }
  }

  /// A follower removes entries only from one that its leader's log lacks.
  package static func judge(removingFrom entry: LogPosition, leaders: [TermLeader?]) -> Support {
    leaders.best { leader in Support(leader.holds(entry).map { !$0 }) }
  }
}
