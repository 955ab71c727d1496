import RaftTraceChecker
import TraceFormat

/// The report on one screen: the verdict, what happened and why, how much was checked, and what to run next.
package struct FirstScreen {
  /// The full report, of which this screen is a summary.
  let whole: ReportText
  let diagnosis: Diagnosis
  let words: StatisticsSentences
  let rows: EventRows
  private(set) var limits: ScreenLimits
  /// The incident that takes the headline.
  let incident: Incident?
  /// The group whose state and incidents are shown.
  private let cluster: StatisticsReport.Group?
  /// The other incidents, with and without the table of leaders; a page is laid out many times until it fits.
  private let listed: (alone: [Incident], besideLeaders: [Incident])
  /// The warnings that are not incidents themselves.
  ///
  /// Below the headline of an incident, the short report omits those that an incident explains.
  let shownWarnings: [ClusterWarning]
  /// Whether a warning suspects a violation; with a leading incident, only unexplained warnings count.
  private let isSuspected: Bool

  var report: CheckReport { whole.report }
  var context: ReportContext { whole.context }
  var sentences: Sentences { whole.sentences }

  package init(_ whole: ReportText, limits: ScreenLimits) {
    self.whole = whole
    self.limits = limits
    diagnosis = whole.context.diagnosis(of: whole.report)
    (incident, cluster) = (diagnosis.leadingIncident, diagnosis.cluster)
    let others = Self.others(in: cluster, besides: incident)
    listed = (others, others.filter { !($0.isRoutine && $0.evidence.contains { $0 is Failover }) })
    let open = incident == nil ? diagnosis.notableWarnings : diagnosis.unexplainedWarnings
    let brief = incident == nil ? open.withoutIncidents : open
    shownWarnings = limits.warnings == .max ? diagnosis.warnings.withoutIncidents : brief
    isSuspected = open.contains { $0.kind.category == .suspectedViolation }
    words = StatisticsSentences(whole.context)
    rows = EventRows(whole.context.symbols)
  }

  /// The most detailed page that fits the height.
  static func page(_ whole: ReportText) -> TextPage {
    var screen = FirstScreen(whole, limits: ScreenLimits())
    var page = ScreenLimits.page(height: whole.options.heightMaximum, width: whole.options.width) { limits in
      screen.limits = limits
      return screen.sections
    }
    if whole.options.showsDerivations { page.append(screen.derivations) }
    return page
  }

  /// The cause and its story, the warnings and the leaders, as the detailed report shows them.
  var diagnosisSections: [TextPage] {
    let story = diagnosis.story.map { StorySections(screen: self, story: $0) }
    let remarks = section { page in
      for remark in qualifications + [testResults] where !remark.isEmpty {
        page.paragraph(remark, .undecided)
      }
    }
    let sections = [
      remarks, section(writeStatedVerdict), story?.cause, story?.steps, section(writePeriod),
      section(writeState), situation.map { section($0.writeAll) }, warnings,
    ]
    let digest = situation.map { situation in section { situation.writeDigest(besides: [], to: &$0) } }
    return (sections.compactMap { $0 } + leaders + digest.asList).filter { $0.height > 0 }
  }

  private var sections: [TextPage] {
    let story = diagnosis.story.map { StorySections(screen: self, story: $0) }
    let verdict = section { page in
      if let story { page.append(story.heading) } else { writeVerdict(to: &page) }
      for remark in qualifications { page.paragraph(remark, .undecided, indent: 2) }
      writeUnread(to: &page)
      writeStatedVerdict(to: &page)
      if story == nil { writePeriod(to: &page) }
    }
    let ending = [section(writeSummary), section(writeNext)]
    guard let story else {
      if case .undecidedRestart(let restart, _)? = report.reservation, case .unseen = restart.kind {
        // Logs of separate periods may have no common history.
        return [verdict] + ending
      }
      if isUndecided { return [verdict, warnings] + leaders + ending }
      return [verdict] + (mixesRuns ? [] : health) + ending
    }
    var others = story.otherViolations
    warningList.writeNames(of: diagnosis.warnings.withoutIncidents, "Warnings:", to: &others)
    deviationList.write(atMost: 0, to: &others)
    return [verdict, story.cause, story.steps, section(writeRepair), others] + ending
  }

  /// Whether the files are separate runs, whose leaders and terms form no common history.
  private var mixesRuns: Bool { if case .separateRuns? = report.reservation { true } else { false } }

  /// Whether the servers may have lost their disks or have been re-created, so that no cause or repair can be given.
  private var isUndecided: Bool { if case .undecidedRestart? = report.reservation { true } else { false } }

  /// What to do to a cluster whose violation comes from a server's lost or damaged data.
  private func writeRepair(to page: inout TextPage) {
    let loss = cluster?.incidents.first {
      $0.cause?.warnings.contains(WarningKind.stateLost.name) == true || $0.cause == Cause.duplicateIdentity
    }
    guard let loss = loss?.widened(by: cluster?.incidents ?? []), !loss.plan.steps.isEmpty, limits.notes > 0
    else { return }
    let lacksCause = diagnosis.story.map { if case .lostState = $0.cause { false } else { true } } ?? false
    if lacksCause || loss.isGuess {
      page.paragraph((loss.isGuess ? "\(loss.label): " : "") + loss.sentence(words), hanging: 2, maximum: 2)
    }
    IncidentSections.writeAdvice(for: loss, words, limits, to: &page)
  }

  /// The state when the logs end; for a split cluster, the leader and the servers of each side.
  private func writeState(to page: inout TextPage) {
    guard let cluster, let lifetime = context.symbols.lifetimes.beginning(of: cluster.group),
      let split = lifetime.split, split.isOngoing,
      let earlier = groups.first(where: { $0.group == lifetime.predecessor })
    else { return isFromTest ? writeTesterFaults(to: &page) : situation?.writeState(to: &page) ?? () }
    func side(_ group: StatisticsReport.Group, _ servers: [ServerID]) -> String {
      let last = group.history.leaderships.last.flatMap { servers.contains($0.leader) ? $0 : nil }
      let leader = last.map {
        "last elected \(words.name($0.leader))" + ($0.term.map { " in term \($0)" } ?? "")
      }
      return "(\(words.few(servers))) \(leader ?? "shows no leader of its own")"
    }
    page.paragraph(
      "The earlier cluster \(side(earlier, split.servers)). The new one \(side(cluster, cluster.servers)).",
      maximum: 3)
  }

  private var situation: IncidentSections? {
    cluster.map { IncidentSections(group: $0, words: words, rows: rows, limits: limits) }
  }

  /// Without a violation: the state at the end, the leading incident or the warnings, the other incidents, and the leaders.
  private var health: [TextPage] {
    if isFromTest {
      let showsLeaders =
        limits.showsLeadersBesideIncident || diagnosis.warnings.allSatisfy { $0.missingStep == nil }
      return [warnings, section(writeTesterFaults)] + (showsLeaders ? leaders : [])
    }
    guard let situation, let cluster, diagnosis.warnings.first?.kind != .testFailed else {
      return [warnings] + leaders
    }
    let cause = section { page in
      guard let incident else { return }
      situation.write(incident, to: &page)
      situation.writeNeeds(to: &page)
    }
    let showsLeaders = incident == nil || limits.showsLeadersBesideIncident
    let list = section { page in
      let isUnexplained = cluster.incidents.first.map { $0.impact == .noLeader && $0.isVague } == true
      let title = isUnexplained ? "Also seen" : incident == nil ? "Incidents" : "Other incidents"
      situation.writeList(otherIncidents, title: title, to: &page)
      if incident == nil { situation.writeNeeds(to: &page) }
    }
    // Unexplained errors matter if no incident has the headline, and a leader or a server's log is missing.
    let lacksLeader = cluster.history.finalState.hasLeader != true && !cluster.history.finalState.hasShutDown
    // A report on a few lines must not tell less than they do.
    let isUnexplainedPaste =
      cluster.situation?.restOfPaste != nil
      && incident.map { $0.isVague || $0.isGuess || $0.isPlanned } != false
      || cluster.situation?.restOfPaste?.contains { $0.cause?.role == .reason && $0.isWithinCluster } == true
    let needsDigest =
      isUnexplainedPaste
      || incident == nil && (lacksLeader || cluster.history.servers.contains { $0.files.isEmpty })
    let shown = [any Fact](joining: incident?.evidence ?? [], warningList.shownFacts(of: shownWarnings))
    let digest = section {
      if needsDigest { situation.writeDigest(besides: shown.flatMap { $0.lines }, to: &$0) }
    }
    let excerpt = section {
      situation.writeExcerpt(besides: shown + (cluster.answer(.noLeader)?.facts ?? []), to: &$0)
    }
    let findings = [section(writeState), cause, warnings, list] + (showsLeaders ? leaders : []) + [excerpt]
    let isQuiet = findings.allSatisfy { $0.height == 0 } && (digest.height == 0 || !report.isGuess)
    return (isQuiet ? [section { writeQuiet(cluster.situation ?? Situation(), to: &$0) }] : findings) + [
      digest
    ]
  }

  /// The incidents that get a row; the table of leaders shows routine failovers.
  var otherIncidents: [Incident] {
    incident == nil || limits.showsLeadersBesideIncident ? listed.besideLeaders : listed.alone
  }

  /// The incidents besides the leading one, without short planned restarts.
  private static func others(in cluster: StatisticsReport.Group?, besides incident: Incident?) -> [Incident] {
    (cluster?.incidents ?? []).filter { other in
      other != incident
        && (other.cause != nil || other.isOngoing && other.impact != .noLeader
          || other.impact == .leaderChange)
        && !(other.isRoutine && other.isPlanned && other.atLeast ?? 0 < shutdownMinimum)
    }
  }

  /// The shortest planned stop that is listed as an incident, in nanoseconds.
  private static let shutdownMinimum: Int64 = 3_000_000_000

  package func section(_ write: (inout TextPage) -> Void) -> TextPage {
    TextPage(width: whole.options.width, write)
  }

  package func writeVerdict(to page: inout TextPage) {
    let assessment = Assessment(report, context: context, words: words)
    let tone: TextTone = assessment.availability.grade == .bad ? .violated : .plain
    let heading: [TextSpan]
    switch report.verdict {
    case .violates: return page.flow([TextSpan("VIOLATES", .violated), TextSpan("Raft", .heading)])
    case .conforms:
      let extent =
        context.unfinishedCount > 0
        ? " in the part that was read" : report.serversInParts.isEmpty ? "" : " where the order is known"
      let count = report.properties.count
      let chosen = count == 1 ? "the chosen property" : "the \(count) chosen properties"
      let scope = report.isRestricted && count > 0 ? "no violation of \(chosen)" : "no safety violation"
      let claim = isSuspected ? scope.replacing("no ", with: "no proven ", maxReplacements: 1) : scope
      heading = [
        TextSpan("CONFORMS", assessment.tone), TextSpan("– \(claim)\(extent)\(outcome(but: ", but"))", tone),
      ]
    case .inconclusive:
      let reason = whole.inconclusiveReason?.clause ?? ""
      heading = [TextSpan("INCONCLUSIVE", .undecided), TextSpan("– \(reason)\(outcome(but: ";"))", tone)]
    }
    page.flow(heading, hanging: 4)
  }

  /// The clause after the verdict: the worst problem, introduced by `but`, or else the changes of leader.
  private func outcome(but: String) -> String {
    if mixesRuns || isUndecided { return "" }
    if let incident { return "\(but) \(incident.headline(words))" }
    let worst = diagnosis.notableWarnings.first
    if let worst, worst.kind == .testFailed,
      let step = diagnosis.warnings.lazy.compactMap(\.missingStep).first
    {
      return "\(but) \(worst.outcome(words)): \(step.headline(words))"
    }
    let outage = diagnosis.notableWarnings.first { $0.kind == .leaderless }
    if let warning = worst?.kind.category == .noLeader ? outage ?? worst : worst {
      return "\(but) \(warning.outcome(words))"
    }
    if let deviations = DeviationSentences.summary(of: report) { return "\(but) \(deviations)" }
    if let history = cluster?.history, history.leaderships.isEmpty {
      if !history.finalState.candidates.isEmpty { return "; the log ends in an election" }
      if history.unplacedLeaders.map(\.server).uniqued.count > 1 { return "; the leader changed" }
    }
    guard groups.count == 1,
      case let leaders = groups[0].shownLeaderships.map({ groups[0].history.leaderships[$0] }),
      let first = leaders.first, groups[0].facts(.noLeader, UnplacedLeader.self).isEmpty
    else { return "" }
    let isInitialization = leaders.dropLast().allSatisfy { $0.end?.isReelectionOfOnlyVoter == true }
    if isInitialization { return "; the only leader shown is \(words.name(first.leader))" }
    let changes = zip(leaders, leaders.dropFirst()).count { $0.leader != $1.leader }
    guard changes > 0 else {
      return "; \(words.name(first.leader)) was elected \(Numerals.times(leaders.count))"
    }
    // Terms that no line shows may have had other leaders.
    let isPartial =
      groups[0].ledger?.all(.termRose).isEmpty == false
      || groups[0].history.servers.contains { $0.files.isEmpty }
    return "; the leader changed \(isPartial ? "at least " : "")\(Numerals.times(changes))"
  }

  private func writePeriod(to page: inout TextPage) {
    guard let period = diagnosis.statistics?.period, let text = words.sentence(period, rows.clock) else {
      return
    }
    page.paragraph("\(text) Safety was checked on the whole trace.", indent: 2)
  }

  var groups: [StatisticsReport.Group] { diagnosis.statistics?.groups ?? [] }

  var warningList: WarningList {
    WarningList(words: words, rows: rows, limits: limits, namesGroups: max(report.groups, groups.count) > 1)
  }

  private var deviationList: DeviationList {
    DeviationList(deviations: DeviationSentences.all(in: report, sentences), rows: rows, limits: limits)
  }

  /// Deviations are harmless, so they get the room that other warnings leave.
  private var warnings: TextPage {
    section { page in
      warningList.write(
        shownWarnings, withRemedy: incident == nil && cluster != nil && !isUndecided, to: &page)
      deviationList.write(atMost: max(limits.warnings - shownWarnings.count, 0), to: &page)
    }
  }

  /// The groups that matter most.
  var shownGroups: [StatisticsReport.Group] {
    // Kinds sort by severity: these groups have a failed test, or suspect leaders, votes or entries.
    let suspects = groups.filter { group in
      limits.groups != .max
        && diagnosis.warnings.contains { $0.group == group.group && $0.kind <= .suspectedDivergence }
    }
    return (suspects.isEmpty ? groups : suspects).mostEventful(limits.groups)
  }

  /// The leaders of the groups that matter most, and a count of the others.
  private var leaders: [TextPage] {
    let shown = shownGroups
    let warned = warningList.shownFacts(of: shownWarnings)
    let tables = shown.flatMap { group -> [TextPage] in
      let table = LeaderTable(group: group, words: words, rows: rows, limits: limits)
      var leaders = section { table.writeLeaders(besides: warned, to: &$0) }
      // A failed test is explained by its warnings, which need the room.
      let showsNotes = limits.notes == .max || diagnosis.warnings.first?.kind != .testFailed
      let notes = section {
        if showsNotes { table.writeNotes(withChanges: incident == nil || limits.notes == .max, to: &$0) }
      }
      guard groups.count > 1 else { return [leaders, notes] }
      leaders.append(notes)
      guard leaders.height > 0 else { return [] }
      return [
        section { page in
          page.paragraph(words.heading(of: group), .heading, maximum: 1)
          page.append(leaders)
        }
      ]
    }
    guard shown.count < groups.count else { return tables }
    return tables + [section { $0.paragraph(words.summary(of: groups, besides: shown), maximum: 2) }]
  }
}
