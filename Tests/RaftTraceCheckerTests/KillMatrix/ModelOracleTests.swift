import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The model decides Figure 3 for runs that record only their changes")
struct ModelOracleTests {
  private static let stepMaximum = 300

  /// The mutants for which a run that breaks Figure 3 is known, with that run.
  static let known: [String: [String]] = MutationCatalogue.all.reduce(into: [:]) { known, mutation in
    let found = try? mutation.counterexamples().counterexamples.first {
      $0.view == .figure3 && !$0.lines.isEmpty
    }
    known[mutation.name] = found?.lines
  }

  @Test("There are mutants for each of the five properties")
  func coverage() throws {
    var broken: Set<String> = []
    for (name, lines) in Self.known {
      let model = try #require(MutationCatalogue.named(name)).model
      let last = try #require(Scenario(lines, in: model).steps.last)
      broken.formUnion(LayeredModel(model, views: [.figure3]).firing(0, in: last))
    }
    #expect(broken == Set(PropertyKind.guarantees.map(\.name)))
  }

  /// Chance alone seldom reaches the damage, so each walk sets out from a state of the known run.
  @Test(
    "The check finds the property that a mutant breaks",
    arguments: TestScale.sample(known.keys.sorted(), quick: 2))
  func faulty(name: String) throws {
    let model = try #require(MutationCatalogue.named(name)).model
    let judge = LayeredModel(model, views: [.figure3])
    let shortest = try Scenario(try #require(Self.known[name]), in: model).steps
    expectFound(shortest, judge, "the known run")
    for seed in TestScale.seeds(quick: 2, full: 20) {
      var random = SeededRandom(seed: seed)
      var steps = Array(shortest.prefix(Int.random(in: 0..<shortest.count, using: &random)))
      var walk = WeightedWalk(model, seed: seed, from: steps.last?.after)
      while steps.count < Self.stepMaximum, let step = walk.next() {
        steps.append(step)
        guard !judge.firing(0, in: step).isEmpty else { continue }
        expectFound(steps, judge, "seed \(seed)")
        break
      }
    }
  }

  private func expectFound(_ steps: [ModelStep], _ judge: LayeredModel, _ run: String) {
    let broken = Set(steps.suffix(1).flatMap { judge.firing(0, in: $0) })
    let recording = ChangeRecording(steps, of: judge.model)
    let written = recording.check()
    let omission = written.recording.changes.omission
    // Without the state, a commit beyond the log cannot be told from a missing append. The report must say so.
    if steps.contains(where: Self.commitsBeyondLog) {
      #expect(omission != nil || written.verdict == .violates, "\(run):\n\(recording.text)")
      return
    }
    // A run that looks as if it omitted lines is decided by `--complete`, which its report offers.
    let reports = [recording.check(isDeclared: true)] + (omission == nil ? [written] : [])
    // One step can break several properties at once.
    let isFound = reports.allSatisfy { !broken.isDisjoint(with: $0.violated.map(\.name)) }
    #expect(isFound, "\(run) breaks \(broken), found \(reports.map(\.alarms)):\n\(recording.text)")
  }

  private static func commitsBeyondLog(_ step: ModelStep) -> Bool {
    step.action.server.map { step.after[$0].commitIndex > step.after[$0].log.lastIndex } ?? false
  }

  /// Ways to record less without saying so.
  private static let omissions: [String: @Sendable ([TraceEvent]) -> [TraceEvent]] = [
    "by server": { $0.sorted { $0.server < $1.server } },
    "second half": { Array($0.suffix($0.count / 2)) },
    "no truncations": { $0.filter { $0.kind.name != .logTruncated } },
    "only wins": {
      $0.filter {
        $0.isElection || ![.roleChanged, .observed, .voteGranted, .voteRefused].contains($0.kind.name)
      }
    },
    "starts without state": { events in
      events.map { $0.isStart ? TraceEvent(server: $0.server, position: $0.position, kind: .start) : $0 }
    },
  ]

  @Test(
    "Correct runs with all features never violate", .long, arguments: TestScale.seeds(quick: 4, full: 100))
  func correct(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    var walk = WeightedWalk(RaftModel.random(using: &random), seed: seed)
    let recording = ChangeRecording(
      (0..<2 * Self.stepMaximum).compactMap { _ in walk.next() }, of: walk.model)
    let report = recording.check()
    #expect(report.verdict == .conforms, "\(report.alarms)\n\(recording.text)")
    let omission = report.recording.changes.omission
    #expect(omission?.reason != .omittedEntries, "line \(omission?.position.line ?? 0)\n\(recording.text)")
    #expect(recording.check(isDeclared: true).violated == [], "\(recording.text)")
    for (name, omit) in Self.omissions {
      var less = recording
      less.events = omit(recording.events)
      let alarms = less.check().alarms
      #expect(alarms.isEmpty, "\(name)\n\(recording.text)")
    }
  }
}
