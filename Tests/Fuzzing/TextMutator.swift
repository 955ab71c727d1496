/// Changes the numbers and lines of an input and keeps its syntax.
///
/// Random bytes rarely get past a parser, so they do not test the arithmetic and the state after it.
struct TextMutator {
  private static let numbers = [
    "0", "1", "2", "3", "-1", "65536", "2147483647", "4294967295", "4294967296", "9223372036", "1e308",
    "9223372036854775806", "9223372036854775807", "9223372036854775808", "-9223372036854775808",
    "18446744073709551614", "18446744073709551615", "18446744073709551616", "9999", "0000",
  ].map { Array($0.utf8) }

  var random: SeededRandom

  /// Returns the input with one change, or nil if the chosen change does not apply.
  mutating func mutated(_ bytes: [UInt8]) -> [UInt8]? {
    Bool.random(using: &random) ? replacingNumber(in: bytes) : rearrangingLines(of: bytes)
  }

  /// Replaces a number by an extreme one, in one place or wherever it occurs.
  private mutating func replacingNumber(in bytes: [UInt8]) -> [UInt8]? {
    let places = bytes.split { !(UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
    guard let chosen = places.randomElement(using: &random),
      let number = Self.numbers.randomElement(using: &random)
    else { return nil }
    var result = bytes
    for place in Bool.random(using: &random) ? [chosen] : places.filter({ $0 == chosen }).reversed() {
      result.replaceSubrange(place.indices, with: number)
    }
    return result
  }

  /// Removes, repeats or moves a line, or begins another file at it.
  private mutating func rearrangingLines(of bytes: [UInt8]) -> [UInt8]? {
    var lines = bytes.split(separator: UInt8(ascii: "\n"))
    guard let first = lines.indices.randomElement(using: &random),
      let second = lines.indices.randomElement(using: &random)
    else { return nil }
    switch Int.random(in: 0..<10, using: &random) {
    case 0..<3: lines.remove(at: first)
    case 3..<6: lines.insert(lines[first], at: second)
    case 6..<9: lines.swapAt(first, second)
    default: lines.insert(FuzzInput.separator.dropLast(), at: first)
    }
    return lines.flatMap { $0 + [UInt8(ascii: "\n")] }
  }
}
