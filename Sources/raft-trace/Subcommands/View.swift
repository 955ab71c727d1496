import ArgumentParser
import TraceFormat
import TraceRendering

/// Writes the viewer for a trace and opens it.
struct View: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "view",
    abstract: "Step through a trace in the browser, starting at what went wrong.",
    discussion: """
      Examples:
        raft-trace view n1.log n2.log n3.log
        raft-trace view --no-open -o bug.html trace.ndjson
        raft-trace view --since 07:00 --until 07:05 logs/

      The viewer is one HTML file that works offline and can be attached to a bug report. It contains the whole logs, \
      with tokens and passwords masked; --redact also replaces host names, addresses, keys and values. \
      It is opened with $BROWSER, or with the desktop's browser if there is a display. See Documentation/Viewer.md.
      """)

  @OptionGroup var input: InputOptions

  @Option(
    name: [.customShort("o"), .long], help: "Output file (.html), or - for standard output.",
    completion: .file())
  var output = View.defaultOutput

  @Flag(help: "Only write the file.")
  var noOpen = false

  @Option(help: "Maximum number of events. Of a longer trace, the page keeps windows around the findings.")
  var max = ViewerRecording.defaultLimit

  @OptionGroup var filter: FilterOptions

  @OptionGroup var overwrite: OverwriteOptions

  private static let defaultOutput = "raft-trace.html"

  func validate() throws {
    if max < 1 { throw ValidationError("--max must be at least 1.") }
    guard output == "-" || Self.isPageName(output) else {
      throw ValidationError(
        "-o needs a name that ends in .html or .htm, or - for standard output. 'raft-trace render' writes other formats."
      )
    }
  }

  /// Whether a file is named like an HTML page, so that writing it cannot replace a trace or mislabel the page.
  static func isPageName(_ path: String) -> Bool {
    [".html", ".htm"].contains { path.lowercased().hasSuffix($0) }
  }

  /// Refuses to replace a file at the default name, which the user did not choose, unless it is an earlier page.
  private static func requireReplaceableDefault() throws {
    guard let existing = ExistingFile(at: defaultOutput), existing != .earlierOutput else { return }
    throw Console.fail(
      "\(defaultOutput) exists and was not written by raft-trace; move it, or choose another name with -o",
      .usage)
  }

  func run() throws {
    if output == Self.defaultOutput, !overwrite.force { try Self.requireReplaceableDefault() }
    let input = try input.resolved(output: overwrite.output(output))
    let wasReadToEnd = try input.writeViewer(to: output, limit: max, filter: filter)
    if !noOpen, output != "-", Platform.status(of: output)?.kind == .regular {
      if let problem = Browser.open(file: output) { Console.say("Open the file in a browser; \(problem).") }
    }
    if !wasReadToEnd { throw ExitStatus.malformedInput.code }
  }
}
