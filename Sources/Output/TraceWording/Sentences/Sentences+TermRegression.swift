package import RaftTraceChecker

extension Sentences {
  /// Describes a restart in a lower term, and what can be concluded from it.
  package func sentence(_ setback: TermRegression) -> String {
    "\(shortSentence(setback)); \(consequence(setback))"
  }

  package func shortSentence(_ setback: TermRegression) -> String {
    "\(name(setback.server)) was in term \(setback.from) but restarted in term \(setback.to)"
  }

  package func consequence(_ setback: TermRegression) -> String {
    setback.mayBeNewCluster
      ? "no server is known to have kept its state, so the cluster may have been re-created; events before and after the restart are not compared"
      : "the trace does not prove that the higher term was on disk; if it was, the server may have forgotten a vote"
  }
}
