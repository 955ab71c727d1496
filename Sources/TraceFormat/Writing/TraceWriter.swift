/// Writes events in one format into a buffer, which the caller drains with `takeBytes()`.
package protocol TraceWriter {
  /// The number of buffered bytes.
  var byteCount: Int { get }

  /// Removes and returns the buffered bytes.
  mutating func takeBytes() -> [UInt8]

  mutating func write(_ event: TraceEvent)

  /// Writes the events of a batch, and as much of its gaps and its origin as the format can record.
  mutating func write(_ events: [TraceEvent], in batch: TraceInput.Batch)

  /// Writes items that come with no batch, if the format can record them.
  mutating func write(items: [TraceItem])

  /// Writes what comes after the last event.
  mutating func finish()
}

extension TraceWriter {
  package mutating func write(_ events: some Sequence<TraceEvent>) {
    for event in events { write(event) }
  }

  package mutating func write(_ events: [TraceEvent], in batch: TraceInput.Batch) { write(events) }

  package mutating func write(items: [TraceItem]) {}
}

extension NativeTraceWriter: TraceWriter {}
