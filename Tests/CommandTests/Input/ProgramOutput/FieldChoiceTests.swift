import RaftTraceTestSupport
import Testing

@Suite("Of several fields with one meaning, the most specific name wins, whatever their order")
struct FieldChoiceTests {
  private static let entries = "mentries |-> <<[term |-> 2, value |-> w2]>>"
  private static let history = "mlog |-> <<[term |-> 2, value |-> w1], [term |-> 2, value |-> w2]>>"

  /// Checks a behavior of raft.tla, whose request has these fields in place of `mlog` and `mentries`.
  private func check(requestWith fields: [String]) throws -> JSONValue {
    let behavior = try PackageFile.text("Tests/Fixtures/Input/ModelCheckerOutputs/history-field.out")
    try #require(behavior.contains(Self.history) && behavior.contains(Self.entries))
    let sandbox = try Sandbox()
    let changed = behavior.replacing(Self.history + ", ", with: "")
      .replacing(Self.entries, with: fields.joined(separator: ", "))
    try sandbox.write(changed, to: "MC.out")
    return try JSONValue(sandbox.run("raft-trace check --json MC.out").output)
  }

  @Test(
    arguments: TestScale.sample([
      [history, entries], [entries, history], [history, "body |-> [\(entries)]"],
      [history, entries.replacing("mentries", with: "logEntries")],
      [history, entries.replacing("mentries", with: "mbatch")],
      [entries.replacing("mentries", with: "mlog")],
    ]))
  func `The sender's whole log is not taken for the entries`(fields: [String]) throws {
    #expect(try check(requestWith: fields)["verdict"] == .string("conforms"))
  }

  @Test(arguments: TestScale.sample([true, false]))
  func `Wrong entries are found beside the history field`(isHistoryFirst: Bool) throws {
    let fields = [Self.history, "mentries |-> <<[term |-> 2, value |-> w1], [term |-> 2, value |-> w2]>>"]
    let report = try check(requestWith: isHistoryFirst ? fields : fields.reversed())
    #expect(report["verdict"] == .string("violates"))
  }

  @Test(arguments: [#""term":1,"t":TIME"#, #""t":TIME,"term":1"#])
  func `An entry's time is not its term`(fields: String) throws {
    let lines = [("a", "leader", 70), ("b", "follower", 71), ("c", "follower", 72)].map {
      server, role, time in
      let entry = "{\(fields.replacing("TIME", with: "\(time)")),\"cmd\":\"x\"}"
      return #"{"node":"\#(server)","term":1,"role":"\#(role)","votedFor":"a","log":[\#(entry)],"commit":1}"#
    }
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "states.jsonl")
    #expect(try sandbox.run("raft-trace check states.jsonl").output.hasPrefix("CONFORMS"))
  }
}
