import Testing

@testable import TraceFormat

/// What logs tell of troubles, in lines of the programs' shapes.
@Suite struct TroubleMappingTests {
  private func events(_ mapping: String, _ log: String) throws -> [String] {
    let mapping = try #require(LogMappings.builtIn.first { $0.name == mapping })
    return try TextLogFixtures.lines(log, mapping).filter { $0.contains("troubleReported") }.map { line in
      let event = line.split(separator: "; ").last { $0.contains("troubleReported") } ?? ""
      return event.matches(of: /[a-z]+=("[^"]*"|[^ ]+)/).map { String($0.output.0) }
        .filter { !$0.hasPrefix("server=") }.sorted().joined(separator: " ")
    }
  }

  @Test("etcd: disks, heartbeats, reads, applies, clocks, peers and panics")
  func etcd() throws {
    let log = #"""
      {"level":"info","ts":"2026-03-04T05:06:07.100Z","msg":"a1 became follower at term 3"}
      {"level":"warn","ts":"2026-03-04T05:06:07.200Z","msg":"slow fdatasync","took":"1.25s","expected-duration":"1s"}
      {"level":"warn","ts":"2026-03-04T05:06:07.300Z","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"b2","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"102.5ms"}
      {"level":"warn","ts":"2026-03-04T05:06:07.400Z","msg":"apply request took too long","took":"150ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"k\" ","response":""}
      {"level":"warn","ts":"2026-03-04T05:06:07.500Z","msg":"apply request took too long","took":"151ms","expected-duration":"100ms","prefix":"","request":"header:<>","response":""}
      {"level":"info","ts":"2026-03-04T05:06:07.600Z","msg":"a1 no leader at term 3; dropping index reading msg"}
      {"level":"warn","ts":"2026-03-04T05:06:07.700Z","msg":"prober found high clock drift","remote-peer-id":"b2","clock-drift":"15.9ms","rtt":"1.5s"}
      {"level":"warn","ts":"2026-03-04T05:06:07.700Z","msg":"prober found high clock drift","remote-peer-id":"b2","clock-drift":"1m1s","rtt":"15.9ms"}
      {"level":"warn","ts":"2026-03-04T05:06:07.800Z","msg":"lost TCP streaming connection with remote peer","local-member-id":"a1","remote-peer-id":"b2","error":"EOF"}
      {"level":"warn","ts":"2026-03-04T05:06:07.800Z","msg":"lost TCP streaming connection with remote peer","local-member-id":"a1","remote-peer-id":"b2","error":"context canceled"}
      {"level":"panic","ts":"2026-03-04T05:06:07.900Z","msg":"tocommit(19) is out of range [lastIndex(4)]. Was the raft log corrupted, truncated, or lost?"}
      panic: tocommit(19) is out of range [lastIndex(4)]. Was the raft log corrupted, truncated, or lost?
      """#
    #expect(
      try events("etcd", log) == [
        "duration=1250000000ns trouble=slowDisk", "duration=102500000ns peer=b2 trouble=lateHeartbeat",
        "duration=150000000ns trouble=slowRead", "duration=151000000ns trouble=slowApply",
        "trouble=readDropped",
        "duration=1500000000ns peer=b2 trouble=clockDifference",
        "duration=61000000000ns peer=b2 trouble=clockDifference",
        #"detail="EOF" peer=b2 trouble=peerUnreachable"#,
        "count=15 index=19 trouble=panic",
      ])
  }

  @Test("etcd: peers of another cluster, removed members, and lines of old versions")
  func strangers() throws {
    let log = #"""
      {"level":"warn","ts":"2026-03-04T05:06:07.1Z","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"b2","local-member-id":"a1"}
      2026-03-04 05:06:08 W | rafthttp: the clock difference against peer b2 is too high [22.5s > 1s] (prober "RAFT")
      2026-03-04 05:06:09 E | rafthttp: failed to dial b2 on stream MsgApp v2 (the member has been permanently removed from the cluster)
      2026-03-04 05:06:10 W | etcdserver: apply entries took too long [1.5s for 1 entries]
      2026-03-04 05:06:11 E | etcdserver: the member has been permanently removed from the cluster
      """#
    #expect(
      try events("etcd", log) == [
        "peer=b2 trouble=misdirected",
        "duration=22500000000ns peer=b2 trouble=clockDifference",
        #"detail="the member has been permanently removed from the cluster" peer=b2 trouble=peerUnreachable"#,
        "duration=1500000000ns trouble=slowApply", "trouble=memberRemoved",
      ])
  }

  @Test("etcd before it logged JSON")
  func capnslog() throws {
    let log = #"""
      raft2026/03/04 05:06:07 INFO: a1 became follower at term 3
      2026-03-04 05:06:07.100000 W | wal: sync duration of 1.25s, expected less than 1s
      2026-03-04 05:06:07.200000 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 438.5µs, to b2)
      2026-03-04 05:06:07.300000 W | etcdserver: read-only range request "key:\"k\" " with result "range_response_count:1 size:7" took too long (1.2s) to execute
      2026-03-04 05:06:07.400000 W | rafthttp: the clock difference against peer b2 is too high [1m2s > 1s]
      2026-03-04 05:06:07.500000 W | rafthttp: lost the TCP streaming connection with peer b2 (stream MsgApp v2 reader)
      2026-03-04 05:06:07.600000 W | rafthttp: health check for peer b2 could not connect: x509: certificate has expired (prober "RAFT")
      """#
    #expect(
      try events("etcd", log) == [
        "duration=1250000000ns trouble=slowDisk", "duration=438500ns peer=b2 trouble=lateHeartbeat",
        "duration=1200000000ns trouble=slowRead", "duration=62000000000ns peer=b2 trouble=clockDifference",
        "peer=b2 trouble=peerUnreachable",
        #"detail="x509: certificate has expired" peer=b2 trouble=peerUnreachable"#,
      ])
  }

  @Test("hashicorp/raft: peers that do not answer, as text and as JSON")
  func hashicorp() throws {
    let text = #"""
      2026-03-04T05:06:07.100Z [INFO]  raft: entering follower state: follower="Node at 10.1.0.1:7 [Follower]" leader-address= leader-id=
      2026-03-04T05:06:07.200Z [WARN]  raft: failed to contact: server-id=n3 time=501.5ms
      2026-03-04T05:06:07.300Z [ERROR] raft: failed to heartbeat to: peer=10.1.0.3:7 backoff time=10ms error="dial tcp"
      2026-03-04T05:06:07.400Z [ERROR] raft: failed to appendEntries to: peer="{Voter n3 10.1.0.3:7}" error="dial tcp"
      2026-03-04T05:06:07.500Z [ERROR] raft: failed to make requestVote RPC: target="{Voter n3 10.1.0.3:7}" error="dial tcp" term=4
      """#
    #expect(
      try events("hashicorp", text) == [
        "duration=501500000ns peer=n3 trouble=peerUnreachable",
        #"detail="dial tcp" peer=10.1.0.3:7 trouble=peerUnreachable"#,
        #"detail="dial tcp" peer=n3 trouble=peerUnreachable"#,
        #"detail="dial tcp" peer=n3 trouble=peerUnreachable"#,
      ])
    let json = #"""
      {"@level":"warn","@message":"failed to contact","@module":"raft","@timestamp":"2026-03-04T05:06:07.100Z","server-id":"n3","time":501500000}
      """#
    #expect(try events("hashicorp-json", json) == ["duration=501500000ns peer=n3 trouble=peerUnreachable"])
  }

  @Test(
    "hashicorp/raft: a later term that ends a leadership, and servers without a vote",
    arguments: [
      (
        #"peer has newer term, stopping replication: peer="{Voter n3 10.1.0.3:7}""#,
        #"detail="Voter" peer=n3 trouble=laterTerm"#
      ),
      ("peer 10.1.0.3:7 has newer term, stopping replication", "peer=10.1.0.3:7 trouble=laterTerm"),
      (
        "peer {Voter n3 10.1.0.3:7} has newer term, stopping replication",
        #"detail="Voter" peer=n3 trouble=laterTerm"#
      ),
      (
        "rejecting vote request since node is not in configuration: from=10.1.0.3:7",
        "peer=10.1.0.3:7 trouble=notVoter"
      ),
      ("not part of stable configuration, aborting election", "trouble=notVoter"),
    ])
  func membership(line: (String, String)) throws {
    #expect(try events("hashicorp", "2026-03-04T05:06:07.100Z [WARN]  raft: \(line.0)") == [line.1])
  }

  @Test("A quorum that is missing: NuRaft, CockroachDB")
  func quorum() throws {
    let keeper =
      "2031.09.02 22:15:41.517789 [ 203 ] {} <Warning> RaftInstance: total 1 nodes (including this node) responded "
      + "for pre-vote (term 1, live 0, dead 1), at least 2 nodes should respond. failure count 2"
    #expect(
      try events("nuraft", keeper) == [
        #"count=2 detail="total 1 nodes (including this node) responded for pre-vote (…" trouble=quorumMissing"#
      ])
    let range =
      "W310104 12:52:46.406039 47 kv/a.go:1 ⋮ [n3,s3,r2/2:‹/x›] 7  now tripped: lost quorum (down: (n1,s1):1,(n2,s2):3); "
      + #"raft status: {"id":"2","term":7,"vote":"2","commit":88,"lead":"2","raftState":"StateLeader","applied":88}"#
    #expect(
      try events("cockroachdb", range) == [
        #"detail="down: (n1,s1):1,(n2,s2):3" group=r2 trouble=quorumMissing"#
      ])
  }

  @Test("OVSDB: a process that did not come to its work, lines left out, a failed assertion")
  func ovsdb() throws {
    let log = #"""
      2026-03-04T05:06:07.100Z|00001|raft|INFO|local server ID is a1b2
      2026-03-04T05:06:07.200Z|00002|timeval|WARN|Unreasonably long 4002ms poll interval (3900ms user, 10ms system)
      2026-03-04T05:06:07.300Z|00003|raft|DBG|Dropped 94 log messages in last 5 seconds (most recently, 1 seconds ago) due to excessive rate
      2026-03-04T05:06:07.400Z|00004|util|EMER|../ovsdb/raft.c:1: assertion x != NULL failed in f()
      """#
    #expect(
      try events("ovsdb", log) == [
        "duration=4002000000ns trouble=stalled", "count=94 trouble=linesDropped", "trouble=panic",
      ])
  }

  @Test("NATS: stalls of the process, and a group whose state machine is behind")
  func nats() throws {
    let log = #"""
      [7] 2026/03/04 05:06:07.100000 [WRN] RAFT [AAAAAAAA - S-R3F-x] Falling behind in health check, commit 900 != applied 0
      [7] 2026/03/04 05:06:07.200000 [WRN] 10.1.0.1:6222 - rid:7 - Readloop processing time: 3.5s
      [7] 2026/03/04 05:06:07.300000 [WRN] Catchup for stream '$G > s' stalled
      [7] 2026/03/04 05:06:07.300000 [WRN] JetStream cluster stream '$G > s' has NO quorum, stalled
      [7] 2026/03/04 05:06:07.400000 [ERR] RAFT [AAAAAAAA - S-R3F-x] Critical write error: no space left on device
      panic: runtime error
      """#
    #expect(
      try events("nats", log) == [
        "count=900 group=S-R3F-x index=900 trouble=applyBehind", "duration=3500000000ns trouble=stalled",
        "trouble=catchUpFailed", #"detail="NO quorum, stalled" group=$G trouble=quorumMissing"#,
        #"detail="no space left on device" group=S-R3F-x trouble=diskFailed"#,
        #"detail="runtime error" trouble=panic"#,
      ])
  }

  @Test("A runtime's panic message does not determine the dialect")
  func ofAnyProgram() {
    let log = Array("panic: no such thing\nfatal error: nothing\n".utf8)
    #expect(LogMappings.builtIn.allSatisfy { $0.recognizedLines(in: log) == 0 })
  }
}
