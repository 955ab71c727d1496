/// Shortens text to fit into a diagram.
package enum ClippedText {
  /// The text, or its two ends around an ellipsis if it is longer than `limit` characters.
  ///
  /// Names of one cluster differ at their ends more often than in the middle.
  package static func middle(_ text: String, limit: Int) -> String {
    guard text.unicodeScalars.count > limit else { return text }
    let scalars = text.unicodeScalars
    let kept = max(limit - 1, 2)
    return String(scalars.prefix(kept - kept / 2)) + "…" + String(scalars.suffix(kept / 2))
  }

  /// Like `middle`, but only whole words are left out, unless they are very long.
  package static func words(_ text: String, limit: Int) -> String {
    guard text.count > limit else { return text }
    let head = text.prefix(limit / 2)
    let tail = text.suffix(limit / 3)
    guard let end = head.lastIndex(of: " "), let start = tail.firstIndex(of: " ") else {
      return middle(text, limit: limit)
    }
    return "\(head[..<end]) …\(tail[start...])"
  }

  /// The beginning of the text, with an ellipsis if it is longer than `limit` characters.
  package static func end(_ text: String, limit: Int) -> String {
    guard text.unicodeScalars.count > limit else { return text }
    return String(text.unicodeScalars.prefix(max(limit - 1, 1))) + "…"
  }
}
