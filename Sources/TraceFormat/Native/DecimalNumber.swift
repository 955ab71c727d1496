/// A JSON number without a sign, with its exponent applied to the digits, so that nothing is rounded.
struct DecimalNumber {
  /// No term, index or time has more digits.
  private static let exponentMaximum = 20

  private let whole: [UInt8]
  private let fraction: [UInt8]

  /// Nil for any other text, and for an exponent that is negative or too large.
  init?(_ text: Span<UInt8>) {
    let parts = text.copied.split(maxSplits: 1, omittingEmptySubsequences: false) { $0.isOne(of: "eE") }
    let digits = parts[0].split(separator: UInt8(ascii: "."), maxSplits: 1, omittingEmptySubsequences: false)
    guard digits.allSatisfy({ !$0.isEmpty && $0.allSatisfy(\.isDigit) }),
      let exponent = parts.count == 1 ? 0 : Int(String(decoding: parts[1], as: UTF8.self)),
      0...Self.exponentMaximum ~= exponent
    else { return nil }
    let decimals = Array(digits.dropFirst().joined())
    let padding = [UInt8](repeating: UInt8(ascii: "0"), count: max(exponent - decimals.count, 0))
    whole = Array(digits[0]) + Array(decimals.prefix(exponent)) + padding
    fraction = Array(decimals.dropFirst(exponent))
  }

  /// Nil if the number has a fraction or needs more than 64 bits.
  var wholeValue: UInt64? {
    fraction.allSatisfy { $0.is("0") } ? UInt64(String(decoding: whole, as: UTF8.self)) : nil
  }

  /// The number without an exponent.
  var plainText: [UInt8] { fraction.isEmpty ? whole : whole + [UInt8(ascii: ".")] + fraction }
}
