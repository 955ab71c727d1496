import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("An excerpt of a mutant's run is a run that still fails")
struct SlicePropertyTests {
  private static let walkLength = 120

  @Test(
    "The cause and the damage stay, nothing else becomes wrong, states are true, and a second run changes nothing",
    .long, arguments: TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 2))
  func mutant(name: String) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    let model = mutation.model
    let lines =
      try ModelOracleTests.known[name] ?? #require(mutation.counterexamples().counterexamples.first).lines
    let known = try Scenario(lines, in: model).steps
    var damagedCount = 0
    for seed in TestScale.seeds(quick: 1, full: 2) {
      var random = SeededRandom(seed: seed)
      // Chance alone seldom reaches the damage, so a walk sets out from the known run, or from a part of it.
      for length in [known.count, Int.random(in: 0...known.count, using: &random)] {
        var walk = WeightedWalk(model, seed: seed, from: known.prefix(length).last?.after)
        let steps = known.prefix(length) + (0..<Self.walkLength).compactMap { _ in walk.next() }
        for form in WrittenRun.Form.allCases {
          let original = try WrittenRun(Array(steps), of: model, as: form)
          guard original.report.verdict == .violates else { continue }
          damagedCount += 1
          try expectSameFailure(original, Array(steps), model, "\(form), seed \(seed), from step \(length)")
        }
      }
    }
    // The kill matrix says which other mutants these recordings do not show.
    #expect(damagedCount > 0 || ModelOracleTests.known[name] == nil)
  }

  private func expectSameFailure(
    _ original: WrittenRun, _ steps: [ModelStep], _ model: RaftModel, _ run: String
  )
    throws
  {
    let text = try original.minimized()
    let small = try WrittenRun(text, name: "small.ndjson")
    let hint: Comment = "\(run)"
    #expect(small.report.verdict == .violates, hint)
    #expect(small.wrongLines == original.wrongLines, hint)
    #expect(
      ViolationTarget.all(of: small.report).first == ViolationTarget.all(of: original.report).first, hint)
    #expect(small.report.damage.isEmpty == original.report.damage.isEmpty, hint)
    #expect(Set(small.report.damage).isSubset(of: original.report.damage), hint)
    let accused = Set(small.report.accusedLines.map(\.line))
    #expect(accused.subtracting(original.report.questionableLines.map(\.line)) == [], hint)
    let again = try small.minimized()
    #expect(again == text, "\(run)\n\(text)\n\(again)")

    let whole = ChangeRecording(steps, of: model, messages: Set(MessageType.allCases), showsState: true)
    for summary in small.trace.lines.map(\.event) where summary.summarizes != nil {
      let own = whole.events.filter { whole.symbols[$0.server] == small.symbols[summary.server] }
      let shown = summary.observation
      let hasOccurred = own.map(\.observation).contains { state in
        let vote = state.votedFor.map { $0.map { whole.symbols[$0] } }
        return state.currentTerm.isKnown && state.currentTerm.agrees(with: shown.currentTerm)
          && state.role.agrees(with: shown.role) && state.lastLog.agrees(with: shown.lastLog)
          && state.commitIndex.agrees(with: shown.commitIndex)
          && vote.agrees(with: shown.votedFor.map { $0.map { small.symbols[$0] } })
      }
      #expect(hasOccurred, "\(run), line \(summary.position.line)")
    }
    let states = Array(zip(original.trace.lines, original.trace.states(original.report, original.symbols)))
    for (line, shown) in zip(small.trace.lines, small.trace.states(small.report, small.symbols)) {
      let atLine = states.filter { $0.0.event.position.line == line.event.position.line }.map(\.1.state)
      let isTrue = atLine.contains {
        $0.term.agrees(with: shown.state.term) && $0.role.agrees(with: shown.state.role)
          && $0.lastLogIndex.agrees(with: shown.state.lastLogIndex)
      }
      #expect(isTrue, "\(run), line \(line.event.position.line)")
    }
  }
}
