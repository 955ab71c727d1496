import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Shows progress on standard error: a terminal gets one line that is overwritten, and a file one per update.
final class ProgressLine {
  private let isTerminal = Console.isTerminal(Platform.standardError)
  private let isWanted: Bool
  private let start = ContinuousClock.now
  private var due = ContinuousClock.now + .milliseconds(500)
  private var hasOpenLine = false

  /// - Parameter isWanted: whether to show progress even if standard error is not a terminal.
  init(isWanted: Bool) { self.isWanted = isWanted || isTerminal }

  /// Shows the progress of an exploration.
  func show(_ progress: ExplorationProgress) {
    show(
      "\(progress.distinctCount) distinct states, \(progress.generatedCount) steps, \(progress.queueCount) queued, depth \(progress.depth)"
    )
  }

  /// Shows a bar for the work since the line was made.
  func show(_ bar: ProgressBar) {
    let width = Platform.terminalWidth(Platform.standardError) ?? 80
    show(bar.line(elapsed: ContinuousClock.now - start, width: width))
  }

  /// Shows a line of progress, at most twice a second.
  func show(_ words: @autoclosure () -> String) {
    guard isWanted, ContinuousClock.now >= due else { return }
    due = .now + .milliseconds(500)
    let text = words()
    try? Console.write(isTerminal ? "\r\u{1B}[K\(text)" : text + "\n", to: Platform.standardError)
    hasOpenLine = isTerminal
  }

  /// Clears the line before anything else is written.
  func end() {
    if hasOpenLine { try? Console.write("\r\u{1B}[K", to: Platform.standardError) }
    hasOpenLine = false
  }
}
