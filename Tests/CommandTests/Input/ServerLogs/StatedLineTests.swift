import Foundation
import RaftTraceTestSupport
import Testing

@Suite("A stated line proves a violation, and no verdict passes over an unread one", .long, .serialized)
struct StatedLineTests {
  private static let crowned = "--line 'leader=<{server}/{term}> crowned'"
  private static let election = "S0 T1 starting election|S1 T1 voted for S0|S0 T1 became leader|"

  /// Runs a command on lines that `|` separates.
  private func run(_ command: String, _ lines: String) throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.replacing("|", with: "\n") + "\n", to: "run.log")
    return try sandbox.run("raft-trace \(command) run.log")
  }

  @Test(arguments: [
    "check \(crowned)", "formats --draft \(crowned) run.log > my.yaml; raft-trace check --mapping my.yaml",
    "check --line 'any=<{server}/{term}>' --line leader=crowned",
  ])
  func `Stated lines need no trust`(command: String) throws {
    #expect(try run(command, "a <2/6> crowned, 2 of 3|b <0/6> crowned, 2 of 3").status == 1)
    #expect(try run(command, "a <2/6> crowned, 2 of 3|b <0/7> crowned, 2 of 3").status == 0)
  }

  @Test func `A stated kind replaces its guesses, and the others need trust`() throws {
    let lines = Self.election + "<S2/1> crowned"
    #expect(try run("check --trust-guess \(Self.crowned)", lines).status == 0)
    #expect(try run("check \(Self.crowned)", lines + "|S1 T1 voted for S2").status == 2)
    #expect(try run("check --trust-guess \(Self.crowned)", lines + "|S1 T1 voted for S2").status == 1)
  }

  @Test(arguments: [
    ("king=S{server}", "one of the kinds"), ("leader=S{sever}", "{sever}"), ("leader=T{term", "{term"),
    ("vote={server} voted", "no {peer}"), ("leader={server}{term}", "adjacent"),
    ("leader={server} reigns", "matches no line"),
  ])
  func `A bad pattern is an error`(pattern: String, cause: String) throws {
    let outcome = try run("check --line '\(pattern)'", Self.election)
    #expect(outcome.status == 64 && outcome.output.isEmpty && outcome.errors.contains(cause), "\(outcome)")
  }

  @Test func `The suggested options tell the servers of a short log apart`() throws {
    let lines = "[1] became leader in term 1|[2] became leader in term 1"
    let options = try #require(try run("check", lines).words.firstMatch(of: /as in (--[^']*'[^']*')/)).1
    #expect(try run("check \(options)", lines).output.hasPrefix("VIOLATES ElectionSafety"))
  }

  @Test func `The suggested option finds what the guess did not read`() throws {
    let lines = Self.election + "S0 T1 apply slot[2] = 55|S1 T1 apply slot[2] = 93"
    let outcome = try run("check --trust-guess", lines)
    #expect(outcome.status == 2, "\(outcome)")
    #expect(try run("check --trust-guess --details", lines).words.contains("Read as a vote: run.log:2"))
    let option = try #require(outcome.output.firstMatch(of: /--line\s+('[^']*')/)).1
    #expect(try run("check --line \(option)", lines).output.hasPrefix("VIOLATES StateMachineSafety"))
  }

  @Test(arguments: [
    ("Node 10.4.0.12 became leader in term 2|Node 10.4.0.13 became leader in term 2", 1),
    ("us-node-1 became leader in term 2|eu-node-1 became leader in term 2", 1),
    ("[node-1] became leader in term 2|[timer-node-1] [node-1] became leader in term 2", 0),
    ("db1 07:41:12 [INFO] Became leader for term 2|db3 07:41:13 [INFO] Became leader for term 2", 2),
    ("S4 starts election for term 3|S5 starts election for term 3|S6 voted for S4|S6 voted for S5", 1),
    (
      "S4 starts election for term 2|S4 starts election for term 3|S5 starts election for term 3|"
        + "S6 voted for S4|S6 voted for S5|S5 became leader for term 3", 0
    ),
    (election + "S1 T1 became followerS2 T2 became candidate|S1 T2 voted for S2", 0),
    (election + "S1 T1 became followerS2 T1 became leader", 1),
    (election + "S1 T4 became follower|S1 T3 became leader", 0),
    (election + "10:00:00.001 S0 commitIndex 2 -> 3|10:00:00.001 S0 commitIndex 1 -> 2", 0),
    (election + "S2 T1 votedFor S-1|S2 T1 votedFor S0", 0),
    ("Test (3B): x ...|" + election + "apply error: commit index=3 server=0 71 != server=2 58", 2),
  ])
  func `A trusted guess keeps servers, campaigns and prints apart`(lines: String, status: Int) throws {
    let outcome = try run("check --trust-guess", lines)
    #expect(Int(outcome.status) == status, "\(outcome)")
  }
}
