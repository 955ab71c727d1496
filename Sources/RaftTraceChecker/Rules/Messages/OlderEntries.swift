import SafetyRules

/// A leader advances its commit index only to an entry of its own term.
///
/// Raft §5.4.2, Figure 8 and Figure 2 (Leaders).
///
/// `LeaderCommit` states the rule. The replay adds what the requests of a leader show beyond its states.
struct OlderEntries: StepReader {
  let step: ReplayedStep

  /// The failed requirement if the leader of a term commits an entry of another.
  static func missOfCommit(_ index: LogIndex, of entryTerm: Term?, in term: Term) -> Values {
    if let entryTerm, entryTerm > term {
      return .breaks(.commitNeedsCurrentTerm, expected: .term(term), found: .term(entryTerm))
    }
    return .commitsOldTerm(LogEntry(index: index, term: Observed(entryTerm)), isOnEveryVoter: false)
  }

  func noteTestOfEntryTerm() { recorder.tested(.commitNeedsCurrentTerm) }

  /// Whether an entry is from an earlier term and not on every voter, so that counting replicas does not commit it.
  func isFromEarlierTerm(_ index: LogIndex, _ k: Int) -> Bool {
    // Terms never decrease along a log, so that of the last older entry stands for all before it.
    guard let older = lasting.campaigns[k].lastOlder, index <= older.index,
      LeaderCommit.judge(entryTerm: older.term, in: lasting.campaigns[k].term) == .contradicted
    else { return false }
    let known = Configurations(step: step).possible
    return !known.isEmpty
      && !known.contains {
        symbols[$0].voters.allSatisfy { $0 == event.server || lasting.campaigns[k].isHeld(index, by: $0) }
      }
  }
}
