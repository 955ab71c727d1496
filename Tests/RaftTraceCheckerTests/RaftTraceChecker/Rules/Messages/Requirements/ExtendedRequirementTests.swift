import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Replication progress, reads and handover in the replay")
struct ExtendedRequirementTests {
  /// Native lines that break a rule, and the most similar lines that break none.
  struct Pair: Sendable, CustomStringConvertible {
    let description: String
    var divergences = ""
    var shared: [String] = []
    let wrong: [String]
    let right: [String]
  }

  private static let voters = #""configuration":{"voters":["a","b","c"]}"#

  /// A line of server a, which leads term 2 with two entries.
  private static func line(_ keys: String, commit: Int = 0, applied: Int = 0, last: Int = 2) -> String {
    #"{\#(keys),"server":"a","after":{"currentTerm":2,"role":"leader","lastLogIndex":\#(last),"#
      + #""commitIndex":\#(commit),"lastApplied":\#(applied),\#(voters)}}"#
  }

  private static func volatile(_ keys: String) -> String {
    line(#""event":"observed","volatile":{\#(keys)}"#)
  }

  private static func match(_ index: Int) -> String { volatile(#""matchIndex":{"b":\#(index)}"#) }

  private static func ack(_ index: Int, term: Int = 2, commit: Int = 0) -> String {
    line(
      #""event":"messageReceived","message":{"type":"AppendEntriesResponse","from":"b","to":"a","#
        + #""term":\#(term),"success":true,"matchIndex":\#(index)}"#, commit: commit)
  }

  private static func heartbeat(leaderCommit: Int, to follower: String = "b") -> String {
    line(
      #""event":"messageSent","message":{"type":"AppendEntriesRequest","from":"a","to":"\#(follower)","#
        + #""term":2,"prevLogIndex":0,"entries":[],"leaderCommit":\#(leaderCommit)}"#, commit: 2)
  }

  private static func read(_ method: String?, index: Int = 2, commit: Int = 2) -> String {
    let keys = method.map { #","readMethod":"\#($0)""# } ?? ""
    return line(#""event":"clientCalled","client":"k","request":1,"index":\#(index)\#(keys)"#, commit: commit)
  }

  private static func answer(applied: Int = 2) -> String {
    line(
      #""event":"clientReturned","client":"k","request":1,"outcome":"succeeded""#, commit: 2, applied: applied
    )
  }

  private static let candidate = [
    #"{"event":"start","server":"a","after":{"currentTerm":1,"role":"follower","lastLogIndex":1,"#
      + #""lastLogTerm":1,"commitIndex":0,\#(voters)}}"#,
    #"{"event":"roleChanged","server":"a","role":"candidate","after":{"currentTerm":2,"lastLogIndex":1}}"#,
  ]
  private static let vote =
    #"{"event":"messageReceived","server":"a","message":{"type":"RequestVoteResponse","from":"b","to":"a","#
    + #""term":2,"voteGranted":true},"before":{"currentTerm":2,"lastLogIndex":1}}"#
  private static let leader =
    candidate + [
      vote, line(#""event":"roleChanged","role":"leader""#, last: 1),
      line(#""event":"entriesAppended","entries":[{"index":2,"term":2}]"#),
    ]
  private static let committed = leader + [ack(2), line(#""event":"committed","index":2"#, commit: 2)]

  private static let counted =
    #"{"event":"observed","server":"a","after":{"currentTerm":2},"volatile":{"votesGranted":["a","b"]}}"#

  private static func append(transferTarget: String) -> String {
    line(
      #""event":"entriesAppended","entries":[{"index":3,"term":2}],"volatile":{"transferTarget":\#(transferTarget)}"#,
      last: 3)
  }

  private static func removal(transferTarget: String) -> [String] {
    let lines = [
      line(#""event":"entriesAppended","entries":[{"index":3,"term":2}]"#, commit: 2, last: 3),
      line(
        #""event":"messageReceived","message":{"type":"AppendEntriesResponse","from":"b","term":2}"#,
        commit: 2,
        last: 3),
      line(
        #""event":"messageReceived","message":{"type":"AppendEntriesResponse","from":"c","term":2}"#,
        commit: 2,
        last: 3),
      line(
        #""event":"committed","index":3,"volatile":{"transferTarget":\#(transferTarget)}"#, commit: 3, last: 3
      ),
    ]
    let proposal = line(
      #""event":"configurationProposed","configuration":{"voters":["b","c"]},"index":3"#, commit: 2)
    return [proposal] + lines.map { $0.replacing(#"["a","b","c"]"#, with: #"["b","c"]"#) }
  }

  private static func transferCampaign(askedIn term: Int) -> [String] {
    [
      #"{"event":"start","server":"a","after":{"currentTerm":2,"role":"follower"}}"#,
      #"{"event":"messageReceived","server":"a","message":{"type":"TimeoutNow","from":"b","term":\#(term)},"#
        + #""before":{"currentTerm":2}}"#,
      #"{"event":"roleChanged","server":"a","role":"candidate","after":{"currentTerm":3}}"#,
      #"{"event":"messageSent","server":"a","message":{"type":"RequestVoteRequest","from":"a","to":"b","#
        + #""term":3,"isLeadershipTransfer":true},"after":{"currentTerm":3}}"#,
    ]
  }

  static let pairs: [Pair] = [
    Pair(
      description: "matchWasAcknowledged", shared: leader, wrong: [ack(1, term: 1), match(1)],
      right: [ack(1), match(1)]),
    Pair(description: "matchWithinLog", shared: leader + [ack(3)], wrong: [match(3)], right: [match(2)]),
    Pair(
      description: "matchDoesNotFall", shared: leader + [ack(2), match(2), ack(1)], wrong: [match(1)],
      right: [match(2)]),
    Pair(
      description: "nextAboveMatch", shared: leader + [ack(1)],
      wrong: [volatile(#""nextIndex":{"b":1},"matchIndex":{"b":1}"#)],
      // An optimistic nextIndex, and then a probe.
      right: [9, 2].map { volatile(#""nextIndex":{"b":\#($0)},"matchIndex":{"b":1}"#) }),
    Pair(
      description: "heartbeatCommitWithinMatch", divergences: #""heartbeatsShowMatch""#, shared: committed,
      wrong: [heartbeat(leaderCommit: 2, to: "c")], right: [heartbeat(leaderCommit: 2)]),
    Pair(description: "countedVotesArrived", shared: candidate, wrong: [counted], right: [vote, counted]),
    Pair(
      description: "readNeedsOwnCommit", shared: leader, wrong: [read("lease", index: 1, commit: 0)],
      right: [read("lease", index: 2, commit: 0)]),
    Pair(
      description: "readIndexCoversCommit", shared: committed, wrong: [read("lease", index: 1)],
      right: [read(nil, index: 1), answer(applied: 0)]),
    Pair(
      description: "readNeedsQuorum", shared: committed,
      wrong: [heartbeat(leaderCommit: 2), read("readIndex"), ack(2, commit: 2), answer()],
      right: [read("readIndex"), heartbeat(leaderCommit: 2), ack(2, commit: 2), answer()]),
    Pair(
      description: "readWaitsForApply", shared: committed + [read("lease")], wrong: [answer(applied: 1)],
      right: [answer()]),
    Pair(
      description: "removedLeaderStepsDown", shared: committed, wrong: removal(transferTarget: "null"),
      right: removal(transferTarget: #""b""#)),
    Pair(
      description: "transferStopsCommands", shared: leader, wrong: [append(transferTarget: #""b""#)],
      right: [append(transferTarget: "null")]),
    Pair(
      description: "transferCampaignWasAsked", wrong: transferCampaign(askedIn: 1),
      right: transferCampaign(askedIn: 2)),
  ]

  /// The line and the rule of each refutation and deviation.
  private func rejected(_ lines: [String], divergences: String, showsMessages: Bool = true) throws -> [String]
  {
    let header =
      #"{"format":"raft-trace","version":2,"dialect":{"isComplete":true,"showsMessages":\#(showsMessages),"#
      + #""divergences":[\#(divergences)]}}"#
    let text = ([header] + lines).joined(separator: "\n") + "\n"
    let trace = try TestTrace(sources: [ByteSource(bytes: Array(text.utf8), name: "t.ndjson")])
    let refutations = try #require(trace.check().conformance).departures
    return refutations.map { "\($0.position.line - 1) \($0.name)" }
  }

  @Test("Every rule that needs volatile state has a pair of traces")
  func complete() {
    #expect(Self.pairs.map(\.description) == Rule.allCases.filter(\.needsVolatileState).map(\.name))
  }

  @Test("Only the last of the wrong lines is rejected, and none of the right ones", arguments: pairs)
  func pair(_ pair: Pair) throws {
    let wrong = pair.shared + pair.wrong
    #expect(try rejected(wrong, divergences: pair.divergences) == ["\(wrong.count) \(pair.description)"])
    #expect(try rejected(pair.shared + pair.right, divergences: pair.divergences) == [])
  }

  @Test(
    "A missing message proves nothing if the trace may omit messages",
    arguments: [
      "matchWasAcknowledged", "heartbeatCommitWithinMatch", "countedVotesArrived", "readNeedsQuorum",
      "transferCampaignWasAsked",
    ])
  func absence(_ name: String) throws {
    let pair = try #require(Self.pairs.first { $0.description == name })
    #expect(try rejected(pair.shared + pair.wrong, divergences: pair.divergences, showsMessages: false) == [])
  }

  @Test("A leader may reset the progress of a server that is not a member")
  func nonMember() throws {
    let lines = [Self.ack(2), Self.match(2), Self.match(0)]
    let ofOutsider = lines.map {
      $0.replacing(#""from":"b""#, with: #""from":"d""#).replacing(#"{"b":"#, with: #"{"d":"#)
    }
    #expect(try rejected(Self.leader + lines, divergences: "") == ["8 matchDoesNotFall"])
    #expect(try rejected(Self.leader + ofOutsider, divergences: "") == [])
  }

  @Test("A follower that obeys a wrong heartbeat is not blamed")
  func sender() throws {
    let state = #"{"currentTerm":2,"role":"follower","lastLogIndex":1,"commitIndex":0}"#
    let start = #"{"event":"start","server":"c","after":\#(state)}"#
    let obeyed = [
      #"{"event":"messageReceived","server":"c","message":{"type":"AppendEntriesRequest","from":"a","to":"c","#
        + #""term":2,"prevLogIndex":0,"entries":[],"leaderCommit":2},"before":\#(state)}"#,
      #"{"event":"committed","server":"c","index":2,"after":{"currentTerm":2,"lastLogIndex":1}}"#,
    ]
    let sent = [start] + Self.committed + [Self.heartbeat(leaderCommit: 2, to: "c")]
    let divergences = #""heartbeatsShowMatch""#
    #expect(
      try rejected(sent + obeyed, divergences: divergences) == ["\(sent.count) heartbeatCommitWithinMatch"])
    #expect(try rejected([start] + obeyed, divergences: divergences) == ["3 commitWithinLog"])
  }
}
