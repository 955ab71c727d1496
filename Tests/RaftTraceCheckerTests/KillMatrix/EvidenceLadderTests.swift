import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("More true information never weakens a verdict")
struct EvidenceLadderTests {
  /// Something true that a recording may add.
  private enum Rung: CaseIterable {
    case messages, changes, statesAtStarts, states, progress
    case isWhole, isOrdered, isComplete, storesAtOnce
  }

  private struct Run {
    let symbols = TraceSymbols()
    let events: [TraceEvent]

    init(_ steps: [ModelStep], of model: RaftModel) {
      var trace = BehaviorTrace(of: model, symbols: symbols)
      trace.begin(model.initialState)
      for step in steps { trace.record(step) }
      events = trace.events
    }

    /// - Parameter gap: the events that are lost.
    func check(with rungs: some Collection<Rung>, gap: Range<Int> = 0..<0) -> CheckReport {
      var dialect = SourceDialect()
      dialect.showsMessages = rungs.contains(.messages) && rungs.contains(.isWhole)
      dialect.coverage = rungs.contains(.isWhole) ? .whole : .unknown
      dialect.isOrdered = rungs.contains(.isOrdered)
      dialect.isComplete = rungs.contains(.isComplete)
      dialect.durability = rungs.contains(.storesAtOnce) ? .atOnce : .onEvidence
      let kept = Set(rungs)
      var checker = TraceChecker(symbols: symbols)
      for (place, event) in events.enumerated() {
        if place == gap.first { checker.noteGap(dialect: dialect) }
        if !gap.contains(place), let line = Self.line(of: event, kept) {
          checker.consider(line, dialect: dialect)
        }
      }
      return checker.finish()
    }

    private static func line(of event: TraceEvent, _ rungs: Set<Rung>) -> TraceEvent? {
      let isAlwaysRecorded = [.start, .configurationProposed, .configurationInUse].contains(event.kind.name)
      guard isAlwaysRecorded || rungs.contains(event.message == nil ? .changes : .messages) else {
        return nil
      }
      var line = event
      if !rungs.isSuperset(of: [.progress, .states]) { line.volatileState = nil }
      guard !rungs.contains(.states), !(event.isStart && rungs.contains(.statesAtStarts)) else { return line }
      line.observation = Observation()
      if event.isStart { line.observation.configuration = event.observation.configuration }
      if event.kind.name == .roleChanged { line.observation.currentTerm = event.observation.currentTerm }
      return line
    }
  }

  private static func correctRun(_ seed: UInt64, _ random: inout SeededRandom) -> Run {
    var walk = WeightedWalk(RaftModel.random(using: &random), seed: seed)
    return Run((0..<300).compactMap { _ in walk.next() }, of: walk.model)
  }

  @Test(
    "No rung loses a mutant's violation", arguments: TestScale.sample(MutationCatalogue.all.map { $0.name }))
  func faulty(name: String) throws {
    let mutation = try #require(MutationCatalogue.named(name))
    for known in try mutation.counterexamples().counterexamples where !known.lines.isEmpty {
      let run = Run(try Scenario(known.lines, in: mutation.model).steps, of: mutation.model)
      for seed in TestScale.seeds(quick: 2, full: 6) {
        var random = SeededRandom(seed: seed)
        let ladder = Rung.allCases.shuffled(using: &random)
        var found: [String] = []
        for height in 1...ladder.count {
          let alarms = run.check(with: ladder.prefix(height)).alarms
          #expect(
            found.isEmpty || !alarms.isEmpty,
            "the last of \(ladder.prefix(height).map { "\($0)" }) loses \(found)")
          found = alarms
        }
      }
    }
  }

  @Test(
    "No rung accuses a correct run, whole or with a gap", .long,
    arguments: TestScale.seeds(quick: 1, full: 100))
  func correct(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    let run = Self.correctRun(seed, &random)
    let ladder = Rung.allCases.shuffled(using: &random)
    for height in 1...ladder.count {
      let first = Int.random(in: run.events.indices, using: &random)
      for gap in [0..<0, first..<first + Int.random(in: 1...100, using: &random)] {
        let alarms = run.check(with: ladder.prefix(height), gap: gap).alarms
        #expect(alarms.first == nil, "\(ladder.prefix(height).map { "\($0)" }) without \(gap)")
      }
    }
  }
}
