package import RaftTraceChecker
import TraceFormat

/// The words of the statistics: titles, headings, and the names and numbers for the sentences of facts.
package struct StatisticsSentences {
  package let sentences: Sentences
  /// What the input says about its run.
  @Indirect package private(set) var recording = Recording()

  /// Whether the input is one file from one source, whose server can then be called "the server".
  let hasOneInput: Bool
  /// Whether the input is a paste, whose file name never stands for its server.
  private(set) var isPaste = false

  package init(_ context: ReportContext) {
    sentences = Sentences(symbols: context.symbols)
    hasOneInput =
      context.inputs.count == 1 && context.symbols.filesOfSeveralSources.isEmpty
      && context.diagnosis?.statistics?.groups.contains { $0.servers.count > 1 } != true
    recording = context.recording
    isPaste = context.diagnosis?.statistics?.groups.contains { $0.situation?.paste != nil } == true
  }

  /// Uses the shortened names of a diagram's lanes, and never says "the server".
  package init(forDiagrams symbols: TraceSymbols, _ recording: Recording) {
    sentences = Sentences(forDiagrams: symbols)
    hasOneInput = false
    self.recording = recording
  }

  package init(forDiagrams result: CheckResult) {
    self.init(forDiagrams: result.symbols, result.report.recording)
  }

  /// One or more complete sentences.
  package func sentence(_ fact: any Fact) -> String { fact.sentence(self) }

  /// The fact's sentence without its final full stop.
  package func clause(_ fact: any Fact) -> String {
    let text = sentence(fact)
    return text.hasSuffix(".") ? String(text.dropLast()) : text
  }

  package func title(_ question: StatisticsQuestion) -> String {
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
  package func lack(_ lack: Lack) -> String {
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
    case .clocks: "no line reports clock offsets, and no messages reveal them"
    case .applies: "no line shows both the commit index and the applied index"
    case .requests: "no line reports delayed or dropped requests"
    case .timers: "no line shows the election timeout, and there are no consecutive elections to measure it"
    case .leaders: "no line shows a leader with its term"
    }
  }

  /// The heading of a group, for a trace that has several.
  package func heading(of group: StatisticsReport.Group) -> String {
    let name = "Group \(sentences.name(group.group))"
    guard group.isOneOfSeveral else { return name }
    let symbols = sentences.symbols
    let servers = names(group.servers)
    let whole =
      symbols.isUnnamed(group.group) ? nil : "Group \(sentences.name(symbols.source(of: group.group)))"
    guard let number = symbols.lifetimeNames.numbers[group.group] else {
      return "\(whole ?? "Cluster") of \(servers)"
    }
    return "\(whole.map { "\($0), lifetime" } ?? "Lifetime") \(number) (\(servers))"
  }

  /// The heading of one of several runs of a test.
  package func heading(ofTest group: GroupID) -> String {
    sentences.symbols.lifetimeName(of: group)?.withCapital ?? "Group \(sentences.name(group))"
  }

  /// Counts the groups that a screen does not show, and names the first few.
  package func summary(of groups: [StatisticsReport.Group], besides shown: [StatisticsReport.Group]) -> String
  {
    let shown = Set(shown.map(\.group))
    let rest = groups.indices.filter { !shown.contains(groups[$0].group) }.lazy.map { groups[$0] }
    let changed = rest.count { group in
      group.shownLeaderships.count > 1 || !group.facts(.depositions, UnplacedLeader.self).isEmpty
    }
    let names = rest.prefix(3).map { $0.isOneOfSeveral ? heading(of: $0) : sentences.name($0.group) }
    return summary(ofGroups: rest.count, changed: changed, names: Array(names))
  }

  /// The same, from the number of such groups, the number with a change of leader, and the first names.
  package func summary(ofGroups count: Int, changed: Int, names: [String]) -> String {
    "\(Numerals.count(count, "more group")) (--details), "
      + "\(changed == 0 ? "none" : Numerals.grouped(changed)) with a leader change: "
      + names.joined(separator: ", ") + (count > names.count ? ", …" : "")
  }

  /// Which period is shown; nil if it is the whole trace.
  package func sentence(_ period: Period, _ clock: ClockWords) -> String? {
    guard !period.isUnbounded else { return nil }
    let since = period.since.map { " from \(clock.moment($0))" } ?? ""
    return "Showing events\(since)\(period.until.map { " until \(clock.moment($0))" } ?? "")."
  }

  /// The date of a timestamp: 2026-11-23.
  package func date(_ time: WallTime) -> String { String(time.iso8601.prefix(10)) }
}

extension [StatisticsReport.Group] {
  /// The groups with the most serious warnings, then with the most leaders, in their original order.
  package func mostEventful(_ count: Int) -> [StatisticsReport.Group] {
    guard self.count > count else { return self }
    // A group is too large to copy for each comparison.
    let keys = map { group in
      (
        isReplaced: group.history.isReplaced, warning: group.warnings.first { !$0.isAboutOneElection }?.kind,
        size: (group.shownLeaderships.count, group.servers.count)
      )
    }
    let ranked = indices.sorted { a, b in
      guard keys[a].isReplaced == keys[b].isReplaced else { return keys[b].isReplaced }
      let first = keys[a].warning
      let second = keys[b].warning
      guard first == second else { return first.map { name in second.map { name < $0 } ?? true } ?? false }
      return keys[a].size > keys[b].size
    }
    return ranked.prefix(count).sorted().map { self[$0] }
  }
}
