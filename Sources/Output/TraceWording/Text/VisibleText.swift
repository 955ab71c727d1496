import TraceFormat

/// Escapes invisible characters, so that a hostile name cannot control a terminal.
package enum VisibleText {
  /// Spells out control, format and line-breaking characters, as in `\n` or `\u{1B}`, and masks secrets.
  ///
  /// Every output passes its text through here, so this also replaces the names that an analysis has kept as text.
  package static func escaped(_ original: String) -> String {
    let text = Redaction.wording(original)
    guard text.unicodeScalars.contains(where: isInvisible) else { return text }
    return text.unicodeScalars.reduce(into: "") { result, scalar in
      result += isInvisible(scalar) ? escape(scalar) : String(scalar)
    }
  }

  /// A name inside a sentence: escaped, and `""` if it is empty.
  package static func name(_ text: String) -> String {
    text.isEmpty ? "\"\"" : escaped(text)
  }

  /// Keeps the end of a name that is too wide, because the end of a path says more than its beginning.
  package static func keepingEnd(of text: String, width: Int) -> String {
    text.count <= width ? text : "…" + text.suffix(max(width - 1, 1))
  }

  /// Whether the character is invisible or would control a terminal.
  package static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
    if scalar.isASCII { return scalar.value < 0x20 || scalar.value == 0x7f }
    return switch scalar.properties.generalCategory {
    case .control, .format, .lineSeparator, .paragraphSeparator: true
    default: false
    }
  }

  private static func escape(_ scalar: Unicode.Scalar) -> String {
    switch scalar {
    case "\n": "\\n"
    case "\r": "\\r"
    case "\t": "\\t"
    default: "\\u{\(String(scalar.value, radix: 16, uppercase: true))}"
    }
  }
}
