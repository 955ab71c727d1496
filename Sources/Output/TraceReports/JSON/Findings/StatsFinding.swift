package import RaftTraceChecker
import TraceFormat

/// A fact as the JSON of `stats` gives it: its kind says what the other members mean.
package struct StatsFinding: Hashable, Sendable {
  /// Nil for a fact without a `FindingForm`, which has only its server and its lines.
  package var kind: FindingKind?
  package var server: ServerID?
  /// Other servers, such as the successor of a deposed leader or the voters that did not answer a campaign.
  package var others: [ServerID] = []
  package var term: Term?
  /// The previous term, if a term ended or regressed.
  package var earlierTerm: Term?
  /// The terms that a server may have led, if the logs do not show which one it was.
  package var possibleTerms: ClosedRange<Term>?
  /// The number of term regressions before `term`; nil if there were none.
  package var turn: Int?
  package var index: LogIndex?
  package var earlierIndex: LogIndex?
  /// The terms of the entries at `index` and `earlierIndex`, where they differ.
  package var entryTerm: Term?
  package var earlierEntryTerm: Term?
  package var count: Int?
  /// What `count` is a part of.
  package var total: Int?
  /// For an open campaign, the votes shown and the number of servers asked; both include the candidate.
  package var votes: Int?
  package var asked: Int?
  package var reason: FindingReason?
  package var duration: DurationBounds?
  /// How long one server knew no leader, while another may have led.
  package var unaware: DurationBounds?
  /// A duration between two servers' lines that holds only if their clocks agree, in nanoseconds.
  package var estimate: Int64?
  /// The election timeout that a duration is compared with, in nanoseconds.
  package var timeout: Int64?
  /// The start of the day that a count covers, in UTC or, for lines without a time zone, as logged.
  package var day: WallTime?
  /// Events per minute.
  package var rate: Double?
  /// The 99th percentile of the durations, in nanoseconds.
  package var quantile99: Int64?
  /// The kind of problem that the server reports.
  package var topic: Diagnostic.Topic?
  /// The longest duration that the server itself reports for the problem, in nanoseconds.
  package var longest: Int64?
  /// The server whose higher term deposed the leader, or the only candidate of a storm.
  package var by: ServerID?
  /// The program's own description of the problem.
  package var detail: NameID?
  package var configuration: ConfigurationID?
  package var file: FileID?
  package var evidence: [SourcePosition] = []
}

/// Why a leader was deposed, or why a campaign failed.
package enum FindingReason: String, CaseIterable, Sendable {
  case timeoutAfterSilence
  case higherTerm
  /// The leader stepped down in its own term, on request or after losing its quorum.
  case steppedDownAlone
  /// The leader stepped down in an unknown term, possibly after seeing a higher one.
  case steppedDown
  /// The leader reported that no quorum answered.
  case quorumLost
  case transfer
  case removal
  case stopped
  /// The process ended without logging it.
  case died
  /// The process logged a panic.
  case panicked
  case splitVote
  /// Another server campaigned for the same term, whenever that was.
  case rival
  case staleLog
  case noAnswer
  /// The candidate began its next campaign, as no majority had answered by then.
  case timedOut
  /// The candidate became a follower, as it does on hearing from a leader or seeing a higher term.
  case gaveWay
  /// The leader is known only from a follower's line, which names no term.
  case followed
  case leaderKnown
  case notInConfiguration
  case superseded
  /// Another server is shown to have won the term.
  case lostToAnother
  /// The server's lines end before the campaign does.
  case endNotShown
  case restarted
  /// A duration ends at the first commit of the new leader.
  case firstCommit
  /// A duration ends at the first sign of the new leader, as none of its commits is shown.
  case firstSign
  /// Entries were missing already when the process started.
  case lostBeforeStart
  /// The server had shown an entry as committed or applied.
  case wasCommitted
  case unknown
}
