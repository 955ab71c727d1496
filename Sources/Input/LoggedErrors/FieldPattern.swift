import TraceEvents
import TraceIO

/// A phrase in any case that reads values from an error; `*` stands for any text, and `{name}` for a name, number or address.
struct FieldPattern: Sendable {
  private enum Element {
    case text([UInt8])
    case value(String)
  }

  private static let valueLengthMaximum = 100

  /// The elements between the wildcards.
  private let parts: [[Element]]

  init(_ text: String) {
    parts = text.split(separator: "*").map { part in
      Self.pieces(of: part).map { $0.isName ? .value($0.text) : .text($0.text.utf8.map(\.lowercased)) }
    }
  }

  /// A text divided into the names in braces and what is between them.
  static func pieces(of text: Substring) -> [(text: String, isName: Bool)] {
    let pieces = text.split(omittingEmptySubsequences: false) { $0 == "{" || $0 == "}" }
    return pieces.enumerated().map { (String($0.element), $0.offset % 2 == 1) }
  }

  static func names(in text: String) -> [String] { pieces(of: text[...]).filter(\.isName).map(\.text) }

  /// Whether an error has the phrase; a name that already has a value must have the same one again.
  func read(_ error: [UInt8], into values: inout [String: String]) -> Bool {
    var position = 0
    for part in parts {
      let known = values
      let matches = (position..<error.count).lazy.compactMap { Self.match(part, error, at: $0, known) }
      guard let found = matches.first else { return false }
      (position, values) = found
    }
    return true
  }

  private static func match(_ part: [Element], _ error: [UInt8], at start: Int, _ known: [String: String])
    -> (Int, [String: String])?
  {
    var position = start
    var values = known
    for element in part {
      switch element {
      case .text(let text):
        guard error[position...].starts(with: text, by: { $0.lowercased == $1 }) else { return nil }
        position += text.count
      case .value(let name):
        if position == start, start > 0, isPartOfValue(error[start - 1]) { return nil }
        let word = error[position...].prefix(while: isPartOfValue)
        guard word.count <= valueLengthMaximum, let last = word.lastIndex(where: \.isWordByte) else {
          return nil
        }
        let value = String(decoding: word[...last], as: UTF8.self)
        guard values[name, default: value] == value else { return nil }
        values[name] = value
        position = last + 1
      }
    }
    return (position, values)
  }

  private static func isPartOfValue(_ byte: UInt8) -> Bool { byte.isWordByte || "./:@+-".utf8.contains(byte) }
}
