/// How much of what editors, terminals and tickets add to text is removed.
package enum TextCleaning: Sendable {
  /// Byte order marks, carriage returns, colour codes, Markdown fences and shell prompts.
  case full
  /// The same except colour codes, for a mapping whose templates contain them.
  case keepingColours
  case none
}
