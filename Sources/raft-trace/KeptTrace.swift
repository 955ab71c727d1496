import TraceFormat

/// The events that a check has read, kept so that drawing them needs no second reading of the files.
final class KeptTrace {
  /// A longer trace is not kept.
  private static let eventMaximum = 1 << 17

  let symbols: TraceSymbols
  private var batches: [(events: [TraceEvent], batch: TraceInput.Batch)] = []
  private var count = 0
  /// The exhausted input, once all of its batches have been added.
  var input: TraceInput?

  init(symbols: TraceSymbols) { self.symbols = symbols }

  func add(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    count += events.count + 1
    guard count <= Self.eventMaximum else { return batches = [] }
    // The reader's array has room for many more events.
    batches.append((events.map { $0 }, batch))
  }

  /// Passes on the batches and forgets them; nil if they were not kept.
  func replay(_ body: ([TraceEvent], TraceInput.Batch) throws -> Void) rethrows -> TraceInput? {
    guard count <= Self.eventMaximum, let input = input.take() else { return nil }
    batches.reverse()
    while let (events, batch) = batches.popLast() { try body(events, batch) }
    return input
  }
}
