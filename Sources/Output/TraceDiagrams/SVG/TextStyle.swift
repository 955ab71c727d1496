/// The font of a text in an SVG diagram, with an upper bound for its width.
///
/// SVG leaves the choice of font to the viewer, so the widths are those of DejaVu Sans, the widest common sans-serif font.
struct TextStyle {
  var size = 12.0
  var colour = Palette.text
  var isBold = false

  static let title = TextStyle(size: 18, isBold: true)
  static let paragraph = TextStyle(size: 13)
  static let remark = TextStyle(size: 11, colour: Palette.darkGrey)

  var lineHeight: Double { (size * (size > 12 ? 1.45 : 1.25)).rounded(.up) }

  func coloured(_ colour: String) -> TextStyle { TextStyle(size: size, colour: colour, isBold: isBold) }

  func width(of text: some StringProtocol) -> Double {
    text.unicodeScalars.reduce(0) { $0 + Self.advance(of: $1) } * size * (isBold ? 1.16 : 1)
  }

  /// Breaks a text at blanks, or within a word that is too long; an ellipsis ends the last line if more would follow.
  func lines(of text: String, width limit: Double, maximum: Int) -> [String] {
    var lines: [String] = []
    var line = ""
    for word in Self.words(of: VisibleText.escaped(text)) where lines.count <= maximum {
      if !line.isEmpty, width(of: line + " " + word) <= limit {
        line += " " + word
        continue
      }
      if !line.isEmpty { lines.append(line) }
      line = ""
      for scalar in word.unicodeScalars where lines.count <= maximum {
        if !line.isEmpty, width(of: line + String(scalar)) > limit {
          // A path or an address is broken after a slash.
          let end = line.lastIndex(of: "/").map(line.index(after:)) ?? line.endIndex
          let cut = width(of: line[..<end]) > limit / 2 ? end : line.endIndex
          lines.append(String(line[..<cut]))
          line = String(line[cut...])
        }
        line.unicodeScalars.append(scalar)
      }
    }
    if !line.isEmpty { lines.append(line) }
    guard lines.count > maximum else { return lines }
    var last = lines[maximum - 1]
    while !last.isEmpty, width(of: last + "…") > limit { last.removeLast() }
    return Array(lines.prefix(maximum - 1)) + [last + "…"]
  }

  /// A number stays with the word that says what it is.
  private static func words(of text: String) -> [String] {
    text.split(separator: " ").reduce(into: []) { words, word in
      if word.first?.isNumber == true, let last = words.last,
        ["term", "entry", "index", "line", "state"].contains(last.drop { $0 == "(" })
      {
        words[words.count - 1] += " " + word
      } else {
        words.append(String(word))
      }
    }
  }

  /// The text on one line, with an ellipsis in the middle if it is too wide.
  func clipped(_ text: String, width limit: Double) -> String {
    let text = VisibleText.escaped(text)
    var count = min(text.unicodeScalars.count, Int(limit / (size * 0.3)))
    while count > 3, width(of: ClippedText.middle(text, limit: count)) > limit { count -= 1 }
    return ClippedText.middle(text, limit: count)
  }

  /// The width of a character as a multiple of the font size.
  private static func advance(of scalar: Unicode.Scalar) -> Double {
    switch scalar {
    case "i", "j", "l", "'", "I", " ", ".", ",": 0.32
    case "f", "r", "t", ":", ";", "(", ")", "[", "]", "-", "/", "\\", "|", "!": 0.42
    case "c", "s", "z", "§": 0.55
    case "m", "w", "M", "W", "@", "%", "…": 1
    case "a"..."z", "0"..."9", "–", "·": 0.64
    case "A"..."Z": 0.79
    default: scalar.isASCII ? 0.84 : scalar.value < 0x2000 ? 1.1 : 1.4
    }
  }
}
