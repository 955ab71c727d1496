package import RaftTraceChecker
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

    fileprivate init(_ grade: Grade, _ text: String) { (self.grade, self.text) = (grade, text) }
  }

  package let safety: Answer
  package let availability: Answer

  package var grade: Grade { min(safety.grade, availability.grade) }

  /// The tone of the word CONFORMS.
  package var tone: TextTone { grade == .good ? .held : grade == .unknown ? .heading : .undecided }

  package init(_ report: CheckReport, context: ReportContext, words: StatisticsSentences) {
    let diagnosis = context.diagnosis(of: report)
    safety = Self.safety(of: report, diagnosis, isWhole: context.unfinishedCount == 0)
    // Only a cluster's main group has incidents. The warnings cover its other groups.
    let groups = diagnosis.cluster == nil ? diagnosis.statistics?.groups : diagnosis.statistics?.clusters
    let states = (groups ?? []).filter { !$0.history.isReplaced }.map { Self.finalState(of: $0, words) }
    let state = states.min { $0.grade < $1.grade } ?? Self.unknown
    availability =
      state.grade <= .warn
      ? state : Self.disruption(diagnosis, words).map { Answer(.warn, "\($0); \(state.text)") } ?? state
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

  private static func safety(of report: CheckReport, _ diagnosis: Diagnosis, isWhole: Bool) -> Answer {
    switch report.verdict {
    case .violates: return Answer(.bad, "violated")
    case .inconclusive: return Answer(.unknown, "not decided")
    case .conforms: break
    }
    guard isWhole else { return Answer(.warn, "no violation in the part that was read") }
    guard report.serversInParts.isEmpty else { return Answer(.warn, "no violation where the order is known") }
    let warning = diagnosis.warnings.first { !$0.kind.category.isAboutAvailability }
    return warning.map { Answer(.warn, "no proven violation, but see \($0.kind.name)") }
      ?? Answer(.good, "no violation")
  }

  private static func finalState(of group: StatisticsReport.Group, _ words: StatisticsSentences) -> Answer {
    guard let ledger = group.ledger else { return unknown }
    if group.history.finalState.hasShutDown { return Answer(.unknown, "all servers have shut down") }
    func answer(_ grade: Grade, _ claims: [Claim]) -> Answer? {
      (claims.first { !$0.isGuess } ?? claims.first).map { Answer(grade, $0.clause(words)) }
    }
    let removed = ledger.current(.removed).compactMap(\.subject)
    let faults = ledger.current(.lacksLeader, .down, .unreachable, .cannotJoin, .cutOff, .failing).filter {
      $0.subject.map(removed.contains) != true
    }
    let name = ledger.groupName.map { " in group \(words.escaped($0))" } ?? ""
    let leader = ledger.current(.leads).first.map {
      Answer($0.isGuess ? .unknown : .good, "\($0.clause(words))\(name) at the end")
    }
    return answer(.bad, ledger.current(.noLeader, .noQuorum, .refusesWrites)) ?? answer(.warn, faults)
      ?? leader
      ?? unknown
  }
}

extension WarningKind.Category {
  fileprivate var isAboutAvailability: Bool { [.noLeader, .noProgress, .unstableLeader].contains(self) }
}
