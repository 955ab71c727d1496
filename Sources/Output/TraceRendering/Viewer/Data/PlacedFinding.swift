import RaftTraceChecker
import TraceFormat

/// A finding with the steps that it cites, and its story: the steps that the page lists to explain it.
struct PlacedFinding {
  /// How many elections and faults before the finding belong to its story.
  private static let backgroundMaximum = 6
  /// How many events of one election belong to the story.
  private static let electionMaximum = 14

  let finding: ViewerFinding
  /// The number of the run; nil if none of the cited lines is kept.
  private(set) var run: Int?
  /// Each cited line's mark, with the step that it is attached to.
  private(set) var marks: [(step: Int, mark: StoryMark)] = []
  /// The steps that get a row in the finding's story.
  private(set) var story: [Int] = []
  /// The steps that send or receive further messages, which the story shows only as arrows.
  private(set) var arrows: [Int] = []

  /// - Parameter chosen: the ordinals of the events that the static diagrams show for the finding, if they show it.
  init(_ finding: ViewerFinding, in runs: [ViewerRun], chosen: Set<Int>) {
    self.finding = finding
    // Some warnings do not know their group.
    run =
      runs.firstIndex { $0.group == finding.group && Self.cites(finding, $0) }
      ?? (finding.isViolation ? nil : runs.firstIndex { Self.cites(finding, $0) })
    // The tester's line is no event, so a failed test is shown at its last step.
    if run == nil, runs.count > 1, let failed = runs.firstIndex(where: { $0.group == finding.failedTest }),
      let end = runs[failed].steps.indices.last
    {
      run = failed
      story = Set(runs[failed].outline + [end]).sorted()
      return
    }
    guard let run = run.map({ runs[$0] }) else { return }
    // A line can produce several events. Mark the one that fits best or, in a tie, the last, which has the state that the
    // whole line shows.
    marks = finding.marks.compactMap { mark in
      run.steps(at: mark.position).reversed().max {
        mark.fit(run.steps[$0].event) < mark.fit(run.steps[$1].event)
      }
      .map { ($0, mark) }
    }
    let cited = marks.map(\.step)
    if let states = finding.states {
      story = Set(cited + states.flatMap(run.steps(at:))).sorted()
      return
    }
    let context =
      chosen.isEmpty
      ? Self.context(of: cited, in: run) : run.steps.indices.filter { chosen.contains(run.steps[$0].ordinal) }
    var rows = Set(cited)
    for step in context {
      switch run.steps[step].event.kind {
      case .messageSent, .messageReceived: arrows.append(step)
      default: rows.insert(step)
      }
    }
    // A client's call and its return are shown together.
    for operation in run.operations {
      let ends = [operation.called, operation.returned].compactMap { $0 }
      if ends.contains(where: rows.contains) { rows.formUnion(ends) }
    }
    story = rows.sorted()
  }

  /// The step that completes a violation's proof, a warning's first evidence, or a behavior's wrong or last step.
  var step: Int? {
    if finding.states != nil { return (marks.first { $0.mark.part == .cause } ?? marks.last)?.step }
    guard finding.isViolation else { return marks.first?.step ?? story.last }
    return marks.filter { $0.mark.number != nil }.map(\.step).max() ?? marks.last?.step
  }

  private static func cites(_ finding: ViewerFinding, _ run: ViewerRun) -> Bool {
    finding.marks.contains { !run.steps(at: $0.position).isEmpty }
  }

  /// The steps of the cited elections, and the latest elections and faults.
  private static func context(of cited: [Int], in run: ViewerRun) -> [Int] {
    guard let end = cited.max() else { return [] }
    return cited.filter { run.steps[$0].isElection }.flatMap { election(endingAt: $0, in: run) }
      + run.outline.filter { $0 <= end }.suffix(backgroundMaximum)
  }

  /// The leader's candidacy, and the votes that others granted it.
  private static func election(endingAt end: Int, in run: ViewerRun) -> [Int] {
    let leader = run.steps[end].event.server
    let term = run.steps[end].after.term.exact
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
