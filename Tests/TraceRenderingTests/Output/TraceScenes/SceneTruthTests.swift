import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceWording

@testable import TraceScenes

@Suite("Every state of a scene is the simulator's at that line")
struct SceneTruthTests {
  private static let bugs = TestScale.sample(MutationCatalogue.all.map { $0.name }, quick: 8)

  /// How many values of each kind were compared.
  private struct Coverage {
    var logs = 0
    var down = 0
    var cutOff = 0
  }

  @Test(arguments: [3, 5], [true, false])
  func `A correct run`(serverCount: Int, hasMessages: Bool) throws {
    var options = ModelOptions()
    options.hasSnapshots = serverCount == 3
    let model = RaftModel(rules: Raft(options: options), serverCount: serverCount)
    var coverage = Coverage()
    for seed in TestScale.seeds(quick: 12, full: 40) {
      var options = SimulationOptions()
      options.seed = seed
      options.stepMaximum = 120 + 120 * Int(seed % 4)
      var simulator = Simulator(model, options)
      let steps = Array(AnyIterator { simulator.next() })
      let recording = SimulatedRecording(steps, of: model, hasMessages: hasMessages, seed: seed)
      let result = check(recording)
      try #require(!result.report.findsViolation, "seed \(seed)")
      guard let scene = recording.scene(result), scene.isCorrectRun else { continue }
      #expect((1...6).contains(scene.all.count), "seed \(seed)")
      compare(scene, with: recording, &coverage, "seed \(seed)")
      for (earlier, later) in zip(scene.panels, scene.panels.dropFirst()) {
        #expect(earlier.values != later.values, "seed \(seed)")
      }
    }
    #expect(coverage.logs > 0 && coverage.down > 0 && coverage.cutOff > 0, "\(coverage)")
  }

  @Test(arguments: bugs, [true, false])
  func `A faulty run`(bug: String, hasMessages: Bool) throws {
    let model = try #require(MutationCatalogue.named(bug)).model
    let file = CounterexampleFile(try PackageFile.text("Tests/Goldens/Counterexamples/\(bug).txt"))
    var coverage = Coverage()
    var sceneCount = 0
    for (seed, counterexample) in zip(
      UInt64(1)..., file.counterexamples.prefix(TestScale.value(quick: 2, full: 8)))
    {
      let beginning = try Scenario(counterexample.lines, in: model).steps
      var walk = WeightedWalk(model, seed: seed, from: beginning.last?.after)
      let steps = beginning + (0..<30).compactMap { _ in walk.next() }
      let recording = SimulatedRecording(steps, of: model, hasMessages: hasMessages, seed: seed)
      guard let scene = recording.scene(check(recording)) else { continue }
      sceneCount += 1
      compare(scene, with: recording, &coverage, "counterexample \(seed)")
    }
    #expect(sceneCount == 0 || coverage.logs > 0)
  }

  private func check(_ recording: SimulatedRecording) -> CheckResult {
    var checker = TraceChecker(symbols: recording.symbols)
    checker.consider(items: recording.items)
    for event in recording.events { checker.consider(event, dialect: recording.dialect) }
    return CheckResult(checker.finishInput(tellsChapters: true), symbols: recording.symbols)
  }

  private func compare(
    _ scene: Scene, with recording: SimulatedRecording, _ coverage: inout Coverage, _ run: String
  ) {
    for beat in scene.rows {
      let truth = recording.truth(at: beat.position)
      // A row may end with the directives that follow its line.
      var following = beat.position
      following.line += 2
      let cuts = beat.kind == .point && !beat.isFault ? [truth] : [truth, recording.truth(at: following)]
      for (server, drawn) in beat.values {
        let number = recording.number(of: server)
        let comment: Comment = "\(run), line \(beat.position.line), n\(number + 1): \(beat.caption)"
        let states = [truth.before, truth.after].map { $0[ServerID(UInt32(number))] }
        #expect((drawn.role == .down) == truth.down.contains(number), comment)
        #expect(
          cuts.contains { isCutOff(number, in: $0) == drawn.isCutOff }
            || hasOtherVoters(truth), comment)
        if drawn.role == .down {
          coverage.down += 1
        } else {
          compare(standingOf: drawn, with: states, comment)
        }
        if drawn.isCutOff { coverage.cutOff += 1 }
        if !drawn.hidesLog { coverage.logs += 1 }
        compare(logOf: drawn, with: states, comment)
      }
    }
  }

  private func hasOtherVoters(_ truth: SimulatedRecording.Truth) -> Bool {
    truth.after.allServers.contains { truth.after[$0].membership.voters.count != truth.after.serverCount }
  }

  private func isCutOff(_ number: Int, in truth: SimulatedRecording.Truth) -> Bool {
    number == truth.isolated && !truth.down.contains(number)
  }

  private func compare(standingOf drawn: ServerValues, with states: [ServerState], _ comment: Comment) {
    // A server that wins with its own vote is a candidate only within the step.
    let winsAtOnce = states[0].role != .leader && states[1].role == .leader
    let roles = states.map(\.role) + (winsAtOnce ? [.candidate] : [])
    if case .role(let role) = drawn.role { #expect(roles.contains(role), comment) }
    #expect(drawn.term.map(states.map(\.currentTerm).contains) == true, comment)
    let commits = states.map(\.commitIndex)
    #expect(drawn.commit.map { commits.min()! <= $0 && $0 <= commits.max()! } == true, comment)
  }

  private func compare(logOf drawn: ServerValues, with states: [ServerState], _ comment: Comment) {
    let isWithinStep = states[0].log != states[1].log
    if !isWithinStep, !drawn.hidesLog {
      #expect(drawn.log.lastKnownIndex == states[0].log.lastIndex, comment)
    }
    for run in drawn.log.runs {
      for index in [run.indices.lowerBound, run.indices.upperBound] {
        let terms = states.map { $0.log.term(at: index) }
        let isCompacted = states.contains { index <= $0.log.lastIndex && $0.log.term(at: index) == nil }
        #expect(terms.contains(run.term) || isCompacted, "\(comment): \(drawn.log.runs), \(states[1].log)")
      }
    }
  }
}
