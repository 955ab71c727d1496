import RaftTraceTestSupport
import Testing

@Suite("The README is accurate", .serialized)
struct ReadmeTests {
  @Test("Its commands print what it shows; a line … stands for any number of lines")
  func consoleBlocks() throws {
    let blocks = try Self.blocks(in: PackageFile.text("README.md"))
    #expect(!blocks.isEmpty)
    for block in blocks {
      let outcome = try Sandbox().run(block.command)
      #expect(Self.fits(outcome.output, block.output), "$ \(block.command)\n\(outcome.output)")
    }
  }

  @Test("Its Mermaid block and its state graph are what render writes")
  func diagrams() throws {
    let sandbox = try Sandbox()
    let command =
      "raft-trace render -o - samples/tutorial-replication/leader-completeness.ndjson --output-format"
    let block = try sandbox.run("\(command) md").output.replacing(#/  %% .*\n/#, with: "")
    #expect(block.hasPrefix("```mermaid\n"))
    #expect(try PackageFile.text("README.md").contains(block), "\(block)")
    // Coordinates differ between versions of Graphviz.
    func content(_ svg: String) -> [Substring] { svg.matches(of: />[^<]+<\/text>|fill="#\w+"/).map(\.0) }
    let graph = try sandbox.run("\(command) svg --view state").output
    #expect(content(graph) == content(try PackageFile.text("Documentation/images/state-graph.svg")))
  }

  @Test("Its other commands, indented or in a sentence, run as they are written")
  func otherCommands() throws {
    let prose = try PackageFile.text("README.md").components(separatedBy: "```").enumerated()
      .filter { $0.offset.isMultiple(of: 2) }.map(\.element).joined()
    let indented = prose.split(separator: "\n").filter { $0.hasPrefix("    ") }.map {
      String($0.dropFirst(4))
    }
    let quoted = prose.components(separatedBy: "`").enumerated().filter { !$0.offset.isMultiple(of: 2) }
    let commands = (indented + quoted.map(\.element)).filter {
      $0.hasPrefix("raft-trace ") || $0.contains("| raft-trace")
    }
    #expect(commands.count >= 7)
    let sandbox = try Sandbox()
    for command in commands {
      let outcome = try sandbox.run(command.contains("--serve") ? Self.interrupted(command) : command)
      let isViolation = outcome.status == 1 && outcome.output.hasPrefix("VIOLATES ")
      #expect(outcome.status == 0 || isViolation, "$ \(command)\n\(outcome)")
      #expect(!outcome.errors.contains("skipped"), "$ \(command)\n\(outcome.errors)")
    }
    let makefile = try PackageFile.text("Makefile")
    for line in indented where line.hasPrefix("make ") {
      #expect(makefile.contains("\n\(line.split(separator: " ")[1]):"), "\(line)")
    }
  }

  @Test(
    "The commands of the guides print what they show, one after the other", .long,
    arguments: [
      "Mappings", "Lifetimes", "WrongSteps", "Minimizing", "TraceFormat", "PrintedStates", "Guessing",
      "Properties", "Guides/AddALogFormat", "Guides/DebugARaftLab", "Guides/ReadACounterexample",
      "Contributing/Architecture",
    ])
  func guideToMappings(page: String) throws {
    let blocks = try Self.blocks(in: PackageFile.text("Documentation/\(page).md"))
    #expect(!blocks.isEmpty)
    let sandbox = try Sandbox()
    for block in blocks {
      let outcome = try sandbox.run(block.command)
      #expect(Self.fits(outcome.output, block.output), "$ \(block.command)\n\(outcome.output)")
    }
  }

  @Test("The example traces for implementers are replayed, conform and raise no warning")
  func exampleTrace() throws {
    let guide = try PackageFile.text("Documentation/Guides/CheckAnImplementation.md")
    let fences = guide.components(separatedBy: "```json\n").dropFirst().map {
      $0.components(separatedBy: "```")[0]
    }
    let sandbox = try Sandbox()
    try #require(fences.count == 3)
    let traces = [fences[0], fences[0] + fences[1], fences[2]]
    for (fence, summary) in zip(
      traces, ["They show the messages", "Read 18 events", "Each step was checked"])
    {
      try sandbox.write(fence, to: "trace.ndjson")
      let outcome = try sandbox.run("raft-trace check --fail-on warning trace.ndjson")
      #expect(outcome.status == 0 && outcome.output.contains(summary), "\(outcome)")
    }
  }

  /// Runs a server until it has printed its address, and then presses Ctrl-C.
  private static func interrupted(_ command: String) -> String {
    "\(command) >address & until [ -s address ]; do sleep 0.05; done; kill -INT $!; wait $!"
  }

  private struct Block {
    var command: String
    var output: String
  }

  /// The commands of the console blocks, each with the lines up to the next one.
  ///
  /// A command that is only `cd FOLDER` holds for the rest of the page, as it would in the reader's shell.
  private static func blocks(in text: String) throws -> [Block] {
    var blocks: [Block] = []
    var folder = "."
    for piece in text.components(separatedBy: "```console\n").dropFirst() {
      var lines = piece.components(separatedBy: "```")[0].components(separatedBy: "\n").dropLast()
      while lines.first?.hasPrefix("$ ") == true {
        var command = String(lines.removeFirst().dropFirst(2))
        while command.hasSuffix("\\") { command = command.dropLast() + lines.removeFirst() }
        let shown = lines.prefix { !$0.hasPrefix("$ ") }
        lines.removeFirst(shown.count)
        let onlyChangesFolder = command.hasPrefix("cd ") && !command.contains("&&")
        if onlyChangesFolder {
          folder = String(command.dropFirst(3))
        } else {
          blocks.append(
            Block(command: "cd \(folder) && \(command)", output: shown.map { $0 + "\n" }.joined()))
        }
      }
    }
    return blocks
  }

  /// Whether the pieces between the lines … occur in the output, in order, the first at its start and the last at its end.
  private static func fits(_ output: String, _ shown: String) -> Bool {
    let pieces = ("\n" + shown).components(separatedBy: "\n…\n")
    var rest = Substring("\n" + output)
    guard rest.hasPrefix(pieces[0]), rest.hasSuffix(pieces[pieces.count - 1]) else { return false }
    for piece in pieces {
      guard let range = rest.firstRange(of: piece) else { return false }
      rest = rest[range.upperBound...]
    }
    return true
  }
}

extension String {
  fileprivate func components(separatedBy separator: String) -> [String] {
    split(separator: separator, omittingEmptySubsequences: false).map(String.init)
  }
}
