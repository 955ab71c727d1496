import TraceFormat

extension UnmarkedRun {
  /// What would be wrong if no new run began.
  var readingAsOneRun: String {
    let term = lostTerm > 0 ? "term \(lostTerm)" : "their state"
    let loss = losesCommits ? "\(term) and committed entries" : term
    return "If this is one run, the servers lost \(loss) in a restart, which violates Raft."
  }
}
