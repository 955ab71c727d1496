import RaftTraceTestSupport
import Testing

@Suite("A behavior's report marks no legal step")
struct BehaviorMarkTests {
  private static let folder = "\(PackageFile.root)/Tests/Fixtures/Verdict/SpecBehaviors"

  @Test(
    "The sender of a wrong message is blamed, and not the server that obeys it",
    arguments: TestScale.sample([
      ("deposed-leader-calls.json.gz", "– Node#0 ", "> 23 SubmitCommand › AppendEntries"),
      ("candidate-overstates-its-log.out.gz", "– n3", "> 72 Timeout"),
    ]))
  func sender(file: String, subject: String, mark: String) throws {
    let report = try Sandbox().run("raft-trace check '\(Self.folder)/\(file)'").words
    #expect(report.contains(subject), "\(report)")
    #expect(report.contains(mark), "\(report)")
  }

  @Test("Damage without a known cause has no server as its subject, and no mark")
  func unknownCause() throws {
    let roles = ["FFF", "CFF", "CFC", "CFC", "LFC", "LFL"]
    let terms = ["000", "100", "101", "111", "111", "111"]
    let names: [Character: String] = ["F": "\"Follower\"", "C": "\"Candidate\"", "L": "\"Leader\""]
    func column(_ values: [String]) -> String {
      zip(["a", "b", "c"], values).map { "\($0) :> \($1)" }.joined(separator: " @@ ")
    }
    let states = roles.indices.map { i in
      """
      State \(i + 1): <\(i == 0 ? "Initial predicate" : "Next line 1, col 1 to line 2, col 2 of module M")>
      /\\ currentTerm = (\(column(terms[i].map { String($0) })))
      /\\ state = (\(column(roles[i].compactMap { names[$0] })))


      """
    }
    let sandbox = try Sandbox()
    try sandbox.write("Error: Invariant One is violated.\n" + states.joined(), to: "MC.out")
    let report = try sandbox.run("raft-trace check MC.out").words
    #expect(report.hasPrefix("VIOLATES ElectionSafety – term 1 has two leaders, a and c"), "\(report)")
    #expect(report.contains("Cause unknown:") && !report.contains(/> \d/), "\(report)")
  }
}
