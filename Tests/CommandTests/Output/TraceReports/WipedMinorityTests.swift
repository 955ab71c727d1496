import Foundation
import RaftTraceTestSupport
import Testing

@Suite("A wiped server endangers the data of the others only if they may have relied on it")
struct WipedMinorityTests {
  private static let fixtures = "Tests/Fixtures/Diagnosis/WipedMinorities"

  private func run(_ command: String = "check", in folder: String, files: String = "*") throws
    -> Sandbox.Outcome
  {
    try Sandbox().run("cd \(Self.fixtures)/\(folder) && raft-trace \(command) \(files)")
  }

  @Test(
    arguments: TestScale.sample([
      ("crash-loop", "ash", "elm leads term 2"), ("down", "n2", "n1 leads term 2"),
      ("five-down", "n1", "n2 leads term 2"), ("leader-moves", "n2", "n3 leads term 3"),
    ]))
  func besideAHealthyMajorityItIsReplacedAfterABackup(folder: String, wiped: String, leader: String) throws {
    let outcome = try run(in: folder)
    let report = outcome.words
    #expect(outcome.status == 1)
    #expect(report.contains("DEGRADED \(wiped) is"), "\(report)")
    #expect(report.contains(leader))
    #expect(report.contains(/Copy the data directory of every member\..*etcdctl member remove/))
    #expect(report.contains("\(wiped) restarts in term 0 with an empty log."))
    #expect(!report.contains(/Data at risk|may differ/))
  }

  @Test(
    .long,
    arguments: TestScale.sample([
      "replaced", "five-replaced", "replaced-then-failover", "former-leader-rejoins",
    ]))
  func afterItsRepairTheClusterIsHealthy(folder: String) throws {
    let report = try run(in: folder).words
    #expect(report.hasPrefix("VIOLATES"))
    #expect(report.contains("NO FAULT"), "\(report)")
    #expect(!report.contains(/Data at risk|may differ|member remove/))
  }

  @Test(
    .long,
    arguments: TestScale.sample([
      "check --details", "check --json", "check --output-format markdown", "stats", "stats --json",
      "view --no-open -o -",
    ]))
  func everyOutputHasTheState(command: String) throws {
    for (folder, state) in [("down", "DEGRADED"), ("replaced", "NO FAULT")] {
      let report = try run(command, in: folder).words
      // The page's script has every word, so only its data counts.
      #expect(report.contains(command.hasPrefix("view") ? "\"\(state):\"" : state), "\(folder)")
      #expect(!report.contains(/DivergentData|data may differ/), "\(folder)")
    }
  }

  @Test func anIdleClusterIsHealthyAfterItsRepair() throws {
    let report = try run(in: "replaced-then-idle").words
    #expect(report.contains("NO FAULT mango leads term 2."), "\(report)")
  }

  @Test(.long) func aRestartBetweenTheRemovalAndTheAdditionIsHistory() throws {
    let sandbox = try Sandbox()
    // The last failed start is repeated just after the removal.
    let command = """
      for n in n1 n2 n3; do gzip -dc \(Self.fixtures)/replaced/$n.log.gz > $n.log; done
      { sed '/17:14:28\\./,$d' n2.log; grep '17:14:22\\.' n2.log | sed 's/17:14:22\\.3/17:14:27.9/;s/17:14:22\\.2/17:14:27.8/'
        sed -n '/17:14:28\\./,$p' n2.log; } > looped.log
      raft-trace check n1.log looped.log n3.log
      """
    let report = try sandbox.run(command).words
    #expect(report.contains("violated 3 times") && report.contains("NO FAULT"), "\(report)")
  }

  @Test(.long) func anEarlierMomentIsDegraded() throws {
    let report = try run("check --until 17:14:23", in: "replaced").words
    #expect(report.contains("DEGRADED"), "\(report)")
    #expect(!report.contains("may differ"))
  }

  @Test(.long) func theViolationFailsAScriptUnlessItIsAllowed() throws {
    #expect(try run("check --fail-on degraded", in: "replaced").status == 1)
    #expect(try run("check --fail-on degraded --allow CommitLeLast", in: "replaced").status == 0)
    #expect(try run("check --fail-on degraded --allow CommitLeLast", in: "down").status == 1)
  }

  @Test(
    arguments: TestScale.sample([
      ("votes-for-lagging-server", "*"), ("votes-for-lagging-server", "n1* n2*"), ("no-quorum", "*"),
      ("down", "n2*"),
    ]))
  func afterItsVoteOrWithoutAHealthyMajorityTheDataIsAtRisk(folder: String, files: String) throws {
    let report = try run(in: folder, files: files).words
    #expect(report.contains("Data at risk"), "\(report)")
    #expect(report.contains("First: Copy the data directory"))
    #expect(!report.contains(/DEGRADED|NO FAULT|member remove/))
  }

  /// Minutes after n3 has rejoined, n1 wins an election for which only n3 can have voted.
  @Test(.long) func thatItHasCaughtUpIsOnlyProbable() throws {
    let election = """
      { grep 'became candidate at term 3' n2.log; grep 'became leader at term 3' n2.log; } |
        sed 's/17:14:39/17:19:39/;s/term 3/term 4/;s/ef7f86ca9703f8d3/931318539a8e95a/' >> n1.log
      """
    func report(after change: String) throws -> String {
      let unpack =
        "for n in n1 n2 n3; do gzip -dc \(Self.fixtures)/former-leader-rejoins/$n.log.gz > $n.log; done"
      return try Sandbox().run("\(unpack)\n\(change)\nraft-trace check n?.log").words
    }
    let presumed = try report(after: election)
    #expect(presumed.contains("n3 probably caught up") && !presumed.contains("Data at risk"), "\(presumed)")
    #expect(try !report(after: "").contains("caught up"))
  }

  @Test(.long) func aCopyOfAMemberPutsTheDataAtRisk() throws {
    #expect(try run(in: "../RiskyRepairs/etcd-member-copied").words.contains("Data at risk"))
  }

  @Test(.long) func aLogMayBeginAfterTheWipe() throws {
    let command = """
      gzip -dc \(Self.fixtures)/five-down/n1.log.gz | sed -n '/17:14:20\\./,$p' > n1.log
      raft-trace check n1.log \(Self.fixtures)/five-down/n[2-5]*
      """
    let report = try Sandbox().run(command).words
    #expect(report.contains(/DEGRADED.*etcdctl member remove/), "\(report)")
  }

  /// The start of n2 is moved after the election of term 3, and it then hears from the leader of term 2 or of term 3.
  @Test(.long, arguments: [true, false])
  func followingADeposedLeaderPutsTheDataAtRisk(isDeposed: Bool) throws {
    let later = "s/17:14:54/17:14:58/;s/17:14:55/17:14:59/"
    let newLeader =
      "/17:14:59/{s/37f6ecc4350c53ca .term: 2/3684f1ae6ba47c91 [term: 3/;s/at term 2/at term 3/;}"
    let command = """
      gzip -dc \(Self.fixtures)/leader-moves/n2.log.gz | sed '\(later)' | sed '\(isDeposed ? "" : newLeader)' > n2.log
      raft-trace check n2.log \(Self.fixtures)/leader-moves/n[13]*
      """
    let report = try Sandbox().run(command).words
    #expect(report.contains("Data at risk") == isDeposed, "\(report)")
    #expect(report.contains("DEGRADED") != isDeposed, "\(report)")
  }
}
