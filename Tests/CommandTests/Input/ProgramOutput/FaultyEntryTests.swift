import RaftTraceTestSupport
import Testing

@Suite("The values of a faulty run are read as they are printed", .serialized)
struct FaultyEntryTests {
  private func run(_ lines: [String], _ command: String = "check --every-step") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.log")
    return try sandbox.run("raft-trace \(command) run.log")
  }

  /// Server 1 is elected in term 1, in six lines.
  private static func election(log: String = "log=[]") -> [String] {
    let starts = (1...3).map { "node=\($0) event=restart term=0 role=follower vote=None commit=0 \(log)" }
    return starts + [
      "node=1 event=step term=1 role=candidate vote=1 commit=0 \(log)", step(2, commit: 0, log),
      step(1, commit: 0, log),
    ]
  }

  private static func step(_ server: Int, commit: Int, _ log: String) -> String {
    let role = server == 1 ? "leader" : "follower"
    return "node=\(server) event=step term=1 role=\(role) vote=1 commit=\(commit) \(log)"
  }

  /// The leader appends one entry in each of the lines 7, 9 and 11.
  private static func replication(_ entries: [String]) -> [String] {
    election()
      + entries.indices.flatMap { last in
        [1, 2].map { step($0, commit: 0, "log=[\(entries[...last].joined(separator: ", "))]") }
      }
  }

  @Test(arguments: [([1, 0, 0], 9), ([2, 2, 2], 7)])
  func `A leader's wrong term in an entry is the marked step`(terms: [Int], line: Int) throws {
    let outcome = try run(Self.replication(zip(terms, "abc").map { "(\($0), '\($1)')" }))
    #expect(outcome.status == 1 && outcome.output.contains("> run.log:\(line) "), "\(outcome)")
  }

  @Test func `A first entry of term 0 that a leader has created is no sentinel`() throws {
    let lines =
      Self.replication(["(0, 'a')", "(0, 'b')"]) + [Self.step(1, commit: 1, "log=[(0, 'a'), (0, 'b')]")]
    let converted = try run(lines, "convert").output
    #expect(converted.contains(#""log":[{"index":1,"term":0,"payload":"a"}]"#), "\(converted)")
    #expect(try run(lines).status == 1)
  }

  @Test(arguments: [["(1, 'a')", "(2, 'b')", "(3, 'c')"], ["('a', 5)", "('b', 9)", "('c', 7)"]])
  func `An index or a part of a command is not taken for a term`(entries: [String]) throws {
    let outcome = try run(Self.replication(entries))
    #expect(outcome.status != 1 && outcome.words.contains("No term was found"), "\(outcome)")
  }

  @Test(arguments: ["Id(#)", "Id { value: # }", "Id { raw: # }", "Some(Id { n: # })"])
  func `A wrapper of one field is its value`(wrapper: String) throws {
    func wrapped(_ number: Int) -> String { wrapper.replacing("#", with: "\(number)") }
    let line =
      "node=\(wrapped(2)) event=step term=\(wrapped(3)) role=Leader vote=\(wrapped(2)) commit=\(wrapped(1)) "
      + "log=[Entry { index: \(wrapped(1)), term: \(wrapped(3)), command: \"a\" }]"
    let converted = try run([line], "convert").output
    let parts = [
      #""server":"2""#, #""currentTerm":3"#, #""votedFor":"2""#, #""commitIndex":1"#,
      #""log":[{"index":1,"term":3,"payload":"a"}]"#,
    ]
    #expect(parts.allSatisfy { converted.contains($0) }, "\(converted)")
  }

  @Test(arguments: [0, 1, 3])
  func `A snapshot's term is compared if a compaction removes the sentinel`(term: Int) throws {
    let none = "snapshotIndex=-1 snapshotTerm=-1 log=[{Term:0 Command:<nil>}"
    let whole = "\(none) {Term:1 Command:31} {Term:1 Command:32} {Term:1 Command:33}]"
    let lines =
      Self.election(log: "\(none)]")
      + [0, 3].flatMap { commit in [1, 2].map { Self.step($0, commit: commit, whole) } }
      + [
        Self.step(1, commit: 3, "snapshotIndex=2 snapshotTerm=1 log=[{Term:1 Command:33}]"),
        Self.step(2, commit: 3, "snapshotIndex=2 snapshotTerm=\(term) log=[{Term:1 Command:33}]"),
      ]
    let outcome = try run(lines)
    #expect(outcome.status == (term == 1 ? 0 : 1), "\(outcome)")
    #expect(outcome.output.contains("run.log:12  server 2") == (term != 1), "\(outcome)")
  }

  @Test(arguments: [("[(1, 'a'), (1, 'b')]", false), ("[(1, 'a')]", true)])
  func `A commit index beyond the log binds only the entries that the server has`(
    log: String, losesEntry: Bool
  ) throws {
    let lines =
      Self.replication(["(1, 'a')", "(1, 'b')", "(1, 'c')"]) + [
        Self.step(1, commit: 3, "log=[(1, 'a'), (1, 'b'), (1, 'c')]"),
        Self.step(3, commit: 3, "log=[(1, 'a'), (1, 'b')]"), Self.step(3, commit: 3, "applied=1 log=\(log)"),
        Self.step(3, commit: 3, "log=[(1, 'a'), (1, 'b'), (1, 'c')]"),
      ]
    let outcome = try run(lines, "check --every-step --allow CommitLeLast")
    #expect((outcome.status == 1) == losesEntry, "\(outcome)")
  }
}
