import Foundation
import RaftModel
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

/// `SEEDS=100 swift test --filter MinimizerPropertyTests` looks longer.
@Suite("A minimized trace has the promised properties")
struct MinimizerPropertyTests {
  private static let seeds =
    TestScale.seeds(full: 2)

  @Test("Runs with mutations of the catalogue", .long, arguments: seeds)
  func catalogue(seed: UInt64) throws {
    var random = SplitMix64(seed: seed)
    for _ in 0..<2 {
      let run = try firstViolatingRun {
        let mutation = random.element(of: MutationCatalogue.all)!
        return MinimizedRun(mutation.name, mutation.model, seed: seed)
      }
      try expectPromises(run)
      try expectEachStepIsNeeded(run)
    }
  }

  @Test("Runs of unknown mutants", arguments: seeds)
  func strangers(seed: UInt64) throws {
    let strangers = StrangerTests.strangers.map { $0.rules } + WrongRaft.all.map(\.rules)
    var random = SplitMix64(seed: seed)
    let run = try firstViolatingRun {
      let rules = random.element(of: strangers)!
      let model = RaftModel(rules: rules, serverCount: 4, memberCount: 3)
      return MinimizedRun("\(type(of: rules))", model, seed: seed)
    }
    try expectPromises(run)
    try expectEachStepIsNeeded(run)
  }

  @Test("Lines of a trace that shows some aspects only", arguments: seeds)
  func evidence(seed: UInt64) throws {
    var random = SplitMix64(seed: seed)
    let run = try firstViolatingRun {
      let mutation = random.element(of: MutationCatalogue.all)!
      return MinimizedRun(mutation.name, mutation.model, seed: seed, allowsRerun: false)
    }
    try expectPromises(run)
    EvidenceExpectations.expectEachStepIsNeeded(
      in: run.minimization.result, run.target, run.run.symbols, "\(run.description)")
  }

  /// Draws faulty rules until a run shows a violation, because some faults are too rare to appear in short runs.
  private func firstViolatingRun(_ draw: () -> MinimizedRun?) throws -> MinimizedRun {
    var run: MinimizedRun?
    for _ in 0..<20 where run == nil { run = draw() }
    return try #require(run)
  }

  /// The same violation, shown by what a reader reads of the file; not larger; the same again; and nothing more to gain.
  private func expectPromises(_ run: MinimizedRun) throws {
    let minimization = run.minimization
    let (trace, symbols) = try run.reread()
    let report = trace.check(symbols: symbols)
    #expect(run.target.isShown(by: report), "\(run.description)")
    #expect(minimization.isOneMinimal, "\(run.description)")
    #expect(minimization.after.events <= minimization.before.events, "\(run.description)")
    if let before = minimization.before.steps, let after = minimization.after.steps {
      #expect(after <= before, "\(run.description)")
    }

    let allowsRerun = !minimization.method.isEvidence
    let again = MinimizedRun.minimize(run.run.trace, run.run.symbols, run.target, allowsRerun: allowsRerun)
    #expect(MinimizedRun.written(again.result, run.run.symbols) == run.written, "\(run.description)")
    let twice = MinimizedRun.minimize(trace, symbols, run.target, allowsRerun: allowsRerun)
    // A small trace may be explained by rules that do not explain the large one.
    if twice.method.followsRules(of: minimization.method) {
      #expect(twice.after.events == minimization.after.events, "\(run.description)")
    }
  }

  /// An independent executor shows the violation with these steps, and none under Raft's rules.
  ///
  /// The violation may survive the removal of a step only as often as the result says.
  private func expectEachStepIsNeeded(_ run: MinimizedRun) throws {
    guard var rerun = try run.rules() else { return }
    let actions = rerun.actions
    #expect(run.target.isShown(by: rerun.report(of: actions)), "\(run.description)")
    let dispensable = actions.indices.filter { place in
      var fewer = actions
      fewer.remove(at: place)
      return run.target.isShown(by: rerun.report(of: fewer))
    }
    #expect(dispensable.count <= run.minimization.conditionStepCount, "\(run.description)")
    rerun.model.rules = Raft(options: rerun.model.rules.options)
    #expect(ViolationTarget.all(of: rerun.report(of: actions)).isEmpty, "\(run.description)")
  }
}

extension Minimization.Method {
  fileprivate var isEvidence: Bool { if case .evidence = self { true } else { false } }

  /// Whether it is by no other rules.
  fileprivate func followsRules(of earlier: Minimization.Method) -> Bool {
    guard case .rerun(let now) = self, case .rerun(let before) = earlier else { return true }
    return now.mutation == before.mutation && now.deviationCount == 0 && before.deviationCount == 0
  }
}
