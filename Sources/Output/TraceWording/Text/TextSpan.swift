/// A piece of text in one tone, escaped on creation so that it is safe for a terminal.
package struct TextSpan: Hashable, Sendable {
  package private(set) var text: String
  package let tone: TextTone
  /// Whether the span moves to the next line as a whole instead of wrapping, as `(Raft §5.2)` does.
  package let isUnbroken: Bool
  /// Whether the span is never split, however wide it is.
  package let isUncut: Bool

  package init(_ text: String, _ tone: TextTone = .plain, isUnbroken: Bool = false, isUncut: Bool = false) {
    self.text = VisibleText.escaped(text)
    self.tone = tone
    self.isUnbroken = isUnbroken
    self.isUncut = isUncut
  }

  /// The span with more text, which must come from another span, because it is not escaped again.
  package func appending(_ more: some StringProtocol) -> TextSpan {
    var span = self
    span.text += more
    return span
  }

  /// A `file:line`, which is never split so that it can be copied; it may exceed the line width.
  package static func location(_ text: String) -> TextSpan { TextSpan(text, .location, isUncut: true) }

  /// A section of the paper in parentheses.
  package static func reference(_ text: String) -> TextSpan { TextSpan("(\(text))", isUnbroken: true) }

  /// Items with commas between them; a line breaks only between two items.
  package static func list(_ items: [String]) -> [TextSpan] {
    items.enumerated().map { i, item in TextSpan(item + (i == items.count - 1 ? "" : ","), isUnbroken: true) }
  }

  /// Marks the line at which a correct server would have acted differently.
  package static let firstWrongLine = TextSpan("← first wrong line", .remark, isUnbroken: true)
}
