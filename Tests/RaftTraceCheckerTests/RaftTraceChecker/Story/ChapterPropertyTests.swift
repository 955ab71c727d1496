import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The chapters of simulated runs without their messages")
struct ChapterPropertyTests {
  /// What is left of a run.
  enum Form: CaseIterable {
    /// Every event but the messages.
    case events
    /// Only the servers' states, and the ends and beginnings of processes.
    case states
  }

  /// A simulated run, checked without its messages.
  private struct Trial {
    let symbols = TraceSymbols()
    let form: Form
    let end: ClusterState
    let events: [TraceEvent]
    let report: CheckReport

    init(_ model: RaftModel, seed: UInt64, form: Form) {
      var options = SimulationOptions()
      options.seed = seed
      options.stepMaximum = TestScale.value(quick: 300, full: 1_000)
      var simulator = Simulator(model, options)
      var trace = BehaviorTrace(of: model, symbols: symbols)
      trace.begin(simulator.state)
      while let step = simulator.next() { trace.record(step) }
      var dialect = SourceDialect()
      dialect.isOrdered = true
      let left = trace.events.map { event in
        let isLifecycle = [.start, .stop, .crash].contains(event.kind)
        var event = event
        if event.kind.message != nil || form == .states && !isLifecycle { event.kind = .observed }
        return event
      }
      self.form = form
      end = simulator.state
      events = trace.events
      report = TraceBuilder.check(left, dialect, symbols)
    }

    /// Whether removed messages have delivered all that a request stands for, no later than a line.
    func matches(_ request: ImpliedRequest, by line: SourcePosition) -> Bool {
      let bodies = events.compactMap { event -> MessageBody? in
        guard case .messageReceived(let message) = event.kind, event.server == request.receiver,
          event.position <= line, message.source == request.sender, message.term == .known(request.term)
        else { return nil }
        return message.body
      }
      let snapshots = bodies.compactMap { body -> LogIndex? in
        if case .installSnapshotRequest(let request) = body {
          request.snapshot.lastIncludedIndex
        } else {
          nil
        }
      }
      let sent = bodies.flatMap { body -> [LogIndex] in
        if case .appendEntriesRequest(let request) = body { request.entries.entries.map(\.index) } else { [] }
      }
      switch request.content {
      case .vote: return bodies.contains { $0.type == .requestVoteRequest }
      case .snapshot(let last): return snapshots.contains(last)
      case .entries(let indices):
        // A state does not show whether its entries came in a snapshot.
        let covered = form == .states ? snapshots.max() ?? .zero : .zero
        return (indices.lowerBound.rawValue...indices.upperBound.rawValue).map { LogIndex($0) }
          .allSatisfy { $0 <= covered || sent.contains($0) }
      }
    }
  }

  @Test(
    "Each inferred arrow matches a removed message, and the last box is the final state",
    arguments: TestScale.sample(Features.all), Form.allCases)
  func correctRuns(features: Features, form: Form) throws {
    var arrows = 0
    for seed in TestScale.seeds(quick: 2, full: 8) {
      let trial = Trial(features.model, seed: seed, form: form)
      try #require(!trial.report.findsViolation, "seed \(seed)")
      let hasLeader = trial.events.contains { $0.observation.role == .known(.leader) }
      #expect(trial.report.chapters.isEmpty != hasLeader, "seed \(seed)")
      guard let chapters = trial.report.chapters.values.first else { continue }
      #expect(chapters.all.count <= Chapters.maximum)
      let everyFact = chapters.all.flatMap(\.facts) + chapters.turns
      for fact in everyFact {
        arrows += fact.requests.count
        // The holders of a commit are those at the next fact.
        let line = fact.repair == nil ? trial.events[trial.events.count - 1].position : fact.line
        for request in fact.requests { #expect(trial.matches(request, by: line), "seed \(seed): \(request)") }
      }
      expectFinalState(chapters, of: trial, seed: seed)
    }
    #expect(arrows > 0 || features.model.initialState.serverCount == 1)
  }

  @Test(
    "Each arrow that a line of a faulty run implies matches a removed message",
    arguments: TestScale.sample(["vote-twice", "vote-any-log", "keep-conflict"], quick: 1))
  func faultyRuns(name: String) throws {
    let model = try #require(MutationCatalogue.named(name)).model
    let trials = (1...60).lazy.map { Trial(model, seed: $0, form: .events) }
    let trial = try #require(trials.first { $0.report.findsViolation })
    let supports = try #require(StepSupports(of: TraceSymbols.defaultGroup, in: trial.report, trial.symbols))
    var arrows = 0
    for event in trial.events {
      for request in supports.requests(reaching: .init(event.server, at: event.position)) {
        arrows += 1
        #expect(trial.matches(request, by: event.position), "\(request)")
      }
    }
    #expect(arrows > 0)
  }

  private func expectFinalState(_ chapters: Chapters, of trial: Trial, seed: UInt64) {
    #expect(chapters.finalState.count == trial.end.serverCount)
    let committed = trial.events.compactMap(\.observation.commitIndex.value).max() ?? .zero
    for server in trial.end.allServers {
      let truth = trial.end[server]
      let name = "n\(server.rawValue + 1)"
      let comment: Comment = "seed \(seed), \(name)"
      let shown = chapters.finalState.first { trial.symbols[$0.server] == name }
      #expect(shown?.term == truth.currentTerm && shown?.isDown == false, comment)
      #expect(shown?.leads == (truth.role == .leader), comment)
      #expect(shown?.reach == truth.log.lastIndex, comment)
      #expect(shown.map { truth.commitIndex <= $0.committed && $0.committed <= committed } == true, comment)
      for run in shown?.runs ?? [] {
        let ends = [run.indices.lowerBound, run.indices.upperBound]
        #expect(ends.compactMap(truth.log.term).allSatisfy { $0 == run.term }, comment)
      }
    }
  }
}
