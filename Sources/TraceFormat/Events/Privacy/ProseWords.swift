/// Tells the words of a sentence from those of a value without quotation marks.
package enum ProseWords {
  /// Words with which the cause of an error begins.
  static let openings = words(
    """
    a an the no not invalid incorrect wrong failed error permission missing expired context rpc unable cannot could \
    connection open eof empty required must unknown unexpected user authentication access timeout get post put \
    unauthorized forbidden
    """)

  /// Words with which a sentence goes on after a value, or reports an outcome.
  private static let continuations = words(
    """
    and or but as at by for from in into of on to via with without because when while after before if that is are was \
    were has have had does did will can may should ok done success successful succeeded failure failed fails error \
    permission denied refused rejected accepted required invalid expired enabled disabled changed set not no index term
    """)

  /// The most words that are added to a value.
  private static let wordMaximum = 16

  static func words(_ list: String) -> Set<String> { Set(list.split(separator: " ").map(String.init)) }

  static func contains(_ word: Range<Int>, of text: ScannedText) -> Bool {
    continues(word, of: text) || openings.contains(text.lowercased(word))
  }

  static func continues(_ word: Range<Int>, of text: ScannedText) -> Bool {
    continuations.contains(text.lowercased(word))
  }

  /// The end of a value that may have spaces, given its first word.
  ///
  /// It goes on to the next field, option or punctuation, unless its second word continues a sentence.
  package static func endOfPhrase(beginningWith first: Range<Int>, in text: ScannedText) -> Int {
    var end = first.upperBound
    for number in 0..<wordMaximum {
      guard text.has(" ", at: end), text[end + 1].isAlphanumeric || text[end + 1] >= 0x80 else { break }
      let name = end + 1..<text.endOfWord(from: end + 1, with: "_-.")
      if text.valueStart(ofName: name) != nil, !closesString(at: name.upperBound, in: text) { break }
      if number == 0, continues(name, of: text) { break }
      if SecretField(ending: name, in: text) != nil, text.has(" ", at: name.upperBound) { break }
      end = word(at: end + 1, in: text).upperBound
    }
    return end
  }

  /// A word ends at the quotation mark or the bracket that closes the text around it.
  static func word(at start: Int, in text: ScannedText) -> Range<Int> {
    let bare = text.bareValue(at: start)
    let end = text.end(from: start) {
      $0 < bare.upperBound && !(text.has(oneOf: "')]}", at: $0) && text.has(oneOf: ",)]}", at: $0 + 1))
    }
    return start..<end
  }

  private static func closesString(at offset: Int, in text: ScannedText) -> Bool {
    text.quoteEnd(at: offset).map { !text.has(oneOf: ":=", at: $0) } ?? false
  }
}
