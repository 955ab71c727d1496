import RaftTraceTestSupport
import Testing

@Suite("A violation in a line that is only partly understood never conforms", .long)
struct PartlyReadLineTests {
  private static let election = [
    "node 1 started election for term 1", "node 2 voted for node 1 in term 1",
    "node 1 became leader for term 1",
  ]

  private func check(_ lines: [String], _ options: String = "") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.log")
    return try sandbox.run("raft-trace check --trust-guess \(options) run.log")
  }

  @Test(arguments: [("3", Int32(1)), ("1", 0)])
  func aGrantedRequestIsAVote(candidate: String, status: Int32) throws {
    let lines = [
      "node 1 started election for term 1", "node 3 started election for term 1",
      "node 2 grant request vote from 1 term 1", "node 1 became leader for term 1",
      "node 2 grant request vote from \(candidate) term 1",
    ]
    let outcome = try check(lines)
    #expect(outcome.status == status, "\(outcome)")
  }

  @Test(arguments: [("two", "", Int32(2)), ("one", "", 0), ("two", "--first-index 0", 1)])
  func twoCommandsForEntryZero(second: String, options: String, status: Int32) throws {
    let applies = [(1, "one", 0), (2, second, 0), (1, "next", 1), (2, "next", 1)].map {
      "node \($0) Applied to State Machine: \($1) at index \($2)"
    }
    let outcome = try check(Self.election + applies, options)
    #expect(outcome.status == status, "\(outcome)")
  }

  @Test(arguments: [("2", Int32(2)), ("1", 0)])
  func aLeaderUnderASecondTag(tag: String, status: Int32) throws {
    let outcome = try check([
      "[1] T4 Follower -> Candidate", "[1] Candidate -> Leader", "[\(tag)] state=Leader term=4",
    ])
    #expect(outcome.status == status, "\(outcome)")
  }

  @Test(arguments: [("1,2,2", Int32(2)), ("1,1,2", 0)])
  func aLaterLeaderLacksAnEntryThatMayBeCommitted(log: String, status: Int32) throws {
    let outcome = try check([
      "node=a term=1 role=leader log=[1,1,1] commit=1", "node=b term=2 role=leader log=[\(log)] commit=1",
    ])
    #expect(outcome.status == status, "\(outcome)")
  }

  @Test(arguments: [
    (3, "", Int32(2)), (3, "--dialect isComplete=true", 1), (3, "--every-step", 1), (4, "", 0),
  ])
  func aPrintedCommitOfAnEarlierTerm(index: Int, options: String, status: Int32) throws {
    let lines = [
      #"{"type":"ELECTION_START","node_id":"node2","term":5,"last_log_index":3}"#,
      #"{"type":"REQUEST_VOTE","node_id":"node3","term":5,"candidate":"node2","granted":true}"#,
      #"{"type":"LEADER_ELECTED","node_id":"node2","term":5}"#,
      #"{"type":"ENTRY_COMMITTED","node_id":"node2","term":5,"commit_index":\#(index)}"#,
    ]
    let outcome = try check(lines, options)
    #expect(outcome.status == status, "\(outcome)")
    #expect(outcome.words.contains("check --trust-guess --every-step run.log") == (status == 2))
  }

  @Test func aPreVoteWithTheWordsOfAVoteStillConforms() throws {
    func line(_ message: String, _ fields: String) -> String {
      #"{"t":{"$date":"2026-12-27T08:42:46.879+00:00"},"s":"I",  "c":"ELECTION", "id":23980,   "ctx":"conn12","#
        + #""msg":"\#(message)","attr":{\#(fields)}}"#
    }
    let request = #""request":"{ replSetRequestVotes: 1, dryRun: true, term: 0, candidateIndex: 0 }""#
    let outcome = try check([
      line("Responding to vote request", request + #","response":"{ term: 0, voteGranted: true }""#),
      line("Election succeeded, assuming primary role", #""term":1"#),
    ])
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test func aVoteInAnotherWordingOfAKnownLibrary() throws {
    let lines = [
      "3 became candidate at term 2", "2 became follower at term 2",
      "2 [log_term: 1, index: 3, vote: 0] cast MsgVote for 3 [log_term: 1, index: 3] at term 2",
      "3 became leader at term 2",
    ]
    let outcome = try check(lines.map { "raft2024/01/01 15:40:51 INFO: \($0)" })
    #expect(outcome.status == 2, "\(outcome)")
    #expect(outcome.words.contains("run.log:3"))
  }
}
