import RaftTraceTestSupport
import Testing

@Suite("A step that can break safety is never called safe, and is blamed for its harm", .long)
struct RiskyStepTests {
  struct Case: CustomTestStringConvertible {
    let file: String
    /// A script for `sed` that makes a variant.
    var edit = ""
    let says: String
    /// The line that the report marks.
    var line: Int?

    var testDescription: String { "\(file) \(edit)" }
  }

  private static func mixed(_ name: String) -> String {
    "VIOLATES \(name) – a mixed the state of two terms in one request"
  }
  private static let lost =
    "VIOLATES LeaderCompleteness – c asked for votes with a log that it then lost in a restart"
  private static let withoutStates = "/observed/s/.*//"

  private static let violations = [
    Case(file: "mixed-commit", says: mixed("LeaderCompleteness"), line: 46),
    Case(file: "mixed-commit", edit: withoutStates, says: mixed("requestOfOneTerm"), line: 46),
    Case(file: "mixed-commit", edit: #"s/,"rpc":[0-9]*//"#, says: mixed("LeaderCompleteness"), line: 46),
    Case(
      file: "mixed-commit", edit: #"1s/"coverage":"whole",//"#, says: mixed("LeaderCompleteness"), line: 46),
    Case(file: "mixed-stale-entry", says: mixed("StateMachineSafety"), line: 37),
    Case(file: "mixed-stale-entry", edit: withoutStates, says: mixed("requestOfOneTerm"), line: 37),
    Case(file: "mixed-later-entries", says: mixed("requestOfOneTerm"), line: 57),
    Case(file: "mixed-snapshot", says: mixed("StateMachineSafety"), line: 57),
    Case(file: "mixed-entry", says: "VIOLATES LogMatching"),
    Case(file: "mixed-entry", edit: #"1s/,"showsMessages":true//"#, says: "VIOLATES LogMatching"),
    // No leader has sent a the entry.
    Case(file: "mixed-entry", edit: "29,33s/.*//; s/ghost/real/", says: "VIOLATES", line: 34),
    Case(file: "second-campaign", says: lost, line: 16),
    Case(file: "second-campaign", edit: #"20s/,"currentTerm.*\]}/}/"#, says: lost, line: 16),
    // The new leader sends only a heartbeat.
    Case(file: "second-campaign", edit: #"24s/\[.*\]/[]/; 25,$d"#, says: lost, line: 16),
  ]

  private static let warning = "This can break safety"

  private static let survivals = [
    // The follower accepts the request, but not the other leader's.
    Case(file: "mixed-commit", edit: "51,$d", says: warning, line: 46),
    // The request is lost, so the follower has committed nothing.
    Case(file: "mixed-commit", edit: "47,50d; 54d", says: warning, line: 46),
    Case(file: "mixed-later-entries", edit: "61,$d", says: warning, line: 57),
    Case(file: "mixed-entry", edit: "s/ghost/real/", says: warning, line: 34),
    // The lost entry was not committed.
    Case(file: "second-campaign", edit: "15s/.*//", says: warning, line: 16),
    Case(file: "second-campaign", edit: "23,$d", says: "CONFORMS"),
    Case(file: "relayed-snapshot", says: warning, line: 31),
  ]

  private static func sandbox() throws -> Sandbox {
    let sandbox = try Sandbox()
    _ = try sandbox.run("cp Tests/Fixtures/Verdict/RiskySteps/* .")
    return sandbox
  }

  private static func words(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private func expect(_ expected: Case, status: Int32) throws {
    let outcome = try Self.sandbox().run(
      "sed '\(expected.edit)' \(expected.file).ndjson > t.ndjson; raft-trace check t.ndjson")
    let text = Self.words(outcome.output)
    #expect(outcome.status == status && text.contains(expected.says), "\(outcome)")
    #expect(!text.contains("cannot break safety"), "\(outcome)")
    if let line = expected.line { #expect(text.contains("> t.ndjson:\(line) "), "\(outcome)") }
  }

  @Test("With harm it is a violation", arguments: violations)
  func violation(expected: Case) throws { try expect(expected, status: 1) }

  @Test("Without harm it is at most a warning", arguments: survivals)
  func survival(expected: Case) throws { try expect(expected, status: 0) }

  @Test("The follower's file may be read before the sender's", arguments: ["b a c d e", "e d c a b"])
  func separateFiles(order: String) throws {
    let outcome = try Self.sandbox().run(
      """
      for n in a b c d e; do
        { sed -n '1s/"isOrdered":true,//p' mixed-commit.ndjson; grep "server.:.$n" mixed-commit.ndjson | grep -v observed; } > $n
      done
      raft-trace check \(order)
      """)
    #expect(
      outcome.status == 1 && Self.words(outcome.output).contains(Self.mixed("requestOfOneTerm")),
      "\(outcome)")
  }

  @Test(
    "An excerpt keeps the step",
    arguments: [("mixed-commit", mixed("LeaderCompleteness")), ("second-campaign", lost)])
  func excerpt(file: String, headline: String) throws {
    let outcome = try Self.sandbox().run(
      "raft-trace minimize -o small.ndjson \(file).ndjson > /dev/null; raft-trace check small.ndjson")
    #expect(outcome.status == 1 && Self.words(outcome.output).contains(headline), "\(outcome)")
  }

  @Test("The explanation of a mixed request states its harm")
  func explanation() throws {
    let text = Self.words(try Sandbox().run("raft-trace explain requestOfOneTerm").output)
    #expect(text.contains("can still replace the entry") && !text.contains("cannot break safety"))
  }
}
