import RaftTraceTestSupport
import Testing

@Suite("check --why derives each sentence from the lines", .long, .serialized)
struct WhyTests {
  private static let logs = "cd Tests/Clusters/Recordings/etcd-7-kill && raft-trace check"

  private func words(_ text: String) -> String {
    text.split { $0.isWhitespace || $0 == "│" }.joined(separator: " ")
  }

  @Test func theDerivationFollowsTheUnchangedScreen() throws {
    let screen = try Sandbox().run("\(Self.logs) *.gz")
    let why = try Sandbox().run("\(Self.logs) --why *.gz")
    #expect(why.status == screen.status && why.output.hasPrefix(screen.output))
    #expect(why.output.split(separator: "\n").allSatisfy { $0.count <= 80 })
    let text = words(String(why.output.dropFirst(screen.output.count)))
    for phrase in ["leads term", "inferred by LeaderInOffice", "by NoShutdownMessage", "observed: n"] {
      #expect(text.contains(phrase), "\(why.output)")
    }
  }

  @Test(arguments: ["", "--details"])
  func eachSideOfASplitIsDerivedFromItsOwnLedger(option: String) throws {
    // The earlier side loses its quorum, which only its own ledger shows.
    let failure =
      #"{"level":"fatal","ts":"2026-12-27T09:44:40.000Z","caller":"etcdserver/raft.go:1","#
      + #""msg":"failed to save Raft hard state and entries","error":"no space left on device"}"#
    let folder = "Tests/Fixtures/Diagnosis/DisasterRecoveries/etcd-force-beside-majority"
    let outcome = try Sandbox().run(
      "for n in n1 n2 n3; do gzip -dc \(folder)/$n.log.gz > $n.log; done; echo '\(failure)' >> n3.log; "
        + "raft-trace check --why \(option) n1.log n2.log n3.log")
    #expect(outcome.errors.isEmpty)
    #expect(
      words(outcome.output).contains("n2 is unreachable – inferred by FailedLinks"), "\(outcome.output)")
  }

  @Test func theDecidingLineComesFirstAndClocksAreOneStep() throws {
    let check = "raft-trace check samples/etcd-certificate-expired"
    let screen = try Sandbox().run(check).output
    let why = try Sandbox().run("\(check) --why").output.dropFirst(screen.count)
    #expect(why.hasPrefix("\nDeciding line: n2.log:102") && why.count { $0 == "\n" } <= 24, "\(why)")
    #expect(!why.contains("runs from") && why.contains("periods"), "\(why)")
    #expect(try Sandbox().run("\(check) --why --details").output.contains("runs from"))
  }

  @Test func everyRuleThatItNamesIsExplained() throws {
    let text = words(try Sandbox().run("\(Self.logs) --why --details *.gz").output)
    let rules = Set(text.matches(of: /(?:inferred|guessed) by (\w+)/).map(\.1))
    #expect(rules.count > 3)
    for rule in rules {
      #expect(words(try Sandbox().run("raft-trace explain \(rule)").output).contains("rule of the diagnosis"))
    }
  }

  @Test(arguments: ["--each", "--output json"])
  func itNeedsTheTextReport(option: String) throws {
    let outcome = try Sandbox().run("\(Self.logs) --why \(option) *.gz")
    #expect(outcome.status == 64 && outcome.errors.contains("--why explains"))
  }

  @Test(arguments: ["n1 n2 n3", "n3 n2 n1", "n2 n1 n3"])
  func joinedLogsGiveTheProofOfSeparateFiles(order: String) throws {
    let files = order.split(separator: " ").map { "samples/etcd-two-leaders/\($0).log" }.joined(
      separator: " ")
    func story(_ command: String) throws -> [String] {
      let output = try Sandbox().run(command).output
      return output.matches(of: /(?m)^(Cause: .*)|(n\d (?:becomes leader|restarts|votes for n2))/).map {
        String($0.0)
      }
    }
    let separate = try story("raft-trace check \(files)")
    #expect(separate.count == 6)
    #expect(try story("cat \(files) | raft-trace check -") == separate)
  }

  @Test func aLineWithoutTheCollectorsPrefixIsAnotherServers() throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      """
      2031-03-04 05:06:07.200100+00:00 [info] <0.251.0> queue 'q' in vhost '/': granting vote for {'%2F_q','rabbit@mq-c'} with last {index, term} {88,5} for term 6 previous term was 5
      mq-c  | 2031-03-04 05:06:07.203300+00:00 [notice] <0.377.0> queue 'q' in vhost '/': candidate -> leader in term: 6 machine version: 7, last applied 88

      """, to: "paste.log")
    let text = words(try sandbox.run("raft-trace check paste.log").output)
    #expect(
      text.contains("mq-c leads term 6") && !text.contains("restarted") && !text.contains("lost"), "\(text)")
  }

  @Test func aMappingsHabitsAreChecked() throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      """
      mapping: kv
      title: kv
      servers: {file: one}
      lines: [{text: "{time} {_:word} {message}"}]
      rules: [{line: "leading term {currentTerm}", event: roleChanged, set: {role: leader}}]
      habits: {retrySeconds: soon}

      """, to: "kv.yaml")
    try sandbox.write("2031-03-04T05:06:07Z INFO leading term 2\n", to: "n1.log")
    let errors = try sandbox.run("raft-trace check --mapping kv.yaml n1.log").errors
    #expect(errors.contains("kv.yaml:6") && errors.contains("a number of seconds"), "\(errors)")
  }
}
