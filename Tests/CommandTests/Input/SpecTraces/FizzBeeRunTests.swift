import RaftTraceTestSupport
import Testing

@Suite("FizzBee's output folder")
struct FizzBeeRunTests {
  private static let graph = "samples/fizzbee-volatile-vote/error-graph.json"

  @Test("A run is one input", arguments: TestScale.sample(["out", "out/run_1", "out/run_1/*"]))
  func oneInput(arguments: String) throws {
    let outcome = try Sandbox().run(
      "mkdir -p out/run_1 && cp \(Self.graph) out/run_1 && "
        + "for name in nodes_errors.pb adjacency_lists_errors.pb state_config.json; "
        + "do echo $name > out/run_1/$name; done && raft-trace check \(arguments)")
    #expect(outcome.status == 1)
    #expect(outcome.errors == "")
    #expect(!outcome.output.contains("behaviors"))
  }

  @Test(
    "Saved output names the failure only of its own path", arguments: TestScale.sample(["Init", "Other"]))
  func savedOutput(link: String) throws {
    let graph =
      #"[{"Node":{"roles":[{"ref_string":"N#0","fields":{"term":0,"mode":"Follower"}}]},"Name":"Init"}]"#
    let console = """
      FAILED: Model checker failed. Invariant:  OwnRule
      ------
      \(link)
      --
      N#0: fields(term = 0, mode = "Follower")
      """
    let sandbox = try Sandbox()
    _ = try sandbox.run(
      "mkdir out && echo '\(graph)' > out/error-graph.json && echo '\(console)' > out/console.txt")
    let isSameRun = link == "Init"
    #expect(try sandbox.run("raft-trace check out/error-graph.json").output.contains("OwnRule") == isSameRun)
    #expect(try sandbox.run("raft-trace check out").output.contains("2 behaviors") != isSameRun)
  }

  @Test("A passing run is answered in one sentence", arguments: ["check", "convert", "render -o x.svg"])
  func passingRun(command: String) throws {
    let outcome = try Sandbox().run(
      #"mkdir out && printf '\n\014{"roles":[]}' > out/nodes_000000_of_000000.pb && raft-trace \#(command) out"#
    )
    #expect(outcome.status == 2)
    let lines = (outcome.output + outcome.errors).split(separator: "\n")
    #expect(lines.map { $0.contains("FizzBee wrote no counterexample") } == [true])
  }

  private static let runs = ["10", "20", "30"].map { "run_2026-05-06_09-\($0)-00" }

  /// An `out` folder in which the first runs have failed, and the others have left no trace.
  private static func sandbox(runs count: Int, failed: Int, hasLink: Bool) throws -> Sandbox {
    let sandbox = try Sandbox()
    for (number, run) in runs.prefix(count).enumerated() {
      _ = try sandbox.run("mkdir -p out/\(run) && echo '{}' > out/\(run)/state_config.json")
      if number < failed { _ = try sandbox.run("cp \(graph) out/\(run)") }
    }
    if hasLink { _ = try sandbox.run("ln -s \(runs[count - 1]) out/latest") }
    return sandbox
  }

  @Test(
    "A newer run without a trace is named beside the run that is read", arguments: TestScale.sample([1, 2]),
    [false, true])
  func newerRunWithoutTrace(failed: Int, hasLink: Bool) throws {
    let outcome = try Self.sandbox(runs: 3, failed: failed, hasLink: hasLink).run("raft-trace check out")
    let expected =
      "raft-trace: read out/\(Self.runs[failed - 1]), which is an older run; "
      + "the newest, \(Self.runs[2]), left no trace (a passing simulation writes none)\n"
    #expect(outcome.status == 1)
    #expect(outcome.errors == expected)
  }

  @Test(
    "The newest run is read and named, also through its link", arguments: TestScale.sample([1, 2, 3]),
    [false, true])
  func newestRun(count: Int, hasLink: Bool) throws {
    let outcome = try Self.sandbox(runs: count, failed: count, hasLink: hasLink).run("raft-trace check out")
    let place = count == 1 ? "the only run" : "the newest of \(count) runs"
    #expect(outcome.errors.hasPrefix("raft-trace: read out/\(Self.runs[count - 1]), \(place)"), "\(outcome)")
    #expect(!outcome.output.contains("behaviors"))
  }

  @Test(
    "A run that the user names needs no remark",
    arguments: TestScale.sample([runs[0], runs[0] + "/", "latest"]))
  func namedRun(name: String) throws {
    let outcome = try Self.sandbox(runs: 2, failed: 2, hasLink: true).run("raft-trace check out/\(name)")
    #expect(outcome.status == 1)
    #expect(outcome.errors == "")
  }
}
