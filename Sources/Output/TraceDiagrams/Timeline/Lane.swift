package import RaftTraceChecker
import TraceFormat

/// One row of a timeline: bars in order and without overlaps, and none where nothing is known.
package struct Lane {
  /// Healthy is pale, a leader is dark, degraded is amber, and only what is wrong is red.
  package enum Tone: String {
    case idle, campaigning, leader, healthy, degraded, outage
    /// A server that takes no part, through no request of an operator.
    case out
    /// A server that runs badly.
    case impaired
    /// A server that was shut down, removed, or cut off by a tester.
    case absent
  }

  package struct Bar {
    package var during: Interval
    package var tone: Tone
    /// The first that fits is drawn; a line feed begins its second line.
    package var labels: [String] = []
    var isGuess = false
    /// For a tooltip; by default the first label.
    var title: String?

    var isFault: Bool { tone == .out || tone == .impaired }
  }

  var name: String
  package private(set) var bars: [Bar] = []

  /// Cuts a bar out of those that it overlaps, and joins it with an equal one before it.
  mutating func cover(with bar: Bar) {
    guard bar.during.length > .zero else { return }
    let first = bars.partitioningIndex { $0.during.end >= bar.during.begin }
    let places = first..<max(first, bars.partitioningIndex { $0.during.begin >= bar.during.end })
    var (head, middle, tail) = (bars[places].first, bar, bars[places].last)
    head?.during.end = bar.during.begin
    tail?.during.begin = bar.during.end
    if let equal = head, equal.tone == bar.tone, equal.labels == bar.labels, equal.isGuess == bar.isGuess {
      (head, middle.during) = (nil, Interval(min(equal.during.begin, bar.during.begin), bar.during.end))
    }
    bars.replaceSubrange(
      places, with: [head, middle, tail].compactMap { $0 }.filter { $0.during.begin < $0.during.end })
  }

  /// Gives a leadership that has no bar, because it has no duration, the least one.
  mutating func show(leadershipOf term: Term?, at time: WallTime) {
    guard let term else { return }
    let label = "leader, term \(term)"
    let next = bars[bars.partitioningIndex { $0.during.end >= time }...].first {
      $0.tone == .leader && $0.during.end > time
    }
    guard next?.labels.first != label else { return }
    cover(
      with: Bar(
        during: Interval(time, time + .nanoseconds(1)), tone: .leader, labels: [label, "term \(term)"]))
  }

  /// The lane with only its leaderships and absences, on a plain ground.
  func plain(in window: Interval) -> Lane {
    var lane = Lane(name: name)
    lane.cover(with: Bar(during: window, tone: .idle))
    for bar in bars where bar.tone != .idle && bar.tone != .campaigning { lane.cover(with: bar) }
    return lane
  }

  func bars(in window: Interval) -> [Bar] {
    bars.filter { $0.during.end > window.begin && $0.during.begin < window.end }
  }
}

extension Lane {
  /// The roles of a row of the viewer's timeline, and the conditions that keep its server from having one.
  ///
  /// - Parameter isTest: whether crashes and partitions are the tester's doing, and a lack of lines means nothing.
  init(_ row: TimelineScene.Row, isTest: Bool) {
    self.init(name: row.name)
    for bar in row.bars {
      guard let tone = Tone(bar.style, isTest: isTest) else { continue }
      let word =
        bar.style.state.map { $0 == .up ? "running" : $0 == .silent && isTest ? "unheard leader" : $0.word }
        ?? "no leader"
      let terms = bar.term.map { ["\(word), term \($0)", "term \($0)"] } ?? []
      let labels =
        tone == .leader && !terms.isEmpty
        ? terms : isTest && word == "cut off" ? ["cut off by the test", word] : [word]
      cover(
        with: Bar(
          during: Interval(positions: bar.from, bar.to), tone: tone, labels: labels,
          isGuess: bar.style.isGuess && tone != .idle))
    }
  }
}

extension Lane.Tone {
  /// Nil for what is unknown.
  init?(_ style: TimelineStyle, isTest: Bool) {
    switch style.state {
    case nil where style == .outage(isGuess: false): self = .outage
    // A leader that its followers no longer hear has yet to learn that.
    case .silent where isTest: self = .leader
    case .silent: self = .absent
    case nil, .unknown, .possiblyDown: return nil
    case .up, .follower, .learner, .leaderless: self = .idle
    case .candidate: self = .campaigning
    case .leader: self = .leader
    case .removed: self = .absent
    case .failing, .paused: self = .impaired
    case .cutOff, .unreachable, .down:
      if isTest, style.isGuess { return nil }
      self = isTest ? .absent : .out
    }
  }

  var fill: String {
    switch self {
    case .idle: Palette.idle
    case .campaigning: Palette.colour(of: Role.candidate)
    case .leader: Palette.colour(of: Role.leader)
    case .healthy: Palette.healthy
    case .degraded: Palette.orange
    case .outage: Palette.wrong
    case .out: Palette.lightWrong
    case .impaired: Palette.paleOrange
    case .absent: Palette.white
    }
  }

  var border: String? { [.out: Palette.wrong, .impaired: Palette.orange, .absent: Palette.grey][self] }

  var textStyle: TextStyle {
    switch self {
    case .idle, .absent: .remark
    case .campaigning, .healthy: TextStyle()
    case .leader: TextStyle(colour: Palette.ink(on: .leader))
    case .outage: TextStyle(colour: Palette.white, isBold: true)
    case .degraded, .out, .impaired: TextStyle(isBold: true)
    }
  }
}
