import RaftTraceTestSupport
import Testing

@Suite("Advice is safe, and fits the system", .long, .serialized)
struct AdviceTests {
  private func words(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// The report on a file `n1.log`, on one line.
  private func report(_ log: String, mapping: String? = nil, options: String = "") throws -> String {
    let sandbox = try Sandbox()
    try sandbox.write(log + "\n", to: "n1.log")
    if let mapping { try sandbox.write(mapping, to: "kv.yaml") }
    let outcome = try sandbox.run(
      "raft-trace check \(mapping == nil ? "" : "--mapping kv.yaml") \(options) n1.log")
    return words(outcome.output + outcome.errors)
  }

  @Test(arguments: [
    ("client-token-unknown", "s1 leads term 7", "FAULT"),
    ("consul-recovered", "10.7.2.5:8300 leads term 6", "To fix it"),
    ("consul-peer-stopped", "whether Consul is running", "To fix it"),
    ("consul-peer-stopped", "start it with its data directory", "disaster-recovery"),
    ("etcd-added-member-never-started", "added as a voter but never seen to answer", "member remove"),
    ("etcd-downgraded", "Start n1 with the version that it ran before", "empty"),
    ("etcd-late-heartbeats", "up to 57.9 ms", "up to 100 ms"),
    ("etcd-majority-damaged", "snapshot restore", "member remove"),
    ("etcd-member-copied", "two servers used the same name, ID or address", "member remove"),
    ("etcd-only-member-terminated", "who sent the signal", "remove"),
    ("etcd-wal-owned-by-root", "`chown -R USER DATA_DIR`", "amaged"),
    ("k3s-address-changed", "address of the server has changed", "peers.json"),
    ("nats-disk-filled", "stopped Raft, because its disk is full", "is down"),
    ("nats-reservation-refused", "nats-1", "is full"),
    ("nats-stream-without-quorum", "could not reach a quorum", "read-only"),
    ("nomad-recovered", "keep the removed servers from starting again", "Start n1"),
    ("nomad-all-damaged", "have damaged or incomplete data files", "empty DATA_DIR"),
    ("rabbitmq-forced-recovery", "An operator replaced the membership", "rabbit@n3 was probably down"),
    ("rabbitmq-protocol-mismatch", "an incompatible version", "empty"),
    ("tikv-restarted", "store2 leads term 7", "crashed"),
    ("vault-damaged-after-init", "remove-peer", "several servers"),
    ("vault-duplicate-node-id", "Probably two servers used the same name, ID", "restarted"),
    ("vault-join-times-out", "cannot join the cluster, probably because it gets no answer", "not unsealed"),
    ("vault-left-sealed", "`vault operator unseal", "Start n2"),
  ])
  func recordedSituation(folder: String, said: String, unsaid: String) throws {
    let output = try Sandbox().run("cd Tests/Fixtures/Diagnosis/RiskyRepairs/\(folder) && raft-trace check *")
      .output
    #expect(words(output).contains(said) && !words(output).contains(unsaid), "\(output)")
    let needsRoom = output.contains(/\n(Also|Error|To find out why):/)
    #expect(output.count { $0 == "\n" } <= (needsRoom ? 36 : 24), "\(output)")
  }

  @Test(arguments: [
    ("failed to read WAL: open /data/0.wal: permission denied", "FilePermission"),
    ("failed to read WAL: open /data/0.wal: too many open files", "TooManyOpenFiles"),
    ("failed to read WAL: unexpected EOF", "UnreadableData"),
    ("failed to read WAL: walpb: crc mismatch", "DamagedData"),
    ("discovery failed: proto: Record: illegal tag -5 (wire type 3)", "DamagedData"),
    ("no space left on device while logging: write /data/log: read-only file system", "ReadOnlyDisk"),
    ("read-only file system while logging: write /data/log: no space left on device", "DiskFull"),
    ("raft peer: dial tcp: lookup db2 on 10.0.0.9:53: read udp: i/o timeout", "NameNotResolved"),
    ("context canceled: write /data/log: no space left on device", "DiskFull"),
    ("cannot load 'NumberOfSales': out of memory", "OutOfMemory"),
    ("out of memory in /data/enospc/log", "OutOfMemory"),
    ("out of memory in queue 'disk full'", "OutOfMemory"),
    ("out of memory for job name=enospc", "OutOfMemory"),
  ])
  func theInnermostReasonIsTheCause(error: String, cause: String) throws {
    let text = try report("2031-03-04T05:06:07Z ERROR \(error)", options: "--details")
    #expect(text.contains("[\(cause)]"), "\(text)")
  }

  @Test(arguments: [
    (
      "2031-03-04 05:06:07.000000 C | etcdserver: read wal error (walpb: crc mismatch)",
      "etcdctl endpoint health"
    ),
    ("Mar 04 05:06:07 db1 k3s[88]: panic: freepages: failed to get all reachable pages", "k3s"),
    ("2031-03-04T05:06:07Z FATAL ledger: failed to read WAL: walpb: crc mismatch", "the system's procedure"),
  ])
  func eachProgramGetsItsOwnSteps(log: String, said: String) throws {
    let text = try report(log)
    #expect(
      text.firstRange(of: "To confirm it:").map { text[$0.upperBound...].contains(said) } == true, "\(text)")
  }

  @Test(arguments: [
    // The reason inside a fatal error, with a relative path, before the lines that the process had buffered.
    (
      """
      2031-03-04T05:06:01.000Z [INFO]  storage.raft: entering follower state: follower="Node at 10.0.0.1:8201 [Follower]"
      Error initializing storage of type raft: failed to open bolt file: open data/vault.db: permission denied
      2031-03-04T05:07:07.000Z [INFO]  proxy environment: http_proxy="" https_proxy="" no_proxy=""
      """, "is down, because it is denied access to a file", "sealed"
    ),
    (
      """
      2031-03-04 05:06:07.000 [info] <0.9.0> Starting RabbitMQ 4.1.0 on Erlang 27
      BOOT FAILED
      ===========
      throw:{feature_flags_file_read_error,"/data/flags",eacces}
      """, "down, because it is denied access to a file", "Probable cause"
    ),
    (
      """
      [7] 2031/03/04 05:06:07.000001 [INF] Starting nats-server
      [7] 2031/03/04 05:06:07.000002 [ERR] Error creating filestore WAL: storage directory is not writable
      """, "load its log", "denied access"
    ),
    // The check at a member's start raises no alarm.
    (
      """
      {"level":"warn","ts":"2031-03-04T05:06:07.2Z","caller":"etcdserver/corrupt.go:125","msg":"found different hash values from remote peer"}
      {"level":"fatal","ts":"2031-03-04T05:06:07.3Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"a1 found data inconsistency with peers"}
      """, "databases differ", "refuses writes"
    ),
    // A workload's failure is not the server's.
    (
      """
      2031-03-04T05:06:01.000Z [INFO]  nomad.raft: entering leader state: leader="Node at 10.0.0.1:4647 [Leader]"
      2031-03-04T05:06:02.000Z [ERROR] client.alloc_runner.task_runner: running driver failed: error="containerd: invalid page type: 12: 10"
      """, "leader", "damaged"
    ),
    (
      """
      [7] 2031/03/04 05:06:07.000001 [INF] Starting nats-server
      [7] 2031/03/04 05:06:08.000000 [ERR] 10.9.8.7:51234 - cid:77 - Publish Finding - Subject "alerts.oom-kill"
      """, "INCONCLUSIVE", "out of memory"
    ),
    // One queue's member ends, and not its node.
    (
      """
      2031-03-04 05:06:07.000 [info] <0.9.0> queue 'q' in vhost '/': terminating with {case_clause,{'EXIT',ra_log_segment_crc_check_failure}} in state recover
      2031-03-04 05:06:07.100 [error] <0.9.0> ** State machine '%2F_q' terminating
      """, "damaged", "is down"
    ),
    // The server rejects connections; it does not try to open them.
    (
      (1...8).map {
        #"2031-03-04 05:06:0\#($0).000000 I | embed: rejected connection from "10.0.0.\#($0 % 2 + 2):5000\#($0)" (error "tls: first record does not look like a TLS handshake")"#
      }.joined(separator: "\n"), "one side of the connections", "cannot reach"
    ),
    (
      """
      2031-03-04T05:06:07Z|00004|raft|INFO|local server ID is 396d
      2031-03-04T05:06:08Z|00010|raft|INFO|starting to add server 248e (248e at tcp:10.0.0.2:6644) to cluster e15f
      2031-03-04T05:06:08Z|00011|raft|INFO|sending snapshot to server 248e, 1:1.
      """, "cannot show whether the cluster has a fault", "stepped down"
    ),
  ])
  func aFailureIsReportedAsWhatItIs(log: String, said: String, unsaid: String) throws {
    let text = try report(log)
    #expect(text.contains(said) && !text.contains(unsaid), "\(text)")
  }

  private static let backup = "Save a copy. Copy the data directory of every member."
  private static let mapping = """
    mapping: kv
    title: kv
    servers: {file: one}
    lines: [{text: "{time} {_:word} {message}"}]
    rules:
      - {line: "{server} leads term {currentTerm}", event: roleChanged, set: {role: leader}}
    backup: Save a copy.
    advice:
      DamagedData:
        source: https://example.org/replace
        confirm: Look first.
        repair:
          - {step: "Wipe {subject}.", destructive: true, requires: quorumWithoutSubject}
          - Rejoin afterwards.

    """

  @Test func aDestructiveStepFollowsABackupAndStatesItsCondition() throws {
    let log = "2031-03-04T05:06:07Z INFO n1 leads term 2\n2031-03-04T05:06:08Z FATAL walpb: crc mismatch"
    let text = try report(log, mapping: Self.mapping)
    let steps =
      "(1) \(Self.backup) (2) Only if other voters run and have a quorum: Wipe n1. (3) Rejoin afterwards."
    #expect(
      text.contains("To confirm it: Look first. To fix it: \(steps) See https://example.org/replace"),
      "\(text)")
  }

  @Test(arguments: [
    // A warning, after which the server may go on.
    "2031-03-04T05:06:08Z WARN walpb: crc mismatch",
    // An error that has ended.
    "2031-03-04T05:06:08Z FATAL walpb: crc mismatch\n2031-03-04T05:16:07Z INFO n1 leads term 3",
  ])
  func noDestructiveStepWithoutALastingFailure(lines: String) throws {
    let text = try report("2031-03-04T05:06:07Z INFO n1 leads term 2\n\(lines)", mapping: Self.mapping)
    #expect(text.contains("damaged") && !text.contains("Wipe") && !text.contains("Rejoin"), "\(text)")
  }

  @Test func aLongProcedureIsPrintedWholeOrNotAtAll() throws {
    let log = "2031-03-04T05:06:07Z INFO n1 leads term 2\n2031-03-04T05:06:08Z FATAL walpb: crc mismatch"
    let mapping = Self.mapping.replacing(
      "destructive: true", with: "details: [Halt., Erase.], destructive: true")
    let aim = "Only if other voters run and have a quorum: Wipe n1."
    let screen = try report(log, mapping: mapping)
    #expect(screen.contains("To fix it: \(aim) --details has the steps. See"), "\(screen)")
    let whole = try report(log, mapping: mapping, options: "--details")
    #expect(whole.contains("(1) \(Self.backup) (2) \(aim) (3) Halt. (4) Erase. (5) Rejoin"), "\(whole)")
  }

  @Test(arguments: ["m1.log m2.log m3.log", "m3.log", "m1.log m2.log"])
  func aStrayServerIsReplacedOnlyIfBothSidesAreShown(files: String) throws {
    let command =
      "cd Tests/Fixtures/Diagnosis/LostQuorums/two-cluster-ids && raft-trace check --details \(files)"
    let text = words(try Sandbox().run(command).output)
    let hasBothSides = files.contains("m2.log m3.log")
    #expect(text.contains("cluster ID") && text.contains("member remove") == hasBothSides, "\(text)")
    #expect(text.contains("Stop m3, run") == hasBothSides, "\(text)")
  }

  @Test func theOnlyMemberIsNotRemoved() throws {
    let log = """
      2031-03-04 05:06:01.000000 I | raft: a1 switched to configuration voters=(161)
      2031-03-04 05:06:02.000000 I | raft: a1 became leader at term 2
      2031-03-04 05:06:07.000000 C | etcdserver: read wal error (walpb: crc mismatch)
      """
    let text = try report(log)
    #expect(text.contains("snapshot restore") && !text.contains("member remove"), "\(text)")
  }

  @Test(arguments: [
    (", requires: quorumWithoutSubject", "", "a destructive step without a condition on the quorum"),
    ("    confirm: Look first.\n", "", "no first step for DamagedData"),
    ("DamagedData:", "Damage:", "the name of a cause"),
    ("title: kv", "title: kv\nprograms: [zookeeper]", "etcd, kubeadm, k3s"),
  ])
  func invalidAdviceIsRefusedWithItsLine(old: String, new: String, said: String) throws {
    let text = try report(
      "2031-03-04T05:06:07Z INFO n1 leads term 2", mapping: Self.mapping.replacing(old, with: new))
    #expect(text.contains("kv.yaml:") && text.contains(said), "\(text)")
  }
}
