/// A point in time, read from any of the spellings that loggers and exports commonly use.
///
/// Documentation/Inputs.md lists the spellings. A time without a zone is treated as UTC. One without a year is dated in 2000, and
/// one without a date on 1970-01-01; reports omit those parts.
package struct Timestamp: Equatable, Sendable {
  /// Nanoseconds since 1970.
  package var nanoseconds: Int64
  /// Where the text ends.
  package var end: Int
  package var hasDate = true
  package var hasYear = true
  package var hasSeconds = true
  /// Whether the offset from UTC is certain.
  package var hasZone = true
  /// Whether day, month and year could be in another order, as in `03/02/2031`.
  package var isAmbiguous = false

  /// Reads the timestamp that begins at an offset of a text; nil if there is none.
  package static func read(_ text: Span<UInt8>, at start: Int = 0) -> Timestamp? {
    guard start < text.count else { return nil }
    return text.withUnsafeBufferPointer { bytes in
      var scanner = TimestampScanner(bytes, at: start)
      return scanner.timestamp()
    }
  }
}
