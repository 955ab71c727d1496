import RaftTraceChecker
import TraceFormat

/// Puts what the statistics found into words.
struct StatisticsSentences {
  let sentences: Sentences

  init(_ context: ReportContext) { sentences = Sentences(symbols: context.symbols) }

  func title(_ question: StatisticsQuestion) -> String {
    switch question {
    case .noLeader: "No leader"
    case .depositions: "Who deposed whom"
    case .elections: "Elections"
    case .campaigns: "Failed campaigns"
    case .electable: "Who is electable"
    case .disturbance: "Who disturbs"
    case .reachability: "Who reaches whom"
    case .stalls: "Host or network"
    case .disk: "Disks"
    case .clock: "Clocks"
    case .applyLag: "Applying"
    case .requests: "Requests"
    case .commitLatency: "Commit latency"
    case .replicationLag: "Replication lag"
    case .quorumMargin: "Quorum margin"
    case .lostEntries: "Entries cut off"
    case .restarts: "Restarts"
    case .membership: "Memberships"
    case .timers: "Timers"
    case .churn: "Leader changes"
    case .panics: "Panics"
    case .missingEvidence: "Missing evidence"
    }
  }

  /// What the answers of a group stand under, where there are several.
  func heading(of group: StatisticsReport.Group) -> String {
    let name = "Group \(sentences.name(group.group))"
    guard group.isOneOfSeveral else { return name }
    let servers = names(group.servers)
    return group.group == TraceSymbols.defaultGroup ? "Cluster of \(servers)" : "\(name) of \(servers)"
  }

  /// A group's name, with its servers where several have the same.
  func name(of group: StatisticsReport.Group) -> String {
    group.isOneOfSeveral ? heading(of: group) : sentences.name(group.group)
  }

  func lack(_ lack: Lack) -> String {
    switch lack {
    case .logOf(let server): "no log of \(name(server))"
    case .times: "lines have no times"
    case .messages: "no line shows messages between servers"
    case .commits: "no line shows a leader's commits"
    case .firstCommits: "no line shows which commit was a leader's first"
    case .votes: "no line shows campaigns or votes"
    case .logEnds: "the ends of the logs are not all shown"
    case .terms: "no line shows a term"
    case .memberships: "no line shows a membership"
    case .voters: "no line shows for certain who had a vote in a leader's term"
    case .appends: "no line shows when a leader appends"
    case .answers: "no line shows what followers acknowledge"
    case .offset(let a, let b):
      "messages do not bound how far apart the clocks of \(name(a)) and \(name(b)) are"
    case .heartbeats: "no line shows a leader's heartbeats"
    case .slowness: "no line tells of stalls, late heartbeats or lost peers"
    case .disks: "no line tells of slow or failed writes to a disk"
    case .panics: "no line tells of a panic"
    case .cuts: "no line tells of entries that were cut off a log"
    case .clocks: "no line tells of clocks, and messages do not bound them"
    case .applies: "no line tells both what is committed and what is applied"
    case .requests: "no line tells of reads or proposals that waited or were dropped"
    case .timers: "no line tells the election timeout, nor do campaigns in a row show it"
    case .leaders: "no line shows who leads which term"
    }
  }

  func name(_ server: ServerID) -> String { sentences.name(server) }

  func names(_ servers: [ServerID]) -> String { sentences.names(servers) }

  func server(_ finding: Finding) -> String { finding.server.map { name($0) } ?? "a server" }

  func other(_ finding: Finding) -> String {
    finding.others.first.map { name($0) } ?? "another server"
  }

  func term(_ term: Term?) -> String { term.map { "term \($0)" } ?? "a term that is not shown" }

  func duration(_ finding: Finding) -> String? {
    guard let bounds = finding.duration, let text = DurationWords.text(bounds) else { return nil }
    return "\(text) by \(name(bounds.clock))'s clock"
  }

  func span(_ finding: Finding) -> String { duration(finding) ?? "for a time that is not observable" }

  func sentence(_ finding: Finding) -> String {
    switch finding.kind {
    case .noLeaderUntil, .noLeaderSince, .noLeaderEver, .knewNoLeader: noLeader(finding)
    case .ledBefore: ledBefore(finding)
    case .unnamedLeader: unnamedLeader(finding)
    case .noProgress, .termsWithoutEntries, .splitVotes, .candidateFallsBehind: logsAtVotes(finding)
    case .leaderChanges, .leaderChangesOfDay, .leadersFellSilent: churn(finding)
    case .electionTimer, .timerSetting, .heartbeatTimer, .roundTrip, .slowerThanTimer: timer(finding)
    case .quorumMaker, .snapshotsSent, .snapshotLoop: replication(finding)
    case .deposed, .leadershipEnded: deposition(finding)
    case .electionsWon, .termsBurnt, .storm, .reigns, .attempts: election(finding)
    case .campaignFailed, .campaignOpen, .preVoteFailed, .preVoteOpen: campaign(finding)
    case .electable, .notElectable, .electableNeverCampaigned, .disturbs: candidate(finding)
    case .reaches, .neverArrives, .reachUnknown, .isolated, .refusesItself, .silentToAll: reach(finding)
    case .troubled, .troubledWithAll, .troubleBefore, .panicked, .applyLag, .applyStuck: trouble(finding)
    case .commitLatency, .replicationLag, .quorumMargin: work(finding)
    case .entriesCut, .entriesAbandoned, .restarted, .termWentBack, .logWentBack: restart(finding)
    case .configuration, .outsideConfiguration, .loopbackName: membership(finding)
    case .noLogOf, .fileWithoutEvents, .linesWithoutServer, .severalFiles, .timeWentBack, .wholeSeconds,
      .withoutTimes,
      .clockOffset, .leftOut:
      evidence(finding)
    }
  }

  private func election(_ finding: Finding) -> String {
    let count = finding.count ?? 0
    switch finding.kind {
    case .electionsWon:
      let rounds = Int(finding.index?.rawValue ?? 0)
      let campaigns = finding.total.map { Numerals.count($0, "campaign") + ($0 == 0 ? " shown, " : ", ") }
      return
        "\(campaigns ?? "")\(campaigns == nil && count == 0 ? "no leadership is shown" : Numerals.count(count, "leadership"))"
        + (rounds > 0 ? ", besides \(Numerals.count(rounds, "pre-vote round"))" : "")
    case .termsBurnt:
      let rate =
        finding.rate.flatMap { $0 > 0 ? ", \(pace($0)) over \(duration(finding) ?? "")" : nil } ?? ""
      return
        "\(Numerals.grouped(count)) of \(Numerals.count(finding.total ?? 0, "term")) of which no leader is shown (\(term(finding.earlierTerm)) to \(finding.term.map { "\($0)" } ?? "?"))\(rate)"
    case .storm:
      return
        "a storm: \(Numerals.count(count, "term")) (\(finding.earlierTerm.map { "\($0)" } ?? "?") to \(finding.term.map { "\($0)" } ?? "?"))\(duration(finding).map { " in \($0)" } ?? "")"
        + (finding.by.map { "; only \(name($0)) is shown to campaign in them" } ?? "")
    case .attempts: return "\(server(finding)) tried to be elected \(Numerals.times(count))"
    default: return "\(server(finding)) led \(Numerals.times(count))"
    }
  }

  /// Terms a minute; where that is less than one, as of a chronic trouble, an hour or a day.
  private func pace(_ rate: Double) -> String {
    if rate >= 1 { return "\(rounded(rate)) terms a minute" }
    return rate * 60 >= 1 ? "\(rounded(rate * 60)) terms an hour" : "\(rounded(rate * 1440)) terms a day"
  }

  private func rounded(_ number: Double) -> String {
    number >= 10 ? "\(Int128(number.rounded()))" : "\((number * 10).rounded() / 10)"
  }

  private func campaign(_ finding: Finding) -> String {
    let name = server(finding)
    let term = term(finding.term)
    let rounds = finding.count.map { $0 > 1 ? " \(Numerals.times($0))" : "" } ?? ""
    let what =
      switch finding.kind {
      case .preVoteFailed: "\(name) asked in vain for pre-votes\(rounds) in \(term)"
      case .preVoteOpen: "\(name) asked for pre-votes in \(term), which is no election and raises no term"
      case .campaignOpen: "\(name) campaigned in \(term)"
      case _ where finding.term == nil && finding.reason != .staleLog:
        "\(name) lost \(Numerals.count(finding.total ?? 1, "campaign"))"
      default: "\(name) lost \(term)"
      }
    guard let votes = finding.votes, let asked = finding.asked else { return "\(what): \(failure(finding))" }
    return
      "\(what): \(failure(finding)); it is shown with \(Numerals.count(votes, "vote")) of \(asked), of which \(Quorum.majority(of: asked)) are a majority"
  }

  private func failure(_ finding: Finding) -> String {
    let others = finding.others.isEmpty ? "another server" : names(finding.others)
    switch finding.reason {
    case .splitVote?: return "split vote, a vote of the term was for \(others)"
    case .rival?: return "\(others) campaigned for it too"
    case .staleLog?:
      let isPreVote = finding.kind == .preVoteFailed || finding.kind == .preVoteOpen
      let deficit = isPreVote ? nil : finding.count
      let by = deficit.map { ", \(Numerals.count($0, "entry", "entries")) short" } ?? ""
      let own = logEnd(finding.earlierIndex, finding.earlierEntryTerm)
      return
        "its log (to \(own)) is behind that of \(others) (to \(logEnd(finding.index, finding.entryTerm)))\(by)"
        + (finding.total.map { "; \($0) servers refused it" } ?? "")
    case .noAnswer? where finding.others.isEmpty: return "no line shows that anybody was asked or answered"
    case .timedOut?: return "no majority gave it their votes before it began anew"
    case .gaveWay?:
      return "it became a follower again, as who meets a later term or a leader; the others' logs tell whose"
    case .noAnswer?: return "no answer of \(others) is shown"
    case .leaderKnown?: return "\(others) refused, knowing a leader"
    case .notInConfiguration?: return "it is not in the membership that it shows"
    case .superseded?:
      return finding.others.isEmpty ? "a later term came" : "\(others) came with a term as late or later"
    case .lostToAnother?: return "\(others) won it"
    case .endNotShown?:
      return "no line shows how it ended" + (finding.others.isEmpty ? "" : ", nor an answer of \(others)")
    case .restarted?: return "it stopped or restarted"
    default:
      return finding.others.isEmpty
        ? "why is not observable" : "\(others) refused; no line of a voter that was read tells why"
    }
  }

  private func logEnd(_ index: LogIndex?, _ term: Term?) -> String {
    guard let index else { return term.map { "an entry of term \($0)" } ?? "?" }
    return "\(index)" + (term.map { " of term \($0)" } ?? "")
  }

  private func candidate(_ finding: Finding) -> String {
    let end = finding.index.map { "log to \($0)" } ?? "log"
    let last = finding.term.map { "\(end) of term \($0)" } ?? end
    switch finding.kind {
    case .electable: return "\(server(finding)) is electable (\(last))"
    case .notElectable: return "\(server(finding)) is not (\(last), behind \(names(finding.others)))"
    case .electableNeverCampaigned: return "\(server(finding)) is the only one electable, and never campaigns"
    default:
      let rounds = Int(finding.earlierIndex?.rawValue ?? 0)
      let refusals = Int(finding.index?.rawValue ?? 0)
      return "\(server(finding)): \(Numerals.count(finding.count ?? 0, "campaign"))"
        + (rounds > 0 ? ", \(Numerals.count(rounds, "pre-vote round"))" : "")
        + ", \(Numerals.grouped(finding.total ?? 0)) won"
        + (refusals > 0 ? ", \(Numerals.count(refusals, "refusal")) received" : "")
    }
  }
}
