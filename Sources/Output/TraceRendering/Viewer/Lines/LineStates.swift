/// Finds the states in a line that holds a whole counterexample of TLC: `"state":[[1,{…}],[2,{…}]]`.
enum LineStates {
  private static let key = Array(#""state":"#.utf8)

  /// The range of each state's object, by its number; empty for a line of another form.
  static func ranges(in bytes: UnsafeBufferPointer<UInt8>) -> [Int: Range<Int>] {
    var ranges: [Int: Range<Int>] = [:]
    /// The offsets of the brackets that are open.
    var open: [Int] = []
    var isInString = false
    var isEscaped = false
    for (offset, byte) in bytes.enumerated() {
      if isInString {
        isInString = isEscaped || byte != UInt8(ascii: "\"")
        isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
      } else if byte == UInt8(ascii: "\"") {
        isInString = true
      } else if byte == UInt8(ascii: "[") || byte == UInt8(ascii: "{") {
        open.append(offset)
      } else if byte == UInt8(ascii: "]") || byte == UInt8(ascii: "}"), let start = open.popLast() {
        // A variable named `state` lies deeper than the list of states.
        guard (3...5).contains(open.count), byte == UInt8(ascii: "}"),
          follows(key, open[open.count - 2], in: bytes),
          let number = number(in: bytes[(open[open.count - 1] + 1)..<start])
        else { continue }
        ranges[number] = start..<offset + 1
      }
    }
    return ranges
  }

  private static func follows(_ text: [UInt8], _ offset: Int, in bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    var end = offset
    while end > 0, bytes[end - 1] == UInt8(ascii: " ") { end -= 1 }
    return bytes[..<end].suffix(text.count).elementsEqual(text)
  }

  /// Reads the `12,` before a state.
  private static func number(in bytes: Slice<UnsafeBufferPointer<UInt8>>) -> Int? {
    guard bytes.count < 16 else { return nil }
    return Int(String(decoding: bytes.prefix { $0 != UInt8(ascii: ",") }, as: UTF8.self))
  }
}
