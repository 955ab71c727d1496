import RaftModel
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

/// Which of its ways the minimizer takes, by what a trace claims and holds.
@Suite("Ways of minimizing")
struct WaysOfMinimizingTests {
  /// A run of a wrong Raft that breaks a requirement which rests on all that went before.
  private static func run(
    _ mutation: any Mutation.Type = AcceptStaleAppend.self
  ) throws -> (run: ChaoticRun, target: ViolationTarget) {
    for seed in 1...20 as ClosedRange<UInt64> {
      guard let run = ChaoticRun(mutation.model, seed: seed, lengths: 150...300) else { continue }
      let target = ViolationTarget.all(of: run.report)[0]
      if target.layer == .conformance { return (run, target) }
    }
    throw NoRun()
  }

  private struct NoRun: Error {}

  @Test("Lines of several groups: only that of the violation is looked at, and it is run again", .long)
  func groups() throws {
    let (run, target) = try Self.run()
    var trace = run.trace
    let other = run.symbols.group("another")
    for (place, line) in run.trace.lines.enumerated().reversed() where place % 3 == 0 {
      guard case .start = line.event.kind else { continue }
      var line = line
      line.event.group = other
      trace.lines.insert(line, at: place)
    }
    try #require(trace.lines.count > run.trace.lines.count)
    let alone = try #require(Minimizer(run.trace, symbols: run.symbols, target: target).run())
    let minimization = try #require(Minimizer(trace, symbols: run.symbols, target: target).run())
    #expect(minimization.before.events == trace.lines.count)
    #expect(minimization.after == alone.after)
    #expect(minimization.after.steps != nil)
  }

  @Test("Complete lines in no order are run again where the proof would be long", .long)
  func withoutOrder() throws {
    let (run, target) = try Self.run()
    var trace = run.trace
    trace.dialects[0].isOrdered = false
    let minimization = try #require(Minimizer(trace, symbols: run.symbols, target: target).run())
    #expect(minimization.after.steps ?? .max <= 20)
  }

  @Test(
    "When time is over before anything was found, a few candidates more leave less than the whole trace",
    .long)
  func hurried() throws {
    let (run, target) = try Self.run()
    let minimizer = Minimizer(run.trace, symbols: run.symbols, target: target)
    let minimization = try #require(minimizer.run { _ in false })
    #expect(minimization.after.events < run.trace.lines.count)
    #expect(!minimization.isOneMinimal)
    #expect(target.isShown(by: minimization.result.check(symbols: run.symbols)))
  }

  @Test("A snapshot with an old configuration is run again, also where the fault is not known", .long)
  func membership() throws {
    let (run, target) = try Self.run(SnapshotWithoutMembership.self)
    for knowsMutations in [true, false] {
      var minimizer = Minimizer(run.trace, symbols: run.symbols, target: target)
      minimizer.knowsMutations = knowsMutations
      let minimization = try #require(minimizer.run())
      #expect(minimization.after.steps ?? .max <= 20, "knows mutations: \(knowsMutations)")
    }
  }
}
