import Foundation
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Plants one secret in every input format and in many spellings, and searches the outputs for it.
///
/// Each test also plants the same value under a harmless name, to show that an output would have it.
@Suite("A secret is masked by its value")
struct SecretValueTests {
  private static let formats = FormatTable().formats.map(\.name)
  private static let viewer = "view --no-open -o -"

  /// The commands that print a command, a value or a line of some input.
  private static let quotingCommands =
    [viewer, "check --details"]
    + ["text", "json", "markdown", "junit", "sarif"].map { "check --output-format \($0)" }
    + ["svg", "mmd", "dot", "html"].map { "render -o - --output-format \($0)" }
    + ["sequence", "state", "timeline", "logs"].map { "render -o - --output-format svg --view \($0)" } + [
      "check --follow - <", "stats --details", "stats --json", "convert", "convert --output-format shiviz",
      "minimize", "minimize --output-format logs", "formats --draft", "formats --test etcd",
    ]

  private static let commands =
    quotingCommands + [
      "check --each", "stats", "stats --output-format markdown", "view --redact --no-open -o -",
    ]
    + ["itf", "tlc-json", "perfetto"].map { "convert --output-format \($0)" }

  /// Whether an output has the value, or enough of either end to guess it.
  private func shows(_ outcome: Sandbox.Outcome) -> Bool {
    [PlantedSecret.value.prefix(5), PlantedSecret.value.suffix(5)].contains {
      outcome.output.contains($0) || outcome.errors.contains($0)
    }
  }

  private func run(_ command: String, on format: String, _ planted: PlantedSecret) throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    let path = try planted.write(format, in: sandbox)
    let option = command.hasPrefix("formats") ? "" : "--input-format \(format)"
    let words = command.split(separator: " ", maxSplits: 1)
    return try sandbox.run("raft-trace \(words[0]) \(option) \(words.dropFirst().joined()) \(path)")
  }

  @Test("Every input format has an input with the secret")
  func everyFormat() throws {
    let sandbox = try Sandbox()
    for format in Self.formats {
      let bytes = try sandbox.bytes(of: PlantedSecret.secret.write(format, in: sandbox))
      #expect(String(decoding: bytes, as: UTF8.self).contains(PlantedSecret.value), "\(format)")
    }
  }

  @Test("No output shows the secret of an input", arguments: TestScale.sample(formats))
  func inputs(_ format: String) throws {
    let control = try run(Self.viewer, on: format, .control)
    #expect(control.status == 0, "\(control.errors)")
    #expect(shows(control) != PlantedSecret.binaryFormats.contains(format))
    for command in TestScale.sample(Self.commands, quick: 2) {
      let outcome = try run(command, on: format, .secret)
      #expect(!shows(outcome), "\(command)")
    }
  }

  @Test(
    "The value reaches each output unless it is secret",
    arguments: TestScale.sample(quotingCommands, quick: 3))
  func outputs(_ command: String) throws {
    let reached = try ["jepsen", "raft-trace", "guess"].first { shows(try run(command, on: $0, .control)) }
    let outcome = try run(command, on: #require(reached), .secret)
    #expect(!shows(outcome))
    if command == "minimize --output-format logs" {
      // The violation depends on the secret, and an excerpt has no place for its digest.
      #expect(outcome.status == 2 && outcome.output.isEmpty && outcome.errors.contains("masked as a secret"))
    } else {
      #expect(outcome.output.contains("masked") || outcome.output.contains("{_}"))
    }
  }

  @Test("An error does not show the secret")
  func error() throws {
    let sandbox = try Sandbox()
    for planted in [PlantedSecret.control, .secret] {
      let path = try planted.write("raft-trace", in: sandbox)
      let outcome = try sandbox.run(
        #"echo '{"event":"\#(PlantedSecret.value)"}' >> \#(path); raft-trace check \#(path) > /dev/null"#)
      #expect(shows(outcome) == (planted.name != PlantedSecret.secret.name), "\(outcome)")
    }
  }

  @Test("The compressed lines of a viewer do not have the secret", .long)
  func compressedViewer() throws {
    let sandbox = try Sandbox()
    for planted in [PlantedSecret.control, .secret] {
      let filler = String(repeating: String(repeating: "waiting ", count: 1000) + "\n", count: 140)
      let log = try PackageFile.text("samples/etcd-two-leaders/n1.log")
      try sandbox.write(log + filler + planted.filled("rejected VALUE\nset NAME=VALUE\n"), to: "n1.log")
      let lines = try sandbox.run(
        #"raft-trace \#(Self.viewer) n1.log | sed -n 's/.*id="lines" type="application.gzip">\([^<]*\).*/\1/p' | base64 -d | gzip -d"#
      )
      #expect(lines.output.contains("rejected "))
      #expect(shows(lines) == (planted.name != PlantedSecret.secret.name))
    }
  }

  private static func row(_ server: String, _ role: String, _ log: String) -> String {
    "\(server),1,\(role),\"\(log.replacing("\"", with: "\"\""))\""
  }

  private static func fields(_ server: String, _ role: String, _ log: String) -> String {
    "node=\(server) term=1 role=\(role) log=\(log)"
  }

  @Test(arguments: TestScale.sample(["check", "convert", "view --no-open -o -"]))
  func `An ordinary word is masked in a pair with the name of a password`(command: String) throws {
    func output(name: String) throws -> String {
      let lines = [(1, "leader", "zebrafish"), (2, "follower", "zebrafowl")].map { server, role, word in
        #"{"id":\#(server),"term":1,"role":"\#(role)","commitIndex":1,"log":[[1,"k","v"],[1,"\#(name)","\#(word)"]]}"#
      }
      let sandbox = try Sandbox()
      try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.jsonl")
      return try sandbox.run("raft-trace \(command) run.jsonl").output
    }
    #expect(try output(name: "animal").contains("zebrafish"))
    #expect(try !output(name: "password").contains("zebraf"))
  }

  private static let entries = [
    #"{"term":1,"command":{"key":"db/NAME","value":"VALUE#","op":"put"}}"#,
    #"{"term":1,"key":"db/NAME","value":"VALUE#"}"#,
    #"{"term":1,"command":["put","db/NAME","VALUE#"]}"#,
    #"{"term":1,"command":["login","--NAME","VALUE#"]}"#,
    #"{"term":1,"command":"{\"NAME\":\"VALUE#\"}"}"#,
    #"{"term":1,"command":{"NAME":"a\"b VALUE#"}}"#,
    #"{"term":1,"command":{"NAME":"caf\u00e9 VALUE#"}}"#,
    #"{"term":1,"command":{"key":"db/NAME","value":"VALUE#","note":"\#(String(repeating: "long ", count: 70))"}}"#,
  ]

  private static let printedEntries = [
    "{'term': 1, 'command': {'value': 'VALUE#', 'op': 'put', 'key': 'db/NAME'}}",
    "Entry(term=1, command=('set', 'NAME', 'VALUE#'))",
    #"Entry { term: 1, command: Put { value: Some("VALUE#"), key: "db/NAME" } }"#,
    "{Term:1 Command:{Value:VALUE# Op:put Key:db/NAME}}",
    "Entry[term=1, command=Put[key=db/NAME, ttl=5, value=VALUE#]]",
    #"{:term=>1, :command=>{:value=>"VALUE#", :key=>"db/NAME"}}"#,
  ]

  private static let runs: [String] = {
    let objects = entries.map { PlantedSecret.states(entry: $0) }
    let tables = entries.map { "node,term,role,log\n" + PlantedSecret.states(entry: $0, line: row) }
    return objects + tables + printedEntries.map { PlantedSecret.states(entry: $0, line: fields) }
  }()

  @Test(
    "Commands that differ only in a secret violate Raft, and no spelling shows it",
    arguments: TestScale.sample(runs.indices))
  func spellings(_ number: Int) throws {
    let sandbox = try Sandbox()
    try sandbox.write(PlantedSecret.control.filled(Self.runs[number]), to: "run")
    #expect(shows(try sandbox.run("raft-trace check run")))
    try sandbox.write(PlantedSecret.secret.filled(Self.runs[number]), to: "run")
    for command in ["check run", "convert run | tee trace | raft-trace check -; cat trace"] {
      let outcome = try sandbox.run("raft-trace \(command)")
      #expect(outcome.output.hasPrefix("VIOLATES LogMatching"))
      #expect(!shows(outcome), "\(outcome)")
    }
    #expect(!shows(try sandbox.run("raft-trace \(Self.viewer) run")))
  }

  @Test("A secret that is an ordinary word or a number is masked only as that value")
  func ordinaryValues() throws {
    let sandbox = try Sandbox()
    let run = PlantedSecret.states(
      entry: #"{"term":1,"command":{"password":"open sesame#","user":"leader"}}"#)
    let others = ["entry", "LogMatching", "5.3", "3", "alder"].map { #"{"token":"\#($0)"}"# + "\n" }
    try sandbox.write(run, to: "run")
    let alone = try sandbox.run("raft-trace check run")
    #expect(alone.words.contains("password: [masked]") && !alone.output.contains("sesame"))
    try sandbox.write(run + others.joined(), to: "run")
    let report = try sandbox.run("raft-trace check run")
    // The last paragraph says which lines were not read.
    #expect(
      report.output.split(separator: "\n\n").dropLast() == alone.output.split(separator: "\n\n").dropLast())
  }

  @Test("A server's name stays readable if it is also a password")
  func serverName() throws {
    let sandbox = try Sandbox()
    let run = PlantedSecret.states(entry: #"{"term":1,"command":{"password":"server01","id":"x#"}}"#)
    try sandbox.write(run.replacing("alder", with: "server01"), to: "run")
    let report = try sandbox.run("raft-trace check run").words
    #expect(report.contains("server01 appends") && report.contains("password: [masked]"))
  }

  @Test("The title of a column shows its cells to be secret", .long)
  func column() throws {
    let sandbox = try Sandbox()
    let rows = "node,term,role,NAME\nn1,1,candidate,sunshine\nn1,1,leader,\"open, \"\"sesame\"\"\"\n"
    for planted in [PlantedSecret.control, .secret] {
      try sandbox.write(planted.filled(rows), to: "run.csv")
      let page = try sandbox.run("raft-trace \(Self.viewer) run.csv").output
      let isSecret = planted.name == PlantedSecret.secret.name
      #expect(page.contains("sunshine") != isSecret && page.contains("sesame") != isSecret)
      #expect(page.contains("n1,1,leader,[masked]") == isSecret)
    }
  }

  @Test(
    "--redact replaces a group's name in every output",
    arguments: TestScale.sample(["quillon", "tenant-quillon"]))
  func groupName(_ group: String) throws {
    let sandbox = try Sandbox()
    let run = PlantedSecret.states(entry: #"{"term":1,"command":"x#"}"#)
    try sandbox.write(run.replacing(#"{"node""#, with: #"{"group":"\#(group)","node""#), to: "run")
    #expect(try sandbox.run("raft-trace \(Self.viewer) run").output.contains("in group \(group) at the end"))
    for command in TestScale.sample(
      Self.commands.filter { !$0.contains("formats") && !$0.contains("redact") })
    {
      let outcome = try sandbox.run("raft-trace \(command) run --redact")
      #expect(!outcome.output.contains("quillon") && !outcome.errors.contains("quillon"), "\(command)")
    }
  }
}
