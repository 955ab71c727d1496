import LoggedErrors
import TraceCore

/// Builds the history of one group, the answers to all questions, the incidents and the warnings.
struct GroupAnalysis {
  let group: GroupRecord
  let hosts: HostEvidence
  let options: StatisticsOptions
  let gaps: FileGaps
  let missingEntries: MissingEntries?
  /// The pairs of guessed events that apply different commands at one index.
  let divergences: [Contradiction]
  /// The errors of the cluster's logs; nil unless this is its main group.
  let errors: [FileErrors]?

  var report: StatisticsReport.Group {
    let reading = HistoryReading(group, hosts)
    var answers = StatisticsQuestion.allCases.map { answer(to: $0, reading) }
    for i in answers.indices where !group.period.isUnbounded {
      answers[i].facts.removeAll { !group.period.overlaps($0.datingLines) }
    }
    let situation = errors.map { SituationReading($0, reading, answers) }
    let history = situation?.history ?? reading.history
    var report = StatisticsReport.Group(
      group: group.group, servers: group.servers.map(\.server), answers: answers, history: history,
      timeline: options.includesTimeline
        ? StatisticsTimeline(reading) : .empty)
    report.shownLeaderships = history.leaderships(in: group.period)
    report.situation = situation?.situation
    report.warnings =
      WarningEvidence(group, history, answers, incidents: report.incidents, divergences: divergences).warnings
    report.keyEvents = keyEvents
    report.discontinuities = [any Fact](joining: history.restarts, operatorActions)
    return report
  }

  private func answer(to question: StatisticsQuestion, _ reading: HistoryReading) -> StatisticsAnswer {
    switch question {
    case .noLeader: HistoryAnswers(reading: reading).noLeader
    case .depositions: HistoryAnswers(reading: reading).depositions
    case .restarts: HistoryAnswers(reading: reading).restarts
    case .elections: Elections(group, reading.history, options).answer
    case .campaigns: Campaigns(group).answer
    case .electable: Electable(group: group).answer
    case .disturbance: Disturbance(group, reading.history).answer
    case .reachability: Reachability(group: group).answer
    case .stalls: Stalls(group: group).answer
    case .disk: Disk(group: group).answer
    case .clock: Clock(group: group).answer
    case .applyLag: ApplyLag(group: group).answer
    case .requests: Requests(group: group).answer
    case .commitLatency: CommitLatency(group: group).answer
    case .replicationLag: ReplicationLag(group: group).answer
    case .quorumMargin: QuorumMargin(group, reading.history).answer
    case .lostEntries: LostEntries(group, missingEntries).answer
    case .membership: MembershipTimeline(group, reading.history).answer
    case .timers: Timers(group: group).answer
    case .churn: Churn(group, reading.history, options).answer
    case .panics: Panics(group: group).answer
    case .missingEvidence: MissingEvidence(group, gaps).answer
    }
  }

  private var operatorActions: [ReportedProblem] {
    group.servers.flatMap { record in
      record.troubles.filter { TroubleReport.Trouble.operatorActions.contains($0.trouble) }.map {
        ReportedProblem(server: record.server, trouble: $0.trouble, lines: [$0.first.position])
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
