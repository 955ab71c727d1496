import TraceDiagnosis
import TraceEvents
import TraceHistory

extension WarningKind {
  /// Elections followed each other rapidly.
  ///
  /// Three terms began within 10 s (`stats --storm-window`), and none had a leader that lasted or committed. Terms after a
  /// crash, shutdown or transfer do not count.
  public static let electionStorm = WarningKind(
    name: "ElectionStorm", category: .noLeader,
    summary: "elections followed each other rapidly",
    holdsForGuess: true,
    isSymptom: true,
    rule: { evidence in
      // A test, which has a group of its own, provokes elections on purpose.
      if evidence.isGuess, evidence.group.group != TraceSymbols.defaultGroup { return [] }
      // The elections of one server that cannot reach the others are reported as NoQuorum.
      let storms = evidence.all(ElectionStorm.self).filter { storm in
        guard let candidate = storm.onlyCandidate else { return true }
        return !evidence.diagnosis.isNoise(storm)
          && !evidence.all(Isolation.self).contains { $0.server == candidate }
      }
      guard !storms.isEmpty else { return [] }
      return [any Fact](
        joining: storms, evidence.all(SlowLogGrowth.self), evidence.all(TermsWithoutEntries.self))
    })
}
