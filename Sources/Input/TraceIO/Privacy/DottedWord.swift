import TraceEvents

/// A word whose parts are separated by dots, like the labels of a host name; an address ends it.
struct DottedWord {
  private(set) var first = 0..<0
  private(set) var last = 0..<0
  private var beforeLast = 0..<0

  /// Finds the word that begins at an offset, and passes on each of its labels.
  @inline(__always)
  init(at start: Int, in text: ScannedText, eachLabel: (Range<Int>) -> Void = { _ in }) {
    var offset = start
    repeat {
      let end = text.end(from: offset + 1) {
        Self.isLetter($0, text) || text.has(oneOf: "-_", at: $0) && Self.continues(after: $0, text)
      }
      beforeLast = last
      last = offset..<end
      if offset == start { first = last }
      eachLabel(last)
      offset = end + 1
    } while text.has(".", at: offset - 1) && Self.continues(after: offset - 1, text)
  }

  var range: Range<Int> { first.lowerBound..<last.upperBound }
  var isDotted: Bool { first != last }
  /// The last two labels of a word that is dotted.
  var domain: Range<Int> { beforeLast.lowerBound..<last.upperBound }

  @inline(__always)
  private static func isLetter(_ offset: Int, _ text: ScannedText) -> Bool {
    text[offset].isAlphanumeric || text[offset] >= 0x80 && !text.has("…", at: offset)
  }

  private static func continues(after offset: Int, _ text: ScannedText) -> Bool {
    isLetter(offset + 1, text) && NetworkAddress(at: offset + 1, in: text) == nil
  }
}
