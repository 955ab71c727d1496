import RaftTraceChecker
import TraceFormat

/// The two answers of a check: whether Raft's guarantees held, and whether the cluster was available.
///
/// Only the first decides the verdict. A report is green only if both are good.
package struct Assessment {
  /// The worst first.
  package enum Grade: String, Comparable, CaseIterable {
    case bad
    case warn
    case unknown
    case good

    package static func < (a: Self, b: Self) -> Bool {
      allCases.firstIndex(of: a) ?? 0 < allCases.firstIndex(of: b) ?? 0
    }
  }

  package struct Answer {
    package let grade: Grade
    package let text: String

    fileprivate init(_ grade: Grade, _ text: String) {
      self.grade = grade
      self.text = text
    }
  }

  package let safety: Answer
  package let availability: Answer

  package var grade: Grade { min(safety.grade, availability.grade) }

  /// The tone of the word CONFORMS.
  package var tone: TextTone { grade == .good ? .held : grade == .unknown ? .heading : .undecided }

  init(_ report: CheckReport, context: ReportContext, account: ClusterAccount?) {
    let diagnosis = context.diagnosis(of: report)
    let words = StatisticsSentences(context)
    safety = Self.safety(of: report, diagnosis, context)
    let groups = account.map { [$0.group] } ?? diagnosis.statistics?.groups ?? []
    let states = groups.filter { !$0.history.isReplaced }.map { Self.leadership(in: $0, words) }
    let leader = states.min { $0.grade < $1.grade } ?? Self.unknown
    let fault = account?.current.first?.effect(words) ?? account?.warnings.first.map { words.title($0) }
    availability =
      switch account?.state {
      case .outage: Answer(.bad, leader.grade == .bad ? leader.text : "outage; \(leader.text)")
      case .degraded, .fault: Answer(.warn, ([leader.text] + fault.asList).joined(separator: ", but "))
      case nil where leader.grade == .bad: leader
      case nil where account?.course.phase.blindness == .unexplained:
        Answer(.warn, "\(leader.text), but the logs end with errors")
      case .noFault, nil:
        Self.disruption(diagnosis, words).map { Answer(.warn, "\($0); \(leader.text)") } ?? leader
      }
  }

  /// What went wrong before the end, apart from an operator's restarts and the faults of a test.
  private static func disruption(_ diagnosis: Diagnosis, _ words: StatisticsSentences) -> String? {
    let incidents = diagnosis.incidents.count { !$0.isPlanned }
    if incidents > 0 { return Numerals.count(incidents, "unplanned incident") }
    if let warning = diagnosis.warnings.first(where: \.kind.category.isAboutAvailability) {
      return words.title(warning)
    }
    let ends = (diagnosis.statistics?.clusters ?? []).flatMap { group in
      group.shownLeaderships.compactMap { group.history.change(before: $0) }
    }
    let changes = ends.count { !$0.reason.isPlanned && !$0.isReelectionOfOnlyVoter }
    return changes > 0 ? Numerals.count(changes, "leader change") : nil
  }

  private static let unknown = Answer(.unknown, "the state at the end is unknown")

  private static func safety(of report: CheckReport, _ diagnosis: Diagnosis, _ context: ReportContext)
    -> Answer
  {
    switch report.verdict {
    case .violates: return Answer(.bad, "violated")
    case .inconclusive where report.suspectsViolation: return Answer(.warn, "violated, if the guess is right")
    case .inconclusive:
      let reason = InconclusiveReason(report, context: context)
      return Answer(.unknown, reason.map { "not decided; \($0.clause)" } ?? "not decided")
    case .conforms: break
    }
    guard context.unfinishedCount == 0 else { return Answer(.warn, "no violation in the part that was read") }
    guard report.serversInParts.isEmpty else { return Answer(.warn, "no violation where the order is known") }
    let warning = diagnosis.warnings.first { !$0.kind.category.isAboutAvailability }
    return warning.map { Answer(.warn, "no proven violation, but see \($0.kind.name)") }
      ?? Answer(.good, "no violation")
  }

  /// Whether a group has a leader and accepts writes when the input ends.
  private static func leadership(in group: StatisticsReport.Group, _ words: StatisticsSentences) -> Answer {
    guard let ledger = group.ledger else { return unknown }
    if group.history.finalState.hasShutDown { return Answer(.unknown, "all servers have shut down") }
    let outages = ledger.current(.noLeader, .noQuorum, .refusesWrites)
    if let outage = outages.first(where: { !$0.isGuess }) ?? outages.first {
      return Answer(.bad, outage.clause(words))
    }
    guard let leader = ledger.current(.leads).first else { return unknown }
    let name = ledger.namedGroup.map { " in group \(words.sentences.name($0))" } ?? ""
    return Answer(leader.isGuess ? .unknown : .good, "\(leader.clause(words))\(name) at the end")
  }
}

extension WarningKind.Category {
  package var isAboutAvailability: Bool { [.noLeader, .noProgress, .unstableLeader].contains(self) }
}
