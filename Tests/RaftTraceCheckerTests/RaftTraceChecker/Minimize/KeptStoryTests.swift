import Foundation
import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("An excerpt tells the story of its original")
struct KeptStoryTests {
  @Test(
    "A mutant keeps its wrong step, that step's inputs and true states",
    arguments: TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 3), [true, false])
  func mutant(name: String, showsStates: Bool) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    let symbols = TraceSymbols()
    var writer = BehaviorTrace(of: mutation.model, symbols: symbols)
    writer.begin(mutation.model.initialState)
    let known = try #require(try mutation.counterexamples().counterexamples.first)
    for step in try Scenario(known.lines, in: mutation.model).steps { writer.record(step) }
    var trace = RecordedTrace(dialects: [BehaviorTrace.dialect])
    trace.lines = writer.events.map { RecordedTrace.Line($0) }
    if !showsStates {
      trace.dialects[0].isComplete = false
      trace.dialects[0].coverage = .whole
      trace.lines.removeAll {
        !$0.event.isStart && $0.event.message == nil && $0.event.kind.name != .configurationInUse
      }
      for i in trace.lines.indices where !trace.lines[i].event.isStart {
        trace.lines[i].event.observation = Observation()
      }
    }
    // The kill matrix says which mutants a recording does not show.
    guard trace.check(symbols: symbols).findsViolation else { return }
    try expectSameStory(trace, symbols)
  }

  @Test("So does a random run", .long, arguments: TestScale.seeds(full: 12))
  func random(seed: UInt64) throws {
    var random = SeededRandom(seed: seed)
    let runs = MutationCatalogue.all.shuffled(using: &random).lazy.map {
      ChaoticRun($0.model, seed: seed, lengths: 80...200)
    }
    let run = try #require(runs.first { $0 != nil } ?? nil)
    try expectSameStory(run.trace, run.symbols)
  }

  @Test(
    "So does a sample", .long,
    arguments: TestScale.sample(["etcd-two-leaders", "vote-forgotten/trace.ndjson", "figure-8"]))
  func sample(path: String) throws {
    let symbols = TraceSymbols()
    let files = try InputFiles([PackageFile.root + "/samples/\(path)"])
    var input = try TraceInput(sources: files.open(), options: ReadingOptions(), symbols: symbols)
    try expectSameStory(RecordedTrace.read(&input).whole, symbols)
  }

  private func expectSameStory(_ trace: RecordedTrace, _ symbols: TraceSymbols) throws {
    let report = trace.check(symbols: symbols)
    let target = try #require(ViolationTarget.all(of: report).first)
    let small = MinimizedRun.minimize(trace, symbols, target, allowsRerun: false)
    let before = try #require(trace.story(in: report, symbols))
    let after = try #require(small.result.story(in: small.report, symbols))
    #expect(wrongLines(before) == wrongLines(after))
    #expect(before.told.blame == after.told.blame)
    let kept = Set(small.result.lines.map(\.event.position))
    if let inputs = StepInputs(of: before, among: trace.lines.map(\.event)) {
      #expect(kept.isSuperset(of: inputs.places.map { inputs.events[$0].position }))
    }

    let states = trace.states(report, symbols)
    for (line, shown) in zip(small.result.lines, small.result.states(small.report, symbols)) {
      let place = try #require(
        trace.lines.firstIndex {
          $0.event.position == line.event.position
            && ($0.event.kind == line.event.kind || line.event.summarizes != nil)
        })
      #expect(shown.state.agrees(with: states[place].state), "line \(line.event.position.line)")
      #expect(
        shown.log.runs.allSatisfy {
          states[place].log[$0.indices.upperBound].term.agrees(with: .known($0.term))
        })
    }

    let again = MinimizedRun.minimize(
      small.result, symbols, ViolationTarget.all(of: small.report)[0], allowsRerun: false)
    #expect(again.result.lines.map(\.event.position) == small.result.lines.map(\.event.position))
  }

  private func wrongLines(_ story: ViolationStory) -> [UInt32] {
    story.told.steps.filter { $0.part == .wrongStep }.map(\.position.line)
  }
}
