import TraceFormat

/// Writes the steps of a story as one list, with the wrong ones marked; no sentence is cut short.
struct StoryList {
  /// The fewest columns of a sentence that has its place in the source code beside it.
  private static let widthBesideCallers = 40

  let rows: EventRows
  let symbols: TraceSymbols
  /// Whether the steps are chapters, which have no times, and in which a count stands below the other sentences.
  var hasChapters = false
  /// Whether the reader is an implementer, although the run may not declare its kind.
  var isOfTest = false

  func write(_ steps: [RunStory.Step], to page: inout TextPage) {
    // An operator looks a line up by its time, and an implementer by its number.
    let isForOperator = !hasChapters && !isOfTest && symbols.run.kind != .test
    let showsTimes = isForOperator && steps.contains { $0.line?.time != nil }
    let timeWidth = showsTimes ? ClockWords.timeWidth + 2 : 0
    let widths = steps.compactMap(\.line).map { timeWidth + rows.place($0).text.count + 4 }
    let column = widths.filter { $0 + EventRows.sentenceWidthMinimum <= page.width }.max() ?? 4
    let callers = steps.map { step -> String? in
      guard let caller = step.line?.caller.map({ VisibleText.escaped(symbols[$0]) }) else { return nil }
      return step.sentence.contains(caller) ? nil : caller
    }
    let callerColumn = callers.compactMap { $0?.count }.max().map { page.width - $0 }
      .flatMap { $0 - 2 - column >= Self.widthBesideCallers ? $0 : nil }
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
      let cells = [
        step.isWrong ? TextSpan("> ", .violated) : TextSpan(step.isSummary ? "~ " : "  "),
        TextSpan((time.map(rows.clock.time) ?? "").padded(to: timeWidth)), rows.place(line),
      ]
      page.row(
        cells, column: column, [TextSpan(step.sentence, step.isWrong ? .heading : .plain)],
        tail: callerColumn == nil ? nil : caller.map { .location($0) }, tailColumn: callerColumn)
      if let text = symbols.quotation(ofLine: line) {
        let indent = column + text.count <= page.width ? column : 4
        page.paragraph(text, .remark, indent: indent, hanging: indent + 1)
      }
      // A line for each caller would cost the story its steps.
      if callerColumn == nil, let caller, step.isWrong || !steps.contains(where: \.isWrong) {
        let indent = column + caller.count + 3 <= page.width ? column : 4
        page.flow([TextSpan("at"), .location(caller)], indent: indent)
      }
    }
  }
}
