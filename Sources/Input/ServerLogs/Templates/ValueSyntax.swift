/// Where a value must end if no literal of its template delimits it.
///
/// Collectors and loggers append columns and fields to a message. If such text became part of an ID, one server or cluster would look like
/// several, and a violation could be hidden or invented.
enum ValueSyntax: UInt8, Sendable, BitwiseCopyable {
  /// Text that is ignored or only quoted, or whose type delimits it.
  case any
  /// A word such as a command or a key, which ends at a tab as it does at a space.
  case word
  /// A word that identifies a server, group or cluster; it also ends at a separator outside its own brackets or quotes.
  case name
  /// A name that may contain spaces, which ends at a tab or at a bracket that it did not open.
  case phrase

  init(_ placeholder: Template.Placeholder) {
    let isName: Bool
    switch placeholder.target {
    case .ignored, .source, .message, .line, .pairs, .sequence, .members, .field(.event(.detail)):
      self = .any
      return
    case .alias, .title, .variable, .equal, .processID, .cluster: isName = true
    case .field(let field): isName = [.server, .serverOrNobody, .group].contains(field.kind)
    }
    self =
      if placeholder.type.isList {
        .any
      } else if placeholder.type.element == .word {
        isName ? .name : .word
      } else {
        placeholder.type.element == .text && isName ? .phrase : .any
      }
  }

  /// The end of the value within a placeholder's text; nil if more than punctuation follows the value.
  ///
  /// The template then does not match, and the message is searched for within the line as in any unknown frame.
  func end(ofValueIn range: Range<Int>, of text: Span<UInt8>) -> Int? {
    let end = firstStop(in: range, of: text)
    guard end < range.upperBound else {
      // Reject a name that ends in markup such as `<br>`; the line is tried again without the markup.
      return self != .name || PageText.end(of: text.extracting(range)) == range.count ? end : nil
    }
    let isPunctuation = !(end..<range.upperBound).contains { LineEnvelope.isPartOfWord(text[$0]) }
    return end > range.lowerBound && isPunctuation ? end : nil
  }

  private func firstStop(in range: Range<Int>, of text: Span<UInt8>) -> Int {
    var depth = 0
    var quote = UInt8?.none
    for i in range {
      let byte = text[i]
      if byte < UInt8(ascii: " ") { return i }
      guard self != .word else { continue }
      if quote != nil {
        if byte == quote { quote = nil }
        continue
      }
      switch byte {
      case UInt8(ascii: "("), UInt8(ascii: "["), UInt8(ascii: "{"): depth += 1
      case UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"):
        if depth == 0 { return i }
        depth -= 1
      case UInt8(ascii: "\""), UInt8(ascii: "'"):
        if text.extracting(i + 1..<range.upperBound).firstIndex(of: byte, before: .max) != nil,
          i == range.lowerBound || depth > 0 || text[i - 1] == UInt8(ascii: " ")
        {
          quote = byte
        } else if self == .name || byte == UInt8(ascii: "\""), depth == 0, i > range.lowerBound {
          return i
        }
      case UInt8(ascii: ","), UInt8(ascii: ";"), UInt8(ascii: "|"), UInt8(ascii: "\\"):
        if self == .name, depth == 0 { return i }
      default: break
      }
    }
    return range.upperBound
  }
}
