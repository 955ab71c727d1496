package import TraceDiagnosis
public import TraceEvents
package import TraceHistory

/// The history, the warnings and the answers of `raft-trace stats`, for each group of a trace.
///
/// Unlike a proof, these results compare the timestamps of different servers.
public struct StatisticsReport: Sendable {
  /// One Raft instance with its answers and the timeline of its servers.
  public struct Group: Sendable {
    public var group: GroupID
    /// Whether other clusters use the same group name, so that only the servers identify this one.
    public var isOneOfSeveral = false
    /// Whether the trace is a recording of a test's messages, whose faults are deliberate.
    package var isFromTest = false
    /// The servers that have lines of their own, by name.
    public var servers: [ServerID]
    /// In the order of `StatisticsQuestion`.
    package var answers: [StatisticsAnswer]
    /// What happened to the group, in the whole trace.
    package var history: ClusterHistory
    package var timeline: StatisticsTimeline
    /// What the pictures draw, which is kept even if the ledger is not.
    package var timelines = Timelines()
    /// The indices of the leaderships that began in the time window, and of the one in office when it began.
    package var shownLeaderships: [Int] = []
    /// Most serious first.
    public var warnings: [ClusterWarning] = []
    /// The starts, votes and elections of the whole trace, whatever the time window.
    package var keyEvents: [Witness] = []
    /// The restarts, losses of state and operator actions of the whole trace, whatever the time window.
    package var discontinuities: [any Fact] = []
    /// When each server first lost its state, by its own clock; empty if that may have changed the data of the others.
    package var harmlessLosses: [ServerID: WallTime] = [:]
    /// The servers among them whose losses are harmless only if they have caught up since.
    package var presumedCaughtUp: [ServerID] = []

    /// How this lifetime of the cluster began; nil for its first.
    @Indirect package var beginning: ClusterLifetime?
    /// The servers that have lines in a lifetime, and none in its successor.
    package var formerServers: Set<ServerID> = []

    /// The errors and incidents; nil for a trace without server logs, and for any group but a cluster's main one.
    @Indirect package var situation: Situation?

    /// The claims of the diagnosis; nil for a group other than the main one in a trace with very many groups.
    @Indirect package var ledger: Ledger?

    /// The leaders whose terms are known, in order, each with the line that shows its election.
    public var leaders: [(leader: ServerID, term: Term, elected: SourcePosition)] {
      shownLeaderships.map { history.leaderships[$0] }.compactMap { leadership in
        leadership.term.map { (leadership.leader, $0, leadership.start) }
      }
    }

    /// The most serious first.
    package var incidents: [Incident] { situation?.incidents ?? [] }

    /// The index of the leadership after the longest known time without a leader, and that time in nanoseconds.
    package var longestOutage: (index: Int, length: Int64, beatsOthers: Bool)? {
      let all = history.leaderships
      let gaps = shownLeaderships.filter { all[$0].predecessor != nil && all[$0].rivals.isEmpty }
      let lengths = gaps.map { all[$0].outageBefore.atMost ?? all[$0].outageBefore.atLeast ?? 0 }
      let areComparable = gaps.count > 1 && gaps.allSatisfy { all[$0].outageBefore.atMost != nil }
      return zip(gaps, lengths).max { $0.1 < $1.1 }.map { ($0, $1, areComparable) }
    }

    /// Whether the group has any Raft activity; the pseudo-group of lines outside of any group has none.
    var hasRaftActivity: Bool {
      answers.contains { !$0.question.isAboutHosts && $0.confidence != .notObservable }
    }

    package func facts<Kind: Fact>(_ question: StatisticsQuestion, _ kind: Kind.Type) -> [Kind] {
      answer(question)?.facts.all(kind) ?? []
    }

    /// The answer to one question.
    package func answer(_ question: StatisticsQuestion) -> StatisticsAnswer? {
      answers.first { $0.question == question }
    }
  }

  public var groups: [Group]
  public var eventCount: Int
  /// The time window that was applied; it is unbounded if none was given or the trace has no timestamps.
  package var period = Period()
  /// A placeholder group that holds the errors if the logs have errors but no event.
  @Indirect package var groupWithoutEvents: Group?

  /// Whether a line of the input's formats can show a leader, and the loss of a peer; if not, their absence says nothing.
  package var mayShowLeader = true
  package var mayShowLostPeer = true
  /// Whether the input was converted from logs without their errors, so that it shows neither a state nor a cause.
  package var lacksErrorLines = false
  /// Whether a terminal has wrapped or cut so many lines that the logs show no state either.
  package var hasWrappedLogs = false

  /// The report as if the logs had no errors besides those of the input, so that its events decide a state.
  package var ignoringMissingErrors: StatisticsReport {
    var report = self
    report.lacksErrorLines = false
    return report
  }

  /// The warnings of all groups, most serious first.
  package var warnings: [ClusterWarning] {
    (groups + groupWithoutEvents.asList).flatMap(\.warnings).sorted { $0.precedes($1) }
  }

  /// The groups that have a situation, the one with the most serious incident first, and replaced lifetimes last.
  package var clusters: [Group] {
    let mains = groups.indices.filter { groups[$0].situation != nil }.map { groups[$0] }
    return (mains + groupWithoutEvents.asList.filter { $0.situation != nil })
      .sorted { $0.reportOrder < $1.reportOrder }
  }
}

/// What is known about one question.
package struct StatisticsAnswer: Sendable {
  /// How far the answer can be relied on.
  package enum Confidence: String, Sendable {
    /// Every server that a membership or a message names has lines of its own, and nothing needed is missing.
    case firm
    /// Something that could change the answer is missing; `missing` says what.
    case partial
    /// The trace shows nothing of it; `missing` says what it would need.
    case notObservable
  }

  package var question: StatisticsQuestion
  package var confidence: Confidence
  /// The most important first; a fact without lines may sum up the others.
  package var facts: [any Fact]
  package var missing: [Lack]

  init(_ question: StatisticsQuestion, _ facts: [any Fact]..., missing: [Lack] = []) {
    self.question = question
    self.facts = facts.flatMap { $0 }
    self.missing = missing
    confidence = missing.isEmpty ? .firm : .partial
  }

  /// An answer that the trace does not show.
  static func notObservable(_ question: StatisticsQuestion, _ missing: [Lack]) -> Self {
    var answer = StatisticsAnswer(question, [], missing: missing)
    answer.confidence = .notObservable
    return answer
  }
}

extension StatisticsReport.Group {
  /// The sort key: current lifetimes before replaced ones, each by its most serious incident.
  fileprivate var reportOrder: (Int, Int) { (history.isReplaced ? 1 : 0, incidents.first?.rank ?? .max) }
}

extension GroupRecord {
  /// An answer that is not observable without facts, and partial without all logs.
  func answer(_ question: StatisticsQuestion, _ facts: [any Fact], needs lack: Lack) -> StatisticsAnswer {
    facts.isEmpty ? .notObservable(question, [lack]) : StatisticsAnswer(question, facts, missing: missingLogs)
  }
}
