package import RaftTraceChecker

extension Sentences {
  /// Describes a restart in a lower term, and what can be concluded from it.
  package func sentence(_ regression: TermRegression) -> String {
    "\(shortSentence(regression)); \(consequence(regression))"
  }

  package func shortSentence(_ regression: TermRegression) -> String {
    "\(name(regression.server)) was in term \(regression.from) but restarted in term \(regression.to)"
  }

  package func consequence(_ regression: TermRegression) -> String {
    regression.mayBeNewCluster
      ? "no server is known to have kept its state, so the cluster may have been re-created; events before and after the restart are not compared"
      : "the trace does not prove that the higher term was on disk; if it was, the server may have forgotten a vote"
  }
}
