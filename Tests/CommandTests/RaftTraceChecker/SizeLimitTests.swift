import RaftTraceTestSupport
import Testing

@Suite("Past the limit on groups or terms, a check says where it stopped", .long)
struct SizeLimitTests {
  /// Runs a command on a trace in which each line elects a leader.
  private func run(_ command: String, _ elections: [(group: Int, term: Int, leader: String)]) throws -> (
    text: String, status: Int
  ) {
    let lines = elections.map {
      #"{"event":"roleChanged","group":"g\#($0)","server":"\#($2)","role":"leader","after":{"currentTerm":\#($1)}}"#
    }
    let sandbox = try Sandbox()
    try sandbox.write(
      ([#"{"format":"raft-trace","version":1}"#] + lines).joined(separator: "\n") + "\n", to: "t.ndjson")
    let outcome = try sandbox.run("raft-trace \(command) t.ndjson")
    let words = (outcome.output + outcome.errors).split(whereSeparator: \.isWhitespace)
    return (words.joined(separator: " "), Int(outcome.status))
  }

  @Test(arguments: ["check", "stats"])
  func groups(_ command: String) throws {
    let elections = (1...4).map { (group: $0, term: 1, leader: "n1") }
    #expect(try run("\(command) --max-groups 4", elections).status == 0)
    let (text, status) = try run("\(command) --max-groups 3", elections)
    #expect(status == 65)
    #expect(text.contains("found more than 3 groups at t.ndjson:5") && text.contains("--max-groups raises"))
  }

  @Test("A term counts once, and a violation before the limit is still reported")
  func terms() throws {
    let elections = [(1, 1, "n1"), (1, 2, "n1"), (1, 1, "n2"), (2, 1, "n1"), (1, 3, "n1")]
    let (text, status) = try run("check --max-terms 3", elections)
    #expect(status == 1 && text.hasPrefix("VIOLATES ElectionSafety"))
    #expect(text.contains("found more than 3 terms at t.ndjson:6") && text.contains("reading stopped early"))
  }
}
