/// Finds the password in a statement of SQL, after `IDENTIFIED` or `PASSWORD`.
///
/// It must be given the words of a text in order. Prose has these words too, but not in capitals, not before single
/// quotation marks, and not after `CREATE USER`.
struct SQLPassword {
  private let text: ScannedText
  private var previous = 0..<0
  /// The end of the latest `IDENTIFIED`.
  private var identified: Int?
  /// The end of the latest words such as `CREATE USER`.
  private var statement: Int?

  /// Room for a user's name and options, a plugin or another password.
  private static var clauseLength: Int { 160 }
  private static let verbs: [StaticString] = ["create", "alter"]
  private static let accounts: [StaticString] = ["user", "role", "login"]
  private static let privileges = ProseWords.words(
    "all select insert update delete create drop alter usage execute connect resource dba proxy process reload super"
  )
  /// What follows `PASSWORD` or `BY` in place of a password.
  private static let keywords = ProseWords.words(
    "password values random null expire history reuse require for default policy")

  init(text: ScannedText) { self.text = text }

  mutating func password(after word: Range<Int>) -> Range<Int>? {
    defer { previous = word }
    guard word.count <= 10 else { return nil }
    if beginsStatement(word) { statement = word.upperBound }
    if text.isWord("identified", word) { identified = word.upperBound }
    if text.isWord("password", word) { return password(afterPassword: word) }
    guard isNear(identified, word) else { return nil }
    let start = text.endOfSpaces(from: word.upperBound)
    guard start > word.upperBound else { return nil }
    let isSQL = isNear(statement, word) || text[word.lowerBound].isCapital
    if text.isWord("by", word) || text.isWord("replace", word) {
      guard isSQL || text.has("'", at: start) else { return nil }
      return literal(at: start) ?? bareWord(at: start)
    }
    let givesHash = text.isWord("as", word) || text.isWord("using", word) || text.isWord("values", word)
    return givesHash && isSQL ? literal(at: start) : nil
  }

  private func beginsStatement(_ word: Range<Int>) -> Bool {
    if text.isWord("grant", previous) { return Self.privileges.contains(text.lowercased(word)) }
    guard text.has(oneOf: "cCaA", at: previous.lowerBound) else { return false }
    return Self.verbs.contains { text.isWord($0, previous) }
      && Self.accounts.contains { text.isWord($0, word) }
  }

  private func isNear(_ end: Int?, _ word: Range<Int>) -> Bool {
    end.map { word.lowerBound - $0 < Self.clauseLength } ?? false
  }

  private func password(afterPassword word: Range<Int>) -> Range<Int>? {
    let start = text.endOfSpaces(from: word.upperBound)
    if text.has("(", at: start) { return literal(at: text.endOfSpaces(from: start + 1)) }
    guard start > word.upperBound else { return nil }
    // SET PASSWORD FOR 'bob'@'%' = 'password'
    if text.isWord("set", previous), text.has(letters: "for ", at: start) {
      let user = text.endOfSpaces(from: start + 3)
      let sign = text.endOfSpaces(from: text.end(from: user) { !text.has(oneOf: " =", at: $0) })
      return text.has("=", at: sign) ? literal(at: text.endOfSpaces(from: sign + 1)) : nil
    }
    if let literal = literal(at: start) { return literal }
    let isOption = text.isWord("with", previous) || text.isWord("encrypted", previous)
    let isCapitalized = text.has("PASSWORD", at: word.lowerBound)
    let mayBeBare = isNear(statement, word) && (isOption || isCapitalized)
    return mayBeBare ? bareWord(at: start) : nil
  }

  /// The content of `'text'`, also with a prefix as in `E'text'`, or of PostgreSQL's `$$text$$`.
  private func literal(at start: Int) -> Range<Int>? {
    if text.has("$$", at: start) {
      return start + 2..<text.end(from: start + 2) { !text.has("$$", at: $0) }
    }
    let hasPrefix = text.has(oneOf: "EeNn", at: start)
    return text.quotedValue(at: hasPrefix ? start + 1 : start)
  }

  private func bareWord(at start: Int) -> Range<Int>? {
    let word = ProseWords.word(at: start, in: text)
    let isKeyword = Self.keywords.contains(text.lowercased(start..<text.endOfWord(from: start)))
    let isWholeKeyword = isKeyword && text.bytes[word].allSatisfy(\.isLetter)
    let isSign = text.has(oneOf: "=?:", at: start)
    return isWholeKeyword || isSign || ProseWords.contains(word, of: text) ? nil : word
  }
}
