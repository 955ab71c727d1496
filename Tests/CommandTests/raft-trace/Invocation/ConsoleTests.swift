import RaftTraceTestSupport
import Testing

@Suite("Streams and colours", .long, .serialized)
struct ConsoleTests {
  private static let files =
    "samples/etcd-two-leaders/n1.log samples/etcd-two-leaders/n2.log samples/etcd-two-leaders/n3.log"

  @Test(
    "Standard input and gzip are read as they are",
    arguments: [
      "cat samples/etcd-two-leaders/n3.log | raft-trace check --only ElectionSafety - samples/etcd-two-leaders/n[12].log",
      "gzip -c samples/etcd-two-leaders/n3.log | raft-trace check --only ElectionSafety - samples/etcd-two-leaders/n[12].log",
    ])
  func standardInput(_ command: String) throws {
    let outcome = try Sandbox().run(command)
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("standard input:73"))
  }

  @Test("The format of a pipe is found after routine lines, as that of a file is")
  func routineLinesFirst() throws {
    let outcome = try Sandbox().run(
      """
      (yes 'waiting for the volume to be mounted' | head -n 10000; cat samples/etcd-two-leaders/n3.log) | raft-trace check
      """)
    #expect(outcome.output.contains("Read 10,181 lines of 1 etcd log."))
    #expect(outcome.output.contains("standard input:100"))
  }

  @Test("The order of the files changes no verdict, no violation and no count")
  func order() throws {
    let sandbox = try Sandbox()
    let forward = try JSONValue(sandbox.run("raft-trace check --output json \(Self.files)").output)
    let reversed = Self.files.split(separator: " ").reversed().joined(separator: " ")
    let backward = try JSONValue(sandbox.run("raft-trace check --output json \(reversed)").output)
    for key in ["properties", "verdict", "servers", "events"] {
      #expect(forward[key] == backward[key], "\(key)")
    }
  }

  @Test("Shifted clocks do not change the verdict, its proof or the property counts")
  func clocks() throws {
    let sandbox = try Sandbox()
    let straight = try sandbox.run(
      "mkdir a; cp \(Self.files) a; cd a; raft-trace check --details n1.log n2.log n3.log")
    let shifted = try sandbox.run(
      """
      mkdir b; cp \(Self.files) b; cd b; sed -i 's/T07:0/T03:1/' n2.log; sed -i 's/2026-11-23/2026-11-25/' n3.log
      raft-trace check --details n1.log n2.log n3.log
      """)
    #expect(shifted.status == straight.status)
    #expect(shifted.errors == straight.errors)
    #expect(Self.findings(in: straight.output).count == 4)
    #expect(Self.findings(in: straight.output).last?.contains("5 violated") == true)
    #expect(Self.findings(in: shifted.output) == Self.findings(in: straight.output))
    #expect(shifted.output.contains("restarted with empty state"))
  }

  /// The verdict, the proof lines without their times, and the report from "Checked" to its end.
  private static func findings(in output: String) -> [String] {
    let lines = output.split(separator: "\n")
    let proof = Set(
      output.matches(of: /(n\d\.log:\d+) +(n\d becomes leader in term \d+)/).map { "\($0.1) \($0.2)" })
    let summary = lines.drop { !$0.hasPrefix("Checked ") }.joined(separator: "\n")
    return lines.prefix(1).map { String($0) } + proof.sorted() + [summary]
  }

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

  @Test("Other names for the servers rename the report and change nothing else")
  func renaming() throws {
    let sandbox = try Sandbox()
    let trace = "samples/vote-forgotten/trace.ndjson"
    let original = try sandbox.run("cp \(trace) trace.ndjson; raft-trace check trace.ndjson")
    let renamed = try sandbox.run(
      "sed 's/\"n\\([123]\\)\"/\"m\\1\"/g' \(trace) > trace.ndjson; raft-trace check trace.ndjson")
    #expect(renamed.output != original.output)
    let back = renamed.output.replacing("m1", with: "n1").replacing("m2", with: "n2").replacing(
      "m3", with: "n3")
    #expect(back == original.output)
  }
}
