import TraceEvents

/// Unwraps what `aws logs filter-log-events` and `get-log-events` print with `--output text`.
///
/// The columns are separated by tabs and have no header: `EVENTS`, the event's ID, the time of ingestion, the log stream, the message and its
/// time. `get-log-events` omits the ID and the stream.
enum CloudWatchText {
  /// Whether one of the first lines is such a row; the tokens for the next page may come first.
  static func occurs(in sample: [ArraySlice<UInt8>]) -> Bool { sample.prefix(2).contains { row($0) != nil } }

  static func unwrap(_ entry: inout CollectedEntry) {
    guard let (text, stream, time) = row(entry.text[...]) else { return }
    entry.text = Array(text)
    entry.origin.source = stream.map { LineSource(name: Array($0), kind: .collector) } ?? entry.origin.source
    entry.origin.time = time
    entry.origin.isDelimited = true
  }

  private static func row(_ line: ArraySlice<UInt8>)
    -> (text: ArraySlice<UInt8>, stream: ArraySlice<UInt8>?, time: Int64)?
  {
    guard line.span.matches("EVENTS\t") else { return nil }
    let cells = line.split(separator: UInt8(ascii: "\t"), omittingEmptySubsequences: false)
    guard cells.count >= 4, let last = cells.last, let time = milliseconds(last) else { return nil }
    let hasStream = cells.count >= 6 && milliseconds(cells[2]) != nil
    guard hasStream || milliseconds(cells[1]) != nil else { return nil }
    return (line[cells[hasStream ? 4 : 2].startIndex..<last.startIndex - 1], hasStream ? cells[3] : nil, time)
  }

  private static func milliseconds(_ cell: ArraySlice<UInt8>) -> Int64? {
    guard let time = Timestamp.read(cell.span), time.end == cell.count else { return nil }
    return time.spelling == .unix(.milliseconds) ? time.nanoseconds : nil
  }
}
