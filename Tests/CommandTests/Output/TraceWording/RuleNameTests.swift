import RaftTraceTestSupport
import Testing

@Suite("A rule has one name")
struct RuleNameTests {
  private static let input = "--voters 3 --complete commit.jsonl"
  private static let spellings = ["CommitQuorum", "commitNeedsQuorum"]

  /// Runs a command beside a trace in which a commits an entry that b and c never store.
  private func run(_ command: String) throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(
      """
      {"node":"a","term":1,"role":"leader","log":[1],"commit":0}
      {"node":"a","term":1,"role":"leader","log":[1],"commit":1}
      {"node":"b","term":1,"role":"follower","log":[],"commit":0}
      {"node":"c","term":1,"role":"follower","log":[],"commit":0}
      {"node":"b","term":2,"role":"candidate","log":[],"commit":0}
      {"node":"c","term":2,"role":"follower","log":[],"commit":0}

      """, to: "commit.jsonl")
    return try sandbox.run("raft-trace \(command) \(Self.input)")
  }

  @Test(
    "Text has the name of the property",
    arguments: TestScale.sample([
      "check --details", "check --details --layer conformance", "check --output-format markdown",
      "check --each", "minimize --only LogMatching",
    ]))
  func text(command: String) throws {
    let outcome = try run(command)
    let text = outcome.output + outcome.errors
    #expect(text.contains("CommitQuorum") && !text.contains("commitNeedsQuorum"), "\(outcome)")
  }

  @Test("The short report has no other name")
  func shortReport() throws {
    let outcome = try run("check")
    #expect(outcome.status == 1 && !outcome.output.contains("commitNeedsQuorum"), "\(outcome)")
  }

  @Test("JSON keeps the released name")
  func json() throws {
    #expect(try run("check --json").output.contains(#""name": "commitNeedsQuorum""#))
  }

  @Test("--allow takes both spellings", arguments: TestScale.sample(spellings))
  func allow(name: String) throws {
    let outcome = try run("check --allow \(name)")
    #expect(outcome.status == 0)
    #expect(outcome.output.contains("Allowed: CommitQuorum (once"), "\(outcome)")
  }

  @Test("--only takes both spellings", arguments: TestScale.sample(spellings))
  func only(name: String) throws {
    let outcome = try run("check --only \(name)")
    #expect(outcome.status == 1)
    #expect(outcome.output.hasPrefix("VIOLATES CommitQuorum – "), "\(outcome)")
  }

  @Test("--only Raft selects the replay, and the headline names its broken rule")
  func replay() throws {
    #expect(try run("check --only Raft").output.hasPrefix("VIOLATES CommitQuorum – "))
  }

  @Test("--only says how to check a rule that has no property")
  func ruleWithoutProperty() throws {
    let outcome = try run("check --only readNeedsQuorum")
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains("Use '--only Conformance'"), "\(outcome)")
  }
}
