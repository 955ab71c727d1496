/// Searches the input for secrets while it is read, and adds them to `KnownSecrets`.
///
/// A reader may keep a value without the name that shows it to be secret. Only the records that have such a name are
/// searched, so that other input costs one pass over its words.
package struct SecretSurvey {
  /// The most bytes on either side of a name that are searched.
  private static let reach = 1024

  private var bytesLeft: Int
  /// The end of the bytes so far, where a record may have been cut.
  private var tail: [UInt8] = []

  /// Surveys the first bytes of an input; nil unless the process remembers secrets.
  package init?(length: Int) {
    guard KnownSecrets.isActive else { return nil }
    bytesLeft = length
  }

  /// Searches the next bytes, which may end within a record.
  package mutating func add(_ bytes: Span<UInt8>) {
    guard bytesLeft > 0 else { return }
    bytesLeft -= bytes.count
    let text = ScannedText(tail + bytes.copied)
    Self.search(text, isCut: true)
    tail = Array(text.bytes.suffix(2 * Self.reach))
  }

  package mutating func add(record: Span<UInt8>) {
    guard bytesLeft > 0 else { return }
    bytesLeft -= record.count
    Self.search(record: record)
  }

  package static func search(record: Span<UInt8>) {
    if KnownSecrets.isActive { search(ScannedText(record.copied), isCut: false) }
  }

  private static func search(_ text: ScannedText, isCut: Bool) {
    var next = SecretField.endOfFirstName(in: text, from: 0)
    while let name = next {
      var start = name
      while start > max(name - reach, 0), !text.endsRecord(at: start - 1) { start -= 1 }
      var end = name
      // The names that are near each other are searched together.
      while let near = next, near <= end {
        end = text.end(from: end) { $0 < near + reach && !text.endsRecord(at: $0) }
        next = SecretField.endOfFirstName(in: text, from: near + 1)
      }
      let isWhole = end == text.count ? !isCut : text.endsRecord(at: end)
      let record = Array(text.bytes[start..<end])
      KnownSecrets.add(
        SecretMask.recognizedRanges(in: record).filter { isWhole || $0.upperBound < record.count }
          .map { record[$0] })
    }
  }
}
