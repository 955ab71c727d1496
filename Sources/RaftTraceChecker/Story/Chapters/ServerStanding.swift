import SafetyRules

/// One server at the end of a run, with the values that it showed last.
package struct ServerStanding: Equatable, Sendable {
  /// Consecutive entries of one term.
  package struct Run: Equatable, Sendable {
    package let indices: ClosedRange<LogIndex>
    package let term: Term
  }

  package let server: ServerID
  /// Nil if the server has no line so far.
  package internal(set) var term: Term?
  package internal(set) var role: Role?
  package internal(set) var isDown = false
  package internal(set) var isCutOff = false
  /// False if the leader's configuration is known, and lacks the server.
  package internal(set) var isMember = true
  /// The log has at least the entries up to this index.
  package internal(set) var reach = LogIndex.zero
  /// Whether the log is known to end at `reach`.
  package internal(set) var showsEnd = false
  /// The entries whose terms are known, in order.
  package internal(set) var runs: [Run] = []
  /// The last entry of this log that is known to be committed.
  package internal(set) var committed = LogIndex.zero

  package var leads: Bool { role == .leader && !isDown }
}

extension TermRecord {
  /// The known entries of a log, after those that Log Matching implies (Raft §5.3).
  ///
  /// A term's entries begin where its leader's log ended at the election.
  func impliedRuns(of log: KnownLog) -> [KnownLog.Run] {
    var runs = log.runs(from: .zero)
    while let first = runs.first, first.first > LogIndex(1), runs.count < KnownLog.runMaximum {
      guard let office = offices(in: first.term...first.term).sole, let base = base(of: office),
        base.index < first.first
      else { break }
      runs[0] = KnownLog.Run(from: base.index.next, through: first.last, term: first.term)
      guard base.index > .zero else { break }
      runs.insert(KnownLog.Run(from: base.index, through: base.index, term: base.term), at: 0)
    }
    return runs
  }

  func impliedLog(of log: KnownLog) -> KnownLog {
    var implied = KnownLog.unknown
    for run in impliedRuns(of: log) { implied.append(run.term, from: run.first, through: run.last) }
    implied.end = log.end
    return implied
  }

  /// The last entry of an earlier term in a leader's log.
  private func base(of office: Office) -> LogPosition? {
    let shown = [office.election, office.firstLog, office.election.previous].compactMap(\.self)
    let current = shown.map { self[$0] }.filter { $0.term == office.term }
    return current.compactMap(\.log.last).first { $0.term < office.term }
  }
}
