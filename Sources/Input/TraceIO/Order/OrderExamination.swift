import Dispatch

/// The times of a log's first lines, and the order that they call for.
///
/// A long file is opened again and examined on a thread of its own, so that several files are examined at once.
final class OrderExamination: @unchecked Sendable {
  struct Result {
    let timed: TimedLines
    let plan: OrderPlan
    /// The number of bytes that were examined.
    let length: Int
  }

  /// Lines may be tiny, and the work grows with their number.
  private static let lineMaximum = 1 << 18

  let clock: LineClock
  /// The examining thread owns these two until `done` is left.
  private var lines: LineReader?
  private var outcome: Result?
  private let done = DispatchGroup()

  /// - Parameter isSeparate: whether the lines share no state with another reader.
  init(of lines: LineReader, clock: LineClock, isSeparate: Bool) {
    self.lines = lines
    self.clock = clock
    guard isSeparate, Platform.processorCount > 1 else { return }
    DispatchQueue(label: "raft-trace.order").async(group: done) { self.outcome = self.examine() }
  }

  /// Waits for the result.
  func result() -> Result {
    done.wait()
    let result = outcome ?? examine()
    outcome = result
    return result
  }

  private func examine() -> Result {
    var timed = TimedLines(clock: clock, capacity: Self.lineMaximum)
    var length = 0
    lines.take()?.forEachLine { text, origin in
      timed.append(text, origin)
      length += text.count + 1
      return length < OrderedEntries.examinedLengthMaximum && timed.lines.count < Self.lineMaximum
    }
    return Result(timed: timed, plan: OrderPlan(timed, author: .program(joinsPieces: true)), length: length)
  }
}
