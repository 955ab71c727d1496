public import TraceFormat

/// A trace that is held in memory, so that it can be checked repeatedly without some of its lines.
///
/// In this module, the "place" of a line is its index in `lines`. Its "position" is its file and line.
public struct RecordedTrace {
  /// An event and the input that it was read from, as in `TraceInput.Batch.file`.
  package struct Line {
    package var event: TraceEvent
    package var input: Int

    package init(_ event: TraceEvent, input: Int = 0) {
      self.event = event
      self.input = input
    }
  }

  /// The events in the order in which they were read.
  package var lines: [Line] = []
  /// The assumptions about each input.
  public var dialects: [SourceDialect]
  /// The unreadable lines, each with the index in `lines` of the next event and with its input.
  public var gaps: [(before: Int, input: Int)] = []
  /// Whether it is the result of a minimization.
  public var isMinimized = false
  /// What the input declares, and what its readers have noted; it holds for each part of the trace too.
  package var recording = Recording()
  /// What each check of the trace, or of a part of it, accepts.
  package var acceptance = Acceptance()

  public init(dialects: [SourceDialect] = []) { self.dialects = dialects }

  /// The items that a written trace needs, so that its check has the same premises.
  package var premises: [TraceItem] { recording.premises(of: Set(lines.lazy.map(\.event.group))) }

  /// A trace without lines that is checked under the same premises.
  func emptied(dialects: [SourceDialect]) -> RecordedTrace {
    var result = RecordedTrace(dialects: dialects)
    result.recording = recording
    result.recording.doubts = InputDoubts()
    result.acceptance = acceptance
    return result
  }

  /// The check of the whole trace.
  public func check(symbols: TraceSymbols, layers: Set<CheckLayer> = Set(CheckLayer.allCases)) -> CheckReport
  {
    var checker = TraceChecker(
      symbols: symbols, layers: layers, catalogue: PropertyKind.all, accepting: acceptance, knowing: recording
    )
    for gap in feed(&checker) {
      checker.noteGap(dialect: dialects[gap.input], input: gap.input)
    }
    return checker.finishInput()
  }

  func supports(in group: GroupID, _ symbols: TraceSymbols) -> StepSupports {
    var checker = TraceChecker(
      symbols: symbols, layers: [], catalogue: [], accepting: acceptance, knowing: recording)
    return checker.supports(in: group) { _ = feed(&$0) }
  }

  /// Passes lines to a checker, each after the gaps that precede it, and returns the remaining gaps.
  private func feed(_ checker: inout TraceChecker) -> ArraySlice<(before: Int, input: Int)> {
    var gaps = gaps[...]
    for place in lines.indices {
      while let gap = gaps.first, gap.before <= place {
        checker.noteGap(dialect: dialects[gap.input], input: gap.input)
        gaps.removeFirst()
      }
      let line = lines[place]
      checker.consider(line.event, dialect: dialects[line.input], input: line.input)
    }
    return gaps
  }
}
