/// Writes events in one format into bytes, which the caller takes from time to time.
public protocol TraceWriter {
  /// How many bytes wait to be taken.
  var byteCount: Int { get }

  /// What was written since the last time.
  mutating func takeBytes() -> [UInt8]

  mutating func write(_ event: TraceEvent)

  /// Writes the events of a batch, and as much of its gaps and its origin as the format can record.
  mutating func write(_ events: [TraceEvent], in batch: TraceInput.Batch)

  /// Writes what comes after the last event.
  mutating func finish()
}

extension TraceWriter {
  public mutating func write(_ events: some Sequence<TraceEvent>) {
    for event in events { write(event) }
  }

  public mutating func write(_ events: [TraceEvent], in batch: TraceInput.Batch) { write(events) }
}

extension NativeTraceWriter: TraceWriter {}
