import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A term far above a candidate's last entry shows a long time without a leader.
  static let oldLastEntry = DiagnosisRule(name: "OldLastEntry") { seen, ledger in
    var requests: [ServerID: (term: Term, entry: Term, line: SourcePosition)] = [:]
    for record in seen.group.servers {
      for milestone in record.milestones {
        guard let (candidate, asked, log) = milestone.candidacy(loggedBy: record.server),
          let term = asked ?? milestone.term, let entry = log.term.value
        else { continue }
        if let known = requests[candidate], known.term > term { continue }
        requests[candidate] = (term, entry, milestone.stamp.position)
      }
    }
    for server in seen.group.participants {
      guard let (term, entry, line) = requests[server], entry > .zero, entry < term,
        case let gap = term.rawValue - entry.rawValue, gap > Thresholds.unshownTerms,
        seen.group.history(of: server)?.segments.last?.leader == nil,
        seen.history.leaderships.last?.term ?? .zero < term
      else { continue }
      // Logs that reach back to that entry's term show the whole story.
      guard seen.group.leaders[entry] == nil else { continue }
      ledger.conclude(
        Proposition(.lacksEntries, [.server(server)], term: term, count: Int(clamping: gap)),
        during: seen.moment(line), .open, from: [], lines: [line])
    }
  }
}

extension Milestone {
  /// The candidate, the term and the last entry of a vote request, whichever end logged it.
  fileprivate func candidacy(loggedBy server: ServerID) -> (ServerID, Term?, LogEnd)? {
    if case .asked(_, _, let term, let log) = kind { return (server, term.value, log) }
    return comparison.map { ($0.candidate, request?.term, $0.candidateLog) }
  }
}
