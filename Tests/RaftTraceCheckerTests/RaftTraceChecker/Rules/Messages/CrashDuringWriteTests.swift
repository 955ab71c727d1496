import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A crash may undo the steps whose writes are not done, dissertation §10.2.1")
struct CrashDuringWriteTests {
  /// A correct run in which, before each restart, a follower takes steps that reach neither its disk nor the network.
  private struct Run {
    let symbols = TraceSymbols()
    var events: [TraceEvent] = []
    var undoneChanges = 0

    init(seed: UInt64) {
      var random = SeededRandom(seed: seed)
      var walk = WeightedWalk(RaftModel.random(using: &random), seed: seed)
      var trace = BehaviorTrace(of: walk.model, symbols: symbols)
      trace.begin(walk.model.initialState)
      for step in (0..<400).compactMap({ _ in walk.next() }) {
        if case .restart(let server) = step.action {
          for undone in Self.steps(of: server, from: step.before, walk.model, &random) {
            trace.record(undone)
            let changesLog = undone.before[server].lastLog != undone.after[server].lastLog
            if changesLog || undone.before[server].votedFor != undone.after[server].votedFor {
              undoneChanges += 1
            }
          }
        }
        trace.record(step)
      }
      events = trace.events.filter { $0.kind != .crash }
    }

    private static func steps(
      of server: ServerID, from state: ClusterState, _ model: RaftModel, _ random: inout SeededRandom
    ) -> [ModelStep] {
      var steps: [ModelStep] = []
      for _ in 0..<30 {
        var walk = WeightedWalk(model, seed: random.next(), from: steps.last?.after ?? state)
        guard let step = walk.next(), step.action.server == server, step.action != .restart(server) else {
          continue
        }
        if step.after[server].role == .follower { steps.append(step) }
      }
      return steps
    }
  }

  @Test("No recording of such a run violates, unless it declares that writes are immediate", .long)
  func undoneSteps() {
    var exposedRuns = 0
    for seed in TestScale.seeds(quick: 1, full: 100) {
      let run = Run(seed: seed)
      if run.undoneChanges > 0,
        TraceBuilder.check(run.events, BehaviorTrace.dialect, run.symbols).verdict == .violates
      {
        exposedRuns += 1
      }
      for choice in 0..<8 {
        var dialect = SourceDialect()
        dialect.coverage = .whole
        dialect.isComplete = choice & 1 != 0
        dialect.isOrdered = choice & 2 != 0
        dialect.showsMessages = choice & 4 != 0
        let alarm = TraceBuilder.check(run.events, dialect, run.symbols).alarms.first
        #expect(alarm == nil, "seed \(seed), choice \(choice)")
      }
    }
    #expect(exposedRuns > 0)
  }
}
