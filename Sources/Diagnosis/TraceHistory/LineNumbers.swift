package import TraceEvents

/// Numbers the lines of a file in chronological order, which reverses a file that is written newest first.
///
/// The statistics use these numbers internally and convert them back to line numbers for the report.
package struct LineNumbers {
  package let symbols: TraceSymbols

  package init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Converts a line number to its chronological number, or back.
  package func turned(_ position: SourcePosition) -> SourcePosition {
    var position = position
    position.line = symbols.ordinal(ofLine: position.line, in: position.file)
    return position
  }

  /// Whether `turned` would return the event unchanged.
  package func keeps(_ event: TraceEvent) -> Bool {
    event.position.time == event.time.value && turned(event.position).line == event.position.line
  }

  package func turned(_ event: TraceEvent) -> TraceEvent {
    var event = event
    event.position = turned(event.position)
    event.position.time = event.time.value
    return event
  }
}
