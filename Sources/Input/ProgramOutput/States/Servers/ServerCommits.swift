import TraceEvents
import TraceIO

/// Reads the commit index and the applied index in one server's records.
///
/// Both are volatile (Raft Figure 2), so a lower value may follow a restart that no line marks. It reaches the
/// observation only with such a restart, or if a leader lowers it within its term (law 1).
struct ServerCommits {
  /// The commit index that was last accepted, in the paper's numbering.
  private(set) var highest = 0
  private var highestApplied = 0
  /// The end of the log in the previous record.
  private var lastIndex = LogIndex.zero

  /// - Parameter reading: has the log of the new record already.
  mutating func read(
    _ new: StateRecord, after old: StateRecord, _ numbering: LogNumbering,
    into reading: inout PrintedServer.Reading
  ) {
    defer { lastIndex = reading.observation.lastLogIndex.value ?? .zero }
    guard let commit = numbering.index(.commitIndex, of: new) else { return }
    let keepsOffice = new.role == .leader && old.role == .leader && new[.term] == old[.term]
    let fallsInOffice = keepsOffice && numbering.index(.commitIndex, of: old) == highest
    // A program that counts from 0 has committed one more entry than its number says.
    let mayBeOneAhead = new.role == .leader && numbering.isCommitOpen

    if commit < highest, !fallsInOffice {
      if hasLostEntries(in: new, after: old, reading) {
        reading.needsRestart = true
      } else if Self.isReset(commit, in: new, after: old, numbering, reading) {
        reading.seemsRestarted = true
      } else {
        if !mayBeOneAhead { reading.withheld.commitIndex = .known(LogIndex(printed: commit)) }
        return
      }
      highestApplied = 0
    }
    highest = commit
    if mayBeOneAhead, Self.precedesOwnEntry(commit, in: reading) {
      reading.withholdsCommit = keepsOffice && new[.commitIndex] != old[.commitIndex]
      return
    }
    reading.observation.commitIndex = .known(LogIndex(printed: commit))
    readApplied(new, numbering, into: &reading.observation)
  }

  private mutating func readApplied(
    _ new: StateRecord, _ numbering: LogNumbering, into observation: inout Observation
  ) {
    guard let applied = numbering.index(.appliedIndex, of: new), applied >= highestApplied else { return }
    let isCountedLikeCommit = numbering.shift(of: .appliedIndex) == numbering.shift(of: .commitIndex)
    guard isCountedLikeCommit else { return }
    highestApplied = applied
    observation.lastApplied = .known(LogIndex(printed: applied))
  }

  /// Without a restart, a server keeps its committed entries, and a former leader all of them until its term ends.
  private func hasLostEntries(
    in new: StateRecord, after old: StateRecord, _ reading: PrintedServer.Reading
  ) -> Bool {
    let leavesOffice = old.role == .leader && new.role == .follower && new[.term] == old[.term]
    let kept = max(LogIndex(printed: highest), leavesOffice ? lastIndex : .zero)
    return reading.observation.lastLogIndex.value.isKnownBelow(kept)
  }

  /// Whether the commit index and the applied index are those of a server that has just loaded its snapshot, if it has one.
  private static func isReset(
    _ commit: Int, in new: StateRecord, after old: StateRecord, _ numbering: LogNumbering,
    _ reading: PrintedServer.Reading
  ) -> Bool {
    let snapshot = reading.log?.base.index ?? LogIndex(printed: numbering.offset(of: new) ?? 0)
    let applied = LogIndex(printed: numbering.index(.appliedIndex, of: new) ?? 0)
    let leadsAgain = new.role == .leader && new[.term] == old[.term]
    return LogIndex(printed: commit) <= snapshot && applied <= snapshot && !leadsAgain
  }

  /// Whether the entry at a commit index is of an older term, and the next one is the leader's own.
  ///
  /// This breaks Raft §5.4.2 if the program counts from 1, and is correct if it counts from 0:
  ///
  ///     role=leader term=3 log=[{term: 1}, {term: 3}] commitIndex=1
  private static func precedesOwnEntry(_ commit: Int, in reading: PrintedServer.Reading) -> Bool {
    guard commit > 0, let entries = reading.log?.entries else { return false }
    let terms = entries.drop { $0.index < LogIndex(printed: commit) }.prefix(2).map(\.term)
    let own = reading.observation.currentTerm
    return terms.first != own && terms.contains(own)
  }
}
