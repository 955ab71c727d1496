import RaftTraceTestSupport
import Testing

@Suite("A trusted guess accuses the faulty prints, and no others", .serialized)
struct TrustedGuessTests {
  private static let election =
    "n1 became candidate term 1|n2 voted for n1 in term 1|n1 became leader term 1|"

  /// Runs a command on lines that `|` separates.
  private func run(_ command: String, _ lines: String) throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.replacing("|", with: "\n") + "\n", to: "run.log")
    return try sandbox.run("raft-trace \(command) run.log")
  }

  @Test(
    arguments: TestScale.sample([
      election + "n3 needs 2 votes to become leader in term 1",
      election + "n3: another node won the election for term 1",
      election + "--- Trial 2 ---|n2 became leader term 1",
      election + "n1 applied index=1 cmd=x state=leader|n2 applied index=1 cmd=x state=follower",
      "node,state,term,commit|n1,leader,1,3|n2,follower,1,3|n2,down,,|n2,follower,1,0",
      "node,dir,peer,type,term|n1,out,n2,AppendEntries,1|n2,in,n1,AppendEntries,1",
    ]))
  func `A correct run conforms`(lines: String) throws {
    let outcome = try run("check --trust-guess", lines)
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test(
    arguments: TestScale.sample(
      [
        (election + "n2 restarted|n2 voted for n3 in term 1", "OneVotePerTerm"),
        (election + "n2 granting vote to n3 for term 1 (not voted yet)", "OneVotePerTerm"),
        (election + "n1 applied index 1: SET x 1|n2 applied index 1: SET x 2", "StateMachineSafety"),
        (election + "n1 committed \"a\" at index 1|n2 committed \"b\" at index 1", "StateMachineSafety"),
        (election + "n1 commitIndex 0 -> 5|n1 commitIndex 5 -> 3", "CommitMonotonic"),
        (
          "from,to,type,term,granted|n2,n1,RequestVoteReply,1,true|n2,n3,RequestVoteReply,1,true",
          "OneVotePerTerm"
        ),
      ]))
  func `A fault is found and minimized`(lines: String, property: String) throws {
    let outcome = try run("check --trust-guess", lines)
    #expect(outcome.output.hasPrefix("VIOLATES \(property)"), "\(outcome)")
    #expect(try run("minimize -o small.ndjson", lines).status == 0)
  }

  @Test(
    arguments: TestScale.sample([
      ("time,node,state,term|10:00:03,n2,leader,3|10:00:02,n2,follower,2", "order"),
      (election + "n3 became leader", "run.log:4 shows a new leader"),
    ]))
  func `Lines that cannot decide are named`(lines: String, reason: String) throws {
    let outcome = try run("check --trust-guess", lines)
    #expect(outcome.status == 2 && outcome.output.contains(reason), "\(outcome)")
  }

  @Test func `Equal prints of two servers are no copies`() throws {
    let sandbox = try Sandbox()
    for name in ["node1.log", "node2.log"] { try sandbox.write("became leader in term 1\n", to: name) }
    #expect(try sandbox.run("raft-trace check --trust-guess node1.log node2.log").status == 1)
  }

  @Test func `A mapping that skips the leaders is inconclusive`() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.election.replacing("|", with: "\n"), to: "run.log")
    let rule = #"{line: "{server} voted for {candidate} in term {term}", event: voteGranted}"#
    try sandbox.write(
      "mapping: m\ntitle: m\nlines: [{text: \"{message}\"}]\nrules: [\(rule)]\n", to: "m.yaml")
    let outcome = try sandbox.run("raft-trace check --mapping m.yaml run.log")
    #expect(outcome.status == 2 && outcome.output.contains("run.log:3"), "\(outcome)")
  }
}
