/// The times of the first lines of a log, and the order that they suggest.
struct Examination {
  /// Lines may be tiny, and the work grows with their number.
  private static let lineMaximum = 1 << 18

  let clock: LineClock
  let timed: TimedLines
  /// The number of bytes that were read.
  let length: Int
  let plan: OrderPlan

  init(_ lines: LineReader, _ clock: LineClock) {
    var (timed, length) = (TimedLines(clock: clock), 0)
    lines.forEachLine { text, origin in
      timed.append(text, origin)
      length += text.count + 1
      return length < OrderedEntries.examinedLengthMaximum && timed.lines.count < Self.lineMaximum
    }
    (self.clock, self.timed, self.length) = (clock, timed, length)
    plan = OrderPlan(timed, author: .program(joinsPieces: true))
  }

  var lastStamp: Timestamp? { timed.clock.latest?.stamp }
}

/// The first lines of a log, by which a copy of them in another file is recognized.
package struct ExaminedLines {
  let clock: LineClock
  var fingerprints: [UInt64]
  /// The fingerprint of the latest of these lines.
  let newest: UInt64?
  /// The time of the last line, if only the start of a long file was examined.
  let end: Timestamp?

  init(_ examination: Examination, end: Timestamp? = nil) {
    let lines = examination.timed.lines
    (clock, fingerprints, self.end) = (examination.clock, lines.map(\.fingerprint), end)
    newest = examination.plan.indices.last { lines[$0].time != nil }.map { lines[$0].fingerprint }
  }
}
