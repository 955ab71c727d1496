import LoggedErrors
import TraceDiagnosis
import TraceEvents
import TraceHistory

/// Builds the history of one group, the answers to all questions, the incidents and the warnings.
struct GroupAnalysis {
  var group: GroupRecord
  let hosts: HostEvidence
  let options: StatisticsOptions
  let gaps: FileGaps
  let missingEntries: MissingEntries?
  let progress: CheckedProgress
  /// The errors of the cluster's logs; nil unless this is its main group.
  let errors: [FileErrors]?
  let allFiles: [FileID: FileErrors]
  /// Whether to keep the ledger even if this is not the main group.
  let keepsLedger: Bool
  /// False for a model, which has a history but no incidents or warnings.
  let hasOperator: Bool

  var report: StatisticsReport.Group {
    var analysis = HistoryAnalysis(group, hosts, ProcessLines.ofServers(of: group, in: errors ?? []))
    if let report = reportIfQuiet(analysis) { return report }
    let diagnosis = GroupDiagnosis(
      &analysis, errors: errors, allFiles: allFiles, isDrawn: options.includesTimeline)
    let history = diagnosis.history
    var diagnosed = self
    diagnosed.group = diagnosis.groupWithAllSigns
    var answers = StatisticsQuestion.allCases.map { diagnosed.answer(to: $0, analysis, diagnosis.ledger) }
    for i in answers.indices where !group.period.isUnbounded {
      answers[i].facts.removeAll { !group.period.overlaps($0.datingLines) }
    }
    var report = StatisticsReport.Group(
      group: group.group, servers: group.servers.map(\.server), answers: answers, history: history,
      timeline: options.includesTimeline ? StatisticsTimeline(analysis) : .empty)
    report.shownLeaderships = history.leaderships(in: group.period)
    if options.includesTimeline { report.timelines = diagnosis.ledger.timelines }
    report.keyEvents = keyEvents
    report.discontinuities = [any Fact](joining: history.restarts, operatorActions)
    guard hasOperator else { return report }
    let forgetful = ForgetfulServers(analysis.evidence, history)
    report.harmlessLosses = forgetful.harmlessLosses
    report.presumedCaughtUp = forgetful.presumedCaughtUp
    report.situation = situation(diagnosis, answers, analysis.evidence)
    report.ledger = keepsLedger || errors != nil ? diagnosis.ledger : nil
    report.warnings =
      WarningEvidence(group, diagnosis, answers, incidents: report.incidents).warnings
    return report
  }

  /// The report of one of very many groups in which nothing happened, unless the caller needs its details.
  ///
  /// No rule and no warning runs for such a group, so whatever a warning can rest on must be excluded here.
  private func reportIfQuiet(_ analysis: HistoryAnalysis) -> StatisticsReport.Group? {
    let isOneOfMany = !keepsLedger && errors == nil && !group.symbols.isUnnamed(group.group)
    guard !options.describesQuietGroups, isOneOfMany, progress.isEmpty, analysis.isQuiet,
      LostEntries(group: group, missing: missingEntries).answer.facts.isEmpty,
      !MembershipTimeline(group: group, history: analysis.history).hasMisfits
    else { return nil }
    var report = StatisticsReport.Group(
      group: group.group, servers: group.servers.map(\.server), answers: [Clock(group: group).answer],
      history: analysis.history, timeline: .empty)
    report.shownLeaderships = analysis.history.leaderships(in: group.period)
    report.keyEvents = keyEvents
    return report
  }

  /// The incidents, with the facts about elections that illustrate them.
  private func situation(
    _ diagnosis: GroupDiagnosis, _ answers: [StatisticsAnswer], _ evidence: GroupEvidence
  ) -> Situation? {
    guard errors != nil else { return nil }
    // The outages and the ends of leaderships are read from the history.
    let facts = answers.filter { ![.noLeader, .depositions].contains($0.question) }.flatMap(\.facts)
    let failed = facts.all(FailedCampaign.self).reversed().filter {
      $0.namesCause || $0.votes != nil || $0.cause == .endNotShown
    }
    let campaigns = [any Fact](
      joining: failed.filter { [.staleLog, .leaderKnown, .notInConfiguration].contains($0.cause) },
      facts.all(Isolation.self).reversed(), diagnosis.ledger.ongoingElections, failed)
    guard var situation = diagnosis.situation(campaigns: campaigns) else { return nil }
    situation.add(
      excerpt: ExcerptAnalysis(evidence: evidence, ledger: diagnosis.ledger, facts: facts).excerptFacts)
    return situation
  }

  private func answer(to question: StatisticsQuestion, _ analysis: HistoryAnalysis, _ ledger: Ledger)
    -> StatisticsAnswer
  {
    switch question {
    case .noLeader: HistoryAnswers(analysis: analysis).noLeader(ledger)
    case .depositions: HistoryAnswers(analysis: analysis).depositions
    case .restarts: HistoryAnswers(analysis: analysis).restarts
    case .elections: Elections(group: group, history: analysis.history, options: options).answer
    case .campaigns: Campaigns(group).answer
    case .electable: Electable(group: group).answer
    case .disturbance: DisruptiveServers(group: group, history: analysis.history).answer
    case .reachability: Reachability(group: group).answer
    case .stalls: Stalls(group: group).answer
    // The disk and the requests rest on warnings alone; each program has its own thresholds, and many never warn.
    case .disk: group.answer(question, group.troubles([.diskFailed, .slowDisk]), needs: .disks)
    case .clock: Clock(group: group).answer
    case .applyLag: ApplyLag(group: group, stalls: progress.standstills(.applyStalled)).answer
    case .requests:
      group.answer(
        question,
        group.troubles([.proposalAborted, .leaderUnknown, .readDropped, .proposalDropped, .slowRead]),
        needs: .requests)
    case .commitLatency: CommitLatency(group: group, stalls: progress.standstills(.commitStalled)).answer
    case .replicationLag: ReplicationLag(group: group, stalls: progress.standstills(.followerStuck)).answer
    case .quorumMargin: QuorumMargin(group: group, history: analysis.history).answer
    case .lostEntries: LostEntries(group: group, missing: missingEntries).answer
    case .membership: MembershipTimeline(group: group, history: analysis.history).answer
    case .timers: Timers(group: group).answer
    case .churn: Churn(group: group, history: analysis.history, options: options).answer
    case .panics: Panics(group: group).answer
    case .missingEvidence: MissingEvidence(group: group, gaps: gaps).answer
    }
  }

  private var operatorActions: [ReportedProblem] {
    group.servers.flatMap { record in
      record.signs.filter { $0.isOperatorAction }.map {
        ReportedProblem([$0], of: record.server)
      }
    }
  }

  /// The starts, votes and elections of all servers, from which the story of a violation is selected.
  private var keyEvents: [Witness] {
    let elections = group.leaderTerms.map { led in
      Witness(
        position: led.begin.position, server: led.witness,
        statement: led.witness == led.leader ? .becameLeader(led.term) : .followsLeader(led.leader, led.term))
    }
    return elections + group.servers.flatMap(\.startsAndVotes)
  }
}
