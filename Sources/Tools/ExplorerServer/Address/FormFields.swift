/// Named values in the syntax of a URL's query, such as `servers=5&mutation=vote-twice`.
///
/// Each value is taken once, so that a misspelled name is left over and can be reported.
package struct FormFields {
  private var values: [String: String] = [:]

  package init(_ values: [String: String?]) { self.values = values.compactMapValues { $0 } }

  init(parsing text: String) throws(WhiteboardError) {
    for field in text.utf8.split(separator: UInt8(ascii: "&")) {
      let parts = field.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
      let name = try Self.decode(parts[0])
      guard parts.count == 2 else { throw WhiteboardError("\(WhiteboardError.quote(name)) has no value.") }
      guard values.updateValue(try Self.decode(parts[1]), forKey: name) == nil else {
        throw WhiteboardError("\(WhiteboardError.quote(name)) is given twice.")
      }
    }
  }

  mutating func take(_ name: String) -> String? { values.removeValue(forKey: name) }

  /// Takes a comma-separated list.
  mutating func takeList(_ name: String) -> [String]? {
    take(name).map { $0.utf8.split(separator: UInt8(ascii: ",")).map { String(decoding: $0, as: UTF8.self) } }
  }

  mutating func takeNumber(_ name: String, in range: ClosedRange<Int>) throws(WhiteboardError) -> Int? {
    guard let text = take(name) else { return nil }
    guard let number = Int(text), range.contains(number) else {
      throw WhiteboardError(
        "'\(name)' must be a number from \(range.lowerBound) to \(range.upperBound), not \(WhiteboardError.quote(text))."
      )
    }
    return number
  }

  /// Rejects any field that was not taken.
  func finish() throws(WhiteboardError) {
    guard let name = values.keys.min() else { return }
    throw WhiteboardError("The parameter \(WhiteboardError.quote(name)) is unknown or does not apply here.")
  }

  private static func decode(_ encoded: Substring.UTF8View) throws(WhiteboardError) -> String {
    var bytes = [UInt8]()
    var rest = Array(encoded)[...]
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "%") else {
        bytes.append(byte)
        continue
      }
      guard rest.count >= 2, let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
      else { throw WhiteboardError("A percent sign must be followed by two hexadecimal digits.") }
      bytes.append(value)
      rest = rest.dropFirst(2)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
