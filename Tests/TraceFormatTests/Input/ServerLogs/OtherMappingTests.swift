import Testing

@testable import TraceFormat

/// What logs of Kafka, SOFAJRaft, TiKV and Redpanda become.
@Suite struct OtherMappingTests {
  private func lines(_ log: String, _ name: String) throws -> [String] {
    #expect(LogMappings.guess(Array((log + "\n").utf8))?.name == name)
    let mapping = try #require(LogMappings.builtIn.first { $0.name == name })
    return try TextLogFixtures.lines(log, mapping)
  }

  @Test(
    "Lines of known systems are read in other layouts too",
    arguments: [
      (
        "kraft",
        "2031-06-09 07:41:17,551 INFO [RaftManager id=7] Completed transition to Unattached(epoch=7, voters=[7, 8]) from null",
        "start server=7 after.currentTerm=7 voters=(7 8); "
          + "configurationInUse server=7 after.currentTerm=7 voters=(7 8)"
      ),
      (
        "etcd", "2031/06/09 07:41:17 raft: a1b2 became follower at term 7",
        "roleChanged server=a1b2 after.currentTerm=7 role=follower"
      ),
      (
        "etcd", "2031/06/09 07:41:17.208 log.go:86: [info] raft: [a1b2 became follower at term 7]",
        "roleChanged server=a1b2 after.currentTerm=7 role=follower"
      ),
      (
        "etcd",
        "2031-06-09 07:41:17.974 CEST 0325 INFO [orderer.consensus.etcdraft] becomeFollower -> 3 became follower at term 2 channel=c node=3",
        "roleChanged server=3 group=c after.currentTerm=2 role=follower"
      ),
      (
        "hashicorp", "raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 7",
        "campaignStarted server=10.0.0.1:8300 before.currentTerm=6"
      ),
      (
        "nats", "[DBG] RAFT [ab12 - g] Switching to follower",
        "roleChanged server=ab12 group=g role=follower"
      ),
    ])
  func layouts(name: String, line: String, event: String) throws {
    #expect(try lines(line, name) == ["1: \(event)"])
  }

  @Test("A controller of Kafka: epochs are terms, and a server that resigned is no longer leader")
  func kafka() throws {
    let log = """
      [2031-06-09 07:41:17,551] INFO [RaftManager id=7] Completed transition to ResignedState(localId=7, epoch=3, voters=[7, 8, 9], electionTimeoutMs=1905, unackedVoters=[], preferredSuccessors=[]) from null (org.apache.kafka.raft.QuorumState)
      [2031-06-09 07:41:18,557] INFO [RaftManager id=7] Attempting durable transition to CandidateState(localId=7, epoch=4, retries=1) (org.apache.kafka.raft.QuorumState)
      [2031-06-09 07:41:18,558] INFO [RaftManager id=7] Completed transition to CandidateState(localId=7, localDirectoryId=kQ, epoch=4, retries=1, electionTimeoutMs=1492) from ResignedState(localId=7, epoch=3) (org.apache.kafka.raft.QuorumState)
      [2031-06-09 07:41:18,565] INFO [RaftManager id=7] Completed transition to Leader(localReplicaKey=ReplicaKey(id=7, directoryId=kQ), epoch=4, epochStartOffset=28, highWatermark=Optional.empty) from CandidateState(localId=7, epoch=4) (org.apache.kafka.raft.QuorumState)
      [2031-06-09 07:42:18,565] INFO [RaftManager id=7] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=5, leaderId=8, voters=[7, 8, 9]) from Leader(localId=7, epoch=4, epochStartOffset=28) (org.apache.kafka.raft.QuorumState)
      [2031-06-09 07:43:18,565] INFO [RaftManager id=7] Completed transition to Voted(epoch=6, votedId=9, voters=[7, 8, 9], electionTimeoutMs=1492) from FollowerState(fetchTimeoutMs=2000, epoch=5, leaderId=8) (org.apache.kafka.raft.QuorumState)
      [2031-06-09 07:44:18,565] INFO [RaftManager id=7] Completed transition to Unattached(epoch=7, voters=[7, 8, 9], electionTimeoutMs=1492) from Voted(epoch=6, votedId=9) (org.apache.kafka.raft.QuorumState)
      [2031-06-09 07:45:18,565] INFO [RaftManager id=7] Completed transition to Unattached(epoch=9, voters=[7, 8, 9], electionTimeoutMs=1492) from Leader(localId=7, epoch=8, epochStartOffset=28) (org.apache.kafka.raft.QuorumState)
      """
    let read = try lines(log, "kraft")
    #expect(
      read.enumerated().filter { $0.offset != 1 }.map(\.element) == [
        "1: start server=7 after.currentTerm=3 voters=(7 8 9); "
          + "configurationInUse server=7 after.currentTerm=3 voters=(7 8 9)",
        "3: roleChanged server=7 after.currentTerm=4 role=candidate",
        "4: roleChanged server=7 after.currentTerm=4 role=leader",
        "5: leaderObserved server=7 after.currentTerm=5 leader=8 voters=(7 8 9); "
          + "configurationInUse server=7 after.currentTerm=5 voters=(7 8 9)",
        "6: voteGranted server=7 term=6 candidate=9",
        "7: observed server=7 after.currentTerm=7",
        "8: messageSent server=7 message.term=8 message.type=AppendEntriesRequest; "
          + "roleChanged server=7 role=follower after.currentTerm=9",
      ])
    #expect(read[1].hasPrefix("2: matched, no event"))
  }

  @Test("Three servers of SOFAJRaft in one process; the class is found in any layout of a line")
  func jraft() throws {
    let log = """
      2031-02-18 17:55:34 [main] INFO  NodeImpl:1085 - Node <accounts/10.0.0.1:80> init, term=2, lastLogId=LogId [index=5, term=2], conf=10.0.0.1:80,10.0.0.2:80, oldConf=.
      2031-02-18 17:55:35 [JRaft-ElectionTimer-<accounts/10.0.0.1:80>0] INFO  NodeImpl:2634 - Node <accounts/10.0.0.1:80> term 2 start preVote.
      2031-02-18 17:55:35.123  INFO --- [x] [com.alipay.sofa.jraft.core.NodeImpl] [m] []: Node <accounts/10.0.0.2:80> received PreVoteRequest from 10.0.0.1:80, term=3, currTerm=2, granted=true, requestLastLogId=LogId [index=5, term=2], lastLogId=LogId [index=4, term=2].
      2031-02-18 17:55:36 [x] INFO  NodeImpl:1085 - Node <accounts/10.0.0.1:80> start vote and grant vote self, term=2.
      2031-02-18 17:55:36 [x] INFO  NodeImpl:1085 - Node <accounts/10.0.0.1:80> become leader of group, term=3, conf=10.0.0.1:80,10.0.0.2:80, oldConf=.
      """
    #expect(
      try lines(log, "jraft") == [
        "1: start server=10.0.0.1:80 group=accounts after.currentTerm=2 after.lastLogIndex=5 after.lastLogTerm=2 voters=(10.0.0.1:80 10.0.0.2:80); configurationInUse server=10.0.0.1:80 group=accounts voters=(10.0.0.1:80 10.0.0.2:80)",
        "2: roleChanged server=10.0.0.1:80 group=accounts after.currentTerm=2 role=preCandidate",
        "3: preVoteGranted server=10.0.0.2:80 group=accounts candidate=10.0.0.1:80 before.currentTerm=2 lastLogIndex=5 lastLogTerm=2 before.lastLogIndex=4 before.lastLogTerm=2",
        "4: campaignStarted server=10.0.0.1:80 group=accounts before.currentTerm=2",
        "5: roleChanged server=10.0.0.1:80 group=accounts after.currentTerm=3 role=leader voters=(10.0.0.1:80 10.0.0.2:80); configurationInUse server=10.0.0.1:80 group=accounts voters=(10.0.0.1:80 10.0.0.2:80)",
      ])
  }

  @Test("TiKV: a region is a group; a peer without a snapshot keeps no term over a restart")
  func tikv() throws {
    let log = #"""
      [2031/08/07 14:15:05.698 +00:00] [INFO] [raft.rs:384] [newRaft] [peers="Configuration { incoming: Configuration { voters: {51} } }"] ["last term"=5] ["last index"=9] [applied=7] [commit=8] [term=6] [raft_id=51] [region_id=50]
      [2031/08/07 14:15:05.699 +00:00] [INFO] [raft.rs:1144] ["became candidate at term 7"] [term=7] [raft_id=51] [region_id=50] [thread_id=3]
      [2031/08/07 14:15:05.700 +00:00] [INFO] [raft.rs:1618] ["[logterm: 5, index: 9, vote: 0] cast vote for 51 [logterm: 5, index: 9] at term 7"] ["msg type"=MsgRequestVote] [term=7] [raft_id=52] [region_id=50]
      [2031/08/07 14:15:05.701 +00:00] [INFO] [raft.rs:1228] ["became leader at term 7"] [term=7] [raft_id=51] [region_id=50]
      [2031/08/07 14:15:05.702 +00:00] [INFO] [raft.rs:1120] ["became follower at term 0"] [term=0] [raft_id=53] [region_id=50]
      [2031/08/07 14:15:05.702 +00:00] [INFO] [raft.rs:384] [newRaft] [peers="Configuration { }"] ["last term"=0] ["last index"=0] [applied=0] [commit=0] [term=0] [raft_id=53] [region_id=50]
      """#
    let read = try lines(log, "tikv")
    #expect(
      read.enumerated().filter { $0.offset != 4 }.map(\.element) == [
        "1: start server=51 after.lastLogTerm=5 after.lastLogIndex=9 after.lastApplied=7 after.commitIndex=8 after.currentTerm=6 group=50",
        "2: roleChanged server=51 after.currentTerm=7 group=50 role=candidate",
        "3: voteGranted server=52 before.lastLogTerm=5 before.lastLogIndex=9 before.votedFor=none candidate=51 lastLogTerm=5 lastLogIndex=9 term=7 group=50",
        "4: roleChanged server=51 after.currentTerm=7 group=50 role=leader",
        "6: start server=53 group=50",
      ])
    #expect(read[4].hasPrefix("5: matched, no event"))
  }

  @Test("A leader of Redpanda logs how far a follower is behind")
  func redpanda() throws {
    let log = """
      INFO  2031-05-04 18:36:50,010 [shard 0] raft - [group_id:7, {kafka/e/2}] vote_stm.cc:279 - became the leader term: 4
      WARN  2031-05-04 18:36:58,441 [shard 0] raft - [group_id:7, {kafka/e/2}] consensus.cc:2804 - Cannot transfer leadership: {id: {3}, revision: {29}} needs recovery (42, 43, 45)
      """
    #expect(
      try lines(log, "redpanda") == [
        "1: roleChanged server=file:n1.log group=7 after.currentTerm=4 role=leader",
        "2: observed server=file:n1.log group=7 after.role=leader after.lastLogIndex=45; "
          + "messageReceived server=file:n1.log group=7 message.type=AppendEntriesResponse message.success=true message.from=3 message.matchIndex=42; "
          + "troubleReported server=file:n1.log group=7 trouble=transferFailed peer=3 count=3",
      ])
  }

  @Test(
    "Text that programs add around etcd's Raft lines is recognized; a channel of Fabric is a group",
    arguments: [
      ("raft 2031/02/17 09:53:17 INFO: a1 became leader at term 5", ""),
      ("Apr 29 10:17:50 h etcd[118]: a1 became leader at term 5", ""),
      (
        #"Oct 21 01:47:42 h dockerd[63]: time="2031-10-21T01:47:42.293+02:00" level=info msg="a1 became leader at term 5" module=raft node.id=dl0$"#,
        ""
      ),
      (
        "2031-08-21 17:05:52.540 UTC [orderer.consensus.etcdraft] becomeLeader -> INFO 05d a1 became leader at term 5 channel=trade node=3",
        " group=trade"
      ),
      (
        "2031-08-21 17:05:52.540 UTC 0023 INFO [orderer.consensus.etcdraft] becomeLeader -> a1 became leader at term 5 channel=trade node=3",
        " group=trade"
      ),
      (#"[2031/12/12 11:11:11.111 +08:00] [INFO] [raft.go:712] ["a1 became leader at term 5"]"#, ""),
      ("2031/12/11 07:01:40.364 raft.go:306: [info] a1 became leader at term 5", ""),
    ])
  func etcdLibrary(line: String, group: String) throws {
    #expect(try lines(line, "etcd") == ["1: roleChanged server=a1\(group) after.currentTerm=5 role=leader"])
  }

  @Test("No term is read for groups that a log does not name")
  func unnamedGroups() throws {
    let log = "2031/08/02 01:44:30 raft.go:506: INFO: 1 became candidate at term 606"
    #expect(try lines(log, "dgraph") == ["1: roleChanged server=1 role=candidate"])
  }
}
