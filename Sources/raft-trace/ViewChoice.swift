import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The pictures that `render` tries for a result: a timeline, then a sequence diagram, and last the states.
///
/// The help of `--view` states these defaults, and must change with them.
struct ViewChoice {
  /// The argument of `--view`.
  let view: DiagramView?
  let format: PictureFile
  let hasMarks: Bool
  /// Whether `--all` or a limit on events replaces the story.
  let choosesEvents: Bool
  /// Whether any filter hides events.
  let isNarrowed: Bool
  let result: CheckResult

  /// The view that no other one may replace; nil if that depends on what there is to draw.
  var required: DiagramView? {
    if let view { return view }
    if hasMarks { return .timeline }
    if format.isMermaid { return .sequence }
    return isImage && lacksStates ? .sequence : nil
  }

  var triesTimeline: Bool {
    if let required { return required == .timeline }
    return isImage && !choosesEvents && isBestDrawnOverTime
  }

  /// Unless it is required, a sequence diagram is drawn only if the chosen events include messages.
  var triesSequence: Bool {
    if let required { return required == .sequence }
    return isImage && (choosesEvents || isNarrowed)
  }

  private var isImage: Bool { format == .svg || format == .png }
  private var lacksStates: Bool { isClientHistory || isPlainGuess }

  /// A client history has no servers, and so no states.
  private var isClientHistory: Bool {
    result.report.servers.isEmpty && result.report.recording.behaviors.isEmpty
  }

  /// Guessed lines show too little state for boxes.
  private var isPlainGuess: Bool {
    guard result.report.guess != nil, result.report.recording.kind == .test else { return false }
    return !result.report.findsViolation && result.report.chapters.isEmpty
  }

  /// Whether the finding is a cluster's state or a test's lack of progress, and not a wrong step.
  private var isBestDrawnOverTime: Bool {
    guard !result.report.findsViolation else { return false }
    let headline = Headline(result)
    let hasChapters = result.report.chapters.keys.contains { headline.chapters(of: $0, result) != nil }
    guard !hasChapters else { return false }
    let isCluster = headline.cluster != nil && result.report.recording.hasServerLogs
    return isCluster || LoopRecorder(result) != nil
  }
}
