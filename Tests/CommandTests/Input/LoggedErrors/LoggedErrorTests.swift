import RaftTraceTestSupport
import Testing

@Suite("A report on a few lines tells at least what they do", .long, .serialized)
struct LoggedErrorTests {
  private static let own = "1a3c51e07b2d84f6"
  private static let peer = "2c25d9e0417b63fa"
  private static let leads = etcd(0, "info", "\(own) became leader at term 4", #""logger":"raft""#)
  private static let failedJoin = etcd(
    1, "fatal", "discovery failed", #""error":"cannot fetch cluster info from peer urls: no answer""#)
  private static let disabled =
    "[1] 2026/03/09 08:15:04.100200 [ERR] JetStream out of resources, will be DISABLED\n"

  private static func etcd(_ second: Int, _ level: String, _ message: String, _ fields: String) -> String {
    #"{"level":"\#(level)","ts":"2026-03-09T08:15:0\#(second).000Z","caller":"etcdserver/server.go:1","#
      + #""msg":"\#(message)","local-member-id":"\#(own)",\#(fields)}\#n"#
  }

  private static func probe(_ error: String) -> String {
    etcd(1, "warn", "prober detected unhealthy status", #""remote-peer-id":"\#(peer)","error":"\#(error)""#)
  }

  private static func certificate(_ relation: String) -> String {
    probe(
      "x509: certificate has expired or is not yet valid: current time 2026-03-09T08:15:01Z is \(relation)")
  }

  private static func dropped(isActive: Bool) -> String {
    etcd(
      1, "warn", "dropped internal Raft message since sending buffer is full",
      #""remote-peer-id":"\#(peer)","remote-peer-active":\#(isActive)"#)
  }

  private static func k3s(expecting member: String) -> String {
    leads
      + #"time="2026-03-09T08:15:04Z" level=info msg="this server is a not a member of the etcd cluster. "#
      + #"Found [ba-1=https://192.0.2.5:2380 a-1=https://192.0.2.17:2380], expect: \#(member)"\#n"#
  }

  private func expect(_ log: String, says wanted: String, not unwanted: String, options: String = "") throws {
    let sandbox = try Sandbox()
    try sandbox.write(log, to: "paste.log")
    let output = try sandbox.run("raft-trace check \(options) paste.log").output
    let text = output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text.contains(wanted) && !text.contains(unwanted), "\(text)")
  }

  @Test(arguments: [
    (certificate("before 2027-01-01T00:00:00Z"), "It is valid from 2027-01-01T00:00:00Z", "had expired"),
    (certificate("after 2026-01-01T00:00:00Z"), "It was valid until 2026-01-01T00:00:00Z", "was not yet"),
    (
      etcd(
        1, "warn", "request cluster ID mismatch",
        #""local-member-cluster-id":"da9","a":"1","b":"2","c":"3","remote-peer-cluster-id":"51d""#),
      "local-member-cluster-id=da9 remote-peer-cluster-id=51d", "c=3"
    ),
    (
      "[2026-03-09 08:15:00,000] INFO [RaftManager id=4] Insufficient remaining votes to become leader (rejected by [5, 6]). "
        + "We will backoff before retrying election again (org.apache.kafka.raft.KafkaRaftClient)\n",
      "rejected by the voters that answered", "Start any"
    ),
    (dropped(isActive: false), "fails to reach \(peer)", "fast enough"),
    (dropped(isActive: true), "does not take fast enough", "to reach"),
    (
      k3s(expecting: "a-1=192.0.2.93"), "at https://192.0.2.17:2380, and the server now has 192.0.2.93",
      "among"
    ),
    (k3s(expecting: "c-1=192.0.2.93"), "not among the members that its data lists", "changed address"),
    (failedJoin, "had no data and started with initial-cluster-state=existing", "join addresses"),
    (
      probe("lookup b on 10.0.0.10:53: read udp 10.0.0.1:4->10.0.0.10:53: i/o timeout"), "did not answer",
      "refused"
    ),
    (probe("lookup b on 10.0.0.10:53: no such host"), "cannot resolve the host name of b", "may be right"),
  ])
  func fieldsChooseTheCause(log: String, wanted: String, unwanted: String) throws {
    try expect(log, says: wanted, not: unwanted)
  }

  @Test func oneLineIsEnoughIfTheErrorCannotPass() throws {
    let rejected = Self.leads + Self.probe("x509: certificate signed by unknown authority")
    try expect(rejected, says: "signed by an untrusted authority", not: "NO FAULT")
    let recovery = Self.etcd(2, "info", "peer became active", #""peer-id":"\#(Self.peer)""#)
    try expect(rejected + recovery, says: "leads term 4", not: "Cause:")
    try expect(
      """
      [2026-03-09 08:15:00,000] ERROR [RaftManager id=4] Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response: \
      InboundResponse(correlationId=70, data=VoteResponseData(errorCode=104), sourceId=5) (org.apache.kafka.raft.KafkaRaftClient)
      [2026-03-09 08:15:00,004] WARN [RaftManager id=4] Graceful shutdown timed out after 5000ms (org.apache.kafka.raft.KafkaRaftClient)

      """, says: "Server 5 had a different cluster ID from server 4", not: "Start server 4")
  }

  @Test func aConsequenceProvesNoCause() throws {
    try expect(Self.disabled, says: "stopped using its storage", not: "is full")
    for (reason, cause) in [
      ("malformed or corrupt message", "Qw3rTy7u has damaged or incomplete data files"),
      ("no space left on device", "The disk of Qw3rTy7u is full"),
    ] {
      let line =
        "[1] 2026/03/09 08:15:04.100000 [ERR] RAFT [Qw3rTy7u - _meta_] Critical write error: \(reason)\n"
      try expect(line + Self.disabled, says: cause, not: "stopped using its storage")
    }
    let error = Self.probe("EOF")
    let closed = Self.etcd(3, "info", "closed etcd server", #""name":"a""#)
    let signal = Self.etcd(2, "info", "received signal; shutting down", #""signal":"terminated""#)
    try expect(error + closed, says: "probably because it was shut down", not: "To fix it")
    try expect(error + signal + closed, says: "shut down on request", not: "probably shut down")
  }

  @Test func aPreciseErrorIsNotReplacedByItsCategory() throws {
    try expect(
      "2026-03-09T08:15:01.000Z [ERROR] agent.server: Two nodes are in bootstrap mode. Only one node should be in "
        + "bootstrap mode, not adding Raft peer.: node_to_add=oak-1 other=oak-2\n",
      says: "oak-1 and oak-2 both have `bootstrap` set", not: "cluster IDs")
    let fields = #""remote-peer-id-stream-handler":"\#(Self.own)","remote-peer-id-header":"\#(Self.peer)""#
    try expect(
      Self.etcd(1, "warn", "ignored streaming request; ID mismatch", fields),
      says: "they were for \(Self.peer)", not: "cluster IDs")
    try expect(
      Self.probe("x509: certificate is valid for a, not b") + Self.failedJoin, says: "It lacks b.",
      not: "state=new")
  }

  @Test(arguments: [
    (probe("dial tcp 10.0.0.2:2380: connect: connection refused"), "connection refused"),
    (etcd(1, "error", "failed to compact", #""error":"the index is jammed""#), "the index is jammed"),
  ])
  func aLeaderDoesNotHideAnError(line: String, words: String) throws {
    try expect(Self.leads + line, says: words, not: "Cause:")
  }

  @Test func aFatalLineNeedsNoLevel() throws {
    let lines = [
      "\(Self.own) [term: 1] received a MsgHeartbeat message with higher term from \(Self.peer) [term: 9]",
      "\(Self.own) became follower at term 9",
      "tocommit(70) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?",
    ]
    let log = lines.map { "Mar 09 08:15:00 ash etcd[7]: \($0)\n" }.joined()
    try expect(
      log, says: "is down, because it restarted with an empty or outdated data directory",
      not: "[FatalError]", options: "--details")
  }

  @Test func oneCauseDoesNotHideTheErrorOfAnotherPeer() throws {
    let lines = [
      "request sent was ignored (cluster ID mismatch: peer[\(Self.peer)]=f2, local=2d)",
      "failed to dial \(Self.own) on stream Message (dial tcp 10.0.0.3:2380: connect: no route to host)",
    ]
    let log = lines.map { "Mar 09 08:15:00 ash etcd[7]: \($0)\n" }.joined()
    try expect(log, says: "no route to host", not: "NO FAULT")
  }

  @Test func valuesAreRedacted() throws {
    try expect(
      Self.probe("x509: certificate is valid for a, not payroll"), says: "It lacks", not: "payroll",
      options: "--redact")
    try expect(
      Self.k3s(expecting: "a-1=192.0.2.93"), says: "recorded at", not: "192.0.2.93", options: "--redact")
  }
}
