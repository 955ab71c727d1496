import RaftTraceTestSupport
import Testing

@Suite("A vote is a pair of a term and a server")
struct RepeatedVoteTests {
  private static let promises = "--complete --voters 3 --dialect isOrdered=true"

  private static func state(
    _ server: String, _ term: Int, _ role: String, vote: String?, restarts: Bool = false
  ) -> String {
    let votedFor = vote.map { "\"\($0)\"" } ?? "null"
    let event = restarts ? #","event":"restart""# : ""
    return
      #"{"node":"\#(server)","term":\#(term),"role":"\#(role)","votedFor":\#(votedFor),"log":[],"commit":0\#(event)}"#
  }

  /// b has voted for a in term 1, and a campaigns again.
  private static let beginning =
    ["a", "b", "c"].map { state($0, 0, "follower", vote: nil) } + [
      state("a", 1, "candidate", vote: "a"), state("b", 1, "follower", vote: "a"),
      state("a", 2, "candidate", vote: "a"),
    ]
  private static let election = [state("a", 2, "leader", vote: "a"), state("c", 2, "follower", vote: nil)]
  private static let secondVote = state("b", 2, "follower", vote: "a")
  private static let restart = state("b", 2, "follower", vote: "a", restarts: true)

  private func check(_ lines: [String], _ options: String) throws -> JSONValue {
    let sandbox = try Sandbox()
    try sandbox.write((Self.beginning + lines).joined(separator: "\n") + "\n", to: "states.jsonl")
    return try JSONValue(sandbox.run("raft-trace check --json \(options) states.jsonl").output)
  }

  @Test(arguments: TestScale.sample(["", promises]), 0...2)
  func `A restart only loads the vote that was given again`(options: String, restarts: Int) throws {
    let lines = [Self.secondVote] + Self.election + Array(repeating: Self.restart, count: restarts)
    #expect(try check(lines, options)["verdict"] == .string("conforms"))
  }

  @Test func `A vote that a restart has loaded still binds its server`() throws {
    let rival = Self.state("c", 2, "candidate", vote: "c")
    let lines = [Self.secondVote, rival, Self.restart, Self.state("b", 2, "follower", vote: "c")]
    #expect(try check(lines, "")["verdict"] == .string("violates"))
  }

  @Test func `A vote that is given again only after the election does not support it`() throws {
    let lines = Self.election + [Self.secondVote, Self.restart]
    #expect(try check(lines, Self.promises)["verdict"] == .string("violates"))
  }
}
