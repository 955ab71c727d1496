import RaftTraceTestSupport
import Testing

@Suite("A guess that cannot decide gives the print to add", .long)
struct PrintAdviceTests {
  private static let election = """
    S1 T1 became candidate
    S2 T1 granted vote to S1
    S1 T1 became leader

    """

  private func check(_ log: String, _ options: String = "") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(log, to: "run.log")
    return try sandbox.run("raft-trace check \(options) run.log")
  }

  private static func prefixed(_ prefix: String) -> String {
    election.split(separator: "\n").map { "\(prefix)\($0)\n" }.joined()
  }

  private static let signs: [(language: String, log: String)] = [
    ("Go", prefixed("2031/03/04 05:06:07 ")),
    ("Go", "=== RUN   TestElection\n\(election)--- PASS: TestElection (0.50s)\n"),
    ("Go", election + "peers map[1:up 2:up]\n"),
    ("Python", prefixed("INFO:root:")),
    ("Python", election + "Traceback (most recent call last):\n  File \"node.py\", line 3, in run\n"),
    ("Python", election + "store {'x': 1}\n"),
    ("Rust", prefixed("[2031-03-04T05:06:07Z INFO  node] ")),
    ("Rust", election + "timer Timer { deadline: Some(150) }\n"),
    ("Java", prefixed("05:06:07.123 [main] INFO com.example.Node - ")),
    ("Java", election + "\tat com.example.Node.run(Node.java:12)\n"),
    ("C++", prefixed("I0304 05:06:07.123456 71 node.cc:12] ")),
    ("C++", "[ RUN      ] Node.Elects\n\(election)[       OK ] Node.Elects (5 ms)\n"),
    ("JavaScript", election + "store { key: 'x' }\n"),
    ("JavaScript", election + "    at Timeout.tick (/app/node.js:12:5)\n"),
    // Go's version of glog has the same prefix as that of C++.
    ("Go", prefixed("I0304 05:06:07.123456 71 node.go:12] ")),
    ("Python", election + String(repeating: "tick\n", count: 300) + "  File \"node.py\", line 3, in run\n"),
  ]

  @Test("The print is in the file's language, and is the one of explain", arguments: signs.indices)
  func language(_ number: Int) throws {
    let (language, log) = Self.signs[number]
    let outcome = try check(log)
    #expect(outcome.words.contains("add this \(language) method"), "\(outcome)")
    #expect(outcome.output.hasSuffix("\n  raft-trace check --every-step run.log\n"), "\(outcome)")
    #expect(!outcome.output.contains("Next:"), "\(outcome)")
    let page = try Sandbox().run("raft-trace explain printing").output.split(separator: "\n")
    let heading = try #require(page.firstIndex { $0 == language || $0.hasPrefix("\(language) (") })
    let code = page[(heading + 1)...].prefix { $0.hasPrefix("  ") }
    #expect(code.count > 3 && outcome.output.contains(code.joined(separator: "\n")), "\(outcome)")
  }

  @Test(
    "A file that shows no language, or two, points to explain",
    arguments: ["", "store {'x': 1}\npeers map[1:up]\n"])
  func unknownLanguage(_ rest: String) throws {
    let outcome = try check(Self.election + rest)
    #expect(outcome.output.hasSuffix("Next: raft-trace explain printing\n"), "\(outcome)")
  }

  @Test(
    "A check without logs and commits gets it",
    arguments: ["--trust-guess", "--details", "--trust-guess --details"])
  func onlyElections(_ options: String) throws {
    let outcome = try check(Self.prefixed("INFO:root:"), options)
    #expect(outcome.words.contains("To check logs and commits too, add this Python method"), "\(outcome)")
  }

  @Test("It replaces the other requests for a print, and the draft")
  func noLeader() throws {
    let log = "INFO:root:S1 T1 became candidate\nINFO:root:S2 T1 granted vote to S1\n"
    let outcome = try check(log, "--trust-guess")
    #expect(outcome.status == 2 && outcome.words.contains("For a verdict, add this Python"), "\(outcome)")
    #expect(!outcome.words.contains("S1 T3") && !outcome.words.contains("--draft"), "\(outcome)")
  }

  @Test("A promise that the lines cannot keep gets it")
  func unusedPromise() throws {
    let outcome = try check(Self.prefixed("INFO:root:"), "--trust-guess --every-step")
    #expect(outcome.status == 2 && outcome.words.contains("For a verdict, add this Python"), "\(outcome)")
    #expect(!outcome.words.contains("Print each"), "\(outcome)")
  }

  @Test("A guess that can decide does not get it", arguments: ["", "--trust-guess"])
  func decided(_ options: String) throws {
    let twoLeaders = try check(Self.election + "S3 T1 became leader\n", options)
    let whole = try check(PackageFile.text("Tests/Fixtures/Input/UnmappedLogs/topics.log"), options)
    for outcome in [twoLeaders, whole] {
      #expect(outcome.output.contains("Next: ") && !outcome.words.contains("explain printing"), "\(outcome)")
    }
  }

  private static let deployed: [(log: String, options: String)] = [
    (prefixed("2031/03/04 05:06:07 "), "--kind cluster"),
    (prefixed("Mar 04 05:06:07 host1 store[71]: 2031/03/04 05:06:07 "), ""),
    (prefixed("2031/03/04 05:06:07 ") + "2031/03/06 09:00:00 S2 T2 became leader\n", ""),
    (prefixed("2031/03/04 05:06:07 ") + "2031/03/04 05:06:09 ERROR write wal: no space left on device\n", ""),
  ]

  @Test("The log of a deployed cluster does not get it", arguments: deployed.indices)
  func cluster(_ number: Int) throws {
    let outcome = try check(Self.deployed[number].log, Self.deployed[number].options)
    #expect(outcome.status == 2 && !outcome.words.contains("explain printing"), "\(outcome)")
  }

  @Test("Nor does a known system's log", arguments: ["", "--input-format guess"])
  func knownSystem(_ options: String) throws {
    for sample in ["nats-double-vote", "etcd-leader-killed"] {
      let outcome = try Sandbox().run("raft-trace check \(options) samples/\(sample)/*.log")
      #expect(!outcome.output.isEmpty && !outcome.words.contains("explain printing"), "\(outcome)")
      #expect(outcome.output.hasPrefix(options.isEmpty ? "CONFORMS" : "INCONCLUSIVE"), "\(outcome)")
    }
  }

  @Test("A refused file points to explain")
  func refusal() throws {
    let outcome = try check("S1 rules era 2\n")
    #expect(outcome.status == 65 && outcome.errors.contains("raft-trace explain printing"), "\(outcome)")
  }
}
