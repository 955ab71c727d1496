import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceWording

@Suite("Each of the model's bugs has one cause, with and without messages")
struct OneCauseTests {
  /// What a report says about a recording.
  private struct Outcome {
    let verdict: Verdict
    let headline: String
    /// The server of the marked line, and the number of the step that wrote it.
    var marked: (server: String, step: Int)?
    /// Nil if the report blames no step for damage.
    var faultyStep: Int?

    init(_ recording: MessageRecording) {
      let result = CheckResult(recording.check(), symbols: recording.symbols)
      let words = Headline(result)
      verdict = result.verdict
      headline = words.clause
      func step(at line: SourcePosition) -> Int { recording.ends.firstIndex { $0 >= Int(line.line) } ?? 0 }
      faultyStep = result.diagnosis.story?.fault.map { step(at: $0.step.position) }
      let lines = words.story?.told?.steps.filter { $0.part == .wrongStep } ?? []
      guard lines.count == 1, let server = lines[0].facts.first?.server else { return }
      marked = (recording.symbols[server], step(at: lines[0].position))
    }
  }

  private static let bugs = TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 12)
  private static let furtherStepCount = 30

  /// The bug's kept counterexamples, each continued at random.
  private func runs(of bug: String) throws -> (model: RaftModel, runs: [[ModelStep]]) {
    let mutation = try #require(MutationCatalogue.all.first { $0.name == bug })
    let file = CounterexampleFile(try PackageFile.text("Tests/Goldens/Counterexamples/\(bug).txt"))
    let beginnings = try file.counterexamples.map { try Scenario($0.lines, in: mutation.model).steps }
    let runs = beginnings.flatMap { beginning in
      TestScale.seeds(full: 3).map { seed in
        var walk = WeightedWalk(mutation.model, seed: seed, from: beginning.last?.after)
        return beginning + (0..<Self.furtherStepCount).compactMap { _ in walk.next() }
      }
    }
    return (mutation.model, runs)
  }

  private func withoutMessages(_ whole: MessageRecording) -> MessageRecording {
    var states = whole
    states.hide(.messageSent)
    states.hide(.messageReceived)
    states.dialect.showsMessages = false
    return states
  }

  @Test(arguments: TestScale.sample(bugs))
  func `The headline is about the marked server, and messages only add`(bug: String) throws {
    let (model, runs) = try runs(of: bug)
    for (number, run) in runs.enumerated() {
      let recording = MessageRecording(run, of: model, showsState: true, followsGuide: true)
      let whole = Outcome(recording)
      let states = Outcome(withoutMessages(recording))
      let comment: Comment = "run \(number): \(states), and with messages \(whole)"
      for outcome in [states, whole] where outcome.verdict == .violates {
        guard let server = outcome.marked?.server else { continue }
        #expect(outcome.headline.prefixMatch(of: /(the terms in )?(\w+)/)?.2 == server[...], comment)
      }
      guard states.verdict == .violates else { continue }
      #expect(whole.verdict == .violates, comment)
      guard let step = states.faultyStep else { continue }
      #expect(whole.faultyStep ?? .max <= step, comment)
    }
  }
}
