import RaftExploration
import RaftModel
import RaftTraceTestSupport
import Testing

@testable import RaftTraceChecker

@Suite("Each step to which a rule applies is supported, wrong or undecided")
struct StepCountTests {
  private static let stepMaximum = 250

  /// The mutants whose servers are all voters throughout.
  private static let mutants = MutationCatalogue.all.map { $0.name }.filter { name in
    guard let options = MutationCatalogue.named(name)?.model.rules.options else { return false }
    return options.membershipChange == .none
  }

  @Test(arguments: TestScale.seeds(quick: 2, full: 40))
  func `in a correct run`(seed: UInt64) throws {
    let counts = try expectEachStepCounted(of: RaftModel(rules: Raft(), serverCount: 3), seed: seed)
    #expect(counts.allSatisfy { $0.wrong == 0 })
    #expect(counts.contains { $0.supported > 0 })
  }

  @Test(arguments: TestScale.sample(mutants, quick: 2))
  func `in a faulty run`(name: String) throws {
    let model = try #require(MutationCatalogue.named(name)).model
    for seed in TestScale.seeds(full: 3) { try expectEachStepCounted(of: model, seed: seed) }
  }

  @discardableResult
  private func expectEachStepCounted(of model: RaftModel, seed: UInt64) throws -> [StepFindings.Count] {
    var options = SimulationOptions()
    options.seed = seed
    options.stepMaximum = Self.stepMaximum
    options.restart = 0.01
    options.timeout = 0.02
    var simulator = Simulator(model, options)
    var steps: [ModelStep] = []
    while let step = simulator.next() { steps.append(step) }

    let counts = try StateRecording(steps, of: model).check().report.stepCounts
    let applicable = Dictionary(grouping: steps.flatMap(Self.aspects), by: \.self).mapValues(\.count)
    let totals = counts.mapValues { $0.supported + $0.wrong + $0.unknown }
    for aspect in [RecordJudge.Aspect.vote, .election, .commitTerm, .commitQuorum, .learnedCommit] {
      #expect(totals[aspect] == applicable[aspect], "\(aspect), seed \(seed)")
    }
    return Array(counts.values)
  }

  /// The rules that apply to a step, by the model's own states.
  private static func aspects(of step: ModelStep) -> [RecordJudge.Aspect] {
    guard let server = step.action.server, step.action != .restart(server) else { return [] }
    let before = step.before[server]
    let after = step.after[server]
    let hasNewTerm = after.currentTerm != before.currentTerm
    var aspects: [RecordJudge.Aspect] = []
    if after.votedFor.isKnownToDiffer(from: server), hasNewTerm || after.votedFor != before.votedFor {
      aspects.append(.vote)
    }
    if after.role == .leader, hasNewTerm || before.role != .leader { aspects.append(.election) }
    if after.commitIndex > before.commitIndex {
      aspects += after.role == .leader ? [.commitTerm, .commitQuorum] : [.learnedCommit]
    }
    return aspects
  }
}
