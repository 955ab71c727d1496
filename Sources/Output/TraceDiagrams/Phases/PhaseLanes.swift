package import RaftTraceChecker
import TraceFormat

/// The phases of a cluster as lanes: how many voters work, who leads, and each machine's role or fault.
struct PhaseLanes {
  @Indirect private(set) var course: ClusterCourse
  /// All that the logs cover.
  let whole: Interval
  let cluster: Lane
  let faults: [DrawnFault]
  /// In natural order.
  private(set) var servers: [Lane] = []
  let words: StatisticsSentences

  /// Nil if the logs have no timestamps.
  init?(_ course: ClusterCourse, _ words: StatisticsSentences) {
    guard let first = course.phases.first, case let last = course.phases[course.phases.count - 1],
      last.isDated,
      course.group.timeline.lanes.isEmpty || TimelineClock(course.group, marked: []).scale == .time
    else { return nil }
    // A fault that begins with the last line still needs a bar.
    let end = max(last.during.end, last.during.begin + .nanoseconds(1))
    self.course = course
    self.words = words
    whole = Interval(first.during.begin, end)
    cluster = Lane(phasesOf: course)
    faults = DrawnFaults(course, words).all.map { fault in
      var fault = fault
      fault.during = Interval(
        min(fault.during.begin, end - .nanoseconds(1)),
        fault.isOpen ? end : max(fault.during.end, fault.during.begin + .nanoseconds(1))
      )
      return fault
    }
    var lanes: [String: Lane] = [:]
    func cover(_ name: String, with bar: Lane.Bar) {
      var bar = bar
      let endsWithLogs = bar.tone != .leader || last.leader != .unknown && last.leader != .nobody
      if bar.during.end == last.during.end, endsWithLogs { bar.during.end = end }
      lanes[name, default: Lane(name: name)].cover(with: bar)
    }
    for party in course.phases.flatMap(\.servers).uniqued {
      lanes[words.name(party)] = Lane(name: words.name(party))
    }
    for phase in course.phases {
      for party in phase.servers where phase.condition(of: party) == .works {
        cover(words.name(party), with: Lane.Bar(during: phase.during, tone: .idle))
      }
    }
    let lifetimes = course.groups.filter { course.isDrawn($0, words.sentences.symbols) }
    for group in lifetimes.filter(\.history.isReplaced) + lifetimes.filter({ !$0.history.isReplaced }) {
      for timeline in group.timelines.servers {
        for bar in Self.roles(of: timeline) { cover(words.name(timeline.party), with: bar) }
      }
    }
    for phase in course.phases {
      guard case .server(let leader, let term, let isGuess) = phase.leader else { continue }
      cover(
        words.name(leader),
        with: Lane.Bar(
          during: phase.during, tone: .leader, labels: Self.labels(ofLeaderIn: term), isGuess: isGuess))
    }
    for phase in course.phases {
      for (party, reason) in phase.doubts where reason == .silent || reason == .possiblyDown {
        let labels =
          reason == .silent
          ? ["not heard by its followers", "silent"] : ["stops at an unknown time", "unknown"]
        cover(
          words.name(party),
          with: Lane.Bar(during: phase.during, tone: .absent, labels: labels, isGuess: true))
      }
    }
    for fault in faults.filter({ $0.tone == .impaired }) + faults.filter({ $0.tone != .impaired }) {
      guard let name = fault.server else { continue }
      var bar = fault.bar(words)
      let leads =
        lanes[name]?.bars(in: fault.during).allSatisfy { $0.tone == .leader } == true
        && fault.tone == .impaired
      if leads, lanes[name]?.bars(in: fault.during).isEmpty == false {
        bar.labels.insert("leader, " + bar.labels[0], at: 0)
      }
      // A server with a lossy link may be elected while its peers complain about it.
      let offices = lanes[name]?.bars(in: fault.during).filter {
        $0.tone == .leader && $0.during.begin > fault.during.begin
      }
      cover(name, with: bar)
      for office in offices ?? [] where fault.tone == .out && fault.word != DrawnFault.down {
        cover(name, with: office)
      }
    }
    for election in lifetimes.flatMap({ $0.ledger?.all(.elected) ?? [] }) {
      guard let name = election.subject.map(words.name) else { continue }
      lanes[name]?.show(
        leadershipOf: election.says.term, at: min(election.during.begin, end - .nanoseconds(1)))
    }
    servers = lanes.values.sorted { NaturalOrder.isBefore($0.name, $1.name) }
  }

  private static func labels(ofLeaderIn term: Term?) -> [String] {
    term.map { ["leader, term \($0)", "leader"] } ?? ["leader"]
  }

  /// The roles that lines show; a campaign of under a second is part of following.
  private static func roles(of timeline: ServerTimeline) -> [Lane.Bar] {
    timeline.periods.compactMap { period in
      func bar(_ tone: Lane.Tone, _ labels: String...) -> Lane.Bar {
        Lane.Bar(during: period.during, tone: tone, labels: labels)
      }
      return switch period.condition {
      case .leader:
        Lane.Bar(
          during: period.during, tone: .leader, labels: labels(ofLeaderIn: period.term),
          isGuess: period.isGuess)
      case .candidate where period.during.length >= Duration.seconds(1):
        bar(.campaigning, "asks for votes", "candidate")
      case .candidate: bar(.idle)
      case .follower, .leaderless: bar(.idle, "follower")
      case .learner: bar(.idle, "learner")
      case .up: bar(.idle, "running")
      case .removed: bar(.absent, "not a member")
      case .paused: bar(.impaired, "stalled")
      default: nil
      }
    }
  }

  /// The lanes of the machines that take part in a period.
  func servers(in window: Interval) -> [Lane] {
    let phases = course.phases.filter { $0.during.overlaps(window) }
    let members = Set(phases.flatMap(\.servers).map { words.name($0) })
    return servers.filter { lane in
      members.contains(lane.name)
        || lane.bars(in: window).contains { $0.tone != .absent || window.contains($0.during.begin) }
    }
  }

  /// A line of a follower shows that a server leads, but not when it was elected.
  func sentence(election claim: Claim) -> String {
    let files = claim.subject?.server.flatMap(course.group.history.server)?.files ?? []
    let name = claim.subject.map(words.name) ?? "A server"
    let term = Observed(claim.says.term)
    return claim.lines.contains { files.contains($0.file) }
      ? "\(name.asSentenceStart) is elected\(words.sentences.phrase(term, after: "in"))."
      : "\(name.asSentenceStart) is seen as leader\(words.sentences.phrase(term, after: "of"))."
  }

  /// Why the leader before an election lost its office, after a blank; empty if a bar shows that, or no line does.
  func reason(forElection claim: Claim) -> String {
    let history = course.group.history
    guard let index = history.leaderships.lastIndex(where: { claim.lines.contains($0.start) }),
      let end = history.leaderships[index].predecessor.flatMap({ history.leaderships[$0].end }),
      end.reason != .unknown,
      case let before = Interval(claim.during.begin - Thresholds.retry, claim.during.begin),
      !faults.contains(where: {
        $0.server == words.name(end.server) && $0.during.overlaps(before, slack: Thresholds.staleReport)
      })
    else { return "" }
    return " Before, \(history.cause(of: index, words))."
  }

  /// The leaders by their names, and the times without one.
  var leaders: Lane {
    var lane = Lane(name: "Leader")
    for phase in course.phases {
      switch phase.leader {
      case .server(let leader, _, let isGuess):
        lane.cover(
          with: Lane.Bar(during: phase.during, tone: .leader, labels: [words.name(leader)], isGuess: isGuess))
      case .nobody: lane.cover(with: Lane.Bar(during: phase.during, tone: .outage, labels: ["none"]))
      case .unnamed, .unknown: break
      }
    }
    return lane
  }
}

extension Lane {
  /// The top row of a timeline, which counts the voters that work and states how long each count held.
  package init(phasesOf course: ClusterCourse) {
    self.init(name: "Cluster")
    var runs = Lane(name: name)
    for (i, phase) in course.phases.enumerated() {
      // The moments between a leader's fault and its successor's election belong to the phase that they lead to.
      let next = course.phases.dropFirst(i + 1).first
      let isElection = phase.leader == .unknown && phase.during.length < Thresholds.settling && i > 0
      let shown =
        isElection && next?.state == .degraded && next?.outCount == phase.outCount ? next ?? phase : phase
      let during = Interval(
        phase.during.begin,
        next == nil ? max(phase.during.end, phase.during.begin + .nanoseconds(1)) : phase.during.end)
      // The last servers of a cluster that is shut down lose their quorum, which is no outage.
      let isClosing =
        course.phases[course.phases.count - 1].isShutDown && !phase.faults.isEmpty
        && course.open.end.isBefore(phase.during.begin + Thresholds.shutdown)
        && phase.faults.allSatisfy { $0.effect == .stopsCluster || $0.cause?.isRequestedStop == true }
      runs.cover(
        with: Bar(
          during: during, tone: isClosing ? .absent : shown.tone,
          labels: isClosing ? ["shutting down"] : shown.labels))
    }
    for (i, run) in runs.bars.enumerated() {
      var bar = run
      let isLast = i == runs.bars.count - 1
      // The edges of the logs begin and end nothing, and those of a paste not even a part of a phase.
      let isTimed = run.during.length >= .milliseconds(100) && i > 0 && !(isLast && course.open.isPaste)
      if isTimed, let label = run.labels.first {
        let length = DurationWords.whole(run.during.length)
        let lengths =
          isLast && run.tone != .healthy && run.tone != .idle ? ["\(length) so far", length] : [length]
        bar.labels =
          lengths.map { "\(label)\n\($0)" } + run.labels.dropFirst().map { "\($0)\n\(length)" } + run.labels
      }
      cover(with: bar)
    }
  }
}

extension Phase {
  fileprivate var outCount: Int { (voters ?? servers).count { condition(of: $0) == .out } }

  fileprivate var tone: Lane.Tone {
    switch state {
    case .outage?: .outage
    case .degraded?, .fault?: .degraded
    case .noFault?: isShutDown ? .absent : .healthy
    case nil: .idle
    }
  }

  /// The longest first.
  fileprivate var labels: [String] {
    guard !isShutDown else { return ["shut down"] }
    let total = voters?.count ?? 0
    let left = total - outCount
    let count = total == 0 ? nil : "\(left) of \(total)"
    let mayLackMore = doubts.keys.contains { condition(of: $0) == .unknown }
    let absences = (mayLackMore ? ["at least ", "≥"] : [""]).map { "\($0)\(outCount) of \(total) out" }
    let work = count.map { "\($0) \(left == 1 ? "works" : "work")" }
    switch state {
    case nil where blindness == .allStopped:
      return ["probably an outage from an unknown time", "probable outage", "not shown"]
    case nil:
      return leader == .unknown || !doubts.isEmpty ? ["state not shown", "not shown"] : ["has a leader"]
    case .noFault?: return work.asList + count.asList + ["no fault"]
    case .outage? where total > 0 && left < Quorum.majority(of: total):
      return ["\(left) of \(total) left: no quorum", "no quorum"]
    case .outage?:
      let stop = faults.lazy.compactMap { fault -> Proposition.Kind? in
        if case .claim(let claim, _) = fault.evidence, fault.effect == .stopsCluster {
          claim.kind
        } else {
          nil
        }
      }.first
      return [leader == .nobody ? "no leader" : stop == .refusesWrites ? "writes refused" : "no quorum"]
    case .fault?: return outCount > 0 && total > 0 ? absences : ["fault"]
    case .degraded?:
      let impaired = (voters ?? []).count { condition(of: $0) == .impaired }
      if outCount > 0, total > 0, mayLackMore { return absences }
      guard let count, let work, outCount + impaired > 0 else {
        return (total == 0 && outCount > 0 ? ["\(Numerals.count(outCount, "server")) out"] : []) + [
          "degraded"
        ]
      }
      return impaired == 0
        ? [work, count]
        : outCount == 0
          ? ["\(impaired) of \(total) impaired", "degraded"] : ["\(work), \(impaired) impaired", work, count]
    }
  }
}

extension ClusterCourse {
  /// Whether a group is the one of the phases, or another lifetime or side of its cluster.
  func isDrawn(_ other: StatisticsReport.Group, _ symbols: TraceSymbols) -> Bool {
    other.group == group.group
      || other.situation != nil && symbols.source(of: other.group) == symbols.source(of: group.group)
  }
}
