import RaftTraceChecker
import TraceFormat
import TraceScenes
import TraceWording

/// The roles of the servers of some groups, with the lines that the report cites; for a run that has no phases to draw.
struct RoleTimeline {
  private static let markMaximum = 20
  private static let groupMaximum = 12

  private struct Section {
    let title: String?
    let scale: TimelineClock.Scale
    let chart: LaneChart
    let marks: UserMarkLayout
  }

  private var sections: [Section] = []
  private var strays: [SourcePosition] = []
  private var omittedGroups = 0
  private var hasShifts = false
  private let cited: [StoryMark]
  private let words: StatisticsSentences

  var groupCount: Int { sections.count }
  var serverCount: Int { sections.first?.chart.lanes.count { $0.name != GroupLanes.clusterName } ?? 0 }
  var unlabelledCount: Int { sections.map(\.marks.unlabelledCount).max() ?? 0 }

  /// The groups that the filter admits and that have lanes, those with incidents first.
  init(
    _ report: StatisticsReport, _ words: StatisticsSentences, filter: EventFilter, marks: StoryMarks?,
    userMarks: [UserMark], isTest: Bool
  ) {
    cited = Array(marks?.numbered.prefix(Self.markMaximum) ?? [])
    self.words = words
    let symbols = words.sentences.symbols
    let admitted = report.groups.filter { filter.group.mayEqual($0.group) }
    let ordered = admitted.sorted {
      ($0.group == marks?.group || $0.situation != nil ? 0 : 1)
        < ($1.group == marks?.group || $1.situation != nil ? 0 : 1)
    }
    omittedGroups = max(ordered.count - Self.groupMaximum, 0)
    for group in ordered.prefix(Self.groupMaximum) {
      let isCited = marks?.group.map { symbols.source(of: $0) == symbols.source(of: group.group) } == true
      let own = cited.filter { mark in
        isCited && Self.home(of: mark, among: ordered, marks?.group, symbols) == group.group
      }.map { mark in
        var placed = mark
        placed.server =
          mark.server ?? group.history.servers.first { $0.files.contains(mark.position.file) }?.id
        return placed
      }
      let scene = GroupLanes(
        group, words: words, marked: own.map(\.position), userMarks: userMarks, period: report.period)
      let isUnnamed = symbols.isUnnamed(group.group) && (report.groups.count == 1 || group.isOneOfSeveral)
      let title =
        symbols.lifetimeNames.numbers[group.group] != nil
        ? words.heading(of: group) : isUnnamed ? nil : "Group \(words.sentences.name(group.group))"
      add(
        scene, leaderships: group.history.leaderships.suffix(Thresholds.detail), title: title,
        servers: filter.servers, marks: own, userMarks: userMarks, isTest: isTest)
    }
  }

  init(_ behavior: DrawnBehavior, _ words: StatisticsSentences, marks: StoryMarks, servers: [ServerID]) {
    cited = marks.numbered
    self.words = words
    guard !marks.hasNoServers else { return }
    add(
      GroupLanes(behavior, words: words), title: nil, servers: servers, marks: cited, userMarks: [],
      isTest: true)
  }

  /// The group of the story, or the last of its lifetimes that has lines up to this one in the same log.
  private static func home(
    of mark: StoryMark, among groups: [StatisticsReport.Group], _ story: GroupID?, _ symbols: TraceSymbols
  ) -> GroupID? {
    guard let story, symbols.lifetimeNames.numbers[story] != nil else { return story }
    let beginnings = groups.filter { $0.group == story }.compactMap(\.beginning).flatMap(\.beginnings)
    guard !beginnings.contains(where: { $0.position == mark.position }) else { return story }
    return groups.filter { lifetime in
      symbols.source(of: lifetime.group) == symbols.source(of: story)
        && lifetime.timeline.lanes.flatMap(\.stamps).contains {
          $0.position.file == mark.position.file && $0.position <= mark.position
        }
    }.map(\.group).max {
      symbols.lifetimeNames.numbers[$0] ?? 0 < symbols.lifetimeNames.numbers[$1] ?? 0
    }
      ?? story
  }

  private mutating func add(
    _ scene: GroupLanes, leaderships: ArraySlice<ClusterHistory.Leadership> = [], title: String?,
    servers: [ServerID], marks: [StoryMark], userMarks: [UserMark],
    isTest: Bool
  ) {
    let symbols = words.sentences.symbols
    let rows = scene.servers.filter {
      servers.isEmpty || $0.server.map { servers.contains(symbols.canonical($0)) } == true
    }
    guard !rows.isEmpty else { return }
    let outages = scene.outages.roles(isTest: isTest)
    var window = Interval(positions: scene.range.lowerBound, scene.range.upperBound)
    var lanes = outages.bars.isEmpty || isTest ? [] : [outages]
    for row in rows {
      var lane = row.roles(isTest: isTest)
      for office in leaderships where office.leader == row.server {
        guard let at = scene.clock.at(office.start, of: office.leader).map(WallTime.init(position:)),
          window.contains(at)
        else { continue }
        lane.show(leadershipOf: office.term, at: at)
        window.end = max(window.end, at + .nanoseconds(1))
      }
      lanes.append(lane)
    }
    let pins = marks.compactMap { mark -> LaneChart.Pin? in
      guard let server = mark.server.map(symbols.canonical),
        let at = scene.clock.at(mark.position, of: server).map(WallTime.init(position:)), window.contains(at)
      else { return nil }
      return LaneChart.Pin(lane: words.name(server), at: at, note: note(mark))
    }
    let userMarks = scene.scale == .time ? userMarks : []
    let turns = lanes.flatMap(\.bars).filter { $0.tone != .idle && $0.tone != .campaigning }.sorted {
      $0.during.begin > $1.during.begin
    }
    let changes =
      pins.map(\.at) + userMarks.map(\.time) + turns.map(\.during.begin) + turns.map(\.during.end)
    let resolution = scene.scale == .time ? min(window.length / 100, .milliseconds(1)) : .zero
    let axis = TimelineAxis(
      window, changes: changes, resolution: resolution, lanes: lanes, left: LaneChart.left(of: lanes),
      right: Page.right)
    sections.append(
      Section(
        title: title, scale: scene.scale,
        chart: LaneChart(lanes: lanes, axis: axis, pins: pins, laneHeight: 30),
        marks: UserMarkLayout(userMarks, on: axis)))
    strays += scene.clock.strays
    hasShifts = hasShifts || scene.clock.isShifted
  }

  private func note(_ mark: StoryMark) -> Page.Note {
    Page.Note(
      number: mark.number ?? 0, time: mark.position.time.map(ClockWords(words.sentences.symbols).stamp) ?? "",
      text: mark.sentence,
      location: (mark.role.asList + [mark.location]).joined(separator: " · "), isWrong: mark.part == .cause)
  }

  func drawing(_ heading: PictureHeading) -> Drawing {
    var page = Page(heading)
    let clock = ClockWords(words.sentences.symbols)
    let places = LinePlaces(words.sentences.symbols)
    for section in sections {
      if let title = section.title {
        page.add(TextBlock(title, TextStyle(size: 14, isBold: true), width: Page.textWidth, maximum: 2))
      }
      page.add(section.chart, marks: section.marks) { at in
        switch section.scale {
        case .time: clock.describe(at, on: section.chart.axis)
        case .lines, .states:
          (
            nil,
            at == section.chart.axis.window.end
              ? "end" : "\(section.scale == .lines ? "line" : "state") \(at.position)"
          )
        case .terms(let terms):
          (
            nil,
            terms.dropFirst(Int(at.position / TimelineClock.termWidth)).first.map { "term \($0)" } ?? "end"
          )
        }
      }
    }
    page.add(cited.map(note))
    let named = strays.uniqued.prefix(3).map { places.location($0, isNamed: true) }.joined(separator: ", ")
    let footer = [
      sections.allSatisfy(\.chart.axis.isToScale) ? nil : "The axis is not to scale.",
      sections.contains { $0.scale == .time }
        ? "Times are by each server's own clock\(hasShifts ? ", some shifted by an estimate" : "")." : nil,
      words.recording.hasGuesses
        ? "The roles are guessed."
        : sections.contains(where: \.chart.hasGuess) ? "A gray dashed outline marks a guess." : nil,
      sections.first?.chart.briefLeaderships,
      strays.isEmpty ? nil : "Timestamps that contradict their neighbors are ignored: \(named).",
      omittedGroups > 0 ? "\(Numerals.count(omittedGroups, "other group")) not drawn." : nil,
      words.sentences.shortenedNames,
    ]
    return page.drawing(
      footer: footer.compactMap { $0 }, description: ["The role and term of each server over time."])
  }
}
