import TraceEvents

/// Finds the field that begins at a place in a sentence.
extension SentenceSplitter {
  struct Field {
    let name: Range<Int>
    var value: PrintedValue
    /// The offset after the value.
    var end: Int
    var isOpen = false
  }

  /// The meanings of words that may end an unknown name, as in `safe index` and `committed up to`.
  private static let weakMeanings: [FieldMeaning] = [.index, .receiver, .candidate, .command]
  private static let servers: [FieldMeaning] = [.server, .possibleServer, .peer]
  private static let lists: [FieldMeaning] = [
    .log, .nextIndex, .matchIndex, .voters, .outgoingVoters, .learners,
  ]

  func field(
    at start: Int, in text: PrintedValue, after previousWord: String?, _ search: inout JoinedKeySearch
  ) -> Field? {
    let span = text.bytes.span
    let words = span.words(at: start)
    let isQualified = previousWord.map(Self.qualifiers.contains) ?? false
    var isKnown = false
    for word in words.reversed() where !isQualified {
      let name = start..<word.upperBound
      guard let sense = sense(of: text.slice(name)) else { continue }
      guard joinsRoles || sense.meaning != .messageTerm && sense.meaning != .leaderCommit else { continue }
      isKnown = true
      if let key = span.key(named: name) { return field(marked: key, sense.meaning, in: text) }
      if let field = field(unmarked: name, sense.meaning, in: text) { return field }
    }
    if let field = field(ofUnknown: words, in: text) { return field }
    guard !isKnown, let key = span.keyInLine(at: start, after: .colon, &search) else { return nil }
    return field(ofUnknown: key, in: text)
  }

  /// Nil if the name only introduces a role or other fields, as in `INFO: current term 2`.
  private func field(ofUnknown key: KeyPlace, in text: PrintedValue) -> Field? {
    let found = field(after: key, in: text)
    let isLabel = found.value.spelledRole != nil || isName(found.value, in: text)
    return key.mark == .colon && isLabel ? nil : found
  }

  /// Nil if the name only introduces other fields, as in `state: current term 2`.
  private func field(marked key: KeyPlace, _ meaning: FieldMeaning, in text: PrintedValue) -> Field? {
    let found = field(after: key, meaning, in: text)
    guard key.mark == .colon else { return found }
    let isFollowedByName = isName(found.value, in: text)
    let empty = Field(name: key.name, value: text.part(key.end..<key.end), end: key.end)
    switch meaning {
    case .event, .command, .ignore: return found
    case .log: return isFollowedByName ? empty : found
    case .vote: return isFollowedByName && text.bytes.span.matches("  ", at: key.end) ? empty : found
    case .role:
      let holdsFields = found.value.brackets?.type.isEmpty == true
      return holdsFields || isFollowedByName && !Self.isRole(found.value) ? nil : found
    default: return isFollowedByName ? nil : found
    }
  }

  /// Without a mark, only a value that fits the name shows that it is one.
  private func field(unmarked name: Range<Int>, _ meaning: FieldMeaning, in text: PrintedValue) -> Field? {
    let span = text.bytes.span
    let found: Field
    if span.byte(name.upperBound).isOpeningBracket {
      // `term[2]` and `log([…])`, but not `log[2]=…`.
      guard let end = span.endOfBrackets(at: name.upperBound), !span.byte(end).is("=") else { return nil }
      let margin = Self.lists.contains(meaning) && !span[name.upperBound].is("(") ? 0 : 1
      found = Field(name: name, value: text.part(name.upperBound + margin..<end - margin), end: end)
    } else {
      guard let key = span.key(spelledOut: name) else { return nil }
      found = field(after: key, meaning, in: text)
    }
    return fits(found, meaning, in: text) ? found : nil
  }

  private func fits(_ field: Field, _ meaning: FieldMeaning, in text: PrintedValue) -> Bool {
    let value = field.value
    let name = text.part(field.name).text.lowercased()
    if meaning == .role { return Self.isRole(value) || value.number != nil }
    if value.brackets != nil, Self.lists.contains(meaning) { return true }
    guard !isName(value, in: text) else { return false }
    let isClause = text.bytes.span.byte(field.end).is(",") || field.end == text.bytes.count
    switch meaning {
    case .server: return namesOwnServer(field, in: text)
    case .possibleServer: return name == "id" && namesOwnServer(field, in: text)
    case .peer: return shown.isEmpty && namesOwnServer(field, in: text)
    case .vote: return Self.isNumberedName(value) || value.held.isNothing || name.hasSuffix("for")
    // A line may begin with `Leader 2`.
    case .leader:
      return !shown.isEmpty && (Self.isNumberedName(value) || value.isNothing && !value.bytes.isEmpty)
    case .isLeader: return Bool(value.text.lowercased()) != nil
    case .ignore: return true
    case .index: return false
    // A damaged value must not pass for prose.
    default: return meaning.isNumeric && (value.number != nil || isClause && name.contains(" "))
    }
  }

  /// Whether it is the first server of the line, and no word as in `server started`.
  private func namesOwnServer(_ field: Field, in text: PrintedValue) -> Bool {
    guard !shown.contains(where: Self.servers.contains) else { return false }
    let name = field.value.bytes
    if Self.isNumberedName(field.value) || name.count == 1 && name.allSatisfy(\.isLetter) { return true }
    let span = text.bytes.span
    let isSubject = span.matches(" is ", at: field.end) || span.byte(field.end - 1).is(":")
    let isWord = name.allSatisfy(\.isLetter) && name.contains(where: \.isSmallLetter)
    return isSubject && isWord && field.value.spelledRole == nil
  }

  /// A value under words that the lexicon lacks, which a report can then name.
  private func field(ofUnknown words: [Range<Int>], in text: PrintedValue) -> Field? {
    guard let first = words.first, !shown.isEmpty else { return nil }
    let opening = text.part(first).text.lowercased()
    guard !Self.fillers.contains(opening) else { return nil }
    let span = text.bytes.span
    for word in words {
      let isOwnName = word != first && !Self.qualifiers.contains(opening) && beginsStrongName(word, in: text)
      guard !isOwnName, text.part(word).spelledRole == nil else { return nil }
      let name = first.lowerBound..<word.upperBound
      guard sense(of: text.slice(name)) == nil else { continue }
      if let key = span.key(named: name) { return word == first ? nil : field(ofUnknown: key, in: text) }
      guard let key = span.key(spelledOut: name), case let found = field(after: key, in: text) else {
        continue
      }
      if found.value.number != nil { return found }
    }
    return nil
  }

  private func beginsStrongName(_ word: Range<Int>, in text: PrintedValue) -> Bool {
    text.bytes.span.words(at: word.lowerBound).contains { last in
      guard let sense = sense(of: text.slice(word.lowerBound..<last.upperBound)) else { return false }
      return !Self.weakMeanings.contains(sense.meaning)
    }
  }

  private func field(after key: KeyPlace, _ meaning: FieldMeaning? = nil, in text: PrintedValue) -> Field {
    let span = text.bytes.span
    var isOpen = false
    var range = span.value(after: key, &isOpen, isInSentence: true)
    // The name follows a noun in `voted for node 2`.
    if meaning == .vote || meaning == .leader, span.byte(range.upperBound + 1).isDigit,
      let noun = sense(of: text.slice(range))?.meaning, Self.servers.contains(noun) || noun == .candidate
    {
      let rest = KeyPlace(name: key.name, mark: .space, end: range.upperBound)
      range = span.value(after: rest, &isOpen, isInSentence: true)
    }
    var end = range.upperBound
    // A loop prints its entries one after the other, as in `log: (1,a) (1,b)`.
    let opening = span.byte(range.lowerBound)
    while meaning == .log, opening.isOne(of: "({"), span.byte(end).is(" "), span.byte(end + 1) == opening,
      let next = span.endOfBrackets(at: end + 1)
    {
      end = next
    }
    return Field(
      name: key.name, value: text.part(range.lowerBound..<end).withoutStop, end: end, isOpen: isOpen)
  }

  /// Whether what would be a value begins the name of the next field.
  private func isName(_ value: PrintedValue, in text: PrintedValue) -> Bool {
    let isWrapped = value.brackets != nil && value.bytes.last?.is("]") == false
    return !isWrapped && beginsName(at: value.bytes.startIndex - text.bytes.startIndex, in: text)
  }

  private static func isRole(_ value: PrintedValue) -> Bool {
    let word = value.unwrapped.text
    return Lexicon.role(constant: word) != nil || Lexicon.meansDown(word)
  }

  /// Whether it is a name such as `2`, `-1`, `n2` or `Some(2)`.
  private static func isNumberedName(_ value: PrintedValue) -> Bool {
    let name = value.held.decoded
    let hasOnlyNameBytes = name.allSatisfy { $0.continuesName || $0.isOne(of: ":/@") }
    return hasOnlyNameBytes && name.contains(where: \.isDigit) && value.shortTerm == nil
  }
}
