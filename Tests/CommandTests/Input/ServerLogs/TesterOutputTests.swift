import RaftTraceTestSupport
import Testing

@Suite("A test run: its prints, its traces and the tester's output", .long)
struct TesterOutputTests {
  private static let mapping = "--mapping killed-instance-commits.yaml"

  private func run(_ command: String) throws -> String {
    try Sandbox().run("cp Tests/Fixtures/Verdict/ImplementationTraces/* . && " + command).output
  }

  @Test("The files of plain prints name their servers, also one that never voted; other files are skipped")
  func plainPrints() throws {
    let output = try run(
      """
      mkdir logs && cp node?.log logs && grep -Evi "vote|listening" node0.log > logs/node3.log \
      && printf 'Buy milk\\nVoted for 1\\n' > logs/notes.txt && raft-trace check --details logs 2>&1 \
      ; raft-trace render logs --output-format mmd -o -
      """)
    #expect(output.contains("skipped files in no known format: notes.txt\n"), "\(output)")
    #expect(output.contains("logs/node3.log"), "\(output)")
    #expect(output.contains("node0-->>node1: vote granted"), "\(output)")
    #expect(output.contains("node2: votes for node1 in term 1"), "\(output)")
  }

  @Test(
    "A commit index that falls is excused only if the killed instance may have raised it",
    arguments: [
      ("25d", "INCONCLUSIVE"), ("23d", "VIOLATES"),
      ("24s/^/2026\\/01\\/05 09:00:02 S0 T1 became follower\\n/;25d", "VIOLATES"),
      ("25s/index 7 cmd 107/index 1 cmd 101/", "VIOLATES"),
    ])
  func killedInstance(_ edit: String, _ verdict: String) throws {
    let report = try run(
      "sed '\(edit)' killed-instance-commits.log > r.log && raft-trace check \(Self.mapping) r.log")
    #expect(report.hasPrefix(verdict), "\(report)")
  }

  @Test(
    "--each reads a tester's output with its trace",
    arguments: [
      ("cp three-tests.log run.log", "run.log traces/*", "2 clusters", "check traces/TestB.ndjson run.log"),
      (
        "cp three-tests.log r7.log && cp TestA.ndjson r7.ndjson", "r7.*", "1 cluster",
        "check r7.ndjson r7.log"
      ),
      ("head -19 three-tests.log > run.log", "run.log traces/*", "2 clusters", "TestB.ndjson"),
      ("cp three-tests.log run.log", "run.log traces/TestA.ndjson", "2 clusters", "TestB failed"),
    ])
  func each(_ setup: String, _ files: String, _ count: String, _ says: String) throws {
    let table = try run(
      "mkdir traces && cp Test?.ndjson traces && \(setup) && raft-trace check --each \(files)")
    #expect(table.contains(count) && table.contains(says), "\(table)")
  }

  @Test("The viewer and the pictures show the test that failed", arguments: ["", mapping])
  func failedTest(_ options: String) throws {
    let page = try run(
      "raft-trace view \(options) three-tests.log -o - | grep -o '\"findings\":.*' | grep -o '\"run\":-*[0-9]*' | head -1"
    )
    #expect(page == "\"run\":1\n")
    for view in ["timeline", "sequence"] {
      let svg = try run(
        "raft-trace render \(options) --view \(view) --output-format svg three-tests.log -o -")
      #expect(svg.contains("roup TestB") && !svg.contains("TestC"))
    }
  }

  @Test("A warning of a test that passed does not explain the one that failed")
  func warningOfAnotherTest() throws {
    let report = try run("raft-trace check \(Self.mapping) three-tests.log")
    #expect(report.contains("TestB failed") && !report.contains("kept changing"), "\(report)")
  }

  @Test("Of two runs of a test, the one that failed is shown", arguments: ["", mapping])
  func repeatedTest(_ options: String) throws {
    let diagram = try run(
      "sed s/TestA/TestB/ three-tests.log > r.log && raft-trace render \(options) --output-format mmd r.log -o -"
    )
    #expect(diagram.contains("Group TestB 2"), "\(diagram)")
  }
}
