/// A named way to draw claims from earlier ones.
///
/// Each rule has a file in `Rules`, and a page of `raft-trace explain`.
package struct DiagnosisRule: Sendable {
  /// In the order in which they are applied.
  ///
  /// A rule may use the claims of those before it.
  package static let all: [DiagnosisRule] = [
    .sharedEvents, .latestConfiguration, .polledVoters, .risingTerms, .stillReported,
    .processEnded, .refusedAfterLastLine, .noShutdownMessage, .refusedWhileRunning, .smallerStateAtRestart,
    .oneIDTwoLogs, .stoppedAtEachStart, .leftSealed, .newAddress,
    .endOfLeadership, .outageBounds, .leaderStalled, .failedLinks, .addedWithoutAnswer, .runningButSilent,
    .rollCall, .stoppedTogether, .refusedForLeader, .noLeaderKnown, .aloneWithoutLeader, .oldLastEntry,
    .leaderInOffice, .ownErrors, .unansweredCandidate, .signOfLife, .votersLeft, .noLeaderInAnyLog,
    .lastError, .faultOfTheServer, .missingVoters, .recurringFault, .leftOut, .requiredStep,
  ]

  package let name: String
  let apply: @Sendable (Observations, inout Ledger) -> Void
}
