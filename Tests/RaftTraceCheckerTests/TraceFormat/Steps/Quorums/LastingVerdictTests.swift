import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Later lines and void findings do not undo a proof")
struct LastingVerdictTests {
  private static let mutants =
    TestScale.isFull ? MutationCatalogue.all.map { $0.name } : ["quorum-half", "removed-leader-counts"]

  @Test(.long) func `A violating run still violates after legal steps`() throws {
    var changes = 0
    for mutation in Self.mutants.compactMap(MutationCatalogue.named) {
      let runs = try mutation.counterexamples().counterexamples.map {
        try Scenario($0.lines, in: mutation.model).steps
      }
      for showsState in [false, true] {
        func findings(_ steps: [ModelStep]) -> [UInt32] {
          let report = MessageRecording(steps, of: mutation.model, showsState: showsState, followsGuide: true)
            .check()
          let lines = report.violations.flatMap(\.witnesses).map(\.position)
          let refuted = report.conformance?.refutations.map(\.position) ?? []
          return report.verdict == .violates ? (refuted + lines).map(\.line) : []
        }
        guard let run = runs.first(where: { !findings($0).isEmpty }) else { continue }
        for seed in TestScale.seeds(quick: 2, full: 6) {
          var walk = WeightedWalk(Self.correctModel(like: mutation.model), seed: seed, from: run.last?.after)
          let more = (0..<150).compactMap { _ in walk.next() }
          changes += more.count { if case .changeMembership = $0.action { true } else { false } }
          #expect(findings(run + more).contains(findings(run)[0]), "\(mutation.name), seed \(seed)")
        }
      }
    }
    #expect(changes > 0)
  }

  private static func correctModel(like model: RaftModel) -> RaftModel {
    var options = model.rules.options
    if options.membershipChange == .none { options.membershipChange = .oneServer }
    options.hasLearners = true
    return RaftModel(rules: Raft(options: options), bounds: Bounds(), initialState: model.initialState)
  }

  @Test func `Votes for one server under two names hide no double vote`() throws {
    var run = try LibraryCase("void-findings-hide-a-real-one")
    let alias = run.lines[run.lines.count - 1]
    run.lines = [run.lines[0]]
    for term in 1...251 {
      for candidate in ["n1", term == 251 ? "n3" : "host-a"] {
        run.add(
          "voteGranted", at: "n2", "'candidate':'\(candidate)','term':\(term),'after':{'currentTerm':\(term)}"
        )
      }
    }
    run.lines.append(alias)
    #expect(try run.check().properties.first { $0.kind == .oneVotePerTerm }?.violationCount == 1)
  }

  @Test(.long) func `Commits that a late line justifies hide no commit without a quorum`() throws {
    var run = try LibraryCase.leading()
    for index in stride(from: 2, to: 440, by: 2) {
      run.change(to: "'voters':['n1','n2','n3','n4']", index: index)
      for follower in ["n2", "n3"] { run.acknowledge(index, by: follower) }
      run.lead(last: index, commit: index)
      run.acknowledge(index + 1, by: "n2")
      run.lead(last: index + 1, commit: index + 1)
      run.change(to: "'voters':['n1','n2','n3']", index: index + 1)
    }
    #expect(try run.outcome() == "conforms")
    run.lead(last: 440, commit: 440)
    #expect(try run.outcome() == "commitNeedsQuorum")
  }

  @Test func `Allowed departures hide no other one`() throws {
    var run = try LibraryCase.leading()
    for index in 2...251 { run.lead(last: index, commit: index) }
    run.lead(last: 251, commit: 1)
    #expect(try run.outcome(allowing: ["commitNeedsQuorum"]) == "commitDoesNotFall")
    #expect(try run.check(allowing: ["commitNeedsQuorum"]).allowed.map(\.count) == [250])
  }
}
