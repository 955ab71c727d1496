import Testing

@testable import TraceFormat

/// What a log of NATS JetStream becomes, and what it does not prove.
@Suite struct NATSMappingTests {
  private static func mapping() throws -> LogMapping {
    try #require(LogMappings.builtIn.first { $0.name == "nats" })
  }

  @Test("A leader's term comes from its request or an answer, and is lost after any other line")
  func leaderTerms() throws {
    let log = #"""
      [7] 2026/11/23 07:03:22.033 [INF] Starting nats-server
      [7] 2026/11/23 07:03:22.034 [DBG] RAFT [AAAAAAAA - _meta_] Started
      [7] 2026/11/23 07:03:22.235 [DBG] RAFT [AAAAAAAA - _meta_] Switching to candidate
      [7] 2026/11/23 07:03:22.236 [DBG] RAFT [AAAAAAAA - _meta_] Sending out voteRequest {term:3 lastTerm:2 lastIndex:9 candidate:AAAAAAAA reply:}
      [7] 2026/11/23 07:03:22.237 [DBG] RAFT [AAAAAAAA - _meta_] Received a voteResponse &{term:2 peer:BBBBBBBB granted:true}
      [7] 2026/11/23 07:03:22.238 [DBG] RAFT [AAAAAAAA - _meta_] Switching to leader
      [7] 2026/11/23 07:03:22.239 [DBG] RAFT [AAAAAAAA - S-R3F-x] Sending out voteRequest {term:4 lastTerm:2 lastIndex:9 candidate:AAAAAAAA reply:}
      [7] 2026/11/23 07:03:22.240 [DBG] RAFT [AAAAAAAA - S-R3F-x] Received a voteResponse &{term:2 peer:BBBBBBBB granted:true}
      [7] 2026/11/23 07:03:22.241 [DBG] RAFT [AAAAAAAA - S-R3F-x] Switching to leader
      [7] 2026/11/23 07:03:22.242 [DBG] RAFT [AAAAAAAA - S-R3F-y] Received a voteResponse &{term:5 peer:BBBBBBBB granted:true empty:false}
      [7] 2026/11/23 07:03:22.243 [DBG] RAFT [AAAAAAAA - S-R3F-y] Switching to leader
      [7] 2026/11/23 07:03:22.244 [DBG] RAFT [AAAAAAAA - S-R3F-y] Received a voteResponse &{term:6 peer:BBBBBBBB granted:true empty:false}
      [7] 2026/11/23 07:03:22.245 [DBG] RAFT [AAAAAAAA - S-R3F-y] Received a voteRequest &{term:7 lastTerm:2 lastIndex:9 candidate:CCCCCCCC reply:$NRG.R.x}
      [7] 2026/11/23 07:03:22.246 [DBG] RAFT [AAAAAAAA - S-R3F-y] Switching to leader
      [7] 2026/11/23 07:03:22.247 [DBG] RAFT [AAAAAAAA - S-R3F-y] Rejected AppendEntry from a leader (CCCCCCCC) with term 4 which is less than ours
      [7] 2026/11/23 07:03:22.248 [DBG] RAFT [AAAAAAAA - S-R3F-y] Truncating and repairing WAL to Term 1 Index 140
      """#
    let expected = #"""
      1: matched, no event: 
      2: start server=AAAAAAAA group=_meta_
      3: roleChanged server=AAAAAAAA group=_meta_ role=candidate
      4: voteGranted server=AAAAAAAA group=_meta_ lastLogTerm=2 lastLogIndex=9 candidate=AAAAAAAA term=3
      5: messageReceived server=AAAAAAAA group=_meta_ message.from=BBBBBBBB message.type=RequestVoteResponse message.voteGranted=true
      6: roleChanged server=AAAAAAAA group=_meta_ role=leader after.currentTerm=3
      7: roleChanged server=AAAAAAAA group=S-R3F-x role=candidate; messageSent server=AAAAAAAA group=S-R3F-x message.term=4 message.lastLogTerm=2 message.lastLogIndex=9 message.from=AAAAAAAA message.type=RequestVoteRequest
      8: messageReceived server=AAAAAAAA group=S-R3F-x message.from=BBBBBBBB message.type=RequestVoteResponse message.voteGranted=true
      9: roleChanged server=AAAAAAAA group=S-R3F-x role=leader
      10: messageReceived server=AAAAAAAA group=S-R3F-y message.from=BBBBBBBB message.type=RequestVoteResponse message.voteGranted=true message.term=5
      11: roleChanged server=AAAAAAAA group=S-R3F-y role=leader after.currentTerm=5
      12: messageReceived server=AAAAAAAA group=S-R3F-y message.from=BBBBBBBB message.type=RequestVoteResponse message.voteGranted=true message.term=6
      13: messageReceived server=AAAAAAAA group=S-R3F-y message.lastLogTerm=2 message.lastLogIndex=9 message.type=RequestVoteRequest message.term=7 message.from=CCCCCCCC
      14: roleChanged server=AAAAAAAA group=S-R3F-y role=leader
      15: messageReceived server=AAAAAAAA group=S-R3F-y message.from=CCCCCCCC message.term=4 message.type=AppendEntriesRequest
      16: logTruncated server=AAAAAAAA group=S-R3F-y index=141
      """#
    #expect(try TextLogFixtures.lines(log, Self.mapping()).joined(separator: "\n") == expected)
  }

  @Test("A server has the name that its process prints")
  func name() throws {
    let log = """
      [7] 2026/11/23 07:03:22.1 [INF] Starting nats-server
      [7] 2026/11/23 07:03:22.1 [INF]   Name:     east-1
      [7] 2026/11/23 07:03:22.1 [INF]   Node:     AAAAAAAA
      """
    let symbols = TraceSymbols()
    let events = try TextLogFixtures.events(log, Self.mapping(), symbols)
    #expect(events.first?.kind == .start)
    #expect(events.map { symbols.displayName($0.server) } == ["east-1", "east-1"])
    #expect(events.map { symbols[$0.server] } == ["AAAAAAAA", "AAAAAAAA"])
  }

  private static func process(_ id: Int, address: String) -> String {
    """
    [\(id)] 2026/11/23 07:0\(id):22.1 [INF]   Name:     east-1
    [\(id)] 2026/11/23 07:0\(id):22.1 [INF]   Node:     AAAAAAAA
    [\(id)] 2026/11/23 07:0\(id):22.2 [INF] Listening for route connections on \(address)
    [\(id)] 2026/11/23 07:0\(id):23.1 [INF] Self is new JetStream cluster metadata leader
    """
  }

  @Test("A server that restarts at another address is the same server")
  func newAddress() throws {
    let log = Self.process(1, address: "10.0.0.1:6222") + "\n" + Self.process(2, address: "10.0.0.9:6222")
    let events = try TextLogFixtures.events(log, Self.mapping())
    #expect(events.count { $0.kind == .roleChanged(.leader) } == 2)
  }

  @Test("The address of all networks is no name of a server", arguments: ["0.0.0.0:6222", "[::]:6222"])
  func wildcardAddress(address: String) throws {
    let symbols = TraceSymbols()
    let events = try TextLogFixtures.events(Self.process(1, address: address), Self.mapping(), symbols)
    let names = symbols.allNames(of: try #require(events.last).server)
    #expect(!names.contains(address))
    #expect(names.contains("east-1"), "\(names)")
  }

  @Test("A leader in between whose request is not shown has no term")
  func unknownTerm() throws {
    let log = """
      [7] 2026/11/23 07:03:22.236 [DBG] RAFT [A - _meta_] Sending out voteRequest {term:3 lastTerm:2 lastIndex:9 candidate:A reply:}
      [7] 2026/11/23 07:03:22.237 [DBG] RAFT [A - _meta_] Switching to follower
      [7] 2026/11/23 07:03:22.238 [DBG] RAFT [A - _meta_] Switching to leader
      """
    #expect(
      try TextLogFixtures.lines(log, Self.mapping()).last
        == "3: roleChanged server=A group=_meta_ role=leader")
  }

  @Test(
    "A new process restarts each of its groups, and a follower's commit belongs to the cluster's group"
  )
  func processes() throws {
    let log = """
      [701] 2026/11/23 07:03:22.1 [DBG] RAFT [A - _meta_] AppendEntry pindex 3 below commit 9, marking success
      [701] 2026/11/23 07:03:22.2 [DBG] RAFT [A - S-R3F-x] AppendEntry pindex 3 below commit 9, marking success
      [702] 2026/11/23 07:03:22.3 [DBG] RAFT [A - _meta_] AppendEntry pindex 1 below commit 2, marking success
      [702] 2026/11/23 07:03:22.4 [DBG] RAFT [A - S-R3F-x] Switching to leader
      """
    #expect(
      try TextLogFixtures.lines(log, Self.mapping()) == [
        "1: observed server=A group=_meta_ after.commitIndex=9",
        "2: matched, no event: AppendEntry pindex 3 below commit 9, marking success",
        "3: start server=A; observed server=A group=_meta_ after.commitIndex=2",
        "4: start server=A; roleChanged server=A group=S-R3F-x role=leader",
      ])
  }

  @Test("A log of NATS is recognized after a log collector's prefix, other lines are not")
  func recognition() throws {
    let lines = """
      Oct 24 13:50:39 h nats-b[7261]: [7261] 2031/10/24 13:50:39.870741 [WRN] RAFT [F5260000 - S-R3F-iM31] Falling behind
      """
    #expect(LogMappings.guess(Array(lines.utf8))?.name == "nats")
    #expect(LogMappings.guess(Array("[7] 2026/11/23 07:03:22.033 [INF] Listening\n".utf8)) == nil)
  }

  @Test("A server that finds no state has nothing of the group of the metadata")
  func bootstrapping() throws {
    let log = """
      [801] 2026/12/19 18:34:56.06 [INF]   Name:     n1
      [801] 2026/12/19 18:34:56.06 [INF]   Node:     fjFyEjc1
      [801] 2026/12/19 18:34:56.07 [INF] JetStream cluster bootstrapping
      """
    let symbols = TraceSymbols()
    let start = try #require(TextLogFixtures.events(log, Self.mapping(), symbols).last)
    #expect(start.kind == .start && symbols[start.group] == "_meta_")
    #expect(
      start.observation.snapshotIndex == .known(.zero) && start.observation.lastLogIndex == .known(.zero))
  }
}
