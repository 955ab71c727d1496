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

  private static let mutants = [
    "commit-regress", "commit-no-quorum", "commit-old-term", "vote-twice", "vote-any-log",
    "stepdown-clears-vote",
    "count-refusals", "no-prev-term-check", "truncate-always", "forget-vote-on-restart",
    "forget-term-on-restart",
    "lose-log-on-restart",
  ]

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

  @Test(arguments: [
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

  @Test(arguments: [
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

  @Test(arguments: TestScale.seeds(quick: 2, full: 4))
  func `A correct run conforms`(seed: UInt64) throws {
    var options = ModelOptions()
    options.hasPreVote = seed.isMultiple(of: 2)
    let run = StateForms(of: RaftModel(rules: Raft(options: options), serverCount: 3), seed: seed)
    #expect(try commonAnswer(to: run).verdict == .conforms)
  }

  @Test(arguments: TestScale.sample(mutants, quick: 2))
  func `A mutant gets one answer`(name: String) throws {
    let mutant = try #require(MutationCatalogue.named(name))
    for seed in TestScale.seeds(full: 2) {
      let run = StateForms(of: RaftModel(rules: mutant.init(), serverCount: 3), seed: seed)
      _ = try commonAnswer(to: run, "\(name), seed \(seed)")
    }
  }
}
