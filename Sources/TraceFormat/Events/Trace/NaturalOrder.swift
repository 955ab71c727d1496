/// Sorts names as people do: `n2` before `n10`.
package enum NaturalOrder {
  package static func isBefore(_ a: String, _ b: String) -> Bool {
    var left = a.utf8[...]
    var right = b.utf8[...]
    while !left.isEmpty, !right.isEmpty {
      let x = takeChunk(from: &left)
      let y = takeChunk(from: &right)
      guard x != y else { continue }
      if let i = UInt64(x), let j = UInt64(y), i != j { return i < j }
      return x < y
    }
    return !right.isEmpty
  }

  /// Removes the first run of digits, or of other characters.
  private static func takeChunk(from text: inout Substring.UTF8View) -> String {
    func isDigit(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "0") <= 9 }
    let isNumber = isDigit(text[text.startIndex])
    let chunk = text.prefix { isDigit($0) == isNumber }
    text = text[chunk.endIndex...]
    return String(decoding: chunk, as: UTF8.self)
  }
}
