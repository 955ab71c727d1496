import TraceCore

/// Tells when servers restarted, with what state, when they took part again, and what durable went back.
///
/// Raft Figure 2 (persistent state). That a term or a log was shown says not that it was on disk: what goes back here is a
/// question for `check`, not a violation.
struct Restarts {
  private let group: GroupHistory

  init(_ group: GroupHistory) { self.group = group }

  var answer: StatisticsAnswer {
    var findings: [Finding] = []
    var wasShown = false
    for history in group.servers {
      var first: Int?
      for (i, milestone) in history.milestones.enumerated() {
        guard case .start(let recovered) = milestone.kind else { continue }
        wasShown = true
        let begin = first ?? i
        first = history.isFollowedByTwin(i) ? begin : nil
        guard first == nil, history.milestones[begin].stamp != history.first else { continue }
        let (restart, term, log) = restart(history, begin, i, recovered)
        findings += [term, log].compactMap { $0 } + [restart]
      }
    }
    guard wasShown else { return .notObservable(.restarts, group.missingLogs) }
    return StatisticsAnswer(.restarts, findings, missing: group.missingLogs)
  }

  private func restart(
    _ history: ServerRecord, _ begin: Int, _ place: Int, _ recovered: Observation
  ) -> (Finding, Finding?, Finding?) {
    let milestone = history.milestones[begin]
    let first = history.segmentPlaces[milestone.stamp.position] ?? 0
    let sameLine = (first..<history.segments.count).prefix { history.segments[$0].begin == milestone.stamp }
      .count
    let segments = history.segments
    let before = (0..<(sameLine > 0 ? first + sameLine : segments.count)).last {
      segments[$0].end == milestone.stamp
    }
    .map { segments[$0] }
    let back = (first..<segments.count).first { i in
      segments[i].firstMilestone >= place && segments[i].isUp && segments[i].leader != nil
        && segments[i].begin.position != milestone.stamp.position
    }.map { segments[$0] }
    let next = history.milestones[(place + 1)...].first { $0.isStart }
    var restart = Finding(.restarted)
    restart.server = history.server
    restart.earlierTerm = before?.term
    restart.term = recovered.currentTerm.value
    restart.index = recovered.lastLogIndex.value
    restart.reason = before.map {
      !$0.isUp ? .stopped : history.hasPanicked(in: $0) ? .panicked : .died
    }
    restart.evidence = [milestone.stamp.position, before?.last.position].compactMap { $0 }.uniqued
    if let back, isBefore(back, next) {
      let duration = milestone.stamp.duration(to: back.begin)
      restart.duration = DurationBounds(lower: duration, upper: duration, clock: history.server)
      restart.evidence.append(back.begin.position)
    }
    var term: Finding?
    if let earlier = before?.term, let now = recovered.currentTerm.value, now < earlier {
      term = Finding(.termWentBack) {
        $0.server = history.server
        $0.earlierTerm = earlier
        $0.term = now
        $0.evidence = restart.evidence
      }
    }
    return (restart, term, logLoss(history, milestone, before, recovered))
  }

  private func isBefore(_ segment: Segment, _ next: Milestone?) -> Bool {
    guard let next, next.stamp.position.file == segment.begin.position.file else { return true }
    return segment.begin.position < next.stamp.position
  }

  private func logLoss(
    _ history: ServerRecord, _ milestone: Milestone, _ before: Segment?, _ recovered: Observation
  ) -> Finding? {
    guard let earlier = before?.lastIndex, let now = recovered.lastHeldIndex, now < earlier else {
      return nil
    }
    return Finding(.logWentBack) {
      $0.server = history.server
      $0.earlierIndex = earlier
      $0.index = now
      $0.evidence = [before?.lastIndexAt?.position, milestone.stamp.position].compactMap { $0 }
    }
  }
}

extension ServerRecord {
  /// Whether the next line of the server, within a second, tells of the same start once more.
  ///
  /// A process that has a new number begins a life, and so does the line in which it says that it started.
  fileprivate func isFollowedByTwin(_ place: Int) -> Bool {
    guard place + 1 < milestones.count, case .start(let state) = milestones[place + 1].kind,
      !state.currentTerm.isKnown, !state.lastLogIndex.isKnown,
      let first = segmentPlaces[milestones[place].stamp.position],
      let segment = segments[first...].prefix(while: { $0.firstMilestone <= place }).first(where: {
        $0.firstMilestone == place && $0.begin == milestones[place].stamp
      }),
      segment.last == segment.begin, segment.end == milestones[place + 1].stamp
    else { return false }
    return segment.begin.duration(to: milestones[place + 1].stamp).value.map { $0 < 1_000_000_000 } ?? false
  }
}
