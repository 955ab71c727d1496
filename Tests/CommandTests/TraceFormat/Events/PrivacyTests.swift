import Foundation
import RaftTraceTestSupport
import Testing

/// Plants secrets and private names in inputs, and searches every output for them.
@Suite("No output leaks", .long)
struct PrivacyTests {
  private static let hosts = ["zebra", "okapi-db-2", "a-very-long-quokka-host-name-in-the-eastern-rack-3"]
  private static let addresses = ["zebra.acmecorp.com", "172.19.44.2", "[fd00:abcd::33]"]
  private static let planted = [
    "zebra", "okapi", "quokka", "eastern", "acme", "172.19", "fd00", "walrus", "narwhal", "gibbon", "SEKRET",
    "ibex", "tapir", "marmot", "dingo", "lemur", "bongo",
  ]

  /// Errors about peers that are no servers of the trace; the first names one without saying that it is a host.
  private static let errors = [
    "ibex is behind, and ETCDCTL_USER=root:SEKRET", "dial tcp: lookup ibex on 172.19.0.10:53: no such host",
    "java.net.UnknownHostException: tapir", "connect to marmot:2380: connection refused",
    "no route to host from dingo-7, tokens { agent = 'SEKRET' }",
    "rejected “host”=lemur range_1_end=bongo",
  ]

  private static func planting(in text: String) -> String {
    (0..<3).reduce(text) { text, i in
      text.replacing("10.77.0.\(i + 1)", with: addresses[i]).replacing(
        "\"n\(i + 1)\"", with: "\"\(hosts[i])\""
      )
      .replacing("Name:n\(i + 1)", with: "Name:\(hosts[i])")
    }
  }

  private static func history(_ calls: [(action: String, value: String)]) -> String {
    calls.flatMap { call in
      ["invoke", "ok"].map {
        #"{:process 0, :type :\#($0), :f :\#(call.action), :key "walrus", :value "\#(call.value)"}"#
      }
    }.joined(separator: "\n") + "\n"
  }

  /// Logs in `acme`, a native trace, a client history and a log of an unknown program.
  private func sandbox() throws -> Sandbox {
    let sandbox = try Sandbox()
    _ = try sandbox.run("mkdir acme")
    let neighbour =
      #"{"level":"warn","msg":"slow","request":"key:\"walrus\" value:\"narwhal\"","password":"SEKRET","host":"gibbon"}"#
    for (i, host) in Self.hosts.enumerated() {
      let lines = try PackageFile.text("samples/etcd-two-leaders/n\(i + 1).log").split(separator: "\n")
      var text = lines.map { $0.contains("became leader") ? "\($0)\n\(neighbour)\n" : "\($0)\n" }.joined()
      let time = try #require(lines.last?.firstMatch(of: /"ts":"[^"]*"/)).output
      for error in Self.errors {
        text +=
          #"{"level":"error",\#(time),"caller":"rafthttp/peer.go:1","msg":"failed to send","error":"\#(error)"}"#
        text += "\n"
      }
      try sandbox.write(Self.planting(in: text).replacing(/\bn[123]\b/, with: host), to: "acme/\(host).log")
    }
    let trace = Self.planting(in: try PackageFile.text("samples/commit-old-term-minimized/small.ndjson"))
      .replacing(#""payload":""#, with: #""payload":"narwhal token=SEKRET"#)
    try sandbox.write(trace, to: "trace.ndjson")
    try sandbox.write(trace + #"{"event":"zebra.acmecorp.com token=SEKRET"}"# + "\n", to: "bad.ndjson")
    try sandbox.write(
      Self.history([
        ("write", "narwhal password=SEKRET1"), ("write", "narwhal password=SEKRET2"),
        ("read", "narwhal password=SEKRET1"),
      ]),
      to: "history.edn")
    try sandbox.write("10:00:01 INFO became leader in term 2 token=SEKRET host=gibbon\n", to: "own.log")
    return sandbox
  }

  private static let commandsForEveryInput =
    ["text", "json", "markdown", "junit", "sarif"].map { "check --output-format \($0)" } + [
      "check --details", "view --no-open -o -", "render --view sequence --output-format svg -o -",
      "render --output-format mmd -o -",
      "convert", "minimize",
    ]

  private static let commandsForServers = [
    "stats", "stats --details", "stats --json", "stats --output-format markdown",
    "render --output-format dot -o -",
    "render --view state --output-format svg -o -", "render --view timeline --output-format svg -o -",
    "render --output-format html -o -",
    "convert --output-format shiviz", "convert --output-format perfetto", "minimize --json -o /dev/null",
  ]

  private static let commands: [String] = {
    var all = ["acme", "trace.ndjson"].flatMap { input in
      (commandsForEveryInput + commandsForServers).map { "\($0) \(input)" }
    }
    all += commandsForEveryInput.map { "\($0) history.edn" }
    all += ["text", "json", "markdown", "junit", "sarif"].map {
      "check --each --output-format \($0) acme trace.ndjson"
    }
    all += ["itf", "tlc-json", "shiviz", "perfetto"].map { "minimize --output-format \($0) trace.ndjson" }
    return all + [
      "check --follow - < trace.ndjson", "check --follow --json - < trace.ndjson",
      "check --follow - < acme/zebra.log", "check --follow --json - < acme/zebra.log",
      "check bad.ndjson",
      "render --each --output-format dot -o - acme trace.ndjson", "convert --output-format itf trace.ndjson",
      "convert --output-format tlc-json - < trace.ndjson", "minimize --output-format logs acme",
      "diff acme trace.ndjson",
      "diff --details acme trace.ndjson", "diff --json acme trace.ndjson",
      "diff -o written.html acme trace.ndjson", "stats --timeline written.svg acme",
      "formats --test etcd acme/zebra.log", "formats --draft own.log",
    ]
  }()

  @Test("Secrets are masked, and --redact leaves no planted name", arguments: commands)
  func outputs(_ command: String) throws {
    let sandbox = try sandbox()
    let files = command.contains("written.") ? "; status=$?; cat written.*; exit $status" : ""
    let plain = try sandbox.run("raft-trace \(command)\(files)")
    let redacted = try sandbox.run("raft-trace \(command) --redact\(files)")
    #expect(Self.planted.contains { plain.output.contains($0) }, "the test needs an output that shows a name")
    #expect(!plain.output.contains("SEKRET") && !plain.errors.contains("SEKRET"))
    #expect(Self.planted.filter { redacted.output.contains($0) || redacted.errors.contains($0) } == [])
    #expect(redacted.status == plain.status)
    guard ["--json", "sarif", "perfetto"].contains(where: command.contains) else { return }
    let isLineByLine = command.contains("--follow") || command.contains("--each --json")
    for document in isLineByLine ? redacted.output.split(separator: "\n") : [redacted.output[...]] {
      _ = try JSONSerialization.jsonObject(with: Data(document.utf8))
    }
  }

  @Test(
    "The viewer's turning points have no planted name under --redact",
    arguments: [
      "Tests/Fixtures/Output/RunsToDraw/turns-minority.ndjson", "samples/vote-forgotten/trace.ndjson",
    ])
  func turningPoints(_ path: String) throws {
    let sandbox = try Sandbox()
    let trace = try PackageFile.text(path).replacing(/"[sn](\d)"/) { #""okapi-db-\#($0.1)""# }
    try sandbox.write(
      trace.replacing(#""payload":""#, with: #""payload":"narwhal token=SEKRET"#), to: "t.ndjson")
    let plain = try sandbox.run("raft-trace view --no-open -o - t.ndjson").output
    let redacted = try sandbox.run("raft-trace view --no-open --redact -o - t.ndjson").output
    #expect(plain.contains(#""caption":"okapi-db-"#) && !plain.contains("SEKRET"))
    #expect(redacted.contains(#""cards":["#))
    #expect(Self.planted.filter(redacted.contains) == [])
  }

  @Test("A peer that is known only from an error has one pseudonym in its field and in every line")
  func peers() throws {
    let sandbox = try sandbox()
    let plain = try sandbox.run("raft-trace check --json acme").output
    for peer in ["ibex", "tapir", "marmot", "dingo"] { #expect(plain.contains(#""server": "\#(peer)"#)) }
    let redacted = try sandbox.run("raft-trace check --json --redact acme").output
    let name = try #require(redacted.firstMatch(of: /lookup (host\d+) on/)).1
    #expect(redacted.contains(#""server": "\#(name)""#) && redacted.contains("\(name) is behind"))
  }

  @Test("A server has one pseudonym in its name, its file and its lines")
  func consistency() throws {
    let outcome = try sandbox().run(
      "raft-trace minimize --redact --output-format logs -o out/ acme && ls out && cat out/*")
    let name = try #require(outcome.output.firstMatch(of: /(host\d+) restarts/)).1
    #expect(outcome.output.contains("\(name).log:") && outcome.output.contains("\(name).log\n"))
    #expect(outcome.output.contains("Name:\(name) "))
  }

  @Test("A drafted rule matches the line whose secret it does not show")
  func draft() throws {
    let outcome = try sandbox().run(
      "raft-trace formats --draft --redact own.log | sed 's/^  #\\([- ] \\)/  \\1/' > own.yaml; raft-trace formats --test own.yaml own.log"
    )
    #expect(outcome.output.contains("1: roleChanged"), "\(outcome)")
  }

  private func expectSameVerdict(_ input: String, in sandbox: Sandbox) throws {
    func statuses(_ command: String) throws -> [Substring] {
      try sandbox.run(command).output.matches(of: /"(?:verdict|status)": ?"\w+"/).map(\.output)
    }
    let original = try statuses("raft-trace check --json \(input)")
    try #require(!original.isEmpty)
    for flag in ["", "--redact"] {
      #expect(
        try statuses("raft-trace convert \(flag) \(input) | raft-trace check --json -") == original)
    }
  }

  @Test("A converted trace keeps its verdict", arguments: ["acme", "trace.ndjson", "history.edn"])
  func verdict(_ input: String) throws { try expectSameVerdict(input, in: sandbox()) }

  @Test(
    "A history with appends keeps its verdict, even if a value can be split in two ways",
    arguments: [("abcabc", Int32(0)), ("bcabca", 1), ("abcab", 1)])
  func appends(_ read: String, status: Int32) throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      Self.history(["ab", "c", "a", "bc"].map { ("append", $0) } + [("get", read)]), to: "history.edn")
    #expect(try sandbox.run("raft-trace check history.edn").status == status)
    try expectSameVerdict("history.edn", in: sandbox)
  }
}
