/// Finds tokens, passwords and keys in a piece of input, and replaces them with `[masked]`.
///
/// A secret is one that `SecretSearch` recognizes, also after unquoting, or one of the `KnownSecrets`.
/// Only text that is shown is masked. Readers match and digest the original, so no verdict depends on this type.
/// Documentation/Privacy.md lists the kinds of secrets, and what is not caught.
/// Tested by `SecretMaskTests` and `SecretShapeTests`.
package struct SecretMask {
  package static let mark = Array("[masked]".utf8)

  /// The text without its secrets; nil if it has none.
  ///
  /// Masking a masked text changes nothing.
  package static func masking(_ bytes: [UInt8]) -> [UInt8]? { masking(ranges(in: bytes), of: bytes) }

  /// A command or a client's value without its secrets, which may have lost their names and quotation marks.
  package static func masking(command bytes: [UInt8]) -> [UInt8]? {
    let known = KnownSecrets.ranges(in: ScannedText(bytes), isCommand: true)
    return masking(joined(recognizedRanges(in: bytes), known), of: bytes)
  }

  /// A name without the secrets that it shows by itself; analyses compare names, so other input must not change one.
  static func masking(name bytes: [UInt8]) -> [UInt8]? { masking(recognizedRanges(in: bytes), of: bytes) }

  /// A name for a converted trace, without the known secrets in it; its digest keeps it different from the others.
  package static func masking(knownInName name: Span<UInt8>) -> [UInt8]? {
    guard !KnownSecrets.isEmpty else { return nil }
    let bytes = name.copied
    let masked = maskedByValue(bytes)
    return masked == bytes ? nil : masked + "#\(PayloadHash(of: name))".utf8
  }

  /// Masks a text in which nothing is recognized, without searching it for that again.
  package static func maskedByValue(_ bytes: [UInt8]) -> [UInt8] {
    masking(joined([], KnownSecrets.ranges(in: ScannedText(bytes), isCommand: false)), of: bytes) ?? bytes
  }

  private static func masking(_ ranges: [Range<Int>], of bytes: [UInt8]) -> [UInt8]? {
    guard !ranges.isEmpty else { return nil }
    return ScannedText(bytes).applying(ranges.map { ($0, mark) })
  }

  package static func masked(_ bytes: [UInt8]) -> [UInt8] { masking(bytes) ?? bytes }

  package static func masked(_ text: String) -> String {
    masking(Array(text.utf8)).map { String(decoding: $0, as: UTF8.self) } ?? text
  }

  /// The secrets of a text, in order.
  package static func ranges(in bytes: [UInt8]) -> [Range<Int>] {
    joined(recognizedRanges(in: bytes), KnownSecrets.ranges(in: ScannedText(bytes), isCommand: false))
  }

  /// The secrets that the text shows by itself, in order.
  package static func recognizedRanges(in bytes: [UInt8]) -> [Range<Int>] {
    recognizedRanges(in: bytes, levels: 3)
  }

  /// - Parameter levels: how often the text may have been quoted, as a cell of CSV in another is twice.
  private static func recognizedRanges(in bytes: [UInt8], levels: Int) -> [Range<Int>] {
    let found = SecretSearch.secrets(in: bytes)
    let ranges = joined(found.ordered, found.paired)
    guard levels > 0, let plain = PlainSpelling(unquoting: ScannedText(bytes)) else { return ranges }
    return joined(ranges, recognizedRanges(in: plain.bytes, levels: levels - 1).map(plain.original))
  }

  /// Adds ranges to those that are in order, and unites the ones that overlap.
  private static func joined(_ ordered: [Range<Int>], _ others: [Range<Int>]) -> [Range<Int>] {
    guard !others.isEmpty else { return ordered }
    var ranges: [Range<Int>] = []
    for range in (ordered + others).sorted(by: { $0.lowerBound < $1.lowerBound }) where !range.isEmpty {
      if let last = ranges.last, range.lowerBound < last.upperBound {
        ranges[ranges.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
      } else {
        ranges.append(range)
      }
    }
    return ranges
  }
}
