import RaftTraceTestSupport
import Testing

@Suite("A recorder's traces are separate runs", .long)
struct RecordedSuiteTests {
  /// Two runs that conform, one with the content of the other.
  private func passing() throws -> Sandbox {
    let sandbox = try Sandbox()
    try sandbox.record("TestA", to: "traces/TestA.ndjson")
    try sandbox.record("TestA", to: "traces/TestA-2.ndjson")
    return sandbox
  }

  private func failing() throws -> Sandbox {
    let sandbox = try passing()
    try sandbox.record("TestB", to: "traces/TestB.ndjson", votesTwice: true)
    try sandbox.record("TestC/x", to: "traces/more/TestC_x.ndjson", votesTwice: true)
    return sandbox
  }

  @Test(
    "The report of the worst run comes first, and then the others",
    arguments: [
      "raft-trace check traces/", "raft-trace traces", "raft-trace check --each --jobs 1 traces",
      "raft-trace check traces/*.ndjson traces/more/*", "raft-trace check traces traces/TestB.ndjson",
      "tar czf t.tgz traces && raft-trace check t.tgz", "tar cz traces | raft-trace check",
    ])
  func worstFirst(_ command: String) throws {
    let outcome = try failing().run(command)
    #expect(outcome.status == 1 && outcome.errors.isEmpty, "\(outcome)")
    #expect(outcome.output.hasPrefix("VIOLATES ElectionSafety – b voted twice"), "\(outcome)")
    #expect(outcome.output.contains("raft.go:30 RequestVote"))
    #expect(outcome.output.contains(/4 runs in .*: 2 violate Raft, 2\s+conform/), "\(outcome)")
    #expect(outcome.output.contains("more/TestC/x"))
  }

  @Test("A suite that passes takes a few lines; equal traces are two runs, and a hidden file is none")
  func passes() throws {
    let outcome = try passing().run("touch traces/.TestB.ndjson; raft-trace check traces")
    #expect(outcome.status == 0 && outcome.errors.isEmpty)
    #expect(outcome.output.hasPrefix("CONFORMS – 2 runs in traces/: 2 conform\n"))
    #expect(outcome.output.contains("In 2 runs, replication was not checked."), "\(outcome)")
    #expect(outcome.output.count { $0 == "\n" } == 3)
  }

  @Test("A folder with one trace reads like that file", arguments: ["", "--json"])
  func oneTrace(_ options: String) throws {
    let sandbox = try failing()
    let file = try sandbox.run("raft-trace check \(options) traces/more/TestC_x.ndjson")
    let folder = try sandbox.run("raft-trace check \(options) traces/more")
    #expect(file.status == 1 && folder == file)
  }

  @Test("Each format has every run", arguments: ["json", "junit", "sarif", "markdown"])
  func formats(_ format: String) throws {
    let sandbox = try failing()
    let outcome = try sandbox.run("raft-trace check --output-format \(format) traces")
    #expect(
      outcome.status == 1 && outcome.output.contains("TestB.ndjson") && outcome.output.contains("x.ndjson"))
    #expect(try sandbox.run("raft-trace check --each --output-format \(format) traces") == outcome)
    #expect(format != "json" || outcome.output.contains(#""test":"TestC/x""#))
  }

  @Test(
    "A trace that could not be written rules out success",
    arguments: [
      "touch X", "head -c 5 A > X", "head -c 40 A > X", "head -c 70 A > X", "head -c -30 A > X",
      "head -1 A > X",
      "echo text > X", "head -c 5000 /dev/zero > X", "ln -s absent X", "sed '1s/true ,/false,/' A > X",
    ])
  func damaged(_ command: String) throws {
    let setup = command.replacing("X", with: "TestX.ndjson").replacing("A", with: "TestA.ndjson")
    let outcome = try passing().run("(cd traces; \(setup)); raft-trace check traces")
    #expect([2, 65, 66].contains(outcome.status), "\(outcome)")
    #expect(outcome.output.contains("3 runs") && outcome.output.contains("TestX.ndjson"), "\(outcome)")
  }

  @Test(
    "Other files in the folder are checked apart, or named",
    arguments: [
      ("cp samples/etcd-two-leaders/*.log traces", "3 runs in traces/: 1 violates"),
      ("cp Tests/Fixtures/Verdict/ImplementationTraces/TestB.ndjson traces", "3 runs"),
      ("cp samples/vote-forgotten/trace.ndjson traces", "3 runs in traces/: 1 violates"),
      ("echo milk > traces/notes.txt", "skipped files in no known format: notes.txt"),
    ])
  func mixed(_ setup: String, _ says: String) throws {
    let outcome = try passing().run("\(setup) && raft-trace check traces 2>&1")
    #expect(outcome.output.contains(says), "\(outcome)")
  }

  @Test("More traces than open files")
  func manyTraces() throws {
    let outcome = try passing().run(
      "for i in $(seq 98); do cp traces/TestA.ndjson traces/T$i.ndjson; done; ulimit -n 40; raft-trace check --jobs 2 traces"
    )
    #expect(outcome.status == 0 && outcome.output.contains("100 runs"), "\(outcome)")
  }

  @Test("A violation in a test's earlier trace is shown after the latest, and called old")
  func earlierTrace() throws {
    let sandbox = try passing()
    try sandbox.record("TestA", to: "traces/TestA.ndjson", votesTwice: true)
    #expect(try sandbox.run("raft-trace check traces").output.contains("has a later trace, which conforms"))
    try sandbox.record("TestA", to: "traces/TestA-10.ndjson", votesTwice: true)
    #expect(try sandbox.run("raft-trace check traces").output.contains("report above is of TestA #10."))
  }

  @Test(
    "No command reads the runs as one",
    arguments: [
      "raft-trace stats traces", "raft-trace convert traces/*", "raft-trace diff traces traces/TestA.ndjson",
      "raft-trace check --follow traces",
      "mkdir new; (sleep 1; cp traces/* new) & timeout 60 raft-trace check --follow new",
    ])
  func refusal(_ command: String) throws {
    let outcome = try passing().run(command)
    #expect(outcome.status == 65 && outcome.errors.contains("one of 2 separate runs"), "\(outcome)")
  }

  @Test(
    "A command for one trace takes the worst",
    arguments: ["render -o out.svg", "view --no-open -o out.html", "minimize -o out.ndjson"])
  func takesWorst(_ command: String) throws {
    let outcome = try failing().run("raft-trace \(command) traces && grep -l TestB out.*")
    #expect(outcome.status == 0, "\(outcome)")
    #expect(outcome.errors.contains("took traces/TestB.ndjson, the worst of 4 runs"), "\(outcome)")
  }

  @Test("No output replaces another run's trace")
  func protection() throws {
    let outcome = try failing().run("raft-trace minimize --force -o traces/TestA.ndjson traces")
    #expect(outcome.status == 64, "\(outcome)")
  }

  @Test("The next command works, even if the trace's name is wider than the page")
  func nextCommand() throws {
    let sandbox = try passing()
    let name = "Test" + String(repeating: "Long", count: 25)
    try sandbox.record(name, to: "traces/\(name).ndjson")
    try sandbox.write("--- FAIL: \(name) (0.1s)\n    a_test.go:4: no\n", to: "run.log")
    let report = try sandbox.run("raft-trace check traces run.log").output
    let next = try #require(report.firstMatch(of: /Next: ((?:.*\\\n)*.*)/)?.1)
    #expect(next.contains(name) && next.contains("run.log"))
    #expect(try sandbox.run("\(next) --no-open").status == 0)
  }
}
