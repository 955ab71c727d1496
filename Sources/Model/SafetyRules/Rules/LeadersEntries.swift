package import TraceEvents

/// Rule 4: a leader appends entries of its term, and a follower's log only moves toward its leader's.
///
/// Raft §5.3. `leaders` has the leader of each term in which the follower may have taken its step.
package enum LeadersEntries {
  private enum Change {
    case adds
    case removes
  }

  /// A leader's log has each entry that it has had in its term, so it removes none.
  package static var removalByLeader: Support { decide(.removes, isLeadersEntry: true) }

  /// Compares two last indices of a leader in its term.
  package static func judge(leadersEnd end: LogIndex, after earlier: LogIndex) -> Support {
    end < earlier ? removalByLeader : .supported
  }

  /// After the log with which it was elected, a leader's log has only entries of its term.
  package static func judge(creatingEntryOf entryTerm: Term?, in term: Term) -> Support {
    decide(.adds, isLeadersEntry: entryTerm.map { $0 == term })
  }

  /// A leader removes nothing, and adds only entries of its term.
  package static func judge(leadersLog log: KnownLog, after earlier: KnownLog, in term: Term) -> Support {
    let losesEntry = earlier.firstEntry(missingFrom: log) != nil
    let isShorter = log.end.isKnownBelow(earlier.reach)
    if losesEntry || isShorter { return removalByLeader }
    guard let end = earlier.end else { return .unsupported }
    if let foreign = log.firstEntry(from: end.next, where: { $0.term != term }) {
      return judge(creatingEntryOf: foreign.term, in: term)
    }
    return log.end == end || log.last != nil ? .supported : .unsupported
  }

  /// A follower extends only a prefix of its leader's log, and only by that log's entries.
  ///
  /// By Log Matching, the entry before the new ones stands for the whole prefix.
  package static func judge(addingFrom first: LogIndex, to log: KnownLog, leaders: [TermLeader?]) -> Support {
    guard !leaders.isEmpty else { return decide(.adds, isLeadersEntry: false) }
    return leaders.best { leader in
      let foreign = log.firstEntry(from: first.previous) { leader.holds($0) == false }
      return decide(.adds, isLeadersEntry: foreign == nil ? log.last.flatMap(leader.holds) : false)
    }
  }

  /// A follower removes entries only from one that its leader's log lacks; without a leader, it removes none.
  package static func judge(removingFrom entry: LogPosition, leaders: [TermLeader?]) -> Support {
    guard !leaders.isEmpty else { return decide(.removes, isLeadersEntry: true) }
    return leaders.best { decide(.removes, isLeadersEntry: $0.holds(entry)) }
  }

  /// - Parameter isLeadersEntry: whether the log of the term's leader has the entry; nil if that is unknown.
  private static func decide(_ change: Change, isLeadersEntry: Bool?) -> Support {
    Support(isLeadersEntry.map { change == .adds ? $0 : !$0 })
  }
}
