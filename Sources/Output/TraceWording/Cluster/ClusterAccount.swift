package import RaftTraceChecker
import TraceFormat

/// A cluster's report, organized by time: its state when the logs end, the affected servers, and what happened earlier.
package struct ClusterAccount {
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
    /// "31 h"; nil if `age` is a time of day.
    package var timeToEnd: String?
    package var sentence: String
    package var line: SourcePosition?
    /// The latest of the incidents; nil for a warning or a change of leader.
    package var incident: Incident?
    /// Whether an operator asked for it.
    package var isPlanned = false
    /// Whether only `--details` lists it.
    package var isDetail = false
    /// Zero for the one that cost the most.
    package var place = 0
  }

  /// The phases, which decide everything that the account words.
  @Indirect package private(set) var course: ClusterCourse
  /// Nil unless the whole input is one; a short trace of events has no lines to explain.
  package let paste: Paste?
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
  /// What else the paragraph states, and the rest of a report need not repeat.
  private(set) var stated = StateParagraph.Stated()

  /// Nil if the logs do not show it.
  package var state: Phase.State? { course.phase.state }
  /// Whether something is wrong, so that further logs and the server to recover from matter.
  package var needsMore: Bool { !course.phase.faults.isEmpty || !current.isEmpty }
  /// The open incident that endangers the cluster's data.
  package var endangering: Incident? { current.first(where: \.endangersData) }
  /// Whether a later lifetime of the cluster has replaced the one in which Raft was violated.
  var isRecovered: Bool {
    course.groups.contains(where: \.history.isReplaced) && !course.phase.faults.contains(where: \.isViolation)
  }
  /// The group that the sentence is about.
  package var group: StatisticsReport.Group { course.group }

  /// Nil if the input has no server's log that can show a leader, or if its logs may have no common history.
  package init?(_ report: CheckReport, context: ReportContext) {
    guard let course = context.diagnosis(of: report).course(report, context.symbols),
      report.events > 0 || context.isLogWithoutEvents(report) || !course.group.incidents.isEmpty
    else { return nil }
    self.init(course, context: context)
  }

  /// The account of `stats`; nil for a test, and without a server's log that can show a leader.
  package init?(_ statistics: StatisticsReport, context: ReportContext) {
    guard let course = context.course(of: statistics) else { return nil }
    self.init(course, context: context)
  }

  private init(_ course: ClusterCourse, context: ReportContext) {
    self.course = course
    let open = course.open
    let words = StatisticsSentences(context)
    let isPaste = open.isPaste && context.recording.hasServerLogs
    paste = isPaste ? course.group.situation?.paste : nil
    let logs = course.clusters.flatMap(\.logs)
    let begin = course.firstTime
    let times = TimeWords(
      clock: ClockWords(context.symbols), end: open.end,
      isBrief: isPaste || open.isRecent(begin, within: Thresholds.pause), isSample: isPaste)
    hasAges = !times.isBrief
    end = logs.max { $0.during.end < $1.during.end }?.lines.last?.time.map(times.full)
    current = course.incidentsToExplain
    warnings = course.warningsToExplain
    minorWarnings = open.minorWarnings
    errors = open.errors

    var text = StateParagraph(course, words, times)
    let past = PastEvents(course, words, times, besides: current)
    earlier = past.list
    if course.chosenPhase != nil {
      text.describe(course.bounds)
    } else {
      let quietSince =
        past.hasIncident ? past.lastIncident : [course.bounds.since, begin].compactMap(\.self).max()
      text.describeEnd(past, quietSince: quietSince, end: end)
      rows = ServerRows(course: course, words: words, times: times).rows
      let hasSeveralLogs = context.inputs.count > 1 || Set(logs.map(\.lines.first?.file)).count > 1
      if let end, !isPaste { rowsTitle = "At the end of the \(hasSeveralLogs ? "logs" : "log"), \(end):" }
    }
    claims = text.claims
    stated = text.stated
    sentence = text.sentences.first ?? ""
    remarks = Array(text.sentences.dropFirst())
  }

  /// What the first line says if the cluster is split, has left writes behind, or does not work when the logs end.
  var alarm: String? {
    guard course.chosenPhase == nil else { return nil }
    if let split = endangering, split.impact == .split {
      return "the cluster is \(split.isEffectGuess ? "probably " : "")split"
    }
    if endangering?.cause == Cause.forcedBesideQuorum { return "data is at risk" }
    guard state == .outage else { return stated.hasFormerMembers ? "the cluster may be split" : nil }
    let outages = course.ledger.current(.noLeader, .noQuorum)
    let claims = outages.isEmpty ? course.ledger.current(.refusesWrites) : outages
    let probably = claims.allSatisfy(\.isGuess) ? "probably " : ""
    return outages.isEmpty ? "the cluster \(probably)refuses writes" : "the cluster is \(probably)down"
  }

  package var paragraph: String { ([sentence] + remarks).joined(separator: " ") }

  /// The `count` past incidents that cost the most, newest first.
  package func earlier(atMost count: Int) -> [Past] {
    earlier.filter { $0.place < count && (!$0.isDetail || count == .max) }
  }

  /// The incident's status, unless that contradicts its place in the report: one that has no duration may still matter, and one
  /// without an end may have been overtaken.
  package func status(of incident: Incident) -> String {
    if incident.isOngoing, course.open.pastIncidents.contains(incident) { return "earlier" }
    if !incident.isOngoing, course.open.incidents.contains(incident) { return "current" }
    return incident.status
  }
}

extension Incident {
  package var status: String { isOngoing ? "ongoing" : "ended" }
}

extension [Incident] {
  /// The loss of a server's state or identity, if there is advice for it.
  package var lossOfState: Incident? {
    let loss = first(where: \.isLossOfState)?.widened(by: self)
    return loss?.plan.steps.isEmpty == false ? loss : nil
  }
}
