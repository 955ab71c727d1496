/// Escapes text so that Mermaid treats it literally.
///
/// Mermaid has no quotes: `;` ends a statement, `#` and `%%` drop what follows, `:` splits, and a word like `wrap:` is an
/// instruction. Everything except letters, digits and a few signs is therefore written as a character code.
enum MermaidText {
  /// The text in one line, without blanks at its ends; a blank text becomes a zero-width space.
  static func escaped(_ text: String) -> String {
    let scalars = text.unicodeScalars.map { VisibleText.isInvisible($0) ? " " : $0 }
    guard let first = scalars.firstIndex(where: { $0 != " " }),
      let last = scalars.lastIndex(where: { $0 != " " })
    else { return "#8203;" }
    return scalars[first...last].map { isPlain($0) || !$0.isASCII ? String($0) : "#\($0.value);" }.joined()
  }

  private static func isPlain(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar {
    case "a"..."z", "A"..."Z", "0"..."9", " ", ".", ",", "/", "(", ")", "=", "@", "!", "?", "'", "-", "+":
      true
    default: false
    }
  }
}
