import Foundation
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("--redact replaces a printed command as a whole")
struct RedactedCommandTests {
  private static let privateWords = ["salary", "Wong", "91000", "zq"]

  /// Entries as the prints of `explain printing` and others write them; `#` marks where two commands differ.
  private static let entries = [
    "{Term:1 Command:put salary Wong# 91000 zq}",
    "{Term:1 Command:{Op:put Key:salary Value:Wong# zq Amount:91000}}",
    "{1 put salary Wong# 91000 zq}",
    "(1, 'put salary Wong# 91000 zq')",
    "(1, 'put salary Wong# 91000 zq token=abc')",
    "(1, ('zq', 'salary', 'Wong#', 91000))",
    "(1, {'salary': 91000, 'zq': 'Wong#'})",
    #"Entry { term: 1, command: Put { key: "salary", owner: "Wong# zq", value: 91000 } }"#,
    #"Entry { term: 1, command: Some("put salary \"Wong#\" 91000 zq") }"#,
    "Entry[term=1, command=put salary Wong# 91000 zq]",
    "Entry[term=1, command=Put[key=salary, owner=Wong# zq, amount=91000]]",
    #"(1,"put salary \"Wong#\" 91000 zq")"#,
    #"{"term":1,"command":{"salary":91000,"zq":"Wong#"}}"#,
    #"{"term":1,"command":["zq","salary","Wong#",91000]}"#,
  ]

  private static let commands = [
    "view --no-open -o -", "minimize --output-format logs", "check --details", "check --json",
    "render --output-format mmd -o -",
    "convert", "minimize",
  ]

  private static func line(_ server: String, _ role: String, _ log: String) -> String {
    "node=\(server) term=1 role=\(role) log=\(log)"
  }

  private func shown(in outcome: Sandbox.Outcome) -> [String] {
    let words = (outcome.output + outcome.errors).utf8.split { !$0.isAlphanumeric }
    return Self.privateWords.filter { wanted in words.contains { $0.starts(with: wanted.utf8) } }
  }

  @Test("No output has a part of the command", .long, arguments: TestScale.sample(entries, quick: 2))
  func outputs(_ entry: String) throws {
    let sandbox = try Sandbox()
    try sandbox.write(PlantedSecret.states(entry: entry, line: Self.line), to: "run.log")
    #expect(shown(in: try sandbox.run("raft-trace \(Self.commands[0]) run.log")) == Self.privateWords)
    for command in TestScale.sample(Self.commands, quick: 2) {
      let outcome = try sandbox.run("raft-trace \(command) --redact run.log")
      #expect(!outcome.output.isEmpty && shown(in: outcome) == [], "\(command)")
    }
    let excerpt = try sandbox.run(
      "raft-trace minimize --output-format logs --redact run.log 2> report | raft-trace check -")
    #expect(excerpt.output.hasPrefix("VIOLATES"))
  }

  @Test(
    "A command may contain a lone bracket, or what looks like a field", .long,
    arguments: [":}", "[", "Term:9"])
  func misleading(_ piece: String) throws {
    let sandbox = try Sandbox()
    let logs = ["[]", "[{Term:1 Command:put a \(piece) Wong}]", "[]"]
    try sandbox.write(logs.map { Self.line("1", "leader", $0) + "\n" }.joined(), to: "run.log")
    let view = "raft-trace view --every-step --no-open -o - run.log"
    #expect(shown(in: try sandbox.run(view)) == ["Wong"])
    #expect(shown(in: try sandbox.run(view + " --redact")) == [])
  }

  @Test("A command is replaced in a line that is not read, and in a collector's JSON")
  func otherLines() throws {
    let sandbox = try Sandbox()
    let states = PlantedSecret.states(entry: #"(1,["zq","Wong#",91000])"#, line: Self.line)
    let lines = (states + "rejected cmd=put salary 91000 client=3\n").split(separator: "\n").map {
      #"{"log":"\#($0.replacing("\"", with: "\\\""))\n","stream":"stderr","time":"2031-03-04T05:06:07Z"}"#
        + "\n"
    }
    try sandbox.write(lines.joined(), to: "run.log")
    #expect(shown(in: try sandbox.run("raft-trace \(Self.commands[0]) run.log")) == Self.privateWords)
    #expect(shown(in: try sandbox.run("raft-trace \(Self.commands[0]) --redact run.log")) == [])
  }
}
