import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes the steps of a story as one list, with the wrong ones marked; no sentence is cut short.
///
/// A row has a mark, perhaps a time, the line's place, the sentence, and perhaps its place in the source code. The columns are chosen once
/// for all steps, so that they line up. It only lays out; `RunStory` has chosen and worded the steps.
struct StoryList {
  /// The fewest columns of a sentence that has its place in the source code beside it.
  private static let widthBesideCallers = 40

  let rows: EventRows
  let context: ReportContext
  /// Whether the steps are chapters, which have no times, and in which a count stands below the other sentences.
  var hasChapters = false
  /// Whether the reader is an implementer, although the run may not declare its kind.
  var isOfTest = false

  private var symbols: TraceSymbols { context.symbols }

  func write(_ steps: [RunStory.Step], to page: inout TextPage) {
    // An operator looks a line up by its time, and an implementer by its number.
    let isForOperator = !hasChapters && !isOfTest && context.recording.kind != .test
    let showsTimes = isForOperator && steps.contains { $0.line?.time != nil }
    let timeWidth = showsTimes ? ClockWords.timeWidth + 2 : 0
    let widths = steps.compactMap(\.line).map { timeWidth + rows.place($0).text.count + 4 }
    let column = widths.filter { $0 + EventRows.sentenceWidthMinimum <= page.width }.max() ?? 4
    let callers = steps.map(caller)
    let callerColumn = self.column(of: callers, besideSentencesAt: column, on: page)
    let hasWrongStep = steps.contains(where: \.isWrong)
    var date: String?
    for (step, caller) in zip(steps, callers) {
      guard let line = step.line else {
        page.paragraph(step.sentence, indent: hasChapters ? column : 2, hanging: hasChapters ? column : 4)
        continue
      }
      let time = showsTimes ? line.time : nil
      if let day = time.flatMap(rows.clock.date), day != date {
        page.paragraph(day, .remark, indent: 2)
        date = day
      }
      let clock = TextSpan((time.map(rows.clock.time) ?? "").padded(to: timeWidth))
      let sentence = TextSpan(step.sentence, step.isWrong ? .heading : .plain)
      let tail = callerColumn == nil ? nil : caller.map { TextSpan.location($0) }
      page.row(
        [mark(of: step), clock, rows.place(line)], column: column, [sentence], tail: tail,
        tailColumn: callerColumn)
      if let text = context.quotation(ofLine: line) {
        let indent = indent(forWidth: text.count, below: column, on: page)
        page.paragraph(text, .remark, indent: indent, hanging: indent + 1)
      }
      // A line for each caller would cost the story its steps.
      let deservesLine = step.isWrong || !hasWrongStep
      if callerColumn == nil, deservesLine, let caller {
        let indent = indent(forWidth: "at ".count + caller.count, below: column, on: page)
        page.flow([TextSpan("at"), .location(caller)], indent: indent)
      }
    }
  }

  private func mark(of step: RunStory.Step) -> TextSpan {
    if step.isWrong { return TextSpan("> ", .violated) }
    return TextSpan(step.isSummary ? "~ " : "  ")
  }

  /// The step's place in the source code, unless its sentence names it.
  private func caller(of step: RunStory.Step) -> String? {
    guard let caller = step.line?.caller.map({ VisibleText.escaped(symbols[$0]) }) else { return nil }
    return step.sentence.contains(caller) ? nil : caller
  }

  /// The column of the callers at the right margin; nil if there are none, or they would leave the sentences too little room.
  private func column(of callers: [String?], besideSentencesAt sentences: Int, on page: TextPage) -> Int? {
    guard let widest = callers.compactMap({ $0?.count }).max() else { return nil }
    let column = page.width - widest
    let sentenceWidth = column - 2 - sentences
    return sentenceWidth >= Self.widthBesideCallers ? column : nil
  }

  /// A further line begins below its sentence if it fits there.
  private func indent(forWidth width: Int, below column: Int, on page: TextPage) -> Int {
    column + width <= page.width ? column : 4
  }
}
