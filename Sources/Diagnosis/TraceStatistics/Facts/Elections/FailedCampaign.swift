import LoggedErrors
package import TraceEvents
import TraceHistory

/// An election or a series of pre-vote rounds that a server did not win, and why.
package struct FailedCampaign: ServerFact {
  /// Why the campaign failed; `explanation` has the sentence for each case.
  package enum Cause: String, Sendable {
    case splitVote, rival, staleLog, noAnswer, timedOut, gaveWay, leaderKnown, notInConfiguration, superseded
    case lostToAnother, endNotShown, restarted, unknown
  }

  /// The candidate's last entry and that of a voter; the terms are given only if they differ.
  package struct StaleLog: Hashable, Sendable {
    package var index: LogIndex?
    package var term: Term?
    package var voterIndex: LogIndex?
    package var voterTerm: Term?
    /// The number of entries that the candidate lacks.
    package var deficit: Int?
    /// The number of rejections, if more voters rejected the candidate than are shown to have a newer log.
    package var rejections: Int?
  }

  package var server: ServerID
  package var term: Term?
  package var isPreVote = false
  /// Whether the logs do not show how it ended.
  package var isOpen = false
  /// How many consecutive rounds, or elections in unknown terms, failed in this way.
  package var repetitions: Int?
  package var cause = Cause.unknown
  /// The servers that the cause is about.
  package var others: [ServerID] = []
  package var staleLog: StaleLog?
  /// The votes of an open campaign, including its own.
  package var votes: Int?
  /// The servers that an open campaign asked, including itself.
  package var asked: Int?
  package var lines: [SourcePosition] = []

  /// Whether it says why the campaign failed, and not only how it ended.
  package var namesCause: Bool {
    ![.endNotShown, .timedOut, .unknown, .superseded, .restarted].contains(cause)
  }
  package var isNotable: Bool { cause != .endNotShown || !others.isEmpty }
}
