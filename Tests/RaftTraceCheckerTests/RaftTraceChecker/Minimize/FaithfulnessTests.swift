import Foundation
import RaftModel
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftExploration
@testable import RaftTraceChecker
@testable import TraceEvents

/// `SEEDS=50 swift test --filter FaithfulnessTests` tries more runs.
@Suite("A minimized trace shows only what is true of the original")
struct FaithfulnessTests {
  private static let seeds =
    TestScale.seeds(full: 1)

  /// A result must be faithful wherever the search ends, so the tests need not wait for the smallest one.
  private static func isWithinLimit(_ progress: MinimizationProgress) -> Bool { progress.oracleCalls < 300 }

  /// The first run from this seed on that violates something.
  private static func run(_ model: RaftModel, seed: UInt64) -> ChaoticRun? {
    (0..<60).lazy.compactMap { ChaoticRun(model, seed: seed * 100 + $0, lengths: 80...250) }.first
  }

  /// The faulty rules themselves are the oracle, so the test does not depend on how the minimizer describes faults.
  @Test(
    "The faulty implementation would make the minimized run", .long,
    arguments: TestScale.sample(NarrowFault.all),
    seeds)
  func narrowFault(_ fault: NarrowFault, seed: UInt64) throws {
    let run = try #require(Self.run(fault.model, seed: seed))
    let target = ViolationTarget.all(of: run.report)[0]
    var minimizer = Minimizer(run.trace, symbols: run.symbols, target: target)
    minimizer.approach = .rerun
    let minimization = try #require(minimizer.run(progress: Self.isWithinLimit))
    let schedule = try ScheduleReader(minimization.result, symbols: run.symbols).read()
    let implementation = PlainRerun(
      model: fault.model(from: schedule.initialState), serverCount: schedule.servers.count,
      actions: schedule.steps.map(\.action))
    #expect(target.isShown(by: implementation.report(of: implementation.actions)))
    #expect(schedule.steps.count < run.stepCount / 2)
    expectNothingNew(minimization, run.report, run.symbols)
  }

  @Test(
    "For a run with a mutation, the result violates nothing that the run satisfies", .long, arguments: seeds)
  func mutation(seed: UInt64) throws {
    var random = SplitMix64(seed: seed)
    var count = 0
    for _ in 0..<20 where count < 2 {
      let model = random.element(of: MutationCatalogue.all)!.model
      guard let run = ChaoticRun(model, seed: seed, lengths: 80...200) else { continue }
      count += 1
      let target = random.element(of: ViolationTarget.all(of: run.report))!
      var minimizer = Minimizer(run.trace, symbols: run.symbols, target: target)
      minimizer.knowsMutations = count == 1
      expectNothingNew(try #require(minimizer.run(progress: Self.isWithinLimit)), run.report, run.symbols)
    }
    #expect(count == 2)
  }

  @Test(
    "For a run with one edited line, the result violates nothing that the run satisfies", .long,
    arguments: seeds)
  func editedLine(seed: UInt64) throws {
    var random = SplitMix64(seed: seed)
    var options = SimulationOptions()
    options.seed = seed
    options.stepMaximum = 150
    let run = try SimulatedRun(RaftModel(serverCount: 3), options)
    var count = 0
    for _ in 0..<200 where count < 3 {
      var trace = RecordedTrace(dialects: [run.dialect])
      trace.lines = run.events.map { RecordedTrace.Line($0) }
      Self.edit(&trace.lines[random.below(trace.lines.count)].event)
      let report = trace.check(symbols: run.symbols)
      guard let target = ViolationTarget.all(of: report).first else { continue }
      count += 1
      for approach in [Minimizer.Approach.automatic, .rerun] {
        var minimizer = Minimizer(trace, symbols: run.symbols, target: target)
        minimizer.approach = approach
        let minimization = minimizer.run(progress: Self.isWithinLimit)
        #expect(minimization != nil || approach == .rerun)
        if let minimization { expectNothingNew(minimization, report, run.symbols) }
      }
    }
    #expect(count == 3)
  }

  @Test("A restart that loses state is not run again if the trace does not write to disk atomically", .long)
  func restartWithoutAtomicWrites() throws {
    let target = ViolationTarget.property(.termMonotonic, clash: "termFell")
    // The server's term must have reached another server, or losing it would be no violation.
    let runs = (1...20 as ClosedRange<UInt64>).lazy.compactMap {
      Self.run(ForgetTermOnRestart.model, seed: $0)
    }
    let found = runs.first { run in
      var trace = run.trace
      trace.dialects[0].durability = .onEvidence
      return target.isShown(by: trace.check(symbols: run.symbols))
    }
    let run = try #require(found)
    var trace = run.trace
    var minimizer = Minimizer(trace, symbols: run.symbols, target: target)
    minimizer.approach = .rerun
    #expect(minimizer.run() != nil)

    trace.dialects[0].durability = .onEvidence
    minimizer = Minimizer(trace, symbols: run.symbols, target: target)
    let lines = try #require(minimizer.run()).result.lines.map(\.event)
    #expect(lines.filter { $0.summarizes == nil }.allSatisfy(trace.lines.map(\.event).contains))
    minimizer.approach = .rerun
    #expect(minimizer.run() == nil)
  }

  @Test(
    "A result is 1-minimal only if the search was allowed to verify it", .long,
    arguments: TestScale.sample([Minimizer.Approach.rerun, .evidence]))
  func verification(_ approach: Minimizer.Approach) throws {
    let run = try #require(Self.run(VoteTwice.model, seed: 1))
    var minimizer = Minimizer(run.trace, symbols: run.symbols, target: ViolationTarget.all(of: run.report)[0])
    minimizer.approach = approach
    #expect(try #require(minimizer.run()).isOneMinimal)
    guard approach == .evidence else {
      return #expect(try !#require(minimizer.run { "\($0.pass)" != "verification" }).isOneMinimal)
    }
    let proof = EvidenceReduction(
      trace: run.trace, symbols: run.symbols, target: ViolationTarget.all(of: run.report)[0])
    #expect(proof.run().isOneMinimal)
    #expect(!proof.run { "\($0.pass)" != "slice" }.isOneMinimal)
  }

  @Test("The slice needs no budget, but is not called 1-minimal without one")
  func withoutBudget() throws {
    let run = try #require(Self.run(VoteTwice.model, seed: 1))
    let target = ViolationTarget.all(of: run.report)[0]
    let reduction = EvidenceReduction(trace: run.trace, symbols: run.symbols, target: target)
    let finished = reduction.run()
    #expect(finished.isOneMinimal)
    let interrupted = reduction.run { _ in false }
    #expect(interrupted.trace.lines.map(\.event) == finished.trace.lines.map(\.event))
    #expect(!interrupted.isOneMinimal)
  }

  /// Raises one number of a line: the index that it commits or acknowledges, or the term of its message.
  private static func edit(_ event: inout TraceEvent) {
    if case .committed(var advance) = event.kind {
      advance.index = advance.index.next
      event.kind = .committed(advance)
    }
    guard case .messageSent(var message) = event.kind else { return }
    if case .appendEntriesResponse(var response) = message.body, let index = response.matchIndex.value {
      response.matchIndex = .known(index.next)
      message.body = .appendEntriesResponse(response)
    } else if let term = message.term.value {
      message.term = .known(Term(term.rawValue + 1))
    }
    event.kind = .messageSent(message)
  }

  private func expectNothingNew(
    _ minimization: Minimization, _ original: CheckReport, _ symbols: TraceSymbols,
    at location: SourceLocation = #_sourceLocation
  ) {
    func names(_ report: CheckReport) -> Set<String> {
      let requirements = (report.conformance?.departures ?? []).flatMap(\.rules)
      return Set(report.violations.map(\.name) + requirements.map(\.rawValue))
    }
    let report = minimization.result.check(symbols: symbols)
    #expect(minimization.target.isShown(by: report), sourceLocation: location)
    #expect(names(report).subtracting(names(original)) == [], sourceLocation: location)
  }
}
