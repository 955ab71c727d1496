import RaftTraceTestSupport
import Testing

@Suite("diff compares every value of an event, or says that it does not", .serialized)
struct ComparedValueTests {
  private func diff(_ a: String, _ b: String, _ options: String = "") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    let header = #"{"format":"raft-trace","version":9}"#
    try sandbox.write("\(header)\n{\"server\":\"n1\",\(a)}\n", to: "a.ndjson")
    try sandbox.write("\(header)\n{\"server\":\"n1\",\(b)}\n", to: "b.ndjson")
    return try sandbox.run("raft-trace diff \(options) a.ndjson b.ndjson")
  }

  private static func state(_ entries: [(term: Int, payload: String)], more: String = "") -> String {
    let log = entries.map { #"{"term":\#($0.term),"payload":"\#($0.payload)"}"# }.joined(separator: ",")
    return #""event":"observed","after":{"currentTerm":2,\#(more)"log":[\#(log)]}"#
  }

  @Test(arguments: [(1, "y"), (2, "x")])
  func `The first differing entry of two logs is named`(term: Int, payload: String) throws {
    let outcome = try diff(
      Self.state([(1, "a"), (1, "x"), (2, "c")]), Self.state([(1, "a"), (term, payload), (2, "c")]))
    let difference = "log (A entry 2 of term 1 with x, B entry 2 of term \(term) with \(payload))"
    #expect(outcome.status == 1 && outcome.words.contains(difference), "\(outcome)")
    #expect(outcome.output.contains("a.ndjson:2") && outcome.output.contains("b.ndjson:2"), "\(outcome)")
  }

  @Test func `The terms of two snapshots are compared`() throws {
    let states = [1, 2].map { Self.state([(2, "a")], more: #""snapshotIndex":3,"snapshotTerm":\#($0),"#) }
    let outcome = try diff(states[0], states[1])
    #expect(outcome.words.contains("log (A entry 3 of term 1, B entry 3 of term 2)"), "\(outcome)")
  }

  @Test(arguments: [
    (#""matchIndex":{"n2":1,"n3":?}"#, "matchIndex (A 2 for n3, B 3 for n3)"),
    (#""nextIndex":{"n2":?}"#, "nextIndex (A 2 for n2, B 3 for n2)"),
    (#""votesGranted":["n1","n?"]"#, "votesGranted (A {n1, n2}, B {n1, n3})"),
    (#""transferTarget":"n?""#, "transferTarget (A n2, B n3)"),
  ])
  func `Volatile state is compared`(state: String, difference: String) throws {
    let lines = ["2", "3"].map {
      #""event":"observed","after":{"currentTerm":1},"volatile":{\#(state.replacing("?", with: $0))}"#
    }
    let outcome = try diff(lines[0], lines[1])
    #expect(outcome.status == 1 && outcome.words.contains(difference), "\(outcome)")
  }

  @Test func `A secret in a differing entry is masked`() throws {
    let states = ["hunter2secret", "letmein4711"].map { Self.state([(1, "a"), (1, "password=\($0)")]) }
    let outcome = try diff(states[0], states[1])
    #expect(outcome.status == 1 && outcome.words.contains("log (A entry 2"), "\(outcome)")
    #expect(!outcome.output.contains("hunter2") && !outcome.output.contains("letmein"), "\(outcome)")
  }

  @Test(arguments: [
    ("", "Payloads were not compared"), ("--ignore log", "Fields ignored with --ignore: log"),
  ])
  func `Traces are not called equal if a value was left out`(options: String, remark: String) throws {
    let outcome = try diff(Self.state([(1, "a")]), Self.state([(1, "b")]), options)
    #expect(outcome.words.contains("equal in everything that was compared"), "\(outcome)")
    #expect(outcome.status == 0 && outcome.words.contains(remark), "\(outcome)")
  }

  @Test func `States at different moments are not called equal`() throws {
    let outcome = try diff(
      #""event":"campaignStarted","before":{"currentTerm":1}"#,
      #""event":"campaignStarted","after":{"currentTerm":2}"#)
    #expect(
      outcome.status == 0 && outcome.words.contains("both traces record them: currentTerm"), "\(outcome)")
  }
}
