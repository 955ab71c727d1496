import SafetyRules
import TraceEvents

/// What the search remembers of one term.
struct SearchTerm {
  static let codeWidth = 3 + 2 * PackedLog.bitWidth

  var hasLeader = false
  var leaderLog = PackedLog()
  var leaderCommit = 0
  /// The longest log that any server has committed in this term or an earlier one; no rule reads it.
  var committed = PackedLog()

  var code: Int {
    var code = hasLeader ? 1 : 0
    code = code &<< 2 | leaderCommit
    code = code &<< PackedLog.bitWidth | leaderLog.bits
    return code &<< PackedLog.bitWidth | committed.bits
  }

  func leader(of term: Int) -> TermLeader? {
    guard hasLeader else { return nil }
    return TermLeader(
      term: Term(number: term), log: leaderLog.known, commitIndex: LogIndex(UInt64(leaderCommit)),
      isFinal: true)
  }
}
