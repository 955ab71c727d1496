import RaftTraceTestSupport
import Testing

@Suite("Each line has one process and one clock, and a report says no more than the lines show", .long)
struct LineOwnerTests {
  private func check(_ folder: String) throws -> Sandbox.Outcome {
    try Sandbox().run("cd Tests/Fixtures/Input/BugReportLogs/\(folder) && raft-trace check *")
  }

  @Test(arguments: [
    ("newer-container-listed-first", "was shut down on request", "lost"),
    ("one-stray-date", "span 2 minutes", "2106"),
    ("one-zoned-line-adds-hours", "span 70 seconds", "NO FAULT"),
    ("side-logs-counted-as-servers", "these 3 are all the servers", "these 6"),
    ("two-processes-with-id-1-become-one", "2 clusters", "restarted"),
    ("unread-shutdown-called-crash", "n3 restarted", "without a shutdown"),
    ("stale-join-address-is-a-fault", "NO FAULT", "lost its connections"),
    ("own-address-called-the-lost-peer", "reach server 0 and server 1", "reach flow-2"),
    ("paste-without-prefixes-refused", "no route to 10.20.0.23:4647 and 10.20.0.24:4647", "--since"),
    ("deciding-info-line-not-shown", "leader is 10.20.0.5 (paste.log:6)", "gets no answer"),
    ("deciding-info-line-not-shown", "journalctl -u consul --since 2025-04-07", "-1h"),
    ("transfer-is-not-disruption", "transferred leadership", "forced"),
  ])
  func screen(folder: String, said: String, unsaid: String) throws {
    let screen = try check(folder).words
    #expect(screen.contains(said), "\(screen)")
    #expect(!screen.contains(unsaid), "\(screen)")
  }

  @Test(arguments: [
    ("etcd-one-round-two-peers-down", "connect: no route to host"),
    ("vault-join-fails-on-certificate", "x509: certificate is valid for"),
    ("vault-new-voter-refuses-connections", "connect: connection refused"),
  ])
  func aPasteWithOneFaultFitsOneScreen(folder: String, deciding: String) throws {
    let outcome = try check(folder)
    #expect(outcome.output.count(where: \.isNewline) <= 24, "\(outcome.output)")
    #expect(outcome.words.contains(deciding), "\(outcome.output)")
  }

  @Test func theStaticPodOfRKE2IsCollected() throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      #"{"level":"fatal","ts":"2031-02-03T07:00:00.1Z","caller":"etcdmain/etcd.go:1","msg":"discovery failed","#
        + #""error":"open /var/lib/rancher/rke2/server/db/etcd/member: permission denied"}"# + "\n",
      to: "paste.log")
    #expect(try sandbox.run("raft-trace check paste.log").words.contains("/var/log/pods/kube-system_etcd-*"))
  }

  @Test func aClientIsNoVoter() throws {
    func lines(_ host: Int, _ second: Int, _ messages: String...) -> [String] {
      messages.map { "box-\(host)  | 2031-02-03T07:00:\(second).000Z \($0)\n" }
    }
    let starts = (1...3).flatMap {
      lines(
        $0, 10, "[INFO]  agent.server.raft: initial configuration: index=0 servers=[]",
        "[INFO]  agent.server.raft: entering follower state: follower=\"Node at 10.0.0.\($0):8300 [Follower]\" leader="
      )
    }
    let client = lines(4, 11, "[ERROR] agent: Coordinate update error: error=\"No cluster leader\"")
    let election = lines(
      1, 12, "[INFO]  agent.server.raft: entering leader state: leader=\"Node at 10.0.0.1:8300 [Leader]\"")
    let stops = (1...3).flatMap {
      lines($0, 50, "[INFO]  agent: Requesting shutdown", "[INFO]  agent: shutdown complete")
    }
    let sandbox = try Sandbox()
    try sandbox.write([starts, client, election, stops].joined().joined(), to: "compose.log")
    #expect(
      try sandbox.run("raft-trace check compose.log").words.contains("All servers were shut down on request"))
  }

  @Test func aSecondInstanceDoesNotProveThatTheFirstIsDown() throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      #"{"level":"fatal","ts":"2025-04-08T11:00:00.1Z","caller":"etcdmain/etcd.go:1","msg":"discovery failed","#
        + #""error":"listen tcp 127.0.0.1:2380: bind: address already in use"}"# + "\n", to: "second.log")
    let first = "sed -n 2,11p Tests/Fixtures/Input/BugReportLogs/newer-container-listed-first/minikube.txt"
    let screen = try sandbox.run("\(first) | cat - second.log | raft-trace check -").words
    #expect(screen.contains("is probably down"), "\(screen)")
  }

  @Test func aSealWithoutANewProcessIsNoShutdown() throws {
    func unseal(_ term: Int) -> [String] {
      [
        "storage.raft: initial configuration: index=1 servers=\"[{Suffrage:Voter ID:n1 Address:10.0.0.1:8201}]\"",
        "storage.raft: entering candidate state: node=\"Node at 10.0.0.1:8201 [Candidate]\" term=\(term)",
        "storage.raft: entering leader state: leader=\"Node at 10.0.0.1:8201 [Leader]\"",
      ]
    }
    let messages = unseal(2) + ["core: marked as sealed", "core: vault is sealed"] + unseal(3)
    let sandbox = try Sandbox()
    try sandbox.write(
      messages.enumerated().map { "2031-02-03T07:00:\(10 + 3 * $0).000Z [INFO]  \($1)\n" }.joined(),
      to: "n1.log")
    let screen = try sandbox.run("raft-trace check n1.log").words
    #expect(screen.contains("was sealed") && !screen.contains("shut down on request"), "\(screen)")
  }

  @Test(arguments: ["1", "5,6", "$"])
  func aFewStrayDatesMoveNoEnd(lines: String) throws {
    let stray = "sed -e s/^2106-02-07/2026-03-02/ -e '\(lines)s/^2026/2106/' n1.log"
    let screen = try Sandbox().run(
      "cd Tests/Fixtures/Input/BugReportLogs/one-stray-date && \(stray) | raft-trace check - n2.log n3.log"
    ).words
    #expect(screen.contains("span 2 minutes"), "\(screen)")
  }

  @Test(arguments: ["vault-2-kill", "etcd-7-kill", "nomad-1-kill"])
  func wrappedLogsGetNoState(recording: String) throws {
    let wrap =
      "for n in n1 n2 n3; do gzip -dc Tests/Clusters/Recordings/\(recording)/$n.log.gz | fold -w 120 > $n.log; done"
    let outcome = try Sandbox().run("\(wrap); raft-trace check --fail-on degraded n?.log")
    #expect(outcome.status == 2 && outcome.words.contains("wrapped or cut"), "\(outcome.output)")
  }
}
