import TraceEvents

/// Applies the order stage to a server's own lines.
extension LineReader {
  /// How much of an export or of data in memory is examined; it has to be buffered.
  private static let bufferedLengthMaximum = 1 << 20

  /// Starts the work of `restoreOrder`, which for a long file goes on in the background.
  package func beginExamination() {
    guard !isGrowing, !unwrapping.wasExamined, examination == nil else { return }
    let again = reopened()
    examination = OrderExamination(
      of: again ?? preview(length: Self.bufferedLengthMaximum), clock: LineClock(for: preview()),
      isSeparate: again != nil && Platform.status(of: name)?.kind == .regular)
  }

  /// Makes the lines come oldest first and once each, as far as their timestamps determine that; has an effect only once, before the first is read.
  ///
  /// - Parameter isFromOneServer: whether each source of some lines shows only one server, so that its pieces may be moved.
  /// - Returns: the clock and the fingerprints of the lines; nil if they are growing or were examined before.
  @discardableResult
  package func restoreOrder(isFromOneServer: (LineReader) -> Bool) -> ExaminedLines? {
    beginExamination()
    guard let examination = examination.take() else { return nil }
    unwrapping.wasExamined = true
    let foreign = copies?.ofOtherFiles ?? []
    let clock = examination.clock
    let result = examination.result()
    let timed = result.timed
    let plan = result.plan
    let length = result.length
    var times = [[WallTime]](repeating: [], count: timed.logCount)
    for line in timed.lines { times[Int(line.log)] += line.time.map(WallTime.init(nanoseconds:)).asList }
    unwrapping.strayTimes = times.reduce(into: [:]) { $0.merge(StrayTimes.replacements(in: $1)) { $1 } }
    // A file may have misplaced pieces beyond the examined lines, so it is sampled throughout.
    let isLonger = length >= (isUnwrapped ? Self.bufferedLengthMaximum : OrderedEntries.examinedLengthMaximum)
    if !plan.keepsInput || isLonger && timed.logCount == 1 && OrderSamples(of: name).showPieces {
      let isNewestFirst = !OrderPlan(timed, author: .program(joinsPieces: false)).keepsInput
      insertOrder(.restore(clock, isRequired: isNewestFirst), isFromOneServer: isFromOneServer)
      let joins = unwrapping.hasJoinedPieces
      unwrapping.orderStages.append {
        $0.insertOrder(.restore(clock, isRequired: isNewestFirst)) { _ in joins }
      }
    }
    let newest = plan.indices.last { timed.lines[$0].time != nil }
    if newest != nil { dropCopies(by: clock) }
    return ExaminedLines(
      clock: clock, fingerprints: timed.lines.map(\.fingerprint).filter { !foreign.contains($0) },
      newest: newest.map { timed.lines[$0].fingerprint })
  }

  private func dropCopies(by clock: LineClock) {
    copies = copies ?? CopyFilter(clock: clock, unwrapping: unwrapping)
    unwrapping.orderStages.append { $0.dropCopies(by: clock) }
  }

  /// Drops the lines that another file of the input has, by their fingerprints.
  func dropCopies(of fingerprints: Set<UInt64>, by clock: LineClock) {
    copies = copies ?? CopyFilter(clock: clock, unwrapping: unwrapping)
    copies?.ofOtherFiles.formUnion(fingerprints)
    unwrapping.orderStages.append { $0.dropCopies(of: fingerprints, by: clock) }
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

  /// Another reader of a long file, so that examining its first lines needs no memory.
  private func reopened() -> LineReader? {
    let start = prefix(Self.probeLength)
    guard start.count == Self.probeLength, !isUnwrapped, !InputPath.isPipe(name),
      let source = try? ByteSource(path: name)
    else { return nil }
    let again = LineReader(source)
    return again.prefix(Self.probeLength) == start ? again : nil
  }
}

/// The first lines of a log, by which a copy of them in another file is recognized.
package struct ExaminedLines {
  let clock: LineClock
  var fingerprints: [UInt64]
  /// The fingerprint of the latest of these lines.
  let newest: UInt64?
}
