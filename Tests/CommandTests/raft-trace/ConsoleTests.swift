import RaftTraceTestSupport
import Testing

@Suite("Closed pipes and colours", .long, .serialized)
struct ConsoleTests {
  private static let files =
    "samples/etcd-two-leaders/n1.log samples/etcd-two-leaders/n2.log samples/etcd-two-leaders/n3.log"

  @Test("A closed pipe ends it quietly")
  func closedPipe() throws {
    let sandbox = try Sandbox()
    let line = #"{"server":"n1","event":"observed","after":{"currentTerm":1}}"# + "\n"
    let header = #"{"format":"raft-trace","version":1}"# + "\n"
    try sandbox.write(header + String(repeating: line, count: 20_000), to: "long.ndjson")
    let whole = try sandbox.run("raft-trace convert long.ndjson")
    let largestPipe = 1 << 20
    try #require(whole.output.utf8.count > largestPipe, "\(whole.errors)")
    for setUp in ["", "trap '' PIPE;"] {
      let outcome = try sandbox.run(
        "\(setUp) (raft-trace convert long.ndjson; echo $? >status) | head -n 1 >/dev/null; cat status")
      #expect(outcome.output == "141\n")
      #expect(outcome.errors == "")
    }
  }

  @Test("Colours are used on terminals, or on request")
  func colours() throws {
    let sandbox = try Sandbox()
    let escape = "\u{1b}["
    #expect(try !sandbox.run("raft-trace check \(Self.files)").output.contains(escape))
    #expect(try sandbox.run("raft-trace check --color always \(Self.files)").output.contains(escape))
    #expect(try !sandbox.run("raft-trace check --color never \(Self.files)").output.contains(escape))
  }
}
