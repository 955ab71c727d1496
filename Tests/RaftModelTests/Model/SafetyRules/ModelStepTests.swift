import RaftModel
import SafetyRules
import RaftTraceTestSupport
import Testing

@Suite("The six rules support the model with messages, and contradict its mutants")
struct ModelStepTests {
  private static let seeds = TestScale.seeds(quick: 20, full: 200)

  private static let mutants: [(String, Clause)] = [
    ("forget-term-on-restart", .risingTerm),
    ("vote-twice", .singleVote),
    ("forget-vote-on-restart", .singleVote),
    ("vote-any-log", .upToDateVote),
    ("quorum-half", .electionQuorum),
    ("count-refusals", .electionQuorum),
    ("append-old-term", .leaderAddition),
    ("leader-drops-tail", .leaderRemoval),
    ("no-prev-term-check", .followerAddition),
    ("truncate-always", .followerRemoval),
    ("lose-log-on-restart", .followerRemoval),
    ("commit-past-leader", .learnedCommit),
    ("commit-on-receipt", .learnedCommit),
    ("commit-old-term", .ownTermCommit),
    ("commit-no-quorum", .commitQuorum),
    ("joint-commit-by-new", .commitQuorum),
    ("learners-count", .commitQuorum),
  ]

  private func randomModel(_ seed: UInt64) -> RaftModel {
    var random = SeededRandom(seed: seed)
    return RaftModel.random(using: &random)
  }

  @Test("Every step of Raft is supported, and every rule is asked")
  func everyStep() {
    var unasked = Set(Clause.allCases)
    var unseen = Set(JudgedWalk.Situation.allCases)
    for seed in Self.seeds {
      let walk = JudgedWalk(randomModel(seed), seed: seed)
      #expect(walk.clauses(.contradicted) == [], "seed \(seed)")
      #expect(walk.clauses(.unsupported) == [], "seed \(seed)")
      unasked.subtract(walk.clauses(.supported))
      unseen.subtract(walk.situations)
    }
    #expect(unasked == [.leaderRemoval], "only a wrong leader removes entries")
    #expect(unseen == [])
  }

  @Test("Hiding the entries in snapshots contradicts no step")
  func opaqueSnapshots() {
    var seen: Set<JudgedWalk.Situation> = []
    for seed in Self.seeds where randomModel(seed).rules.options.hasSnapshots {
      let walk = JudgedWalk(randomModel(seed), seed: seed, snapshots: .opaque)
      #expect(walk.clauses(.contradicted) == [], "seed \(seed)")
      seen.formUnion(walk.situations)
    }
    #expect(seen.contains(.snapshotInstalled))
  }

  @Test("A mutant takes a step that its rule contradicts", arguments: TestScale.sample(mutants, quick: 8))
  func mutant(name: String, clause: Clause) throws {
    var model = try #require(MutationCatalogue.named(name)?.model)
    model.bounds.restartMaximum = 100
    model.bounds.losesMessages = true
    model.bounds.duplicatesMessages = true
    let isContradicted = (1...30).contains { JudgedWalk(model, seed: $0).clauses(.contradicted) == [clause] }
    #expect(isContradicted)
  }
}
