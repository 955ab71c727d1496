import RaftTraceTestSupport
import Testing

@Suite("The README and the manual are accurate")
struct ManualTests {
  @Test("Every example of the README runs, and its graph is what render draws")
  func readme() throws {
    let runner = try ExampleRunner()
    for failure in try runner.failures(of: ManualPage(path: "README.md")) { Issue.record("\(failure)") }
    // Coordinates differ between versions of Graphviz.
    func content(_ svg: String) -> [Substring] { svg.matches(of: />[^<]+<\/text>|fill="#\w+"/).map(\.0) }
    let graph = try runner.sandbox.text(of: "bug.svg")
    #expect(content(graph) == content(try PackageFile.text("Documentation/images/state-graph.svg")))
  }

  @Test("Every example of a page runs, and prints what the page shows", .long, arguments: ManualPage.paths)
  func examples(path: String) throws {
    for failure in try ExampleRunner().failures(of: ManualPage(path: path)) { Issue.record("\(failure)") }
  }

  @Test(
    "The commands of a page for contributors print what it shows", .long,
    arguments: ["Architecture", "ReadingRules"])
  func contributors(page: String) throws {
    let blocks = try ManualPage(path: "Documentation/Contributing/\(page).md").blocks
    let commands = blocks.filter { $0.language == "console" }.map { "```console\n\($0.text)```\n" }
    try #require(!commands.isEmpty)
    #expect(try ExampleRunner().failures(of: ManualPage(text: commands.joined())) == [])
  }

  @Test(
    "An example that is wrong, or that nothing runs, is a failure",
    arguments: [
      "```json\n{}\n```", "```json file=unused.json\n{}\n```", "Run:\n\n    raft-trace formats\n",
      "```sh\nspark-submit-absent job.py\n```", "```sh\nraft-trace check --no-such-option logs/\n```",
      "```console\n$ echo a\nb\n```", "```console\n$ echo a; echo a\na\n```", "```console\nno command\n```",
      "```python\nprint(state)\n```", "Run `raft-trace check absent.log`.", "See `explain noSuchName`.",
      "Run `raft-trace check Documentation/FreeText/prints.log`.",
      "```sh tested-by=LICENSE\nraft-trace formats\n```",
      "```yaml file=a.yaml\nmapping: a\n```\n```sh\ncat a.yaml\n```\n```yaml part-of=a.yaml\nrule: []\n```",
    ])
  func wrongExample(text: String) throws {
    #expect(try !ExampleRunner().failures(of: ManualPage(text: text)).isEmpty)
  }

  @Test("The manual stays short, and the README links to each page")
  func size() throws {
    let readme = try PackageFile.text("README.md")
    let words = try ManualPage.paths.map {
      try PackageFile.text($0).split(whereSeparator: \.isWhitespace).count
    }
    #expect(readme.count { $0 == "\n" } <= 150)
    #expect(words.reduce(0, +) <= 25_000)
    for path in ManualPage.paths { #expect(readme.contains("](\(path))"), "\(path)") }
  }

  @Test("The trace of messages and its snapshot conform, and raise no warning")
  func messages() throws {
    let guide = try ManualPage(path: "Documentation/Guides/CheckAnImplementation.md")
    let messages = try #require(guide.blocks.first { $0.attribute?.value == "messages.ndjson" }).text
    let snapshot = try PackageFile.text("Documentation/TraceFormat/snapshot.ndjson")
    let sandbox = try Sandbox()
    for (trace, summary) in [(messages, "They show the messages"), (messages + snapshot, "Read 18 events")] {
      try sandbox.write(trace, to: "trace.ndjson")
      let outcome = try sandbox.run("raft-trace check --fail-on warning trace.ndjson")
      #expect(outcome.status == 0 && outcome.output.contains(summary), "\(outcome)")
    }
  }

  @Test("The trace of every step is replayed, and needs its acknowledgement")
  func everyStep() throws {
    let sandbox = try Sandbox()
    let trace = "samples/every-step/trace.ndjson"
    let whole = try sandbox.run("raft-trace check --fail-on warning \(trace)")
    #expect(whole.status == 0 && whole.output.contains("Each step was checked"), "\(whole)")
    let cut = try sandbox.run("sed 19d \(trace) | raft-trace check --only CommitQuorum")
    #expect(cut.status == 1, "\(cut)")
  }

  @Test(
    "The lines of --each and --follow have their schemas", .long,
    arguments: [
      ("cluster", "raft-trace check --each --json samples/etcd-* absent"),
      ("follow", "cat samples/figure-8/trace.ndjson | raft-trace check --follow --json"),
      ("follow", "cat samples/etcd-certificate-expired/n2.log | raft-trace check --follow --json"),
    ])
  func jsonLines(name: String, command: String) throws {
    let schema = try JSONSchema(PackageFile.text("Documentation/\(name).schema.json"))
    let lines = try Sandbox().run(command).output.split(separator: "\n")
    #expect(lines.count > 1)
    for line in lines { #expect(schema.accepts(try JSONValue(String(line))), "\(line.prefix(300))") }
  }

  @Test("The code, the schemas and the built-in mappings cite only pages that exist")
  func citations() throws {
    let search = "grep -rhoE 'Documentation/[A-Za-z/]+\\.md' Sources/ Documentation/*.json | sort -u"
    let outcome = try Sandbox().run("\(search) | xargs ls")
    #expect(outcome.status == 0 && outcome.output.contains("Documentation/Verdicts.md"), "\(outcome.errors)")
  }
}
