import Foundation
import RaftTraceTestSupport
import Testing

/// Plants a secret far from its name, or where a verdict depends on it, and searches the outputs for it.
///
/// Each test also plants the same value under a harmless name, to show that an output would have it.
@Suite("A secret is masked wherever it is named")
struct DistantSecretTests {
  private static let commands = [
    "check", "check --json", "check --output-format sarif", "convert",
    "convert --output-format shiviz", "minimize", "minimize --output-format logs",
  ]

  private func shows(_ outcome: Sandbox.Outcome) -> Bool {
    (outcome.output + outcome.errors).contains(PlantedSecret.value)
  }

  private func run(_ command: String, on template: String, _ planted: PlantedSecret) throws -> Sandbox.Outcome
  {
    let sandbox = try Sandbox()
    try sandbox.write(planted.filled(template), to: "input")
    return try sandbox.run("raft-trace \(command) input")
  }

  private func expectMasked(_ command: String, on template: String) throws {
    #expect(shows(try run(command, on: template, .control)))
    #expect(!shows(try run(command, on: template, .secret)))
  }

  private static func applied(_ server: String, _ index: Int, _ payload: String) -> String {
    #"{"event":"applied","server":"\#(server)","index":\#(index),"term":1,"payload":"\#(payload)"}"# + "\n"
  }

  private static let conflict = applied("n1", 1, "login bob VALUE") + applied("n2", 1, "noop")

  /// More than a megabyte, which `convert` writes at once.
  private static let filler = (2..<1200).map {
    applied(String(repeating: "n", count: 1000), $0, "x=\($0)")
  }.joined()

  @Test("A value is masked if its name follows much later", arguments: TestScale.sample(commands))
  func lateName(_ command: String) throws {
    try expectMasked(command, on: Self.conflict + Self.filler + Self.applied("n1", 2, "x=2 NAME=VALUE"))
  }

  @Test("A name counts in a late line of a server's log that is no event", .long)
  func serverLog() throws {
    let log = try PackageFile.text("samples/etcd-two-leaders/n1.log")
    let time = try #require(log.matches(of: /"ts":"[^"]*"/).last).output
    let error = #"{"level":"error",\#(time),"msg":"cannot log in as VALUE"}"# + "\n"
    let idle = #"{"level":"debug",\#(time),"msg":"\#(String(repeating: "waiting ", count: 1000))"}"# + "\n"
    let name = #"{"level":"debug",\#(time),"msg":"reloaded","NAME":"VALUE"}"# + "\n"
    try expectMasked("convert", on: log + error + String(repeating: idle, count: 100) + name)
  }

  @Test("No number of later secrets displaces one", .long)
  func manySecrets() throws {
    let others = (0..<1400).map { line in
      Self.applied("n3", line + 2, (0..<50).map { "pwd=Other\(line)x\($0)" }.joined(separator: ","))
    }
    let late = Self.applied("n1", 5000, "login bob VALUE") + Self.applied("n2", 5000, "login eve Visible7x")
    let outcome = try run("check", on: Self.applied("n1", 1, "NAME=VALUE") + others.joined() + late, .secret)
    #expect(outcome.output.contains("login bob [masked]") && outcome.output.contains("login eve Visible7x"))
  }

  @Test("An error is masked by a name that follows it", .long)
  func error() throws {
    let trace =
      Self.applied("n1", 1, "x=1") + #"{"event":"VALUE"}"# + "\n" + Self.filler
      + Self.applied("n1", 2, "NAME=VALUE")
    try expectMasked("check --keep-going --input-format raft-trace", on: trace)
  }

  private static func history(_ operations: [(action: String, key: String, value: String)]) -> String {
    operations.enumerated().map { number, operation in
      #"{"client":1,"f":"\#(operation.action)","k":"\#(operation.key)","v":"\#(operation.value)","#
        + #""invoke":\#(10 * number),"done":\#(10 * number + 5),"ok":true}"# + "\n"
    }.joined()
  }

  @Test("A key that contains a secret is masked, and stays different from the others")
  func key() throws {
    let history = Self.history([
      ("put", "a/VALUE", "1"), ("put", "a/VALUEb", "2"), ("get", "a/VALUE", "1"), ("put", "NAME", "VALUE"),
    ])
    try expectMasked("convert", on: history)
    #expect(try run("convert - < input | raft-trace check - #", on: history, .secret).status == 0)
  }

  @Test("The result of a read is masked by the key of its call")
  func read() throws {
    let trace = """
      {"event":"clientCalled","server":"(clients)","client":"a","request":1,"action":"read","key":"NAME/db"}
      {"event":"clientReturned","server":"(clients)","client":"a","request":1,"outcome":"succeeded","value":"VALUE"}

      """
    try expectMasked("convert", on: trace)
  }

  @Test(
    "A secret that clients append is not written, except under --redact",
    arguments: TestScale.sample([
      "convert", "convert --output-format shiviz", "minimize", "minimize --output-format shiviz",
    ]))
  func appended(_ command: String) throws {
    let history = Self.history([("append", "db/NAME", "VALUE"), ("get", "db/NAME", "")])
    #expect(shows(try run(command, on: history, .control)))
    let refusal = try run(command, on: history, .secret)
    #expect(refusal.status == 2 && refusal.output.isEmpty && !shows(refusal))
    #expect(refusal.errors.contains(/input:\d: nothing was written/) && refusal.errors.contains("--redact"))
    let redacted = try run("\(command) --redact input | raft-trace check - #", on: history, .secret)
    #expect(redacted.output.hasPrefix("VIOLATES") && !shows(redacted))
  }

  @Test("A secret under a key without appends is masked, and the appends keep their verdict")
  func besideAppends() throws {
    let history = Self.history([
      ("put", "db/NAME", "VALUE"), ("get", "db/NAME", "VALUE"), ("append", "a", "x"), ("get", "a", ""),
    ])
    try expectMasked("convert", on: history)
    #expect(try run("convert input | raft-trace check - #", on: history, .secret).status == 1)
  }

  @Test("Excerpts are not written if the violation depends on a secret in them")
  func excerpts() throws {
    let trace = PlantedSecret.states(entry: #"{"term":1,"command":"NAME=VALUE#"}"#)
    #expect(shows(try run("minimize --output-format logs", on: trace, .control)))
    let refusal = try run("minimize --output-format logs", on: trace, .secret)
    #expect(refusal.status == 2 && refusal.output.isEmpty)
    #expect(refusal.errors.contains(/input:\d+: nothing was written/))
  }
}
