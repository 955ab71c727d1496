package import RaftTraceChecker
import TraceFormat
package import TraceScenes
import TraceWording

/// The timeline of a run: a cluster's phases or episodes, a stuck test's loop, or else the roles of the servers.
package struct TimelinePage {
  package let drawing: Drawing
  /// What the diagram shows, without a full stop.
  package private(set) var summary: String
  /// Whether most of the logs are only summarized in a strip.
  package let omitsHistory: Bool

  /// The timeline of a check with statistics; nil if the filter's group, servers and period have nothing to show.
  ///
  /// - Parameters:
  ///   - isWhole: whether long logs are drawn from their beginning.
  ///   - loop: what a second reading of a stuck test has found.
  package init?(
    _ result: CheckResult, filter: EventFilter, notes: PictureNotes = PictureNotes(), isWhole: Bool = false,
    loop: LoopRecorder? = nil
  ) {
    let words = StatisticsSentences(forDiagrams: result)
    if let behavior = DrawnBehavior(result, group: filter.group) {
      let marks = StoryMarks(result, behavior: behavior, title: notes.title)
      self.init(RoleTimeline(behavior, words, marks: marks, servers: filter.servers), marks.heading)
      if marks.hasNoServers { summary = "showing the steps that lead to the last state" }
      return
    }
    guard let report = result.diagnosis.statistics else { return nil }
    let marks = StoryMarks(result, includesWarnings: true, title: notes.title)
    if let loop, let page = LoopTimeline(loop, report, words) {
      self.init(
        page.drawing(marks.heading), "showing the test of \(Numerals.count(page.serverCount, "server"))")
    } else if result.report.recording.hasServerLogs, let focus = marks.focus, let course = result.course,
      filter.group.mayEqual(course.group.group),
      let lanes = PhaseLanes(course, words)
    {
      self.init(lanes, focus, marks.heading, notes, servers: filter.servers, isWhole: isWhole)
    } else {
      var filter = filter
      // Of several tests, only the one that failed is drawn.
      let hasFailed = result.diagnosis.warnings.contains { $0.kind == .testFailed && $0.group == marks.group }
      if hasFailed, marks.group != TraceSymbols.defaultGroup,
        report.groups.contains(where: { $0.group == marks.group })
      {
        filter.group = filter.group ?? marks.group
      }
      let roles = RoleTimeline(
        report, words, filter: filter, marks: marks, userMarks: notes.marks,
        isTest: result.diagnosedClusters.isEmpty)
      guard roles.groupCount > 0 else { return nil }
      self.init(roles, marks.heading)
    }
  }

  /// The whole history, for `stats`.
  init(_ report: StatisticsReport, context: ReportContext) {
    let words = StatisticsSentences(forDiagrams: context.symbols, context.recording)
    if context.recording.hasServerLogs, let account = ClusterAccount(report, context: context),
      let lanes = PhaseLanes(account.course, words),
      case let focus = Focus(account),
      case let heading = PictureHeading(account, focus, words),
      let page = TimelinePage(
        lanes, focus, SafetyNote(context).map { heading.remarking($0.text) } ?? heading, PictureNotes(),
        servers: [], isWhole: true)
    {
      self = page
    } else {
      let roles = RoleTimeline(
        report, words, filter: EventFilter(), marks: nil, userMarks: [],
        isTest: context.recording.kind == .test)
      self.init(roles, PictureHeading(title: "Roles and terms"))
    }
  }

  private init?(
    _ lanes: PhaseLanes, _ focus: Focus, _ heading: PictureHeading, _ notes: PictureNotes,
    servers: [ServerID], isWhole: Bool
  ) {
    let isDefault = !isWhole && lanes.course.bounds.isUnbounded && servers.isEmpty && notes.marks.isEmpty
    if isDefault, let panels = EpisodePanels(lanes, focus: focus) {
      let servers = Numerals.count(panels.serverCount, "server")
      self.init(
        panels.drawing(heading, title: notes.title),
        "showing the episodes of a recurring fault on \(servers)", omitsHistory: true)
      return
    }
    let names = servers.map { lanes.words.name($0) }
    guard
      let phases = PhaseTimeline(lanes, focus: focus, isWhole: isWhole, servers: names, marks: notes.marks)
    else { return nil }
    let summary = "showing the phases of \(Numerals.count(phases.serverCount, "server"))"
    self.init(
      phases.drawing(heading), summary + Self.remark(unlabelled: phases.unlabelledCount),
      omitsHistory: phases.omitsHistory)
  }

  private init(_ roles: RoleTimeline, _ heading: PictureHeading) {
    let subject =
      roles.groupCount == 1
      ? "of " + Numerals.count(roles.serverCount, "server")
      : "in " + Numerals.count(roles.groupCount, "group")
    self.init(
      roles.drawing(heading), "showing the roles \(subject)" + Self.remark(unlabelled: roles.unlabelledCount))
  }

  private init(_ drawing: Drawing, _ summary: String, omitsHistory: Bool = false) {
    self.drawing = drawing
    self.summary = summary
    self.omitsHistory = omitsHistory
  }

  private static func remark(unlabelled count: Int) -> String {
    count > 0 ? "; no room for the label of \(Numerals.count(count, "mark"))" : ""
  }
}
