import TraceEvents

/// Compares what a server recovered at a start with what its previous process had shown.
///
/// Raft Figure 2 (persistent state). A term or an entry that a line showed need not have been on disk, so a loss is not a
/// violation.
///
/// It takes the segments around one start, and gives `AttemptAnalysis` a `ServerRestart` with any `TermLoss` and `LogLoss`.
/// `IncidentTests` tests it.
struct RestartFacts {
  private let evidence: AttemptEvidence
  private let start: Stamp
  /// The index of the start's milestone.
  private let place: Int
  /// The index of the first segment that may belong to the new process.
  private let firstSegment: Int
  /// The last segment of the previous process.
  let before: Segment?

  init(_ evidence: AttemptEvidence, start: Stamp, place: Int) {
    self.evidence = evidence
    self.start = start
    self.place = place
    let segments = evidence.record.segments
    let first = evidence.record.firstSegment(at: start.position) ?? 0
    let sameLine = (first..<segments.count).prefix { segments[$0].begin == start }.count
    let limit = sameLine > 0 ? first + sameLine : segments.count
    firstSegment = first
    before = segments[..<limit].last { $0.end == start }
  }

  /// The last line that shows the previous process running.
  var lastLineAlive: Stamp? {
    guard let before else { return nil }
    // A diagnostic just before the start may already come from the new process.
    let mayBeOfNewProcess = before.lastAlive.duration(to: start).isUnder(Thresholds.step)
    return mayBeOfNewProcess ? before.last : before.lastAlive
  }

  /// The losses of state, and then the restart.
  func facts(recovered: Observation, earlierEnd: ClusterHistory.ProcessEnd.Manner?) -> [any Fact] {
    let server = evidence.record.server
    var restart = ServerRestart(
      server: server, earlierTerm: before?.term, term: recovered.currentTerm.value,
      lastIndex: recovered.lastLogIndex.value, earlierEnd: before == nil ? nil : earlierEnd,
      lines: [start.position, before?.last.position].compactMap { $0 }.uniqued)
    if let back = rejoining {
      restart.timeToRejoin = DurationBounds(exactly: start.duration(to: back.begin), clock: server)
      restart.lines.append(back.begin.position)
    }
    var facts: [any Fact] = []
    if let had = before?.term, let has = restart.term, has < had {
      facts.append(TermLoss(server: server, before: had, after: has, lines: restart.lines))
    }
    if let had = before?.lastIndex, let has = recovered.lastHeldIndex, has < had {
      let lines = [before?.lastIndexAt?.position, start.position].compactMap { $0 }
      facts.append(LogLoss(server: server, before: had, after: has, lines: lines))
    }
    facts.append(restart)
    return facts
  }

  /// The first segment in which the new process knows a leader.
  private var rejoining: Segment? {
    let next = evidence.record.milestones[(place + 1)...].first { $0.isStart }?.stamp
    for segment in evidence.record.segments[firstSegment...] {
      guard segment.begin.precedes(nextStart: next) else { break }
      guard segment.firstMilestone >= place, segment.begin.position != start.position else { continue }
      if segment.isUp, segment.leader != nil { return segment }
    }
    return nil
  }
}
