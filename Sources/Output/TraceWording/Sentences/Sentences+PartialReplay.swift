package import RaftTraceChecker
import TraceFormat

/// The replay of sources that log only some of their steps, in words.
extension Sentences {
  /// A clause that says which step has no line.
  func absence(of missing: MissingStep) -> String {
    let term = missing.term.map { " in term \($0)" } ?? ""
    let candidate = missing.candidate.map { name($0) } ?? "a candidate"
    let step =
      switch missing.step {
      case .restart: "that it restarted"
      case .becomeCandidate: "that it became candidate\(term)"
      case .becomeLeader: "that it became leader\(term)"
      case .becomeFollower: "that it stepped down\(term)"
      case .termChange: missing.term.map { "that it entered term \($0)" } ?? "that it entered a later term"
      case .vote: "that it voted for \(candidate)\(term)"
      case .voteRequest: "a \(missing.term == nil ? "later " : "")vote request from \(candidate)\(term)"
      case .voteResponse: "the remaining votes for a quorum\(term)"
      case .configuration: "a change of its configuration"
      }
    return "no line shows \(step)"
  }

  /// Why a refutation holds although its source does not log every step; empty for a complete trace.
  package func absence(in refutation: Finding) -> String {
    refutation.missingStep.map { "The logs were declared complete, and \(absence(of: $0))." } ?? ""
  }

  /// What was replayed, and why the rest was not.
  package func scope(of partial: PartialReplayResult, ofLogs: Bool) -> String {
    guard !partial.loggedSteps.isEmpty else {
      return "terms and votes only; any step may be missing from \(ofLogs ? "these logs" : "the input")"
    }
    if partial.showsReplication { return "elections and terms; only the properties check replication" }
    return "elections and terms; \(ofLogs ? "these logs do" : "the input does") not show replication"
  }
}
