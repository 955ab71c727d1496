import TraceEvents
import TraceIO

/// Recognizes what a program prints when it cannot start, before it has set up its logger.
///
///     nats-server: open n1.conf: no such file or directory
enum PlainFailure {
  private static let words = KeywordSearch(
    [
      "error", "failed", "cannot", "unable to", "invalid", "denied", "no such", "unknown", "unrecognized",
      " not ", "must ", "missing",
    ].map {
      Array($0.utf8)[...]
    })

  /// The text of a usage message or of a banner is indented, and a logger's line has a time.
  static func isStated(in line: Span<UInt8>) -> Bool {
    guard line.byte(0) > UInt8(ascii: " "), LineHeader.timestamp(of: line) == nil else { return false }
    let lowercase = line.extracting(first: ErrorMessage.lengthMaximum).copied.map(\.lowercased)
    return words.occurs(in: lowercase.span)
  }
}
