import RaftTraceTestSupport
import Testing

@Suite("A violation is explained in words first", .long)
struct ViolationTextTests {
  @Test(
    "Only --details shows the formula",
    arguments: [
      ("samples/vote-forgotten/trace.ndjson", "server stores its vote before it answers"),
      ("samples/commit-old-term-minimized/small.ndjson", "A leader advances its commit index only to"),
    ])
  func formula(trace: String, words: String) throws {
    let sandbox = try Sandbox()
    for command in [
      "check", "check --follow <", "render -o - --output-format dot",
      "render -o - --output-format svg --view sequence",
    ] {
      let output = try sandbox.run("raft-trace \(command) \(trace)").output
      #expect(output.contains(words) && !output.contains("(i)"), "\(command)\n\(output)")
    }
    #expect(try !sandbox.run("raft-trace view -o - \(trace)").output.contains("(i)′"))
    #expect(try sandbox.run("raft-trace check --details \(trace)").output.contains("(i)′"))
  }
}
