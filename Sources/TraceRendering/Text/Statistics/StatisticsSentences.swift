import RaftTraceChecker
import TraceFormat

/// Puts the findings of the statistics into sentences.
struct StatisticsSentences {
  let sentences: Sentences

  init(_ context: ReportContext) { sentences = Sentences(symbols: context.symbols) }

  /// One or more complete sentences.
  func sentence(_ finding: Finding) -> String {
    if let test = finding.failedTest {
      guard let message = test.message else { return "The tester gives no reason." }
      return "The tester says “\(VisibleText.escaped(message))”."
        + (TesterMessages.meaning(of: message).map { " \($0)" } ?? "")
    }
    if !finding.contradiction.isEmpty {
      return finding.contradiction.map { sentences.sentence($0) }.joined(separator: ", and ") + "."
    }
    guard let missing = finding.missingStep, let shown = finding.statement, let server = finding.server else {
      return sentence(byKind: finding)
    }
    return "\(sentences.sentence(shown, of: server)), but \(sentences.absence(of: missing))."
  }

  private func sentence(byKind finding: Finding) -> String {
    switch finding.kind {
    case .noLeaderUntil, .noLeaderSince, .noLeaderEver, .knewNoLeader, .noLeaderAtEnd: noLeader(finding)
    case .ledBefore: ledBefore(finding)
    case .unnamedLeader: unnamedLeader(finding)
    case .deposed, .leadershipEnded: leaderChange(finding)
    case .leaderChanges, .leaderChangesOfDay, .leadersFellSilent, .possibleRivals: churn(finding)
    case .electionsWon, .termsBurnt, .storm, .reigns, .attempts, .termRepeated: election(finding)
    case .campaignFailed, .campaignOpen, .preVoteFailed, .preVoteOpen: campaign(finding)
    case .electable, .notElectable, .electableNeverCampaigned, .disturbs: candidate(finding)
    case .noProgress, .termsWithoutEntries, .splitVotes, .candidateFallsBehind: logsAtVotes(finding)
    case .electionTimer, .timerSetting, .heartbeatTimer, .roundTrip, .slowerThanTimer, .identicalTimeouts,
      .timerNotReset:
      timer(finding)
    case .commitLatency, .replicationLag, .quorumMargin, .quorumMaker, .snapshotsSent, .snapshotLoop,
      .commitStalled, .followerStuck, .entriesCut, .entriesAbandoned:
      replication(finding)
    case .reaches, .neverArrives, .reachUnknown, .isolated, .refusesItself, .silentToAll: reach(finding)
    case .troubled, .troubledWithAll, .troubleBefore, .panicked, .applyLag, .applyStuck: diagnostic(finding)
    case .restarted, .termWentBack, .logWentBack, .restartAssumed: restart(finding)
    case .configuration, .outsideConfiguration, .loopbackName: membership(finding)
    case .noLogOf, .fileWithoutEvents, .linesWithoutServer, .severalFiles, .timeWentBack, .wholeSeconds,
      .withoutTimes, .clockOffset, .leftOut:
      evidence(finding)
    }
  }

  func title(_ question: StatisticsQuestion) -> String {
    switch question {
    case .noLeader: "No leader"
    case .depositions: "Leader changes"
    case .elections: "Elections"
    case .campaigns: "Failed elections"
    case .electable: "Electable"
    case .disturbance: "Candidates"
    case .reachability: "Reachability"
    case .stalls: "Host or network"
    case .disk: "Disks"
    case .clock: "Clocks"
    case .applyLag: "Apply lag"
    case .requests: "Client requests"
    case .commitLatency: "Commit latency"
    case .replicationLag: "Replication lag"
    case .quorumMargin: "Quorum"
    case .lostEntries: "Truncations"
    case .restarts: "Restarts"
    case .membership: "Membership"
    case .timers: "Timers"
    case .churn: "Leader churn"
    case .panics: "Panics"
    case .missingEvidence: "Missing input"
    }
  }

  /// Why an answer is incomplete, as a clause.
  func lack(_ lack: Lack) -> String {
    switch lack {
    case .logOf(let server): "there is no log of \(name(server))"
    case .times: "the lines have no timestamps"
    case .messages: "no line shows messages between servers"
    case .commits: "no line shows a leader's commits"
    case .firstCommits: "no line shows which commit was a leader's first"
    case .votes: "no line shows elections or votes"
    case .logEnds: "the last entries of some logs are unknown"
    case .terms: "no line shows a term"
    case .memberships: "no line shows a configuration"
    case .voters: "the voters of the leaders' terms are not known for certain"
    case .appends: "no line shows when a leader appends"
    case .answers: "no line shows what followers acknowledge"
    case .offset(let a, let b): "the offset between the clocks of \(name(a)) and \(name(b)) is unknown"
    case .heartbeats: "no line shows a leader's heartbeats"
    case .slowness: "no line reports stalls, late heartbeats or lost peers"
    case .disks: "no line reports slow or failed disk writes"
    case .panics: "no line reports a panic"
    case .cuts: "no line reports a truncated log"
    case .clocks: "no line reports clock offsets, and no messages bound them"
    case .applies: "no line shows both the commit index and the applied index"
    case .requests: "no line reports delayed or dropped requests"
    case .timers: "no line shows the election timeout, and there are no consecutive elections to measure it"
    case .leaders: "no line shows a leader with its term"
    }
  }

  /// The heading of a group, for a trace that has several.
  func heading(of group: StatisticsReport.Group) -> String {
    let name = "Group \(sentences.name(group.group))"
    guard group.isOneOfSeveral else { return name }
    let servers = names(group.servers)
    return group.group == TraceSymbols.defaultGroup ? "Cluster of \(servers)" : "\(name) of \(servers)"
  }

  /// Counts the groups that a screen does not show, and names the first few.
  func summary(of groups: [StatisticsReport.Group], besides shown: [StatisticsReport.Group]) -> String {
    let headings = Set(shown.map(heading))
    let rest = groups.filter { !headings.contains(heading(of: $0)) }
    let changed = rest.count { $0.leaders.count > 1 }
    let names = rest.prefix(3).map { $0.isOneOfSeveral ? heading(of: $0) : sentences.name($0.group) }
    return "\(Numerals.count(rest.count, "more group")) (--details), "
      + "\(changed == 0 ? "none" : Numerals.grouped(changed)) with a leader change: "
      + names.joined(separator: ", ") + (rest.count > names.count ? ", …" : "")
  }

  /// Which period is shown; nil if it is the whole trace.
  func sentence(_ period: Period, _ clock: ClockWords) -> String? {
    guard !period.isUnbounded else { return nil }
    let since = period.since.map { " from \(clock.moment($0))" } ?? ""
    return "Showing events\(since)\(period.until.map { " until \(clock.moment($0))" } ?? "")."
  }

  func name(_ server: ServerID) -> String { sentences.name(server) }

  func names(_ servers: [ServerID]) -> String { sentences.names(servers) }

  func server(_ finding: Finding) -> String { finding.server.map { name($0) } ?? "A server" }

  func other(_ finding: Finding) -> String { finding.others.first.map { name($0) } ?? "another server" }

  func term(_ term: Term?) -> String { term.map { "term \($0)" } ?? "an unknown term" }

  func index(_ index: LogIndex?) -> String { index.map { "index \($0)" } ?? "an unknown index" }

  func entries(_ count: Int) -> String { Numerals.count(count, "entry", "entries") }

  func length(_ finding: Finding) -> String? { finding.duration.flatMap { DurationWords.text($0) } }

  /// The duration after a preposition, with a leading blank; empty if it is unknown.
  func length(_ finding: Finding, after preposition: String) -> String {
    length(finding).map { " \(preposition) \($0)" } ?? ""
  }

  /// The day of a moment: 2026-11-23.
  func date(_ time: WallTime) -> String { String(time.iso8601.prefix(10)) }
}
