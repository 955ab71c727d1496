import RaftTraceTestSupport
import Testing

@Suite("FizzBee's output folder")
struct FizzBeeRunTests {
  private static let graph = "samples/fizzbee-volatile-vote/error-graph.json"

  @Test("A run is one input", arguments: ["out", "out/run_1", "out/run_1/*"])
  func oneInput(arguments: String) throws {
    let outcome = try Sandbox().run(
      "mkdir -p out/run_1 && cp \(Self.graph) out/run_1 && "
        + "for name in nodes_errors.pb adjacency_lists_errors.pb state_config.json; "
        + "do echo $name > out/run_1/$name; done && raft-trace check \(arguments)")
    #expect(outcome.status == 1)
    #expect(outcome.errors == "")
    #expect(!outcome.output.contains("behaviors"))
  }

  @Test("Saved output names the failure only of its own path", arguments: ["Init", "Other"])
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
}
