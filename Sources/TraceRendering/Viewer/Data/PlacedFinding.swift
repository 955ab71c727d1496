import RaftTraceChecker
import TraceFormat

/// A finding with the steps of a run that it cites, and those that explain it.
struct PlacedFinding {
  /// How many elections and faults before the finding belong to its story.
  private static let backgroundMaximum = 6
  /// How many events of one election belong to the story.
  private static let electionMaximum = 14

  let finding: ViewerFinding
  /// The number of the run; nil if none of the cited lines is kept.
  private(set) var run: Int?
  private(set) var marks: [(step: Int, mark: ViewerFinding.Mark)] = []
  private(set) var story: [Int] = []

  init(_ finding: ViewerFinding, in runs: [ViewerRun], symbols: TraceSymbols) {
    self.finding = finding
    // Some warnings do not know their group.
    run =
      runs.firstIndex { $0.group == finding.group && Self.cites(finding, $0) }
      ?? (finding.isViolation ? nil : runs.firstIndex { Self.cites(finding, $0) })
    guard let run = run.map({ runs[$0] }) else { return }
    marks = finding.marks.compactMap { mark in Self.step(of: mark, in: run, symbols).map { ($0, mark) } }
    story = Self.story(around: marks.map(\.step), in: run)
  }

  /// The step that completes a violation's proof, or a warning's first evidence.
  var step: Int? {
    guard finding.isViolation else { return marks.first?.step }
    return marks.filter { $0.mark.number > 0 }.map(\.step).max() ?? marks.last?.step
  }

  private static func cites(_ finding: ViewerFinding, _ run: ViewerRun) -> Bool {
    finding.marks.contains { !run.steps(at: $0.position).isEmpty }
  }

  /// Chooses among the events of the cited line; by default the last one, whose state shows the whole line.
  private static func step(of mark: ViewerFinding.Mark, in run: ViewerRun, _ symbols: TraceSymbols) -> Int? {
    let all = run.steps(at: mark.position)
    let own = all.filter { run.steps[$0].event.server == mark.server.map(symbols.canonical) }
    let candidates = own.isEmpty ? all : own
    return candidates.first { mark.statement?.isShown(by: run.steps[$0]) ?? false } ?? candidates.last
  }

  /// The cited steps, the elections among them, the latest elections and faults, and the other ends of messages and operations.
  private static func story(around cited: [Int], in run: ViewerRun) -> [Int] {
    guard let end = cited.max() else { return [] }
    var story = Set(cited)
    for step in cited where run.steps[step].isElection { story.formUnion(election(endingAt: step, in: run)) }
    story.formUnion(run.outline.filter { $0 <= end }.suffix(backgroundMaximum))
    let core = story
    for (arrival, departure) in run.departures.enumerated() {
      guard let departure, arrival <= end, core.contains(arrival) || core.contains(departure) else {
        continue
      }
      story.formUnion([arrival, departure])
    }
    for operation in run.operations {
      let ends = [operation.called, operation.returned].compactMap { $0 }
      if ends.contains(where: core.contains) { story.formUnion(ends) }
    }
    return story.sorted()
  }

  /// The leader's candidacy, and the votes that others granted it.
  private static func election(endingAt end: Int, in run: ViewerRun) -> [Int] {
    let (leader, term) = (run.steps[end].event.server, run.steps[end].after.term)
    guard term.isKnown else { return [] }
    let steps = (0..<end).filter { step in
      guard run.steps[step].term == term else { return false }
      let event = run.steps[step].event
      if case .voteDecided(let vote) = event.kind {
        return vote.isGranted && !vote.isPreVote && vote.candidate == leader && event.server != leader
      }
      return event.server == leader && event.kind == .roleChanged(.candidate)
    }
    return steps.suffix(electionMaximum)
  }
}

extension Statement {
  /// Whether the event is the one of its line that this statement is about.
  fileprivate func isShown(by record: ViewerRun.Record) -> Bool {
    switch (self, record.event.kind) {
    case (.started, .start), (.becameCandidate, .roleChanged(.candidate)), (.voted, .voteDecided),
      (.followsLeader, .leaderObserved), (.appended, .entriesAppended), (.entryFollows, .entriesAppended),
      (.truncated, .logTruncated), (.committed, .committed), (.commitIs, .committed),
      (.persisted, .persisted), (.received, .messageReceived), (.hearsAcknowledgement, .messageReceived),
      (.countedVote, .messageReceived), (.askedToAppend, .messageReceived), (.verified, .messageReceived),
      (.sent, .messageSent), (.acknowledged, .messageSent), (.roleIs, .roleChanged),
      (.tookSnapshot, .snapshotTaken), (.installedSnapshot, .snapshotInstalled),
      (.clientCalled, .clientCalled), (.clientAnswered, .clientReturned):
      true
    case (.applied(let entry), .applied(let other)): entry.index == other.index
    case (.becameLeader, _), (.leads, _): record.isElection
    default: false
    }
  }
}
