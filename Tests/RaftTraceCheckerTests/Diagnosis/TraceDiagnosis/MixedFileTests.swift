import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Only a server's own lines, and what its supervisor says about it, are its evidence")
struct MixedFileTests {
  private struct File: WrittenLogs {
    let lines: [String]

    func check() throws -> CheckResult {
      let source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "all.txt")
      return try TraceChecker.check(sources: [source], options: CheckOptions())
    }
  }

  private static let kill = "systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL"
  private static let failure = "systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE"
  private static let healthy = WrittenCluster().then {
    $0.journalZone = 0
    $0.idle([1, 2], at: 30)
  }
  private static let down = healthy.then {
    $0.fail([1, 2], toReach: [3], during: 11...30, "connect: connection refused")
  }
  private static let etcd = [
    "2031-03-04 10:00:00.100000 W | etcdserver: failed to save snapshot: no space left on device",
    "2031-03-04 10:00:01.100000 I | raft: a1a1a1a1a1a1a1a1 became candidate at term 4",
    "2031-03-04 10:00:01.200000 I | raft: a1a1a1a1a1a1a1a1 became leader at term 4",
  ]
  private static let dns = "[ERROR] plugin/errors: 2 a.b. A: read udp 10.2.0.3:5312->10.0.0.9:54: i/o timeout"

  @Test(
    "Other sections and formats add no claim, before the server's lines or after them",
    arguments: TestScale.sample(
      [
        (["==> app [9d41be] <==", "panic: out of memory"], ["==> etcd [5b1e07] <=="]),
        (["* ==> dmesg <==", "[  +0.1] ERROR: read-only file system"], ["* ==> etcd [5b1e07] <=="]),
        (["==> web.log <==", "2031-03-04 10:00:01 FATAL too many open files"], ["==> db.log <=="]),
        (
          ["==== START logs for container web of pod a/web-1 ====", "fatal error: out of memory"],
          ["==== START logs for container store of pod a/store-1 ===="]
        ),
        (["INFO[0001] Building the cluster", "FATA[0395] too many open files"], []),
        ([dns, "F0304 10:00:01.300000       1 main.go:9] too many open files"], []),
        (["2031/03/04 10:00:02 [crit] 7#7: accept4() failed (24: Too many open files)"], []),
        (["2031-03-04 10:00:02.123 UTC [7] FATAL:  out of memory"], []),
        (["2031-03-04 10:00:02,123 ERROR backup failed", "java.io.IOException: Too many open files"], []),
        ([#"{"severity":"FATAL","text":"too many open files"}"#], []),
        (["| ssh | -- sudo iptables -F | minikube |", "| grade | F | 12 |"], []),
      ] as [([String], [String])], quick: 2))
  func sections(other: [String], heading: [String]) throws {
    let alone = try File(lines: Self.etcd).claims()
    #expect(alone.contains { $0.contains("DiskFull") })
    #expect(try File(lines: other + heading + Self.etcd).claims() == alone)
    #expect(try File(lines: heading + Self.etcd + other).claims() == alone)
  }

  @Test(
    "Plain text counts only where it may have ended the process",
    arguments: TestScale.sample(["Error: open db: too many open files", "FATAL: too many open files"]))
  func plainText(_ line: String) throws {
    let alone = try File(lines: Self.etcd).claims()
    #expect(try File(lines: [Self.etcd[0], Self.etcd[1], line, Self.etcd[2]]).claims() == alone)
    #expect(try File(lines: Self.etcd + [line]).claims() != alone)
    let start =
      "2031-03-04 10:00:00.050000 I | raft: newRaft a1a1a1a1a1a1a1a1 [peers: [], term: 3, commit: 5, applied: 0, lastindex: 5, lastterm: 3]"
    #expect(try File(lines: [line, start] + Self.etcd).claims() != File(lines: [start] + Self.etcd).claims())
  }

  @Test("A panic after another program's error is the server's")
  func panic() throws {
    let other = "2031-03-04 10:00:01,200 ERROR backup failed"
    let panic = "fatal error: out of memory"
    #expect(try File(lines: Self.etcd + [other, panic]).claims().contains { $0.contains("OutOfMemory") })
  }

  @Test("A passage that fails to reach the log's own server is another member's")
  func pastedMember() throws {
    let pasted = [("b2", 2), ("a1", 1)].map { id, host in
      "2031-03-04 10:30:00.100000 W | rafthttp: health check for peer \(String(repeating: id, count: 8)) could not connect: dial tcp 10.0.0.\(host):2380: connect: connection refused"
    }
    let own = Self.etcd + ["root@n1:~#"]
    let alone = try File(lines: own).claims()
    #expect(try File(lines: own + pasted).claims() == alone)
    #expect(try File(lines: own + [pasted[0]]).claims() != alone)
  }

  @Test(
    "Other units and processes add no claim",
    arguments: TestScale.sample(
      [
        "web[77]: panic: runtime error: index out of range",
        #"dockerd[77]: time="2031-03-04T10:00:10Z" level=fatal msg="no space left on device""#,
        "kernel: Out of memory: Killed process 77 (etcd) total-vm:9kB",
        "systemd[1]: etcd-backup.service: Main process exited, code=killed, status=9/KILL",
        "systemd[1]: etcd.service: Control process exited, code=exited, status=1/FAILURE",
        "systemd[1]: etcd.service: A process of this unit has been killed by the OOM killer.",
        "systemd[1]: Stopped etcd backup.", "systemd[1]: Stopped etcd.socket.",
      ]))
  func otherUnits(_ line: String) throws {
    #expect(try Self.healthy.then { $0.journal(3, at: 10, line) }.claims() == Self.healthy.claims())
  }

  @Test(
    "A journal says how a process ended, in any time zone",
    arguments: TestScale.sample(
      [
        ([kill], "Killed"), ([failure], "FatalError"),
        (["systemd: etcd.service: main process exited, code=dumped, status=11/SEGV"], "FatalError"),
        (["systemd[1]: Stopping etcd.service...", kill], "ShutDown"),
        (["systemd[1]: Stopping A store...", failure, "systemd[1]: Stopped A store."], "ShutDown"),
        (["systemd[1]: Stopping A proxy...", kill, "systemd[1]: Stopped A store."], "Killed"),
        (["kernel: [ 12.5] Out of memory: Killed process 4001 (etcd) total-vm:9kB", kill], "OutOfMemory"),
        ([kill, "systemd[1]: etcd.service: Failed with result 'oom-kill'."], "OutOfMemory"),
        (["systemd[1]: Stopping etcd.service - A store...", failure], "ShutDown"),
        (["systemd[1]: etcd.service: Deactivated successfully."], "ShutDown"),
      ] as [([String], String)]), TestScale.sample([0, -7]))
  func exits(_ example: (lines: [String], cause: String), zone: Int) throws {
    let claims = try Self.down.then {
      $0.journalZone = zone
      for line in example.lines { $0.journal(3, at: 10, line) }
    }.claims()
    #expect(claims.contains { $0.hasSuffix("observed suffers \(example.cause) n3") }, "\(claims)")
    #expect(claims.contains("ProcessEnded inferred current down n3"), "\(claims)")
  }

  @Test("The documents of a cluster's dump are neither an export nor a log")
  func dump() throws {
    let documents = [
      "{", #"    "kind": "NodeList","#, #"    "items": [{"message": "Error: out of memory"}]"#, "}",
      "==== START logs for container etcd of pod a/etcd-1 ====",
    ]
    #expect(try File(lines: documents + Self.etcd).claims() == File(lines: Self.etcd).claims())
  }

  @Test("A server that cannot be started again is not down on request")
  func failedStart() throws {
    let claims = try Self.down.then {
      $0.shutDown(3, at: 9.5)
      $0.journal(3, at: 10, "systemd[1]: Stopped etcd.service.")
      $0.journal(3, at: 20, "systemd[1]: Starting etcd.service...")
      $0.journal(3, at: 20.1, "systemd[1]: etcd.service: Main process exited, code=exited, status=203/EXEC")
    }.claims()
    #expect(claims.contains { $0.contains("explains FatalError") }, "\(claims)")
    #expect(!claims.contains { $0.contains("explains ShutDown") })
  }

  @Test("A start is recognized by the description of its unit")
  func description() throws {
    let claims = try Self.healthy.then {
      $0.journal(3, at: 10, Self.kill)
      $0.journal(3, at: 15, "systemd[1]: etcd.service: Scheduled restart job, restart counter is at 1.")
      $0.journal(3, at: 15.1, "systemd[1]: Stopped A store.")
      $0.journal(3, at: 15.2, "systemd[1]: Started A store.")
    }.claims()
    #expect(claims.filter { $0.contains("down") } == ["ProcessEnded inferred down n3"])
  }

  @Test("Beside a quiet server, another known program is no server")
  func quietNeighbor() throws {
    let own = (1...3).map {
      "Mar 04 10:0\($0):00 n1 etcd[4001]: 2031-03-04 10:0\($0):00.100000 I | etcdserver: compacted 7"
    }
    let other = [
      "Mar 04 10:04:00 n1 consul[77]: 2031-03-04T10:04:00.100Z [INFO]  agent: Synced node info",
      "Mar 04 10:04:01 n1 " + Self.kill.replacing("etcd", with: "consul"),
    ]
    #expect(try File(lines: own + other).claims() == File(lines: own).claims())
  }

  @Test("A process that goes on logging has not ended")
  func outlived() throws {
    let running = Self.healthy.then { $0.idle([3], at: 30) }
    #expect(try running.then { $0.journal(3, at: 10, Self.kill) }.claims() == running.claims())
  }

  @Test("A server that was started again is not down", arguments: [true, false])
  func restarted(logsStart: Bool) throws {
    let claims = try Self.healthy.then {
      $0.journal(3, at: 10, Self.kill)
      $0.journal(3, at: 15, "systemd[1]: Started etcd.service.")
      if logsStart { $0.start(3, at: 15.1, term: 2) }
    }.claims()
    #expect(claims.filter { $0.contains("down") } == ["ProcessEnded inferred down n3"])
  }

  @Test("A crash loop is one server, also with more processes than sources are kept", .long)
  func crashLoop() throws {
    let loop = Self.healthy.then {
      for second in 10..<1100 {
        $0.log(3, at: Double(second), "I | etcdmain: etcd Version: 3.3.25")
        $0.log(3, at: Double(second), "C | etcdmain: open /srv/etcd/.touch: read-only file system")
      }
    }
    let claims = try loop.claims()
    #expect(claims.contains { $0.hasSuffix("current down n3") })
    #expect(try claims == loop.then { $0.journalZone = nil }.claims())
  }

  @Test("The journal's JSON and export forms show an exit too", arguments: [true, false])
  func forms(isJSON: Bool) throws {
    let entries = Self.etcd.map { ("etcd", 4001, $0) } + [("systemd", 1, String(Self.kill.dropFirst(12)))]
    let lines = entries.enumerated().flatMap { i, entry -> [String] in
      let fields = [
        ("__REALTIME_TIMESTAMP", "193038480\(i)300000"), ("_HOSTNAME", "n1"), ("SYSLOG_IDENTIFIER", entry.0),
        ("_PID", "\(entry.1)"), ("MESSAGE", entry.2),
      ]
      guard isJSON else { return fields.map { "\($0)=\($1)" } + [""] }
      return ["{" + fields.map { "\"\($0)\":\"\($1)\"" }.joined(separator: ",") + "}"]
    }
    #expect(try File(lines: lines).claims().contains { $0.hasSuffix("observed suffers Killed n1") })
  }
}
