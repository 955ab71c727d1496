import RaftTraceTestSupport
import Testing

@Suite("Logs that begin long after their servers started", .long, .serialized)
struct LateLogTests {
  /// The first screen for a folder of logs, on one line.
  private func screen(_ logs: [String: [String]]) throws -> String {
    let files = logs.map { "cat > logs/\($0.key).log <<'END'\n\($0.value.joined(separator: "\n"))\nEND\n" }
    let outcome = try Sandbox().run("mkdir logs\n\(files.joined())raft-trace check logs")
    #expect(outcome.status == 2, "\(outcome)")
    return outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private func compaction(at time: String) -> String {
    #"{"level":"info","ts":"2026-03-01T\#(time).100Z","caller":"mvcc/index.go:214","msg":"compact tree index","revision":5}"#
  }

  /// The log of an etcd server that loses a peer at noon.
  private func reporter(_ number: Int, missing host: String) -> [String] {
    func warning(_ second: Int, _ message: String, _ error: String) -> String {
      #"{"level":"warn","ts":"2026-03-01T12:00:\#(second).100Z","caller":"rafthttp/stream.go:421","msg":"\#(message)","#
        + #""local-member-id":"1abae318bc58932\#(number)","remote-peer-id":"5783384be9eeae8f","error":"\#(error)"}"#
    }
    return [
      compaction(at: "10:00:00"),
      warning(10, "lost TCP streaming connection with remote peer", "unexpected EOF"),
    ]
      + stride(from: 15, to: 60, by: 5).map {
        warning($0, "prober detected unhealthy status", "dial tcp \(host):2380: connect: connection refused")
      }
  }

  @Test func aQuietDayHasItsProgramAndPeriod() throws {
    let lines = [compaction(at: "01:00:00"), compaction(at: "23:00:00")]
    let text = try screen(["n1": lines, "n2": [compaction(at: "02:00:00")]])
    #expect(
      ["NO FAULT", "2026-03-01 23:00:00", "2 etcd logs that span 22 hours"].allSatisfy(text.contains),
      "\(text)")
  }

  @Test(arguments: [
    ("consul", "2026-03-01T10:00:00.100Z [INFO]  agent: Synced check: check=web"),
    ("incus", #"time="2026-03-01T10:00:00Z" level=info msg="Pruning expired backups""#),
    ("vault", "2026-03-01T10:00:00.100Z [INFO]  expiration: revoked lease: lease_id=a"),
    ("nomad", "Mar 01 10:00:00 n1 nomad[812]:     2026-03-01T10:00:00.100Z [INFO]  agent: reloading"),
    ("rabbitmq", "2026-03-01 10:00:00.100000+00:00 [info] <0.9.0> accepting AMQP connection <0.9.0>"),
    (
      "mongodb",
      #"{"t":{"$date":"2026-03-01T10:00:00.100+00:00"},"s":"I","c":"NETWORK","msg":"Connection ended"}"#
    ),
  ])
  func routineLinesShowTheProgram(program: String, line: String) throws {
    let text = try screen(["n1": [line]])
    #expect(text.contains("UNKNOWN") && text.contains("1 \(program) log"), "\(text)")
  }

  @Test(arguments: ["n1.etcd.svc", "10.0.0.1"])
  func aSilentLogIsThatOfTheMissingPeer(host: String) throws {
    let text = try screen([
      "n1": [compaction(at: "11:55:00")], "n2": reporter(2, missing: host), "n3": reporter(3, missing: host),
    ])
    #expect(text.contains(/n1 is (probably )?(down|unreachable)/) && !text.contains("state of n1"))
    #expect(host != "10.0.0.1" || text.contains("n1 is probably") && !text.contains("To fix it: Start n1"))
  }

  @Test(arguments: [("10:00:06", true), ("23:00:00", false)])
  func oneSlowRequestMattersOnlyAtTheEnd(end: String, matters: Bool) throws {
    let slow =
      #"{"level":"warn","ts":"2026-03-01T10:00:00.100Z","caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"148ms"}"#
    let routine = (2...5).map { compaction(at: "10:00:0\($0)") }
    #expect(try screen(["n1": [slow] + routine + [compaction(at: end)]]).contains("took too long") == matters)
  }

  @Test func anExitShowsWhichLogIsThatOfTheLostPeer() throws {
    let killed = [
      "Mar 01 11:55:00 n1 etcd[812]: " + compaction(at: "11:55:00"),
      "Mar 01 12:00:10 n1 systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL",
    ]
    let text = try screen([
      "n1": killed, "n2": reporter(2, missing: "10.0.0.1"), "n3": [compaction(at: "11:55:00")],
    ])
    #expect(text.contains(/n1 is (probably )?down/) && !text.contains("unreachable"))
  }

  @Test func otherProgramsMayFillTheStartOfAJournal() throws {
    let outcome = try Sandbox().run(
      """
      seq -f '%09000g' 32 | sed 's/^/Mar 01 09:00:00 h1 sshd[70]: Accepted key /' > in
      echo 'Mar 01 10:00:00 h1 etcd[812]: \(compaction(at: "10:00:00"))' >> in
      raft-trace check in
      """)
    #expect(outcome.output.contains("UNKNOWN") && outcome.output.contains("1 etcd log"), "\(outcome)")
  }

  @Test func aFileWithoutAServerIsNotCalledQuiet() throws {
    let text = try screen([
      "all": [
        "==> etcd [abc] <==", "", "==> kube-apiserver [def] <==",
        "F0506 08:10:30.123456       1 instance.go:290] Error creating leases: open /x: no space left on device",
      ]
    ])
    #expect(text.hasPrefix("INCONCLUSIVE") && text.contains("all.log has no Raft events."), "\(text)")
    #expect(!text.contains("NO FAULT") && !text.contains("Print the server"))
  }

  @Test func aLeaderIsOneServerInItsOwnLogAndInOthers() throws {
    let text = try screen([
      "n1": ["[23] 2026/03/01 17:48:27.466812 [INF] JetStream cluster new metadata leader: n2/test"],
      "n2": ["[25] 2026/03/01 17:48:27.465990 [INF] Self is new JetStream cluster metadata leader"],
    ])
    #expect(text.contains("n2 leads") && !text.contains("Earlier"), "\(text)")
  }

  @Test func aLogThatGoesOnIsNotThatOfARefusingPeer() throws {
    let text = try screen([
      "n1": [compaction(at: "12:00:50")], "n2": reporter(2, missing: "10.0.0.4"),
      "n3": reporter(3, missing: "10.0.0.4"),
    ])
    #expect(
      !text.contains("n1 is") && text.contains("10.0.0.4")
        && text.contains("start it with its data directory"), "\(text)")
  }

  @Test(arguments: [
    #"2026-03-01T10:00:0#.100Z [WARN]  agent: Check socket connection failed: check=service:node-exporter error="dial tcp 10.0.0.1:9100: connect: connection refused""#,
    #"2026-03-01T10:00:0#.100Z [ERROR] agent.http: Request error: error="dial tcp 10.0.0.1:9093: i/o timeout""#,
    #"{"level":"warn","ts":"2026-03-01T10:00:0#.100Z","caller":"embed/config_logging.go:188","msg":"rejected connection on client endpoint","remote-addr":"127.0.0.1:51000","error":"EOF"}"#,
  ])
  func clientsAndServicesAreNoPeers(line: String) throws {
    let text = try screen(["n1": (0..<9).map { line.replacing("#", with: String($0)) }])
    #expect(text.contains("UNKNOWN") && !text.contains(/To (confirm|find out|fix)/), "\(text)")
    #expect(text.contains("9 such lines"), "\(text)")
  }
}
