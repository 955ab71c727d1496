import Foundation
import RaftTraceTestSupport
import Testing

@Suite("Several tests in one output are checked separately, and one test is not divided", .serialized)
struct SeveralTestsTests {
  private static func state(
    _ node: Int, _ term: Int, _ role: String, vote: Int = -1, log: String = "", commit: Int = 0,
    event: String = "step"
  ) -> String {
    "node=\(node) event=\(event) term=\(term) role=\(role) vote=\(vote) commit=\(commit) log=[\(log)]\n"
  }

  private static func starts(_ nodes: some Sequence<Int>) -> String {
    nodes.map { state($0, 0, "follower", event: "restart") }.joined()
  }

  private static func entry(of leader: Int) -> String { "(1, 'x=\(leader)')" }

  /// An election and a commit; the commit is wrong without copies.
  private static func steps(_ nodes: Range<Int> = 0..<3, leader: Int, hasCopies: Bool = true) -> String {
    let followers = nodes.filter { $0 != leader }
    let log = entry(of: leader)
    let lines: [[String]] = [
      [state(leader, 1, "candidate", vote: leader)],
      followers.map { state($0, 1, "follower", vote: leader) },
      [state(leader, 1, "leader", vote: leader), state(leader, 1, "leader", vote: leader, log: log)],
      followers.map { state($0, 1, "follower", vote: leader, log: hasCopies ? log : "") },
      [state(leader, 1, "leader", vote: leader, log: log, commit: 1)],
    ]
    return lines.joined().joined()
  }

  private static func run(_ nodes: Range<Int> = 0..<3, leader: Int, hasCopies: Bool = true) -> String {
    starts(nodes) + steps(nodes, leader: leader, hasCopies: hasCopies)
  }

  private static let oneRunReading = "If this is one run, the servers lost term 1 and committed entries"

  private func check(_ text: String, _ options: String = "--every-step") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(text, to: "run.log")
    return try sandbox.run("raft-trace check \(options) run.log")
  }

  /// What precedes the first test and the second, and the name of the second.
  private static let runners: [(String, String, String)] = [
    ("=== RUN   TestA\n", "--- PASS: TestA (0.1s)\n=== RUN   TestB\n", "TestB"),
    ("=== RUN   TestA\n=== RUN   TestA/x\n", "=== RUN   TestA/y\n", "TestA/y"),
    ("Test (3A): a ...\n", "  ... Passed --  0.6  3\nTest (3B): b ...\n", "3B: b"),
    ("test_a.py::test_a ", "PASSED\ntest_a.py::test_b[a b] ", "test_b[a b]"),
    ("== test session starts ==\ntest_a.py ", ".\ntest_b.py ", "from line 14"),
    ("", ".s", "from line 12"),
    ("", "F", "from line 12"),
    ("JUnit version 4.13.2\n.", ".", "from line 13"),
    ("test_a (m.T.test_a) ... ", "ok\ntest_b (m.T.test_b) ... ", "test_b"),
    ("running 2 tests\ntest t::a ... ", "ok\ntest t::b ... ", "t::b"),
    ("---- t::a stdout ----\n", "\n---- t::b stdout ----\n", "t::b"),
    ("[ RUN      ] T.A\n", "[       OK ] T.A (1 ms)\n[ RUN      ] T.B\n", "T.B"),
    ("Run 1\n", "--- Run 2 ---\n", "Run 2"),
  ]

  @Test(.long, arguments: runners)
  func aRunnerSeparatesTests(first: String, second: String, name: String) throws {
    for options in ["--every-step", ""] {
      let outcome = try check(first + Self.run(leader: 0) + second + Self.run(0..<5, leader: 1), options)
      #expect(outcome.status == 0 && outcome.words.contains("2 groups"), "\(outcome)")
      #expect(!outcome.words.contains("one run") && !outcome.words.contains("guess"), "\(outcome)")
    }
    let faulty = try check(first + Self.run(leader: 0) + second + Self.run(leader: 1, hasCopies: false))
    #expect(faulty.status == 1 && faulty.words.contains("no quorum had stored (group \(name))"), "\(faulty)")
  }

  @Test func serversMayStartBeforeTheHeading() throws {
    let first = Self.starts(0..<3) + "Test (3A): a ...\n" + Self.steps(leader: 0) + "  ... Passed --  0.6\n"
    let second = Self.starts(0..<3) + "Test (3B): b ...\n"
    let correct = try check(first + second + Self.steps(leader: 1))
    #expect(correct.status == 0 && correct.words.contains("2 groups"), "\(correct)")
    let faulty = try check(first + second + Self.steps(leader: 1, hasCopies: false))
    #expect(faulty.status == 1 && faulty.words.contains("(group 3B: b)"), "\(faulty)")
  }

  @Test(
    .long,
    arguments: [
      run(0..<5, leader: 4) + run(leader: 1),
      run(leader: 0) + starts((0..<5).reversed()) + steps(0..<5, leader: 4),
      run(leader: 0) + run(3..<6, leader: 3),
      run(leader: 0) + starts(0..<2) + steps(0..<2, leader: 1) + starts([2]),
      run(leader: 0) + starts([1]) + state(0, 1, "leader", vote: 0, log: entry(of: 0), commit: 1)
        + starts([0, 2])
        + steps(leader: 1),
    ])
  func withoutATesterBothReadingsAreGiven(runs: String) throws {
    let open = try check(runs)
    #expect(open.status == 2 && open.words.contains(Self.oneRunReading), "\(open)")
    // Without -v, `go test` prints nothing between two tests.
    let quiet = try check(runs + "PASS\nok  \tferry\t0.1s\n")
    #expect(quiet.status == 0 && quiet.words.contains(Self.oneRunReading), "\(quiet)")
  }

  @Test(
    .long,
    arguments: [
      ("=== RUN   TestA\n", "", "--- PASS: TestA (0.1s)\nPASS\n"),
      ("", "", "--- FAIL: TestA (0.1s)\nFAIL\n"),
      ("test_a.py::test_a ", "test: restarting all servers\n", "PASSED\n"),
      ("Run 1\n", "", ""),
    ])
  func oneTestThatLosesAllStateDoesNotConform(before: String, between: String, after: String) throws {
    let text = before + Self.run(leader: 0) + between + Self.run(leader: 1) + after
    let outcome = try check(text)
    #expect(outcome.status == 2 && outcome.words.contains(Self.oneRunReading), "\(outcome)")
    let sandbox = try Sandbox()
    try sandbox.write(text, to: "run.log")
    #expect(try sandbox.run("raft-trace convert run.log | raft-trace check -").status == 2)
  }

  @Test(arguments: [
    // One server, just before the next test.
    starts([2]) + "--- PASS: TestA (0.1s)\n=== RUN   TestB\n" + run(leader: 1),
    // One after the other, while the leader goes on.
    [1, 2].map {
      starts([$0]) + state(0, 1, "leader", vote: 0, log: entry(of: 0), commit: 1)
        + state($0, 1, "follower", log: entry(of: 0), commit: 1)
    }.joined() + starts([0]),
    // All keep their term.
    (0..<3).map { state($0, 1, "follower", event: "restart") }.joined(),
    // A subtest goes on with the cluster.
    "=== RUN   TestA/restart\n" + starts([1]) + state(0, 1, "leader", vote: 0, log: entry(of: 0), commit: 1),
  ])
  func lostStateStaysInItsRun(restarts: String) throws {
    let outcome = try check("=== RUN   TestA\n" + Self.run(leader: 0) + restarts)
    #expect(outcome.words.contains(/lost persistent state|probably forgot/), "\(outcome)")
    #expect(!outcome.words.contains("one run"), "\(outcome)")
  }

  @Test func testsMayShareACluster() throws {
    let later = Self.state(1, 1, "follower", vote: 0, log: Self.entry(of: 0), commit: 1)
    let outcome = try check("a_test.py::test_a " + Self.run(leader: 0) + "PASSED\na_test.py::test_b " + later)
    #expect(outcome.status == 0 && !outcome.words.contains("groups"), "\(outcome)")
  }

  @Test func aServerOfTheEarlierTestMayStillPrint() throws {
    let old = Self.state(4, 1, "leader", vote: 4, log: Self.entry(of: 4), commit: 1)
    let oldFollower = Self.state(2, 2, "candidate", vote: 2, log: Self.entry(of: 4))
    let second = "=== RUN   TestB\n" + old + Self.starts(0..<3) + old + oldFollower + Self.steps(leader: 1)
    let outcome = try check("=== RUN   TestA\n" + Self.run(0..<5, leader: 4) + second)
    #expect(outcome.status == 0 && outcome.words.contains("2 groups"), "\(outcome)")
  }

  @Test func parallelTestsProveNothing() throws {
    let runs = [0, 1].map { Self.run(leader: $0).split(separator: "\n") }
    let mixed = zip(runs[0], runs[1]).map { "\($0)\n\($1)\n" }.joined()
    let outcome = try check("running 2 tests\n" + mixed + "test t::a ... ok\ntest t::b ... ok\n")
    #expect(outcome.status == 2 && outcome.words.contains("--test-threads=1"), "\(outcome)")
  }

  private static let summary = "PASS\nok  \tferry\t0.1s\n"

  /// The lines of two runs in turn, once the first has printed so many.
  private static func interleaved(_ first: String, _ second: String, after count: Int) -> String {
    let lines = [first, second].map { $0.split(separator: "\n").enumerated() }
    let timed = lines[0].map { (2 * $0, $1) } + lines[1].map { (2 * ($0 + count) + 1, $1) }
    return timed.sorted { $0.0 < $1.0 }.map { $0.1 + "\n" }.joined()
  }

  @Test(
    .long,
    arguments: [
      interleaved(run(leader: 0), run(leader: 1), after: 0),
      interleaved(run(leader: 0), run(0..<5, leader: 1), after: 4),
      interleaved(run(leader: 0), run(leader: 1), after: 7),
      interleaved(run(leader: 0), run(3..<6, leader: 3), after: 0),
      interleaved(steps(leader: 0), steps(leader: 1), after: 2),
      steps(leader: 0) + steps(leader: 1),
    ])
  func testsThatGoTestMixesAreNotAccused(runs: String) throws {
    for ending in [Self.summary, "panic: test timed out after 1s\nFAIL\tferry\t1.0s\n"] {
      let outcome = try check(runs + ending)
      #expect(outcome.status == 2 && outcome.words.contains("go test -v -parallel 1"), "\(outcome)")
      #expect(!outcome.words.contains("lost persistent state"), "\(outcome)")
    }
    let sandbox = try Sandbox()
    try sandbox.write(runs + Self.summary, to: "run.log")
    #expect(try sandbox.run("raft-trace convert run.log | raft-trace check -").status == 2)
  }

  @Test(arguments: [
    run(leader: 0) + run(leader: 1, hasCopies: false),
    run(leader: 0) + run(leader: 1) + state(2, 1, "follower", vote: 0, log: entry(of: 1)),
    steps(leader: 0, hasCopies: false),
    interleaved(run(leader: 0), run(leader: 1), after: 0) + run(leader: 2, hasCopies: false),
  ])
  func goTestStillShowsAWrongStepOfOneTest(runs: String) throws {
    let outcome = try check(runs + Self.summary)
    #expect(outcome.status == 1, "\(outcome)")
  }

  @Test func theFilesOfAllServersMayHoldSeveralRuns() throws {
    let sandbox = try Sandbox()
    let lines = (Self.run(leader: 0) + Self.run(leader: 1)).split(separator: "\n")
    for node in 0..<3 {
      try sandbox.write(
        lines.filter { $0.hasPrefix("node=\(node)") }.map { $0 + "\n" }.joined(), to: "n\(node).log")
    }
    let outcome = try sandbox.run("raft-trace check --every-step n?.log")
    #expect(outcome.status == 2 && outcome.words.contains("several runs"), "\(outcome)")
  }

  @Test(arguments: [
    "    a_test.go:4: lost\n=== RUN   TestA/y\n--- FAIL: TestA (0s)\n    --- FAIL: TestA/x (0s)\n    --- PASS: TestA/y (0s)\n",
    "--- FAIL: TestA (0s)\n    --- FAIL: TestA/x (0s)\n        a_test.go:4: lost\n",
  ])
  func aSubtestIsOneFailure(verdicts: String) throws {
    let outcome = try check(
      "=== RUN   TestA\n=== RUN   TestA/x\n" + Self.run(leader: 0, hasCopies: false) + verdicts)
    #expect(
      outcome.status == 1 && outcome.words.contains("TestA/x failed. The tester says “lost”"), "\(outcome)")
    #expect(outcome.words.ranges(of: " failed").count == 1, "\(outcome)")
  }

  @Test func goTestJSONIsReadWithItsOwnLineNumbers() throws {
    let text = "=== RUN   TestA\n" + Self.run(leader: 0, hasCopies: false) + "--- FAIL: TestA (0s)\n"
    let pieces = text.split(separator: "\n").flatMap { [String($0.prefix(9)), $0.dropFirst(9) + "\\n"] }
    let records = [#""run""#] + pieces.map { #""output","Output":"\#($0)""# } + [#""fail""#]
    let outcome = try check(
      records.map { #"{"Time":"2031-03-04T05:06:07Z","Action":\#($0)}"# + "\n" }.joined())
    #expect(outcome.status == 1 && outcome.words.contains("> run.log:24 "), "\(outcome)")
    #expect(outcome.words.contains("TestA failed"), "\(outcome)")
  }

  @Test(arguments: ["Iteration 2\n", "=== RUN   TestA/restart\n"], [true, false])
  func aServerThatKeepsPartOfItsStateBeginsNoRun(heading: String, keepsLog: Bool) throws {
    let starts = (0..<3).map { node in
      keepsLog
        ? Self.state(node, 0, "follower", log: Self.entry(of: 0), event: "restart")
        : Self.state(node, 1, "follower", vote: 0, event: "restart")
    }
    let election = [(1, "candidate"), (2, "follower"), (1, "leader")].map { node, role in
      Self.state(node, keepsLog ? 1 : 2, role, vote: 1, log: keepsLog ? Self.entry(of: 0) : "")
    }
    let outcome = try check(
      "=== RUN   TestA\n" + Self.run(leader: 0) + heading + (starts + election).joined())
    #expect(outcome.status == 1 && outcome.words.contains("when it restarted"), "\(outcome)")
  }

  @Test(arguments: [
    ("=== RUN   TestA\n", "--- PASS: TestA (0s)\n=== RUN   TestB\n", ""),
    ("a.py::test_a ", "PASSED\na.py::test_b ", ""),
    ("", "ok 1 - agrees\n", ""),
    ("", "", "PASS\nok  \tferry\t0.1s\n"),
  ])
  func aTestMayHaveOneServer(first: String, second: String, ending: String) throws {
    let unitTest = Self.starts([0]) + Self.state(0, 1, "follower", vote: 2)
    let outcome = try check(first + Self.run(leader: 0) + second + unitTest + ending)
    #expect(outcome.status == 0 && outcome.words.contains("in 2 groups"), "\(outcome)")
  }

  @Test func theJoinedFilesOfServersAreOneRun() throws {
    let files = (0..<3).map {
      Self.starts([$0]) + Self.state($0, 1, $0 == 1 ? "follower" : "leader", vote: $0)
    }
    let outcome = try check(files.joined(), "")
    #expect(outcome.output.hasPrefix("VIOLATES ElectionSafety"), "\(outcome)")
  }

  @Test func parallelTestsMayStartOneAfterAnother() throws {
    let paused = "=== RUN   TestA\n=== PAUSE TestA\n=== RUN   TestB\n=== PAUSE TestB\n=== CONT  TestA\n"
    let lateLeader = Self.state(0, 1, "leader", vote: 0, log: Self.entry(of: 0), commit: 1)
    let second = Self.starts(0..<3) + lateLeader + Self.steps(leader: 1)
    let outcome = try check(paused + Self.run(leader: 0) + "=== CONT  TestB\n" + second)
    #expect(outcome.status == 2 && outcome.words.contains("at the same time"), "\(outcome)")
  }

  @Test func theOutputThatCargoCapturedIsOfOneTest() throws {
    let output = Self.run(leader: 0) + "---- t::b stdout ----\n" + Self.run(leader: 1, hasCopies: false)
    let outcome = try check("running 2 tests\n---- t::a stdout ----\n" + output)
    #expect(outcome.status == 1 && outcome.words.contains("t::b"), "\(outcome)")
  }

  @Test(arguments: ["Test 2: restart all servers\n", ".\n", "simulation: power failure\n"])
  func aRemarkInAFailingTestExcusesNoLoss(remark: String) throws {
    let runs = Self.run(leader: 0) + remark + Self.run(leader: 1)
    let outcome = try check("=== RUN   TestA\n" + runs + "--- FAIL: TestA (0s)\nFAIL\n")
    #expect(outcome.status == 2 && outcome.words.contains(Self.oneRunReading), "\(outcome)")
  }

  @Test(arguments: [true, false])
  func thePackagesOfGoTestJSONAreSeparated(hasCopies: Bool) throws {
    func records(of package: String, _ run: String) -> [String] {
      let lines = "=== RUN   Test\(package)\n\(run)".split(separator: "\n")
      let actions = lines.map { #""output","Test":"Test\#(package)","Output":"\#($0)\n""# } + [#""pass""#]
      return actions.map { #"{"Action":\#($0),"Package":"\#(package)"}"# + "\n" }
    }
    let first = records(of: "A", Self.run(leader: 0))
    let second = records(of: "B", Self.run(leader: 1, hasCopies: hasCopies))
    let outcome = try check(zip(first, second).map { $0 + $1 }.joined())
    #expect(outcome.status == (hasCopies ? 0 : 1), "\(outcome)")
    #expect(hasCopies || outcome.words.contains("> run.log:24 "), "\(outcome)")
  }

  @Test func theFailuresOfJUnit4AreRead() throws {
    let failures = """
      E
      There were 2 failures:
      1) equal(ferry.RaftTest)
      org.junit.ComparisonFailure: expected:<[a]> but was:<[b]>
      \tat org.junit.Assert.assertEquals(Assert.java:117)
      2) catchUp(ferry.RaftTest)
      java.lang.AssertionError: no agreement

      FAILURES!!!

      """
    let runs = "." + Self.run(leader: 0) + "E." + Self.run(leader: 1, hasCopies: false)
    let outcome = try check("JUnit version 4.13.2\n" + runs + failures)
    #expect(
      outcome.words.contains("catchUp failed. The tester says “java.lang.AssertionError: no agreement”"),
      "\(outcome)")
    let first = outcome.words.firstMatch(of: /(\w+) failed\./)?.1
    #expect(first == "catchUp", "\(outcome)")
  }

  @Test func aDebugLogWithoutStartsMayGrow() throws {
    func election(_ size: Int, _ leader: Int, term: Int) -> String {
      let votes = (0..<size).filter { $0 != leader }.map { "id:\($0) term:\(term) state:Follower\n" }
      return
        "id:\(leader) term:\(term) state:Candidate\n\(votes.joined())id:\(leader) term:\(term) state:Leader\n"
    }
    let first = election(3, 0, term: 1) + election(3, 1, term: 2)
    let outcome = try check(first + "id:3 term:0 state:Follower\n" + election(5, 3, term: 1), "")
    #expect(
      outcome.status == 2 && outcome.words.contains("If this is one run, the servers lost term 2"),
      "\(outcome)")
  }

  @Test(.long, arguments: runners)
  func aRunnerSeparatesTestsInFreeText(first: String, second: String, name: String) throws {
    func run(_ leader: Int) -> String {
      "Node 0 started\nNode 1 started\nNode 2 started\nNode \(leader) became candidate in term 1\n"
        + "Node 2 granted vote to \(leader) in term 1\nNode \(leader) became leader in term 1\n"
    }
    let outcome = try check(first + run(0) + second + run(1), "--trust-guess")
    #expect(outcome.status == 0 && !outcome.words.contains("one run"), "\(outcome)")
  }

  @Test func `A server that starts twice before its first term begins no run in joined files`() throws {
    func line(_ server: String, _ term: Int, _ role: String, isStart: Bool = false) -> String {
      #"{"node":"\#(server)","term":\#(term),"state":"\#(role)","log":[]\#(isStart ? #","event":"restart""# : "")}"#
    }
    func start(_ server: String) -> String { line(server, 0, "follower", isStart: true) }
    func election(_ server: String) -> [String] { [line(server, 1, "candidate"), line(server, 1, "leader")] }
    let lines =
      [start("c")] + election("c") + [start("b"), line("b", 1, "follower"), start("a"), start("a")]
      + election("a")
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.log")
    let outcome = try sandbox.run("raft-trace check run.log")
    #expect(outcome.status == 1 && outcome.output.hasPrefix("VIOLATES ElectionSafety"), "\(outcome)")
  }
}
