import RaftTraceTestSupport
import Testing

@Suite("The samples", .serialized)
struct SampleTests {
  @Test("There are samples that conform and samples that do not", .long)
  func bothVerdicts() throws {
    let sandbox = try Sandbox()
    let statuses = try Samples.traces.map { try sandbox.run("raft-trace check \($0)").status }
    #expect(Set(statuses) == [0, 1])
    #expect(try Samples.violatingTraces().count == statuses.count { $0 == 1 })
  }

  @Test("The reports of each sample are those beside it", arguments: Samples.names)
  func report(name: String) throws {
    let commands = Samples.traces(of: name).map { "raft-trace check \($0)" }
    let path = "samples/\(name)/expected.txt"
    try expectTranscript(path, beginningWith: commands.joined(separator: "\n$ "))
    let shown = try PackageFile.text(path).split(separator: "\n").filter { $0.hasPrefix("$ ") }
    #expect(shown == commands.map { "$ \($0)" })
  }

  @Test(
    "A violation fits on one screen of 24 lines and 80 columns", .long,
    arguments: try Samples.violatingTraces())
  func height(files: String) throws {
    let outcome = try Sandbox().run("raft-trace check \(files)")
    try #require(outcome.status == 1)
    Self.expectOneScreen(outcome.output)
    let details = try Sandbox().run("raft-trace check --details \(files)").output
    #expect(details.contains("\nRead ") && details.contains(/Raft\s+(§|Figure)/), "\(details)")
  }

  @Test(
    "A violation in a real trace of a faulty server fits on one screen",
    .enabled(if: ExternalFolder.traces.isGiven, "\(ExternalFolder.traces.skipReason)"),
    arguments: ["commit_quorum", "double_vote", "no_prevlog_check"])
  func faultyTraces(name: String) throws {
    let file = try ExternalFolder.traces.path("etcd-raft-faulty/\(name).mut.ndjson")
    let outcome = try Sandbox().run("raft-trace check '\(file)'")
    #expect(outcome.status == 1)
    #expect(outcome.output.hasPrefix("VIOLATES ") && outcome.output.contains("\nRule: "))
    #expect(!outcome.output.contains("no step of Raft"))
    Self.expectOneScreen(outcome.output, longPlace: file)
  }

  private static func expectOneScreen(_ output: String, longPlace file: String? = nil) {
    let lines = output.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
    #expect(lines.count <= 24, "\(output)")
    #expect(lines.allSatisfy { $0.count <= 80 || file.map($0.contains) ?? false }, "\(output)")
    let causes = ["\nCause: ", "\nProbable cause: ", "does not show its cause"]
    // The marked line of these two is its own cause, which a screen does not repeat.
    let isOwnCause = output.starts(with: /VIOLATES (CommitMonotonic|LogWellFormed)\s/)
    #expect((isOwnCause ? ["\n> "] : causes).contains { output.contains($0) }, "\(output)")
    #expect(output.contains("\nNext: raft-trace "), "\(output)")
    // A test's report leaves its counts to --details, and its rule too if the proof needs the room.
    #expect(output.contains("\nRule: ") || lines.count > 20, "\(output)")
  }

  @Test("The report as JSON follows its schema", arguments: TestScale.sample(Samples.traces))
  func json(files: String) throws {
    let schema = try JSONSchema(PackageFile.text("Documentation/report.schema.json"))
    let outcome = try Sandbox().run("raft-trace check --json \(files)")
    #expect(schema.accepts(try JSONValue(outcome.output)))
    #expect(outcome.errors == "")
  }

  @Test("Each sample states its origin and appears in the table of samples", arguments: Samples.names)
  func provenance(name: String) throws {
    let provenance = try PackageFile.text("samples/\(name)/PROVENANCE.md")
    #expect(provenance.hasPrefix("# Where "))
    let rows = try PackageFile.text("samples/README.md").split(separator: "\n")
    let row = try #require(rows.first { $0.hasPrefix("| [`\(name)`](\(name)) |") })
    let expected = try PackageFile.text("samples/\(name)/expected.txt")
    for verdict in ["CONFORMS", "VIOLATES", "INCONCLUSIVE"] {
      #expect(row.hasSuffix("| \(verdict) |") == expected.contains("\n\(verdict) "))
    }
  }

  /// In PROVENANCE.md a line `    raft-trace explore … -o FILE` makes the sample's file of that name.
  @Test(
    "A trace that a model made is made again by the command in its provenance", .long,
    arguments: Samples.names)
  func made(name: String) throws {
    let lines = try PackageFile.text("samples/\(name)/PROVENANCE.md").split(separator: "\n")
    let commands = lines.filter { $0.hasPrefix("    raft-trace explore ") }
    let sandbox = try Sandbox()
    for command in commands {
      let file = try #require(command.split(separator: " ").last)
      #expect(try sandbox.run(String(command)).status == 1)
      let made = try sandbox.text(of: String(file))
      let kept = try PackageFile.text("samples/\(name)/\(file)")
      #expect(made == kept, "\(command)")
    }
    let isModelled = try Samples.traces(of: name).filter { file in
      try file.hasSuffix(".ndjson") && PackageFile.text(file).contains(#""producer":"raft-trace explore,"#)
    }
    #expect(commands.count == isModelled.count)
  }

  /// In PROVENANCE.md lines `    raft-trace simulate … -o FILE` and `    raft-trace minimize … -o FILE`, one after the other.
  @Test("The commands in a minimized sample's provenance reproduce it", .long, arguments: Samples.names)
  func minimized(name: String) throws {
    let provenance = try PackageFile.text("samples/\(name)/PROVENANCE.md")
    let commands = provenance.split(separator: "\n").filter {
      $0.hasPrefix("    raft-trace simulate ") || $0.hasPrefix("    raft-trace minimize ")
    }
    let sandbox = try Sandbox()
    var made = 0
    for command in commands {
      let outcome = try sandbox.run(String(command))
      guard !command.contains(" --output-format logs ") else {
        #expect(provenance.contains("```\n\(outcome.output)```"), "\(command)")
        continue
      }
      let file = try #require(command.split(separator: " ").last)
      guard let kept = try? PackageFile.text("samples/\(name)/\(file)") else { continue }
      made += 1
      #expect(try sandbox.text(of: String(file)) == kept, "\(command)")
    }
    let isMinimized = try Samples.traces(of: name).filter { file in
      try file.hasSuffix(".ndjson")
        && PackageFile.text(file).contains(#""producer":"raft-trace minimize,"#)
    }
    #expect(made == isMinimized.count)
  }
}
