import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A minimized run of the simulator has the same cause and the same damage")
struct KeptFaultTests {
  private static let stepsAfterKnownRun = 150

  private static var mutants: [String] { TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 3) }

  @Test("An excerpt keeps the rule, the line and the chain", arguments: TestScale.sample(mutants))
  func excerpt(name: String) throws {
    let model = try #require(MutationCatalogue.named(name)).model
    var failureCount = 0
    for seed in TestScale.seeds(quick: 1, full: 2) {
      let steps = try Self.run(of: name, seed: seed)
      for form in WrittenRun.Form.allCases {
        let original = try WrittenRun(steps, of: model, as: form)
        guard original.report.verdict == .violates else { continue }
        failureCount += 1
        let small = try WrittenRun(original.minimized(), name: "small.ndjson")
        let hint: Comment = "\(form), seed \(seed)"
        try expectSameFault(original, small, hint)
        #expect(small.story?.fault?.step.position.line == original.story?.fault?.step.position.line, hint)
        let quoted = small.trace.lines.filter { $0.event.summarizes == nil }.map(\.event.position.line)
        let chain = original.story?.fault?.chain.map(\.position.line) ?? []
        #expect(Set(chain).subtracting(quoted) == [], hint)
      }
    }
    // The kill matrix says which other mutants these recordings do not show.
    #expect(failureCount > 0 || ModelOracleTests.known[name] == nil)
  }

  @Test("A complete trace, as simulate writes it, keeps the rule in a new run", .long, arguments: mutants)
  func rerun(name: String) throws {
    let model = try #require(MutationCatalogue.named(name)).model
    for seed in TestScale.seeds(full: 1) {
      let original = try WrittenRun(completeTraceOf: Self.run(of: name, seed: seed), of: model)
      guard original.report.verdict == .violates else { continue }
      try expectSameFault(original, WrittenRun(original.minimized(), name: "small.ndjson"), "seed \(seed)")
    }
  }

  private func expectSameFault(_ original: WrittenRun, _ small: WrittenRun, _ hint: Comment) throws {
    let before = try #require(original.story, hint)
    let after = try #require(small.story, hint)
    #expect(after.fault?.rule == before.fault?.rule, hint)
    #expect(after.told.blame == before.told.blame, hint)
    #expect(small.report.damage.isEmpty == original.report.damage.isEmpty, hint)
    #expect(Set(small.report.damage).isSubset(of: original.report.damage), hint)
    guard let damage = before.fault?.damage else { return }
    #expect(after.fault?.damage?.property == damage.property, hint)
  }

  /// Chance alone seldom reaches a mutant's bug, so the simulator goes on from the shortest run that is known to show it.
  private static func run(of name: String, seed: UInt64) throws -> [ModelStep] {
    let mutation = try #require(MutationCatalogue.named(name))
    let lines =
      try ModelOracleTests.known[name] ?? #require(mutation.counterexamples().counterexamples.first).lines
    var steps = try Scenario(lines, in: mutation.model).steps
    let end = try #require(steps.last).after
    var model = RaftModel(rules: mutation.model.rules, bounds: mutation.model.bounds, initialState: end)
    model.invariants = []
    var options = SimulationOptions()
    options.seed = seed
    options.stepMaximum = stepsAfterKnownRun
    options.timeout = 0.01
    options.restart = 0.01
    options.partition = 0.02
    options.reordering = 0.4
    var simulator = Simulator(model, options)
    while let step = simulator.next() { steps.append(step) }
    return steps
  }
}
