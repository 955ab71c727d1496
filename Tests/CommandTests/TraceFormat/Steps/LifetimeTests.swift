import RaftTraceTestSupport
import Testing

@Suite("A restored, forced or re-created cluster begins a new lifetime", .long, .serialized)
struct LifetimeTests {
  private static let recoveries = "Tests/Fixtures/Diagnosis/DisasterRecoveries"
  private static let wipe = "samples/etcd-two-leaders"

  /// The output of a shell command, on one line.
  private func report(_ command: String, in sandbox: Sandbox? = nil) throws -> (text: String, status: Int) {
    let outcome = try (sandbox ?? Sandbox()).run(command)
    let text = (outcome.output + outcome.errors).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return (text, Int(outcome.status))
  }

  private func check(_ run: String, _ arguments: String = "*.gz") throws -> (text: String, status: Int) {
    try report("cd -P \(Self.recoveries)/\(run) && raft-trace check \(arguments)")
  }

  @Test(
    "The report names the line that begins the lifetime, and its leader is the current one",
    arguments: [
      ("etcd-restore", "started from a backup, which began lifetime 2", "n3 leads term 3"),
      ("etcd-restore-new-token", "started from a backup, which began lifetime 2", "n2 leads term 3"),
      ("etcd-restore-in-split-logs", "started from a backup, which began lifetime 2", "leads term 4"),
      ("etcd-force-new-cluster", "n2 was started with --force-new-cluster", "n3 leads term 5"),
      ("etcd-3.4-force-new-cluster", "n2 was started with --force-new-cluster", "n2 leads term 3"),
      ("etcd-wipe-all", "started with empty state, which began lifetime 2", "n1 leads term 4"),
      ("nomad-peers-file", "n3.global replaced the membership outside of Raft", "n3.global leads term 3"),
      ("nomad-peers-file-on-all", "replaced the membership outside of Raft", "n3.global leads term 5"),
      ("vault-peers-file", "n1 replaced the membership outside of Raft", "n1 leads term 5"),
      (
        "nacos-standalone-recreated", "b96e40a15c73:7848 started with empty state",
        "b96e40a15c73:7848 leads term 1"
      ),
    ])
  func newLifetime(run: String, beginning: String, leader: String) throws {
    let (text, status) = try check(run)
    #expect(status == 0)
    #expect(text.contains(beginning), "\(text)")
    #expect(text.contains(leader), "\(text)")
    #expect(!text.contains("split in two") && !text.contains("file:"), "\(text)")
  }

  @Test("New IDs at the old addresses are the same hosts in a new lifetime")
  func newIDs() throws {
    let (text, _) = try check("nomad-wipe-all-and-restore", "--details *.gz")
    #expect(text.contains("the cluster was re-created") && text.contains("n2.global leads term 3"))
    #expect(!text.contains("used the same name"))
  }

  @Test("A forced recovery is reported with the committed entries that it lost")
  func loss() throws {
    let (text, _) = try check("etcd-force-loses-entries")
    #expect(
      text.contains("n3 had committed index 15, so the recovered log lacked at least entries 14 to 15")
    )
  }

  @Test("Servers that are wiped one at a time keep their cluster", arguments: ["nomad", "nats"])
  func rollingWipe(system: String) throws {
    let (text, status) = try check("\(system)-rolling-wipe", "--details *.gz")
    #expect(status != 1)
    #expect(!text.contains("lifetime"), "\(text)")
    // The details have each removal as history, so only the first screen shows whether one still counts.
    let screen = try check("\(system)-rolling-wipe").text
    #expect(!screen.contains("removed"), "\(screen)")
  }

  @Test("A minimized proof does not blame the survivor's restart")
  func survivorIsNoCause() throws {
    let (text, status) = try report(
      "raft-trace minimize Tests/Fixtures/Verdict/RealClusters/etcd-3.5/s8-wipe-majority/n?.log* -o small.ndjson"
        + " > /dev/null 2>&1; raft-trace check small.ndjson")
    #expect(status == 1)
    #expect(!text.contains("n1 restarted with less state"), "\(text)")
  }

  @Test("The same wipe of all servers at once is a new lifetime, also without terms")
  func wipeWithoutTerms() throws {
    #expect(try check("nats-wipe-all").text.contains("The cluster was re-created"))
  }

  @Test(
    "Two lifetimes that run at the same time are the first incident",
    arguments: [
      ("ovn-founder-wiped", "The cluster is split in two"),
      ("etcd-founder-alone", "The cluster is split in two"),
      ("etcd-force-beside-majority", "The cluster is probably split in two"),
    ])
  func split(run: String, headline: String) throws {
    let (text, status) = try check(run, "--fail-on SplitCluster *.gz")
    let alarm = headline.contains("probably") ? "probably split" : "split"
    #expect(
      text.hasPrefix(
        "CONFORMS – the cluster is \(alarm); no safety violation in elections FAULT \(headline)"),
      "\(text)")
    #expect(status != 0)
  }

  @Test("Two databases on the same hosts are two clusters")
  func twoDatabases() throws {
    let (text, status) = try check("ovn-northbound-and-southbound", "--details *.gz")
    #expect(status == 0)
    #expect(text.contains("Cluster of n1-sb, n2-sb and n3-sb"))
    #expect(!text.contains("also led") && !text.contains("lifetime"))
  }

  @Test("A log that ends before the wipe shows no survivor")
  func shortLog() throws {
    let (text, status) = try check("etcd-third-not-restarted")
    #expect(status == 2)
    #expect(text.hasPrefix("INCONCLUSIVE – either n1 and n2 lost data, or the whole cluster was re-created"))
    #expect(text.contains("add any earlier and later lines of n3") && !text.contains("To fix it"))
  }

  @Test("Without the survivor's log, the report gives both readings and asks for it; a conversion agrees")
  func missingLog() throws {
    let (text, status) = try report("raft-trace check \(Self.wipe)/n[23].log")
    #expect(status == 2)
    #expect(text.contains("kept its data, ElectionSafety is violated. If all members were wiped"), "\(text)")
    #expect(text.contains("add the log of 7939102d064b6e0"), "\(text)")
    let converted = try report(
      "raft-trace convert \(Self.wipe)/n[23].log -o t.ndjson && raft-trace check t.ndjson")
    #expect(converted.status == 2)
  }

  @Test(
    "With a survivor's log, a wipe violates whatever that server's clock shows",
    arguments: [
      ("\(recoveries)/etcd-wipe-two", "n1"),
      ("Tests/Fixtures/Verdict/RealClusters/hashicorp-1.7/s8b-wipe-majority", "n2"),
    ], ["2025", "2026", "2027"])
  func survivor(run: (folder: String, survivor: String), year: String) throws {
    let sandbox = try Sandbox()
    for server in ["n1", "n2", "n3"] {
      let text = try PackageFile.text("\(run.folder)/\(server).log.gz")
      try sandbox.write(
        server == run.survivor ? text.replacing("2026-", with: "\(year)-") : text, to: "\(server).log")
    }
    #expect(try report("raft-trace check n?.log", in: sandbox).text.hasPrefix("VIOLATES"))
  }

  @Test("One log from before a wipe and two from after it prove no violation")
  func logsOfDifferentLifetimes() throws {
    let sandbox = try Sandbox()
    for server in ["n1", "n2", "n3"] {
      let lines = try PackageFile.text("\(Self.recoveries)/etcd-wipe-all/\(server).log.gz").split(
        separator: "\n")
      let wipe = try #require(lines.lastIndex { $0.contains(#""member-initialized":false"#) })
      try sandbox.write(
        (server == "n2" ? lines[..<wipe] : lines[wipe...]).joined(separator: "\n") + "\n", to: "\(server).log"
      )
    }
    let (text, status) = try report("raft-trace check n?.log", in: sandbox)
    #expect(status == 2)
    #expect(text.contains("or the logs are from two lifetimes of the cluster"), "\(text)")
    #expect(
      try report("raft-trace convert n?.log -o t.ndjson && raft-trace check t.ndjson", in: sandbox).status
        == 2)
  }

  @Test(
    "A minimized violation keeps the line that shows the survivor",
    arguments: ["ElectionSafety", "IdentityStable"])
  func minimized(property: String) throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run("raft-trace minimize --only \(property) -o small.ndjson \(Self.wipe)/n?.log")
    #expect(try report("cat small.ndjson", in: sandbox).text.contains(#"n1.log:129""#))
    #expect(try report("raft-trace check small.ndjson", in: sandbox).status == 1)
  }

  @Test("A pipe gets the same lifetimes as files do")
  func pipe() throws {
    let (text, status) = try report(
      "gzip -dc \(Self.recoveries)/etcd-force-loses-entries/n1.log.gz | raft-trace check -")
    #expect(status == 0)
    #expect(text.contains("which began lifetime 2"))
  }
}
