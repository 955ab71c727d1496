import TraceFormat

/// What an excerpt must still tell: the story up to the end of its proof, and the messages that caused its wrong step.
struct KeptStory {
  /// The lines that the story blames.
  let wrongLines: Set<SourcePosition>
  let lines: Set<SourcePosition>
  private let inputs: [SourcePosition]
  private let blame: Story.Blame
  private let fault: RuleFault?
  /// Nil for the story that `check` tells.
  private let target: ViolationTarget?

  init?(of target: ViolationTarget?, _ trace: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) {
    guard let story = trace.story(of: target, in: report, symbols) else { return nil }
    let found = StepInputs(of: story, among: trace.lines.lazy.map(\.event))
    self.target = target
    inputs = found.map { found in found.places.map { found.events[$0].position } } ?? []
    wrongLines = Set(story.told.steps.filter { $0.part == .wrongStep }.map(\.position))
    // A story may cite a restart that has no line.
    lines = story.explanation.union(inputs).intersection(trace.lines.lazy.map(\.event.position))
    blame = story.told.blame
    fault = story.traced?.fault
  }

  func hasSameBlame(as other: KeptStory) -> Bool { wrongLines == other.wrongLines && blame == other.blame }

  func retold(by trace: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) -> KeptStory? {
    KeptStory(of: target, trace, report, symbols)
  }

  func isTold(by excerpt: RecordedTrace, _ report: CheckReport, _ symbols: TraceSymbols) -> Bool {
    guard let told = retold(by: excerpt, report, symbols) else { return false }
    let hasSameCause = hasSameBlame(as: told) && told.fault == fault
    return hasSameCause && told.inputs == inputs && told.lines.isSuperset(of: lines)
  }
}
