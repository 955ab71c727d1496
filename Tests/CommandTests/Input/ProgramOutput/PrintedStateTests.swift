import Foundation
import RaftTraceTestSupport
import Testing

@Suite("Printed states get a verdict on Figure 3 without an option", .serialized)
struct PrintedStateTests {
  private struct State {
    let node: String
    let term: Int
    let role: String
    let log: [Int]
    let commit: Int

    init(_ node: String, _ term: Int, _ role: String, _ log: [Int], _ commit: Int) {
      self.node = node
      self.term = term
      self.role = role
      self.log = log
      self.commit = commit
    }

    func entries(from first: Int = 1, _ form: (_ index: Int, _ term: Int) -> String) -> [String] {
      log.enumerated().dropFirst(first - 1).map { form($0 + 1, $1) }
    }

    func json(_ entries: [String], shift: Int = 0, more: String = "") -> String {
      let list = entries.joined(separator: ",")
      return
        #"{"node":"\#(node)","term":\#(term),"role":"\#(role)","log":[\#(list)],"commit":\#(commit + shift)\#(more)}"#
    }
  }

  /// In the faulty run, c is elected without entry 3.
  private static func run(isFaulty: Bool) -> [State] {
    [
      State("a", 1, "leader", [], 0), State("a", 1, "leader", [1], 0), State("b", 1, "follower", [1], 0),
      State("a", 1, "leader", [1], 1), State("b", 2, "leader", [1, 2], 0),
      State("c", 2, "follower", [1, 2], 0),
      State("b", 2, "leader", [1, 2, 2], 2), State("a", 2, "follower", [1, 2, 2], 2),
      State("b", 2, "leader", [1, 2, 2], 3),
      State("a", 2, "follower", [1, 2, 2], 0), State("c", 3, "leader", isFaulty ? [1, 2] : [1, 2, 2], 0),
    ]
  }

  private static func record(_ state: State, as form: String) -> String {
    let terms = state.entries { "\($1)" }
    let head = "node=\(state.node) term=\(state.term) state=\(state.role) commit=\(state.commit)"
    let kept = state.entries(from: state.commit + 1) { #"[\#($1),"x\#($0)"]"# }
    switch form {
    case "from 0": return state.json(terms, shift: -1)
    case "sentinel": return state.json(["0"] + terms)
    case "index and term": return state.json(state.entries { "[\($0),\($1)]" })
    case "objects from 0":
      return state.json(state.entries { #"{"index":\#($0 - 1),"term":\#($1)}"# }, shift: -1)
    case "snapshot": return state.json(kept, more: #","snapshotIndex":\#(state.commit)"#)
    case "snapshot from 0":
      return state.json(kept, shift: -1, more: #","snapshotIndex":\#(state.commit - 1)"#)
    case "tail": return state.json(terms.suffix(1), more: #","lastLogIndex":\#(terms.count)"#)
    case "end": return "\(head) lastLogIndex=\(terms.count) lastLogTerm=\(state.log.last ?? 0)"
    case "Go":
      return "INFO \(head) log=[{0 <nil>} \(state.entries { "{\($1) put \($0)}" }.joined(separator: " "))]"
    case "Python":
      return "\(head) log=[\(state.entries { "<Entry term=\($1) cmd='x \($0)'>" }.joined(separator: ", "))]"
    case "by name":
      return #"{"nodes":{"\#(state.node)":\#(state.json(terms)),"d":{"term":0,"role":"follower"}}}"#
    case "dictionary": return state.json(terms).replacing("\"", with: "'")
    case "commas": return head.replacing(" ", with: ", ") + ", log=\(state.log)"
    case "CSV": return "\(state.node),\(state.term),\(state.role),\(state.log),\(state.commit)"
    default: return state.json(terms)
    }
  }

  private func check(_ lines: [String], _ command: String = "check") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.txt")
    return try sandbox.run("raft-trace \(command) run.txt")
  }

  private func check(_ states: State...) throws -> Sandbox.Outcome {
    try check(states.map { Self.record($0, as: "terms") })
  }

  @Test(
    arguments: TestScale.sample(
      [
        "terms", "from 0", "sentinel", "index and term", "objects from 0", "snapshot", "snapshot from 0",
        "tail", "end", "Go",
        "Python", "by name", "CSV", "array", "dictionary", "commas",
      ]), [false, true])
  func `Each form of a run gets the same verdict`(form: String, isFaulty: Bool) throws {
    var lines = Self.run(isFaulty: isFaulty).map { Self.record($0, as: form) }
    if form == "CSV" { lines.insert("node,term,state,log,commit", at: 0) }
    if form == "array" { lines = ["[", lines.joined(separator: ",\n"), "]"] }
    let outcome = try check(lines)
    #expect(outcome.output.hasPrefix(isFaulty ? "VIOLATES LeaderCompleteness" : "CONFORMS"), "\(outcome)")
    #expect(outcome.words.contains("counts entries from 0") == form.hasSuffix("from 0"), "\(outcome)")
  }

  @Test func `A violation is minimized`() throws {
    let outcome = try check(
      Self.run(isFaulty: true).map { Self.record($0, as: "Go") }, "minimize -o small.ndjson")
    #expect(outcome.status == 0 && outcome.output.contains("VIOLATES LeaderCompleteness"), "\(outcome)")
  }

  @Test func `A commit that is legal if it counts from 0 is not accused`() throws {
    let lines = [State("a", 2, "leader", [1, 2], 0), State("a", 2, "leader", [1, 2], 1)].map {
      Self.record($0, as: "terms")
    }
    let outcome = try check(lines)
    #expect(
      outcome.status == 2 && outcome.words.contains("Add --first-index 1 or --first-index 0"), "\(outcome)")
    #expect(try check(lines, "check --first-index 0").status == 0)
    #expect(try check(lines, "check --first-index 1").status == 1)
  }

  @Test func `An entry that is lost if the commit index counts from 0 is not passed`() throws {
    let lines = [State("a", 1, "leader", [1, 1], 1), State("b", 2, "leader", [1], 0)].map {
      Self.record($0, as: "terms")
    }
    #expect(try check(lines).status == 2)
    #expect(try check(lines, "check --first-index 0").status == 1)
    #expect(try check(lines, "check --first-index 1").status == 0)
  }

  @Test func `A commit index of 0 beside an empty log speaks for counting from 1`() throws {
    let start = State("b", 0, "follower", [], 0)
    let outcome = try check(start, State("a", 1, "leader", [1, 1], 1), State("b", 2, "leader", [1], 0))
    #expect(outcome.status == 0 && outcome.words.contains("may count from 0 or 1"), "\(outcome)")
  }

  @Test func `A commit index may fall in a restart, but not in office`() throws {
    let first = State("a", 1, "leader", [1], 1)
    #expect(
      try check(first, State("a", 2, "leader", [1], 0), State("a", 2, "leader", [1, 2], 0)).status == 0)
    #expect(try check(first, State("a", 1, "leader", [1], 0)).status == 1)
  }

  @Test func `A log that may be compacted is neither accused nor passed`() throws {
    let outcome = try check(State("a", 2, "leader", [1, 2, 2], 3), State("a", 2, "leader", [2], 3))
    #expect(
      outcome.status == 2 && outcome.words.contains("run.txt:2 has a log that is compacted"), "\(outcome)")
  }

  @Test(
    arguments: TestScale.sample([
      (#""term":1,"currentTerm":2,"role":"leader""#, "“term” could be the term too"),
      (#""currentTerm":2,"term":1,"role":"leader""#, "“term” could be the term too"),
      (#""term":1,"role":2"#, "Role 2 is probably leader"),
    ]))
  func `Unclear fields remain a guess`(fields: String, remark: String) throws {
    let lines = ["a", "b"].map { #"{"node":"\#($0)",\#(fields),"log":[1]}"# }
    let outcome = try check(lines)
    #expect(outcome.status == 2 && outcome.words.contains(remark), "\(outcome)")
    #expect(try check(lines, "check --trust-guess").status == 1)
  }

  @Test func `Two runs in one file are not compared`() throws {
    let blank = ["a", "b", "c"].map { State($0, 0, "follower", [], 0) }
    let runs = ["a", "b"].flatMap { leader in
      blank + blank.map { State($0.node, 1, $0.node == leader ? "leader" : "follower", [], 0) }
    }
    let outcome = try check(runs.map { $0.json([]) })
    #expect([0, 2].contains(outcome.status), "\(outcome)")
  }

  @Test func `One server that loses its term begins no run`() throws {
    let outcome = try check(
      State("a", 1, "leader", [], 0), State("b", 1, "follower", [], 0), State("c", 0, "follower", [], 0),
      State("b", 0, "follower", [], 0), State("b", 1, "follower", [], 0), State("c", 1, "leader", [], 0))
    #expect(outcome.output.hasPrefix("VIOLATES ElectionSafety"), "\(outcome)")
  }

  @Test func `A cut record is named`() throws {
    let outcome = try check([State("a", 1, "leader", [], 0).json([]), #"{"node":"b","term":1,"role":"lea"#])
    #expect(outcome.status == 2 && outcome.errors.contains("run.txt:2"), "\(outcome)")
  }

  @Test func `A record that nests too deeply is named with the limit`() throws {
    let leader = State("a", 1, "leader", [1], 0)
    let deep = String(repeating: "[", count: 100) + "8" + String(repeating: "]", count: 100)
    let outcome = try check([leader.json(["1"]), leader.json(["1"]), leader.json([deep])])
    #expect(outcome.status == 2 && outcome.errors.contains(/run.txt:3: .* at most 64 levels/), "\(outcome)")
  }

  @Test(.long) func `Logs of 10,000 entries are read whole, and a record past the limit is an error`() throws
  {
    func record(_ node: String, _ role: String, changing changed: Int) -> String {
      let state = State(node, 1, role, Array(repeating: 1, count: 10_000), 0)
      return state.json(state.entries { #"{"term":\#($1),"command":"set key \#($0 == changed ? 0 : $0)"}"# })
    }
    let leader = record("a", "leader", changing: 0)
    for index in [0, 2, 9_999] {
      let outcome = try check([leader, record("b", "follower", changing: index)])
      #expect(outcome.output.hasPrefix(index == 0 ? "CONFORMS" : "VIOLATES LogMatching"), "\(outcome)")
    }
    let outcome = try check([
      leader, State("b", 1, "follower", [], 0).json([String(repeating: "1,", count: 9 << 20) + "1"]),
    ])
    #expect(outcome.status == 2 && outcome.errors.contains("run.txt:2"), "\(outcome)")
  }

  @Test func `A native trace with a slip is read or corrected`() throws {
    let appends = ["a", "b"].map {
      #"{"event":"entriesAppended","server":"\#($0)","entries":[{"index":1,"term":1,"payload":"\#($0)"}]}"#
    }
    #expect(try check(["# my run", appends[0], "// then", appends[1]]).status == 1)
    let outcome = try check([#"{"event":"roleChanged","server":"a","role":"leader","term":1}"#] + appends)
    #expect(outcome.errors.contains(#""after":{"currentTerm":1}"#), "\(outcome)")
  }
}
