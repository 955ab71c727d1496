import RaftTraceTestSupport
import Testing

@Suite("render replaces only its own files")
struct RenderOutputTests {
  private static let render = "raft-trace render samples/vote-forgotten/trace.ndjson"

  @Test(
    arguments: TestScale.sample(
      [
        ("mermaid", "# A store\n\nRun make.\n"),
        ("md", "```mermaid\nsequenceDiagram\n  participant a\n  a->>b: hello\n```\n"),
        ("mmd", "sequenceDiagram\n  participant a\n  Note over a: leader in term 1\n  a->>b: hello\n"),
        ("mmd", "sequenceDiagram\n  participant a\n  %% written by raft-trace\n  a->>b: hello\n"),
        ("dot", "digraph mine { a -> b }\n"),
        ("svg", "<?xml version=\"1.0\"?>\n<svg><!-- Title: raft_trace --><svg/></svg>\n"),
        ("html", "<!DOCTYPE html>\n<title>Notes on raft-trace</title>\n"),
      ]))
  func aUsersFileNeedsForce(format: String, text: String) throws {
    let sandbox = try Sandbox()
    let command = "\(Self.render) --output-format \(format) -o mine"
    try sandbox.write(text, to: "mine")
    #expect(try sandbox.run(command).status == 64)
    #expect(try sandbox.text(of: "mine") == text)
    #expect(try sandbox.run("\(command) --force && \(command)").status == 0)
  }

  @Test(
    arguments: TestScale.sample([
      "ddd2453", "4988ad6e", "bfdabb8e", "e6ed84f4", "818a40e2", "30d543e9", "c6d08cd8",
    ]))
  func aDiagramOfAnEarlierReleaseNeedsForce(commit: String) throws {
    let sandbox = try Sandbox()
    let command = "\(Self.render) -o x.mmd"
    #expect(
      try sandbox.run("cat Tests/Fixtures/Released/diagram-\(commit).mmd > x.mmd; \(command)").status == 64)
    #expect(try sandbox.run("\(command) --force && \(command)").status == 0)
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("> x.svg", "x.svg", "<?xml"), ("> x.md", "x.md", "```mermaid"),
        ("> run.log", "raft-trace.svg", "<?xml"), ("| cat", "raft-trace.svg", "<?xml"),
        (">> notes.md", "raft-trace.svg", "<?xml"), ("-o empty.md", "empty.md", "```mermaid"),
        ("-o /dev/stdout | cat > piped", "piped", "<?xml"),
        ("--output-format md -o /dev/stdout >> notes.md", "notes.md", "notes\n```mermaid"),
      ]))
  func destination(ending: String, file: String, start: String) throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run("echo notes > notes.md; touch empty.md; \(Self.render) \(ending)")
    #expect(try sandbox.text(of: file).hasPrefix(start), "\(outcome.errors)")
  }
}
