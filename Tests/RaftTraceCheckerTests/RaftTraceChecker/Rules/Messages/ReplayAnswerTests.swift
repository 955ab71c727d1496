import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("A server's vote or acknowledgement is stored once another server has received it")
struct ReplayAnswerTests {
  private static let header =
    #"{"format":"raft-trace","version":1,"dialect":{"isComplete":true,"isOrdered":true,"showsMessages":true}}"#

  /// The requirements that lines do not meet, in their order.
  private func unmet(_ lines: [String]) throws -> [Rule] {
    let text = ([Self.header] + lines).joined(separator: "\n") + "\n"
    let trace = try TestTrace(sources: [ByteSource(bytes: Array(text.utf8), name: "t.ndjson")])
    return trace.check().conformance?.refutations.compactMap(\.rule) ?? []
  }

  private func start(_ server: String, term: Int, vote: String = "null", last: Int = 0) -> String {
    #"{"event":"start","server":"\#(server)","after":{"currentTerm":\#(term),"votedFor":\#(vote),"role":"follower","#
      + #""lastLogIndex":\#(last),"commitIndex":0,"configuration":{"voters":["a","b","c","d","e"]}}}"#
  }

  private func message(_ event: String, _ type: String, _ from: String, _ to: String, _ more: String)
    -> String
  {
    #"{"event":"message\#(event)","server":"\#(event == "Sent" ? from : to)","message":{"type":"\#(type)","#
      + #""from":"\#(from)","to":"\#(to)","term":1,\#(more)}}"#
  }

  private func both(_ type: String, _ from: String, _ to: String, _ more: String) -> [String] {
    [message("Sent", type, from, to, more), message("Received", type, from, to, more)]
  }

  /// `a` stands for election and gets the votes of `voters`; no line behind the first shows its term.
  private func campaign(_ voters: [String]) -> [String] {
    let campaign =
      #"{"event":"campaignStarted","server":"a","after":{"currentTerm":1,"votedFor":"a","role":"candidate"}}"#
    return ["a", "b", "c", "d", "e"].map { start($0, term: 0) } + [campaign]
      + voters.flatMap { voter in
        both("RequestVoteRequest", "a", voter, #""lastLogIndex":0,"lastLogTerm":0"#) + [
          #"{"event":"voteGranted","server":"\#(voter)","candidate":"a","term":1,"after":{"currentTerm":1,"votedFor":"a"}}"#
        ] + both("RequestVoteResponse", voter, "a", #""voteGranted":true"#)
      }
  }

  private let victory = #"{"event":"roleChanged","server":"a","role":"leader","after":{"currentTerm":1}}"#

  @Test("Votes are counted over lines that do not show the term")
  func votes() throws {
    #expect(try unmet(campaign(["b", "c"]) + [victory]) == [])
    #expect(try unmet(campaign(["b"]) + [victory]) == [.leaderHasVotes])
  }

  @Test("A vote that its candidate has counted is recovered")
  func vote() throws {
    let run = campaign(["b", "c"]) + [victory]
    #expect(try unmet(run + [start("b", term: 1, vote: #""a""#)]) == [])
    #expect(try unmet(run + [start("b", term: 0)]) == [.restartKeepsTerm])
    #expect(try unmet(run + [start("b", term: 1)]) == [.restartKeepsVote])
    // Nobody has heard of it.
    let unheard = campaign(["c"]) + campaign(["b"]).dropFirst(6).dropLast()
    #expect(try unmet(unheard + [start("b", term: 0)]) == [])
  }

  @Test("Entries that the leader knows to be stored are recovered")
  func entries() throws {
    let entries = #"{"index":1,"term":1},{"index":2,"term":1}"#
    let run =
      campaign(["b", "c"]) + [
        victory,
        #"{"event":"entriesAppended","server":"a","entries":[\#(entries)],"after":{"currentTerm":1}}"#,
      ]
      + both(
        "AppendEntriesRequest", "a", "b",
        #""prevLogIndex":0,"prevLogTerm":0,"leaderCommit":0,"entries":[\#(entries)]"#)
      + [
        #"{"event":"entriesAppended","server":"b","entries":[\#(entries)],"after":{"currentTerm":1,"lastLogIndex":2}}"#
      ]
    let answer = both("AppendEntriesResponse", "b", "a", #""success":true,"matchIndex":2"#)
    #expect(try unmet(run + answer + [start("b", term: 1, vote: #""a""#, last: 2)]) == [])
    #expect(try unmet(run + answer + [start("b", term: 1, vote: #""a""#, last: 1)]) == [.restartKeepsLog])
    #expect(try unmet(run + answer.dropLast() + [start("b", term: 1, vote: #""a""#, last: 1)]) == [])
  }

  @Test("A new leader's entry may have replaced them, with a crash before any line showed it")
  func replacedEntries() throws {
    let entries = #"{"index":1,"term":1},{"index":2,"term":1}"#
    let run =
      [
        #"{"event":"start","server":"b","after":{"currentTerm":1,"lastLogIndex":0,"lastLogTerm":0}}"#,
        message(
          "Received", "AppendEntriesRequest", "a", "b",
          #""prevLogIndex":0,"prevLogTerm":0,"leaderCommit":0,"entries":[\#(entries)]"#),
        #"{"event":"entriesAppended","server":"b","entries":[\#(entries)],"after":{"currentTerm":1,"lastLogIndex":2}}"#,
      ] + both("AppendEntriesResponse", "b", "a", #""success":true,"matchIndex":2"#)
    let request =
      #"{"event":"messageReceived","server":"b","message":{"type":"AppendEntriesRequest","from":"c","to":"b","term":2,"#
      + #""prevLogIndex":0,"prevLogTerm":0,"leaderCommit":0,"entries":[{"index":1,"term":2}]},"before":{"currentTerm":1}}"#
    let start = #"{"event":"start","server":"b","after":{"currentTerm":2,"lastLogIndex":1,"lastLogTerm":2}}"#
    #expect(try unmet(run + [request, start]) == [])
  }
}
