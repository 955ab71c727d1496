public import TraceCore
public import TraceEvidence

/// A fact in the form of the first releases, which the JSON report of `stats` keeps: its kind says what the other members mean.
///
/// `ViolationStory` still contains it. Elsewhere, use `ClusterHistory`, and the kind and evidence of a `ClusterWarning`.
public struct Finding: Hashable, Sendable {
  public var kind: FlatFindingKind
  public var server: ServerID?
  /// Other servers, such as the successor of a deposed leader or the voters that did not answer a campaign.
  public var others: [ServerID] = []
  public var term: Term?
  /// The previous term, if a term ended or regressed.
  public var earlierTerm: Term?
  /// The terms that a server may have led, if the logs do not show which one it was.
  public var possibleTerms: ClosedRange<Term>?
  /// The number of term regressions before `term`; nil if there were none.
  public var turn: Int?
  public var index: LogIndex?
  public var earlierIndex: LogIndex?
  /// The terms of the entries at `index` and `earlierIndex`, where they differ.
  public var entryTerm: Term?
  public var earlierEntryTerm: Term?
  public var count: Int?
  /// What `count` is a part of.
  public var total: Int?
  /// For an open campaign, the votes shown and the number of servers asked; both include the candidate.
  public var votes: Int?
  public var asked: Int?
  public var reason: FindingReason?
  public var duration: DurationBounds?
  /// How long one server knew no leader, while another may have led.
  public var unaware: DurationBounds?
  /// A duration between two servers' lines that holds only if their clocks agree, in nanoseconds.
  public var estimate: Int64?
  /// The election timeout that a duration is compared with, in nanoseconds.
  public var timeout: Int64?
  /// The start of the day that a count covers, in UTC or, for lines without a time zone, as logged.
  public var day: WallTime?
  /// Events per minute.
  public var rate: Double?
  /// The 99th percentile of the durations, in nanoseconds.
  public var quantile99: Int64?
  /// The kind of problem that the server reports.
  public var trouble: TroubleReport.Trouble?
  /// The longest duration that the server itself reports for the problem, in nanoseconds.
  public var longest: Int64?
  /// The server whose higher term deposed the leader, or the only candidate of a storm.
  public var by: ServerID?
  /// The program's own description of the problem.
  public var detail: NameID?
  public var configuration: ConfigurationID?
  public var file: FileID?
  public var evidence: [SourcePosition] = []
  /// For `linesDropped` that the replay inferred, the step that has no line.
  public var missingStep: MissingStep?
  /// What the line shows that needs the missing step.
  public var statement: Statement?
  /// For guessed events, the two lines that appear to contradict each other.
  public var contradiction: [Witness] = []
  /// For the warning `TestFailed`, the test and its message.
  public var failedTest: FailedTest?

  var origin = Origin()

  /// The fact that it was made from, which takes no part in equality.
  struct Origin: Hashable, Sendable {
    var fact: (any Fact)?

    static func == (_: Self, _: Self) -> Bool { true }

    func hash(into hasher: inout Hasher) {}
  }

  /// Uses only the fields that usually distinguish findings.
  public func hash(into hasher: inout Hasher) {
    hasher.combine(kind)
    hasher.combine(server)
    hasher.combine(term)
    hasher.combine(evidence)
  }
}

/// Why a leader was deposed, or why a campaign failed.
public enum FindingReason: String, CaseIterable, Sendable {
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
