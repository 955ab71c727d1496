/// Finds the key that ends a word with a prefix, as `node` does in `DEBUG:root:node=1`.
///
/// A word such as `]]]]` or `a:b:c` is many items, and each asks. The answer is kept, so that the word is scanned once.
/// Use one search for one text. Tested by `JoinedKeySearchTests`.
struct JoinedKeySearch {
  /// The offsets for which `key` is the answer.
  private var word = 0..<0
  private var key: KeyPlace?
  /// The number of bytes that were scanned.
  private(set) var scannedCount = 0

  /// The key that begins after an offset and within its word.
  mutating func key(after start: Int, in text: Span<UInt8>) -> KeyPlace? {
    if !word.contains(start) { scan(from: start, in: text) }
    guard let key, key.name.lowerBound > start else { return nil }
    return key
  }

  private mutating func scan(from start: Int, in text: Span<UInt8>) {
    let end = text.skipping(from: start) { !Self.endsWord($0) }
    word = start..<end
    scannedCount += word.count
    key = nil
    guard text.byte(end).is("=") else { return }
    let name = text.skippingBack(from: end, while: \.continuesName)
    if name > start { key = text.key(at: name) }
  }

  @inline(__always)
  private static func endsWord(_ byte: UInt8) -> Bool {
    byte.separatesFields || byte.isOpeningBracket || byte.isQuotationMark || byte.is("=")
  }
}
