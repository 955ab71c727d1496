import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// What the user adds to a diagram or to the viewer, shared by `render` and `view`.
struct PictureOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The title, or '' for none. A diagram without a title has no prose either. (default: the report's sentence)",
      valueName: "text"))
  var title: String?

  @Option(
    help: ArgumentHelp(
      "Add your own times and labels. They are drawn on the timeline. Each line is like '2026-11-23 07:00 deploy v2' or '07:00..07:05 partition'.",
      valueName: "file"), completion: .file())
  var marks: String?

  /// Reads the marks; call it before the trace is checked, so that a mistake costs no wait.
  func readMarks() throws -> MarksFile? { try marks.map(MarksFile.init(path:)) }

  /// Call it after the check, when `--redact` knows the trace's names.
  func notes(_ file: MarksFile? = nil, in result: CheckResult) throws -> PictureNotes {
    let isBlank = title?.allSatisfy(\.isWhitespace) == true
    return PictureNotes(
      title: isBlank ? "" : title.map { Redaction.quotation($0) }, marks: try file?.marks(in: result) ?? [])
  }
}
