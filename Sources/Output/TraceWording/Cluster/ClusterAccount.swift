package import RaftTraceChecker
package import TraceFormat

/// A cluster's report, organized by time: its state when the logs end, the affected servers, and what happened earlier.
package struct ClusterAccount {
  /// The state in one word, the most serious first.
  package enum State: String, CaseIterable, Sendable {
    /// The cluster has no leader, or refuses writes.
    case outage
    /// It has a leader, but a server is out or failing, or a fault keeps recurring.
    case degraded
    /// A server has a problem, and the logs do not show the state of the cluster.
    case fault
    /// The logs show no current incident.
    case noFault

    package var word: String { self == .noFault ? "NO FAULT" : rawValue.uppercased() }
  }

  /// The servers that are in one condition for one reason.
  package struct Row {
    package var servers: String
    package var condition: String
    /// Empty if the logs show none.
    package var reason: String
    package var line: SourcePosition?
    /// The claims that the row states; if there are none, it states the incident.
    package var claims: [Claim] = []
    package var incident: Incident?
  }

  /// An incident that has ended, or several of one kind.
  package struct Past: Sendable {
    /// "31 h ago"; empty without timestamps.
    package var age: String
    package var sentence: String
    package var line: SourcePosition?
    /// The latest of the incidents; nil for a warning or a change of leader.
    package var incident: Incident?
    /// Zero for the one that cost the most.
    package var place = 0
  }

  package private(set) var state = State.noFault
  /// The state as one sentence, which is the title of every output.
  package private(set) var sentence = ""
  /// The sentences that follow it in the same paragraph.
  package private(set) var remarks: [String] = []
  /// The time of the last line, with its date.
  package private(set) var end: String?
  /// The line above the rows.
  package private(set) var rowsTitle: String?
  package private(set) var rows: [Row] = []
  /// The incidents that need a cause and advice, the most serious first.
  package private(set) var current: [Incident] = []
  /// The current faults that only a warning shows, and suspected violations.
  package private(set) var warnings: [ClusterWarning] = []
  /// The warnings without a known effect.
  package private(set) var minorWarnings: [ClusterWarning] = []
  /// The errors at the end of the logs that belong to no incident.
  package private(set) var errors: [Problem] = []
  /// Newest first.
  package private(set) var earlier: [Past] = []
  /// Whether `earlier` has ages, and not times of day.
  private(set) var hasAges = true
  /// The claims that the paragraph states.
  package private(set) var claims: [Claim] = []
  /// The group that the sentence is about.
  package let group: StatisticsReport.Group
  /// The incidents that matter when the logs end, and those that no longer do.
  private let sorted: (current: [Incident], past: [Incident])

  /// Nil if the input has no server's log that can show a leader, or if its logs may have no common history.
  package init?(_ report: CheckReport, context: ReportContext) {
    switch report.reservation {
    case .separateRuns?, .undecidedRestart?: return nil
    default: break
    }
    let diagnosis = context.diagnosis(of: report)
    guard let main = diagnosis.cluster,
      report.events > 0 || context.isLogWithoutEvents(report) || !main.incidents.isEmpty
    else { return nil }
    let (triage, words) = (Triage(diagnosis), StatisticsSentences(context))
    group = triage.clusters.first { triage.current.first.map($0.incidents.contains) == true } ?? main
    sorted = (triage.current, triage.past)
    guard let ledger = group.ledger else { return nil }
    let logs = triage.clusters.flatMap(\.logs)
    let begin = logs.map(\.during.begin).min() ?? 0
    let times = TimeWords(
      clock: ClockWords(context.symbols), end: triage.end,
      isBrief: triage.isRecent(begin, within: Thresholds.pause))
    hasAges = !times.isBrief
    end = logs.max { $0.during.end < $1.during.end }?.lines.last?.time.map(times.full)
    (warnings, minorWarnings, errors) = (
      triage.currentWarnings + triage.interventions, triage.minorWarnings, triage.errors
    )

    var text = StateParagraph(group, ledger, triage, words, times)
    if let period = diagnosis.statistics?.period, let until = period.until {
      let incidents = triage.current + triage.past.filter { !$0.isPlanned }
      current = (incidents.min { $0.impact < $1.impact }.asList + triage.current).uniqued
      warnings = warnings.filter { period.overlaps($0.evidence) }
      text.describe(
        period, until: until, worst: current.first, warning: (warnings + triage.pastWarnings).first)
      earlier = PastEvents(triage, words, times, besides: current).list
    } else {
      let past = PastEvents(triage, words, times, besides: triage.current)
      let since =
        past.lastIncident
        ?? diagnosis.statistics?.period.since.map { max($0.nanoseconds, begin) }
      text.describeEnd(past, lastIncident: since, end: end, isViolated: report.verdict == .violates)
      (current, earlier) = (triage.current, past.list)
      rows = ServerRows(triage: triage, words: words, times: times).rows
      rowsTitle = end.map { "At the end of the \(context.inputs.count > 1 ? "logs" : "log"), \($0):" }
    }
    (state, claims) = (text.state, text.claims)
    (sentence, remarks) = (text.sentences.first ?? "", Array(text.sentences.dropFirst()))
  }

  package var paragraph: String { ([sentence] + remarks).joined(separator: " ") }

  /// The `count` past incidents that cost the most, newest first.
  package func earlier(atMost count: Int) -> [Past] { earlier.filter { $0.place < count } }

  /// The incident's status, unless that contradicts its place in the report: one that has no duration may still matter, and one
  /// without an end may have been overtaken.
  package func status(of incident: Incident) -> String {
    if incident.isOngoing { return sorted.past.contains(incident) ? "earlier" : incident.status }
    return sorted.current.contains(incident) ? "current" : incident.status
  }
}

extension Incident {
  package var status: String { isOngoing ? "ongoing" : "ended" }
}

extension [Incident] {
  /// The loss of a server's state or identity, if there is advice for it.
  package var lossOfState: Incident? {
    let loss = first {
      $0.cause?.warnings.contains(WarningKind.stateLost.name) == true || $0.cause == Cause.duplicateIdentity
    }?.widened(by: self)
    return loss?.plan.steps.isEmpty == false ? loss : nil
  }
}
