import RaftTraceChecker
import TraceFormat

/// The timeline of a cluster: its phases from the oldest fault that still matters, each as wide as its label needs.
struct PhaseTimeline {
  private static let quotationMaximum = 110
  private static let groupMaximum = 3
  /// Changes that are closer than this share a column.
  private static let resolution = Duration.milliseconds(250)

  private let lanes: PhaseLanes
  private let focus: Focus
  private let clock: ClockWords
  private var chart: LaneChart
  private let marks: UserMarkLayout
  private var quietGroups = 0

  /// Whether the logs have earlier or later faults, or much more time.
  var omitsHistory: Bool {
    let window = chart.axis.window
    return lanes.faults.contains { !$0.during.overlaps(window) }
      || lanes.whole.length - window.length > Thresholds.pause
  }
  var serverCount: Int { chart.lanes.count { lane in lanes.servers.contains { $0.name == lane.name } } }
  var unlabelledCount: Int { marks.unlabelledCount }

  /// Nil if the chosen period lies outside of the logs.
  ///
  /// - Parameters:
  ///   - isWhole: whether the logs are drawn from their beginning.
  ///   - servers: the names of the lanes to draw; all if empty.
  init?(_ lanes: PhaseLanes, focus: Focus, isWhole: Bool, servers: [String], marks: [UserMark]) {
    self.lanes = lanes
    self.focus = focus
    clock = ClockWords(lanes.words.sentences.symbols)
    let bounds = lanes.course.bounds
    let chosen = Interval(bounds.since ?? .distantPast, bounds.until ?? .distantFuture)
    guard chosen.overlaps(lanes.whole) else { return nil }
    let times = marks.flatMap { [$0.time] + $0.end.asList }
    let own = isWhole || !bounds.isUnbounded ? chosen : Self.window(of: lanes, focus)
    let window = times.reduce(own) { $0.union(Interval(at: $1)) }.widened(
      before: .zero, after: .zero, within: lanes.whole)
    let groups = Self.otherGroups(of: lanes, in: window)
    let shown = lanes.servers(in: window).filter { servers.isEmpty || servers.contains($0.name) }
    let rows = [lanes.cluster] + shown + groups.suffering.prefix(Self.groupMaximum)
    quietGroups = groups.count - min(groups.suffering.count, Self.groupMaximum)
    let pins = Self.pins(of: lanes, focus, in: window, among: rows.map(\.name))
    let states = lanes.cluster.bars(in: window).sorted {
      ($0.tone == .outage ? 1 : 0, $0.during.length) > ($1.tone == .outage ? 1 : 0, $1.during.length)
    }
    let changes = pins.map(\.at) + times + states.flatMap { [$0.during.begin, $0.during.end] }
    let axis = TimelineAxis(
      window, changes: changes, last: focus.isCurrent ? lanes.cluster.bars.last?.during.begin : nil,
      resolution: min(Self.resolution, window.length / 100), lanes: rows, left: LaneChart.left(of: rows),
      right: Page.right)
    chart = LaneChart(lanes: rows, axis: axis, pins: pins)
    self.marks = UserMarkLayout(marks, on: chart.axis)
  }

  /// The faults that the title is about, with those that overlap them, and a little of the time around.
  private static func window(of lanes: PhaseLanes, _ focus: Focus) -> Interval {
    var periods = lanes.faults.filter {
      $0.isOpen && focus.isCurrent || $0.incident.map(focus.incidents.contains) == true
    }.map(\.during)
    if focus.isCurrent { periods += (lanes.cluster.bars.last?.during).asList }
    if periods.isEmpty, let past = focus.past {
      periods =
        (past.incident.map { $0.interval }
        ?? past.line?.time.map { Interval(at: $0) }).asList
    }
    // A restore is drawn with the time that it undid.
    for time in lanes.course.open.interventions.compactMap(\.evidence.latest) {
      periods.append(Interval(max(time - Thresholds.pause, lanes.whole.begin), time))
    }
    // The time before the first leader is no outage.
    let start = lanes.cluster.bars.first.flatMap {
      $0.tone == .idle && lanes.cluster.bars.count > 1 && $0.during.length < Thresholds.longestTimeout
        ? $0.during.end : nil
    }
    guard var window = periods.first.map({ periods.reduce($0) { $0.union($1) } }) else {
      return Interval(start ?? lanes.whole.begin, lanes.whole.end)
    }
    let troubles = lanes.faults.map(\.during) + lanes.cluster.bars.filter { $0.tone == .outage }.map(\.during)
    for trouble in troubles.sorted(by: { $0.end > $1.end }) + troubles.sorted(by: { $0.begin < $1.begin })
    where trouble.overlaps(window, slack: Thresholds.settling)
      && trouble.length <= max(window.length, Thresholds.recurrence)
    {
      window = window.union(trouble)
    }
    // The lead-in ends before an earlier fault would show.
    let margin = max(window.length / 5, Thresholds.settling)
    let earlier = troubles.map(\.end).filter { $0 < window.begin }.max()
    let begin =
      [lanes.whole.begin, start.flatMap { $0 < window.begin ? $0 : nil }, earlier].compactMap { $0 }.max()
      ?? lanes.whole.begin
    let isNearEnd = Interval(window.end, lanes.whole.end).length < Thresholds.pause
    return window.widened(
      before: margin, after: isNearEnd ? Thresholds.pause : margin, within: Interval(begin, lanes.whole.end))
  }

  /// A lane for each further group that had no leader for a while in a period, and the number of all further groups.
  private static func otherGroups(of lanes: PhaseLanes, in window: Interval) -> (
    suffering: [Lane], count: Int
  ) {
    let groups = lanes.course.groups.filter {
      !lanes.course.isDrawn($0, lanes.words.sentences.symbols) && !$0.history.isReplaced
    }
    let suffering = groups.lazy.filter { group in
      group.timelines.cluster.gaps.contains { gap in
        let during = gap.certain.during
        let isLasting = during.length >= Thresholds.settling || gap.next == nil
        return during.overlaps(window) && isLasting && gap.next != 0
      }
    }
    let rows = suffering.prefix(groupMaximum).map { group in
      var lane = Lane(name: lanes.words.sentences.name(group.group))
      let timeline = group.timelines.cluster
      for period in timeline.leaders where period.during.begin < lanes.whole.end {
        guard case .server(let leader) = period.condition else { continue }
        let isOpen = period.during.end > lanes.whole.end
        lane.cover(
          with: Lane.Bar(
            during: Interval(period.during.begin, min(period.during.end, lanes.whole.end)), tone: .idle,
            labels: ["led by \(lanes.words.name(leader))"], isGuess: isOpen && timeline.atEnd.leader == nil))
      }
      for gap in timeline.gaps.map(\.certain) {
        lane.cover(
          with: Lane.Bar(during: gap.during, tone: .outage, labels: ["no leader"], isGuess: gap.isGuess))
      }
      return lane
    }
    return (Array(rows), groups.count)
  }

  /// The beats: the beginnings of the faults, the elections that followed, and then the recoveries.
  private static func pins(of lanes: PhaseLanes, _ focus: Focus, in window: Interval, among names: [String])
    -> [LaneChart.Pin]
  {
    let words = lanes.words
    let places = LinePlaces(lanes.words.sentences.symbols)
    var ranked:
      [(rank: Int, lanes: [String], at: WallTime, text: String, line: SourcePosition?, isWrong: Bool)] = []
    var rest = lanes.faults.filter {
      window.contains($0.during.begin) && names.contains($0.server ?? lanes.cluster.name)
    }
    while let first = rest.first {
      func isAlike(_ other: DrawnFault) -> Bool { (other.word, other.cause) == (first.word, first.cause) }
      let together = rest.filter {
        isAlike($0) && Interval(first.during.begin, $0.during.begin).length < Thresholds.reaction
      }
      let servers = together.compactMap(\.server).uniqued.sorted(by: NaturalOrder.isBefore)
      rest.removeAll {
        isAlike($0) && together.map(\.server).contains($0.server)
          && !($0.isOpen && !together.contains { $0.isOpen })
      }
      let isMain =
        !focus.isCurrent
        || together.contains { $0.isOpen || $0.incident.map(focus.incidents.contains) == true }
      let text = first.sentence(about: servers, words) + (isMain ? quotation(for: first, words) : "")
      ranked.append(
        (
          isMain ? 0 : 2, servers.isEmpty ? [lanes.cluster.name] : servers, first.during.begin, text,
          first.line, isMain && !first.isPlanned
        ))
      let successor = lanes.faults.contains {
        $0.server == first.server && $0.during.begin > first.during.begin
          && $0.during.overlaps(first.during, slack: Thresholds.reaction)
      }
      guard !first.isOpen, !first.isPlanned, !successor, window.contains(first.during.end),
        first.word == DrawnFault.down, let server = first.server
      else { continue }
      let start = lanes.course.ledger.all(.started).first {
        $0.subject.map(words.name) == server
          && Interval($0.during.begin, first.during.end).length < Thresholds.reaction
      }
      if let start {
        ranked.append((3, [server], first.during.end, "\(server) starts again.", start.lines.first, false))
      }
    }
    for claim in lanes.course.ledger.all(.elected).reversed()
    where window.begin < claim.during.begin && claim.during.begin <= window.end {
      guard let server = claim.subject.map(words.name), names.contains(server) else { continue }
      let text = lanes.sentence(election: claim) + lanes.reason(forElection: claim)
      ranked.append(
        (
          ranked.contains { $0.rank == 1 } ? 4 : 1, [server], claim.during.begin, text, claim.lines.first,
          false
        ))
    }
    for (rank, fact, text, parties) in otherEvents(of: lanes, focus) {
      guard let line = fact.mainLine, let time = line.time, window.contains(time) else {
        continue
      }
      let own = parties.map { words.name($0) }.filter(names.contains)
      ranked.append((rank, own.count == 1 ? own : [lanes.cluster.name], time, text, line, rank == 0))
    }
    let chosen = ranked.sorted { $0.rank < $1.rank }.prefix(Beat.maximum).sorted { $0.at < $1.at }
    let clock = ClockWords(words.sentences.symbols)
    return zip(1..., chosen).flatMap { number, beat in
      let note = Page.Note(
        number: number, time: clock.second(beat.at), text: beat.text,
        location: beat.line.map { places.location($0, isNamed: true) } ?? "", isWrong: beat.isWrong,
        wrongPart: .warning)
      return beat.lanes.map { lane in
        // Servers that fail together share a number, but not a time.
        let own = lanes.faults.first {
          beat.lanes.count > 1 && $0.server == lane && $0.during.begin >= beat.at
        }
        return LaneChart.Pin(lane: lane, at: own?.during.begin ?? beat.at, note: note)
      }
    }
  }

  /// What the report tells of and no bar shows: an incident without a lasting effect, a warning, or an operator's change.
  private static func otherEvents(of lanes: PhaseLanes, _ focus: Focus) -> [(
    rank: Int, fact: any Fact, text: String, parties: [Party]
  )] {
    let words = lanes.words
    let course = lanes.course
    let incidents = focus.incidents.filter { incident in
      incident.impact != .noLeader
        && !lanes.faults.contains { $0.incident == incident || $0.isOpen && $0.cause == incident.cause }
    }
    let warnings =
      course.warningsToExplain + course.open.pastWarnings.filter { $0.facts[0].mainLine == focus.past?.line }
    var events: [(Int, any Fact, String, [Party])] = incidents.map { incident in
      (
        0, incident,
        (incident.explanation(words) ?? IncidentSentences(incident, words).summary).firstSentence,
        incident.culprits + incident.victims.filter { _ in incident.culprits.isEmpty }
      )
    }
    events += warnings.map {
      (
        $0.kind.category == .guaranteesSuspended ? 0 : 2, $0.facts[0],
        words.sentence($0.facts[0]).firstSentence, $0.facts[0].subject.map(Party.server).asList
      )
    }
    return events
      + (course.group.situation?.plannedChanges ?? []).map { (3, $0, words.sentence($0), $0.servers) }
  }

  /// The message of the cited line, after a blank; empty unless it is an error that names the cause.
  private static func quotation(for fault: DrawnFault, _ words: StatisticsSentences) -> String {
    let problem = fault.incident?.evidence.all(Problem.self).first {
      $0.lines[0] == fault.line && !$0.hasEarlierText && $0.cause == fault.cause
        && $0.cause?.effect.isAboutLink == false
    }
    return problem.map {
      " \(words.name($0.reporter).asSentenceStart) logs “\(ClippedText.words(words.quotation($0.text), limit: quotationMaximum))”"
    } ?? ""
  }

  func drawing(_ heading: PictureHeading) -> Drawing {
    var page = Page(heading)
    page.add(chart, marks: marks) { clock.describe($0, on: chart.axis) }
    var numbers: Set<Int> = []
    let notes = chart.pins.map(\.note).filter { numbers.insert($0.number).inserted }
    page.add(notes)
    let strip = omitsHistory ? HistoryStrip(lanes, left: chart.axis.left) : nil
    if let strip {
      page.addRule()
      strip.draw(shown: [chart.axis.window], caption: "shown above", on: &page)
    }
    let hasGuess = chart.hasGuess || strip?.hasGuess == true
    let group = lanes.course.group.group
    let sentences = lanes.words.sentences
    let footer = [
      sentences.symbols.isUnnamed(group) ? nil : "The group is \(sentences.name(group)).",
      chart.pins.contains(where: \.note.isWrong)
        ? "A server counts as working until a line shows a fault." : nil,
      chart.axis.isToScale ? nil : "The phases are not to scale.",
      hasGuess ? "A gray dashed outline marks a guess." : nil,
      quietGroups > 0 ? "\(Numerals.count(quietGroups, "other group")) not drawn." : nil,
      lanes.words.sentences.shortenedNames,
    ]
    return page.drawing(footer: footer.compactMap { $0 }, description: notes.map(\.text))
  }
}
