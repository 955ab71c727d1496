import RaftTraceTestSupport
import Testing

@Suite("--title, --marks and long logs", .long, .serialized)
struct PictureOptionsTests {
  private static let logs = "samples/etcd-two-leaders"
  private static let views = ["state", "space-time", "timeline"]

  /// elm leads for three days, and then dies.
  private static func writeLongLogs(to sandbox: Sandbox) throws {
    func start(_ name: String, _ time: String) -> [(String, String)] {
      [(time, " node           : rabbit@\(name)")]
    }
    let follows = "RabbitMQ metadata store: detected a new leader {rabbitmq_metadata,rabbit@elm} in term 1"
    let logs = [
      "elm": start("elm", "08 09:00:01")
        + [("08 09:00:02", "RabbitMQ metadata store: candidate -> leader in term: 1 machine version: 2")],
      "fir": start("fir", "08 09:00:01") + [
        ("08 09:00:03", follows), ("11 17:30:40", "rabbit on node rabbit@elm down"),
        ("11 17:30:40", "node rabbit@elm down: connection_closed"), ("11 17:31:41", "a last line"),
      ],
    ]
    for (name, lines) in logs {
      let text = lines.map { "2031-04-\($0).100000+00:00 [info] <0.311.0> \($1)\n" }.joined()
      try sandbox.write(text, to: "\(name).log")
    }
  }

  @Test("A title replaces the report's sentence, and an empty one removes all prose", arguments: views)
  func title(_ view: String) throws {
    let sandbox = try Sandbox()
    let command = "raft-trace render --view \(view) --output-format svg -o - \(Self.logs)"
    let plain = try sandbox.run(command).output
    #expect(plain.contains("term 2 had two leaders") && !plain.contains(/\s--[a-z]/))
    let titled = try sandbox.run("\(command) --title 'Incident <7>'").output
    #expect(titled.contains(">Incident &lt;7&gt;<") && !titled.contains("Violates ElectionSafety:"))
    let bare = try sandbox.run("\(command) --title ''")
    #expect(bare.status == 0 && bare.output.contains(">n3<"))
    for words in ["term 2 had two leaders", "Raft §", "Not all"] {
      #expect(!bare.output.contains(words), "\(words)")
    }
  }

  @Test("Marks are read as people paste them, and one outside the logs is reported")
  func marks() throws {
    let sandbox = try Sandbox()
    let lines = [
      "\u{FEFF}time,label", "# a comment", "", "Nov 23 07:00:44 deploy <v2>",
      "07:00:44.1..07:00:44.3\tpartition",
      "\"07:00:44.2\",\"kill, \"\"hard\"\"\"", "07:00:44-07:00:45 - stall", "[07:00:44] [ci] step",
      "2011-01-01T00:00:00Z long ago",
    ]
    try sandbox.write(lines.joined(separator: "\r\n"), to: "marks.csv")
    let outcome = try sandbox.run("raft-trace render --marks marks.csv -o t.svg \(Self.logs)")
    #expect(
      outcome.status == 0 && outcome.errors.contains("marks.csv:9: this mark is outside the logs"),
      "\(outcome.errors)")
    let svg = try sandbox.text(of: "t.svg")
    for label in ["deploy &lt;v2&gt;", "partition", "kill, &quot;hard&quot;", "stall", "[ci] step"] {
      #expect(svg.contains(">\(label)</text>"), "\(label)")
    }
    #expect(!svg.contains("long ago"))
  }

  @Test(
    "A wrong line of marks is an error with its place",
    arguments: [
      ("soon deploy", "expected a time"), ("2026-11-23 25:99 deploy", "expected a time"),
      ("07:00:44", "expected a label"),
      ("2026-11-23 07:01..2026-11-23 07:00 x", "the period ends before it begins"),
    ])
  func wrongMark(_ line: String, _ error: String) throws {
    let sandbox = try Sandbox()
    try sandbox.write("07:00:44 fine\n\(line)\n", to: "marks.txt")
    let outcome = try sandbox.run("raft-trace render --marks marks.txt -o t.svg \(Self.logs)")
    #expect(outcome.status != 0 && outcome.errors.contains("marks.txt:2: \(error)"), "\(outcome.errors)")
  }

  @Test("Marks are refused for other views, follow --redact, and are never replaced by the output")
  func scope() throws {
    let sandbox = try Sandbox()
    try sandbox.write("07:00:44 drain 10.20.30.40\n", to: "marks.txt")
    let command = "raft-trace render --marks marks.txt \(Self.logs)"
    #expect(try sandbox.run("\(command) --view state -o t.svg").errors.contains("applies only to a timeline"))
    let redacted = try sandbox.run("\(command) --redact --output-format svg -o -").output
    #expect(redacted.contains(">drain ") && !redacted.contains("10.20.30.40"))
    #expect(try sandbox.run("\(command) --output-format svg -o marks.txt").status != 0)
  }

  @Test("On days of logs, each view starts at the current incident unless all is asked for", arguments: views)
  func longLogs(_ view: String) throws {
    let sandbox = try Sandbox()
    try Self.writeLongLogs(to: sandbox)
    let command = "raft-trace render --view \(view) --output-format svg -o - elm.log fir.log"
    let outcome = try sandbox.run(command)
    #expect(
      outcome.output.contains("probably down")
        && outcome.errors.contains("--all draws everything"),
      "\(outcome.errors)")
    let omission = view == "timeline" ? ">All logs<" : "The earlier part of the logs"
    #expect(outcome.output.contains(omission) && !outcome.output.contains(/09:00:(03|10)/))
    let whole = try sandbox.run("\(command) --all").output
    #expect(whole.contains("09:00:") && !whole.contains(omission))
  }

  @Test("A time of day that the logs reach on several days needs a date")
  func ambiguousMark() throws {
    let sandbox = try Sandbox()
    try Self.writeLongLogs(to: sandbox)
    try sandbox.write("17:30 deploy\n", to: "marks.txt")
    let outcome = try sandbox.run("raft-trace render --marks marks.txt -o t.svg elm.log fir.log")
    #expect(outcome.errors.contains("marks.txt:1: the logs reach this time on several days"))
  }
}
