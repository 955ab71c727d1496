package import TraceEvents

/// The end of a server's log as a vote shows it (Raft §5.4.1), which in terse logs is the only evidence of replication.
package struct LogSighting {
  package var server: ServerID
  package var end: LogPosition
  /// The term of the election.
  package var term: Term
  package var line: SourcePosition

  /// The sightings in elections, by term; pre-votes are left out, because their terms may never begin.
  package static func all(_ servers: [ServerRecord]) -> [LogSighting] {
    var all: [LogSighting] = []
    // Growing would copy the array, whereas unused capacity takes no memory.
    all.reserveCapacity(2 * servers.reduce(0) { $0 + $1.milestones.count })
    for history in servers {
      for milestone in history.milestones {
        func add(_ server: ServerID, _ log: LogEnd) {
          guard let end = LogPosition.observed(term: log.term, index: log.index).value,
            let term = milestone.electionTerm
          else { return }
          all.append(LogSighting(server: server, end: end, term: term, line: milestone.stamp.position))
        }
        if case .asked(_, _, _, let log) = milestone.kind { add(history.server, log) }
        guard let comparison = milestone.comparison else { continue }
        add(comparison.candidate, comparison.candidateLog)
        add(history.server, comparison.ownLog)
      }
    }
    all.sort { $0.term < $1.term }
    return all
  }
}

extension Milestone {
  /// The two logs that a voter compares, as far as this very line shows them.
  package var comparison: (candidate: ServerID, candidateLog: LogEnd, ownLog: LogEnd)? {
    switch kind {
    case .heard(let candidate, _, _, let logs): (candidate, logs.candidate, logs.own)
    case .decided(let vote, let state):
      (
        vote.candidate, LogEnd(index: vote.lastLogIndex, term: vote.lastLogTerm),
        state.logIsShown ? state.lastLog : LogEnd(index: .unknown, term: .unknown)
      )
    default: nil
    }
  }

  fileprivate var electionTerm: Term? {
    if case .asked(_, isPreVote: false, let term, _) = kind { term.value } else { request?.term }
  }
}
