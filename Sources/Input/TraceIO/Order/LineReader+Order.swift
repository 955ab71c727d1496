/// Applies the order stage to a server's own lines.
extension LineReader {
  /// How much of an export or of data in memory is examined; it has to be buffered.
  private static let bufferedLengthMaximum = 1 << 20

  /// Makes the lines come oldest first, as far as their timestamps determine that; has an effect only once, before the first is read.
  ///
  /// - Parameter isFromOneServer: whether each source of some lines shows only one server, so that its pieces may be moved.
  /// - Returns: the clock and the fingerprints of the lines; nil if they are growing or were examined before.
  @discardableResult
  package func restoreOrder(isFromOneServer: (LineReader) -> Bool) -> ExaminedLines? {
    guard !isGrowing, !unwrapping.wasExamined else { return nil }
    unwrapping.wasExamined = true
    let clock = LineClock(for: preview())
    // A file may have misplaced pieces beyond the examined lines, so it is sampled throughout.
    let samples = OrderSamples(of: name, longerThan: isUnwrapped ? 0 : OrderedEntries.examinedLengthMaximum)
    if !isUnwrapped, samples.rise, case let start = Examination(preview(), clock), start.plan.keepsInput,
      let end = start.lastStamp
    {
      return ExaminedLines(start, end: end)
    }
    let examination = Examination(examinedLines(), clock)
    let (timed, length) = (examination.timed, examination.length)
    let isLonger = length >= (isUnwrapped ? Self.bufferedLengthMaximum : OrderedEntries.examinedLengthMaximum)
    if !examination.plan.keepsInput || isLonger && timed.logCount == 1 && samples.showPieces {
      let isNewestFirst = !OrderPlan(timed, author: .program(joinsPieces: false)).keepsInput
      insertOrder(.restore(clock, isRequired: isNewestFirst), isFromOneServer: isFromOneServer)
      let joins = unwrapping.hasJoinedPieces
      unwrapping.orderStages.append {
        $0.insertOrder(.restore(clock, isRequired: isNewestFirst)) { _ in joins }
      }
    }
    return ExaminedLines(examination)
  }

  /// Examines the lines that `restoreOrder` has left out because samples were in order.
  func examineFurther(_ clock: LineClock) -> ExaminedLines {
    ExaminedLines(Examination(examinedLines(), clock))
  }

  /// Gives rising numbers to lines that come from the file's last to its first, so that another file can continue them.
  func renumberInOrder() {
    guard unwrapping.isReversed else { return }
    renumber()
    unwrapping.orderStages.append { $0.renumberInOrder() }
  }

  /// Numbers the lines from 1 as they are delivered.
  func renumber() {
    let unwrapping = unwrapping
    if unwrapping.isReversed { unwrapping.hasReversedLines = true }
    unwrapping.noteSorted([])
    insertStage { lines in LineEntries(lines) { $0.number = unwrapping.number(replacing: $0.number) } }
  }

  /// Inserts an order stage, and returns the error if it refuses the input.
  @discardableResult
  func insertOrder(_ task: OrderedEntries.Task, isFromOneServer: (LineReader) -> Bool) -> ReadingError? {
    var refusal: ReadingError?
    insertStage { lines in
      let ordered = OrderedEntries(LineEntries(lines), task: task, name: name, unwrapping: unwrapping)
      refusal = ordered.prepare(isFromOneServer: isFromOneServer)
      return ordered
    }
    return refusal
  }

  /// The first lines, without moving this reader; a file is opened again so that they need no memory.
  private func examinedLines() -> LineReader {
    let start = prefix(Self.probeLength)
    guard start.count == Self.probeLength else { return preview() }
    if name == ByteSource.standardInputName || InputPath.isPipe(name) {
      return preview(length: OrderedEntries.examinedLengthMaximum)
    }
    if !isUnwrapped, let source = try? ByteSource(path: name), case let again = LineReader(source),
      again.prefix(Self.probeLength) == start
    {
      return again
    }
    return preview(length: Self.bufferedLengthMaximum)
  }
}
