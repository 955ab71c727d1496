import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Equal states get an equal answer in every form")
struct StateFormTests {
  /// Twelve lines, after which a, b and c have applied two entries of a.
  private static let beginning = """
    a 0 follower - 0 0 [] restart; b 0 follower - 0 0 [] restart; c 0 follower - 0 0 [] restart
    a 1 candidate a 0 0 []; b 1 follower a 0 0 []; c 1 follower a 0 0 []; a 1 leader a 0 0 [11]
    b 1 follower a 0 0 [11]; c 1 follower a 0 0 [11]; a 1 leader a 2 2 [11]; b 1 follower a 2 2 [11]
    c 1 follower a 2 2 [11]
    """
  /// Four more, in which b wins term 2 against c.
  private static let contest =
    "b 2 candidate b 2 2 [11]; c 2 candidate c 2 2 [11]; a 2 follower b 2 2 [11]; b 2 leader b 2 2 [11]"

  private static let mutants = MutationCatalogue.all.map { $0.name }

  /// The answer to the print under `--every-step`, which each other form and each conversion must get too.
  private func commonAnswer(to run: StateForms, _ name: String = "") throws -> StateForms.Answer {
    let answer = try run.answer(as: .printed, declaringEveryStep: true)
    for form in [StateForms.Form.whole, .changes] {
      #expect(try run.answer(as: form, declaringEveryStep: true) == answer, "\(name) as \(form)")
    }
    #expect(try run.answer(as: .printed, declaringEveryStep: true, isConverted: true) == answer, "\(name)")
    let undeclared = try run.answer(as: .printed, declaringEveryStep: false)
    #expect(
      try run.answer(as: .printed, declaringEveryStep: false, isConverted: true) == undeclared, "\(name)")
    return answer
  }

  @Test func `A restart as leader is a restart in a print too`() throws {
    // Only a restart may reset the commit index.
    let reset = "\(Self.beginning); a 1 leader a 0 0 [11]"
    #expect(try commonAnswer(to: StateForms("\(reset) restart")).verdict == .conforms)
    #expect(try commonAnswer(to: StateForms(reset)).rule == "commitDoesNotFall")
  }

  @Test(
    .long,
    arguments: [
      ("c 0 follower - 2 2 [11]", "termDoesNotFall", 13),
      ("c 0 follower - 0 0 []", "termDoesNotFall", 13),
      ("c 1 follower a 1 1 [11]", "commitDoesNotFall", 13),
      ("a 1 leader a 1 1 [11]", "commitDoesNotFall", 13),
      ("c 1 follower a 2 1 [11]", "appliedInOrder", 13),
      (
        "b 2 candidate b 2 2 [11]; c 2 candidate c 2 2 [11]; a 2 follower b 2 2 [11]; a 2 follower c 2 2 [11]",
        "voteIsKept", 16
      ),
    ])
  func `A state that goes back is one wrong step`(ending: String, rule: String, line: Int) throws {
    let run = StateForms("\(Self.beginning); \(ending)")
    let answer = try commonAnswer(to: run)
    #expect(answer.verdict == .violates && answer.rule == rule && answer.markedLine == line, "\(answer)")
    // The native format requires a line for each restart.
    #expect(try run.answer(as: .whole, declaringEveryStep: false).verdict == .violates)
  }

  @Test(
    .long,
    arguments: [
      "c 1 candidate a 2 2 [11]; c 1 candidate a 2 2 [11]; c 1 follower a 2 2 [11]",
      "\(contest); c 2 follower - 2 2 [11]",
      "\(contest); c 2 follower b 2 2 [11]",
      "\(contest); b 2 leader b 2 2 [112]; c 2 follower b 2 2 [112]; c 2 follower b 0 0 [112] restart",
      "b 2 candidate b 2 2 [11]; c 2 follower a 2 2 [11]; c 2 follower b 2 2 [11]; b 2 leader b 2 2 [11]",
    ])
  func `A habit excuses a shown value`(ending: String) throws {
    let run = StateForms("\(Self.beginning); \(ending)")
    #expect(try commonAnswer(to: run).verdict == .conforms)
    #expect(try run.answer(as: .whole, declaringEveryStep: false).verdict == .conforms)
  }

  @Test func `A repeated vote that elects a stale log is the cause`() throws {
    let run = StateForms(
      """
      \(Self.beginning); a 1 leader a 2 2 [111]; b 1 follower a 2 2 [111]; a 1 leader a 3 3 [111]
      c 2 candidate c 2 2 [11]; b 2 follower c 2 2 [111]; c 3 candidate c 2 2 [11]; b 3 follower c 2 2 [111]
      c 3 leader c 2 2 [11]
      """)
    let answer = try commonAnswer(to: run)
    #expect(answer.verdict == .violates && [17, 19].contains(answer.markedLine), "\(answer)")
  }

  @Test(
    .long,
    arguments: [
      ("a 1 follower a 2 2 [11]; a 1 candidate a 2 2 [11]; a 1 leader a 2 2 [11]", "candidateRaisesTerm", 14),
      ("a 1 follower a 2 2 [11]; a 1 leader a 2 2 [11]", "leaderWasCandidate", 14),
      ("c 1 follower a 2 1 [11]", "ApplyInOrder", 13),
      (
        "c 2 candidate c 2 2 [11]; b 2 candidate b 2 2 [11]; b 3 candidate b 2 2 [11]; c 3 candidate b 2 2 [11]",
        "CampaignWellFormed", 16
      ),
    ])
  func `A wrong step has one name`(ending: String, name: String, line: Int) throws {
    let answer = try commonAnswer(to: StateForms("\(Self.beginning); \(ending)"))
    #expect(answer.verdict == .violates && answer.name == name && answer.markedLine == line, "\(answer)")
  }

  /// The missing state of c is `c 2 follower b`, after which it asks for pre-votes.
  @Test(arguments: StateForms.Form.allCases)
  func `A candidate with a vote for another may follow a missing state`(form: StateForms.Form) throws {
    let run = StateForms(
      "\(Self.beginning); b 2 candidate b 2 2 [11]; b 2 leader b 2 2 [11]; c 2 candidate b 2 2 [11]")
    #expect(try run.answer(as: form, declaringEveryStep: false).verdict == .conforms)
  }

  @Test func `An overwritten commit is named after the leader that lacks it`() throws {
    let run = StateForms(
      """
      \(Self.beginning); a 1 leader a 3 2 [111]; b 2 candidate b 2 2 [11]; c 2 follower b 2 2 [11]
      b 2 leader b 2 2 [112]; a 2 follower - 3 2 [112]
      """)
    let answer = try commonAnswer(to: run)
    #expect(answer.name == "LeaderCompleteness" && answer.markedLine == 13, "\(answer)")
    for form in StateForms.Form.allCases {
      #expect(try run.answer(as: form, declaringEveryStep: false).name == answer.name, "\(form)")
    }
  }

  /// Entry 3 is committed in term 3, and not by the term to which c falls back.
  @Test(arguments: StateForms.Form.allCases, [false, true])
  func `A falling term proves no lost entry`(form: StateForms.Form, declaresEveryStep: Bool) throws {
    let run = StateForms(
      """
      \(Self.beginning); a 1 leader a 2 2 [111]; b 2 candidate b 2 2 [11]; c 2 follower b 2 2 [11]
      b 2 leader b 2 2 [11]; a 2 follower - 2 2 [111]; a 3 candidate a 2 2 [111]; c 3 follower a 2 2 [11]
      a 3 leader a 2 2 [1113]; c 3 follower a 2 2 [1113]; a 3 leader a 4 2 [1113]; c 3 follower a 3 2 [1113]
      c 1 follower a 3 2 [1113]
      """)
    let answer = try run.answer(as: form, declaringEveryStep: declaresEveryStep)
    #expect(!answer.properties.contains("LeaderCompleteness"), "\(answer)")
  }

  @Test func `A snapshot may replace the last entry by one of another term`() throws {
    let run = StateForms(
      """
      \(Self.beginning); a 1 leader a 2 2 [111]; b 2 candidate b 2 2 [11]; c 2 follower b 2 2 [11]
      b 2 leader b 2 2 [112]; c 2 follower b 2 2 [112]; b 2 leader b 3 3 [112]; a 2 follower - 2 2 [111]
      a 2 follower - 3 3 112[]
      """)
    #expect(try commonAnswer(to: run).verdict == .conforms)
  }

  // MARK: - Simulated runs

  private func correctRun(seed: UInt64, mayHavePreVotes: Bool = true) -> StateForms {
    var options = ModelOptions()
    options.hasPreVote = mayHavePreVotes && seed.isMultiple(of: 2)
    options.hasSnapshots = seed > 2
    return StateForms(of: RaftModel(rules: Raft(options: options), serverCount: 3), seed: seed)
  }

  private func runs(ofMutant name: String) throws -> [(run: StateForms, seed: UInt64)] {
    let mutant = try #require(MutationCatalogue.named(name))
    let model = RaftModel(rules: mutant.init(), serverCount: max(3, mutant.description.serverCount))
    return TestScale.seeds(full: 1).map { (StateForms(of: model, seed: $0), $0) }
  }

  @Test(.long, arguments: TestScale.seeds(quick: 2, full: 8))
  func `A correct run conforms`(seed: UInt64) throws {
    let run = correctRun(seed: seed)
    #expect(try commonAnswer(to: run).verdict == .conforms)
    for form in [StateForms.Form.printed, .whole] {
      #expect(
        try run.sampled(seed: seed).answer(as: form, declaringEveryStep: false).verdict != .violates,
        "\(form)")
    }
  }

  /// A line that changes a role must not call a pre-candidate a candidate.
  @Test(arguments: TestScale.seeds(full: 4), StateForms.Addition.allCases)
  func `A true line accuses no correct run`(seed: UInt64, addition: StateForms.Addition) throws {
    let run = correctRun(seed: seed, mayHavePreVotes: !addition.namesRoles)
    #expect(try run.answer(with: addition, declaringEveryStep: true).verdict == .conforms)
  }

  @Test(arguments: TestScale.sample(mutants, quick: 2))
  func `A mutant gets one answer`(name: String) throws {
    for (run, seed) in try runs(ofMutant: name) {
      _ = try commonAnswer(to: run, "\(name), seed \(seed)")
    }
  }

  @Test(.long, arguments: TestScale.sample(mutants, quick: 2))
  func `More knowledge loses no violation`(name: String) throws {
    for (run, seed) in try runs(ofMutant: name) {
      func violates(_ run: StateForms, as form: StateForms.Form, isDeclared: Bool) throws -> Bool {
        try run.answer(as: form, declaringEveryStep: isDeclared).verdict == .violates
      }
      let isFound = try violates(run, as: .whole, isDeclared: true)
      for form in StateForms.Form.allCases where !isFound {
        #expect(try !violates(run, as: form, isDeclared: false), "\(name), seed \(seed), as \(form)")
      }
      if try violates(run.sampled(seed: seed), as: .printed, isDeclared: false) {
        #expect(try violates(run, as: .printed, isDeclared: false), "\(name), seed \(seed), with all states")
      }
      for addition in run.additions where isFound {
        let answer = try run.answer(with: addition, declaringEveryStep: true)
        #expect(answer.verdict == .violates, "\(name), seed \(seed), with \(addition)")
      }
    }
  }
}
