package import TraceEvents

/// Splits a line that spells its names out into fields and prose: `Node 2 is leader, voted for 2, commit index: 4`.
///
/// Nothing but the lexicon says where such a name begins, so the longest known one wins. Brackets without a name only group.
final class SentenceSplitter {
  private static let depthMaximum = 3
  private static let senseCountMaximum = 20_000
  /// The words that may stand between fields, and around a role.
  static let fillers: Set = [
    "is", "as", "a", "the", "now", "am", "it", "its", "and", "with", "has", "in", "at", "for", "of", "became",
    "becomes",
  ]
  /// The words after which a name is not about the server's present state.
  static let qualifiers: Set = [
    "old", "prev", "previous", "last", "next", "remote", "their", "not", "to", "from", "by",
  ]

  private let lexicon: Lexicon
  private var senses: [PayloadHash: Lexicon.Sense?] = [:]
  /// Whether `leader term` and `leader commit` are names.
  private(set) var joinsRoles = true
  /// The meanings of the line's fields so far.
  private(set) var shown: [FieldMeaning] = []
  /// The roles that stand by themselves.
  private(set) var roles: [Role] = []
  /// The numbers of words such as `T3`.
  private(set) var shortTerms: [PrintedValue] = []

  init(_ lexicon: Lexicon) { self.lexicon = lexicon }

  /// Forgets the previous line.
  func begin(joinsRoles: Bool) {
    self.joinsRoles = joinsRoles
    shown = []
    roles = []
    shortTerms = []
  }

  func items(of text: PrintedValue, isOpen: inout Bool, depth: Int = 0) -> [PrintedValue.Item] {
    let span = text.bytes.span
    var items: [PrintedValue.Item] = []
    var previousWord: String?
    var search = JoinedKeySearch()
    var i = span.skipping(from: 0, while: \.separatesFields)
    while i < span.count {
      let end: Int
      if let field = field(at: i, in: text, after: previousWord, &search) {
        items.append(PrintedValue.Item(key: text.slice(field.name), value: field.value))
        if let meaning = sense(of: text.slice(field.name))?.meaning, !shown.contains(meaning) {
          shown.append(meaning)
        }
        if field.isOpen { isOpen = true }
        previousWord = nil
        end = field.end
      } else {
        end = span.endOfProse(from: i, &isOpen)
        let prose = text.part(i..<end)
        items.append(PrintedValue.Item(key: nil, value: prose))
        if let content = Self.content(of: prose), depth < Self.depthMaximum {
          items += self.items(of: content, isOpen: &isOpen, depth: depth + 1)
        } else {
          note(prose.withoutStop, after: previousWord, isLabel: endsLabel(at: end, in: text))
        }
        previousWord = span.byte(end).is(" ") ? Self.word(prose) : nil
      }
      i = span.skipping(from: end, while: \.separatesFields)
    }
    return items
  }

  func sense(of name: ArraySlice<UInt8>) -> Lexicon.Sense? {
    let digest = PayloadHash(of: name.span)
    if let known = senses[digest] { return known }
    let sense = lexicon.sense(of: String(decoding: name, as: UTF8.self))
    if senses.count < Self.senseCountMaximum { senses[digest] = .some(sense) }
    return sense
  }

  /// Whether a known name begins at an offset.
  func beginsName(at start: Int, in text: PrintedValue) -> Bool {
    text.bytes.span.words(at: start).contains { sense(of: text.slice(start..<$0.upperBound)) != nil }
  }

  /// Notes a role or a term that has no name.
  private func note(_ word: PrintedValue, after previousWord: String?, isLabel: Bool) {
    if let term = word.shortTerm { return shortTerms.append(term) }
    // In `lost leader` and `leader lost`, the role is another server's.
    guard isLabel, previousWord.map(Self.fillers.contains) ?? true, let role = word.spelledRole else {
      return
    }
    roles.append(role)
  }

  /// Whether no word follows that would make a phrase with the one before an offset.
  private func endsLabel(at end: Int, in text: PrintedValue) -> Bool {
    let span = text.bytes.span
    guard span.byte(end - 1).isWordByte, span.byte(end).is(" "), let next = span.words(at: end + 1).first
    else {
      return true
    }
    return Self.fillers.contains(text.part(next).text) || span.key(named: next) != nil
      || beginsName(at: end + 1, in: text)
  }

  /// A word in small letters; nil for a logger's level in capitals, and for anything but letters.
  private static func word(_ prose: PrintedValue) -> String? {
    guard prose.bytes.allSatisfy(\.isLetter), !prose.bytes.allSatisfy(\.isCapital) else { return nil }
    return prose.text.lowercased()
  }

  /// What stands between the brackets of `[Leader]`, `Node@1b6d[id=1]` or `<Node 1 leader>`.
  private static func content(of prose: PrintedValue) -> PrintedValue? {
    let bytes = prose.bytes
    let isInAngles = bytes.first?.is("<") == true && bytes.last?.is(">") == true
    if isInAngles { return PrintedValue(bytes.dropFirst().dropLast()) }
    guard bytes.last?.isClosingBracket == true, let opening = bytes.firstIndex(where: \.isOpeningBracket)
    else {
      return nil
    }
    return PrintedValue(bytes[(opening + 1)...].dropLast())
  }
}

extension PrintedValue {
  /// The value without the full stop or the colon that ends its sentence.
  var withoutStop: PrintedValue {
    let endsSentence = bytes.last?.isOne(of: ".:") == true && bytes.dropLast().last?.is(".") != true
    return endsSentence ? PrintedValue(bytes.dropLast()) : self
  }

  /// The number in `T3`.
  var shortTerm: PrintedValue? {
    let digits = bytes.dropFirst()
    guard bytes.first?.is("T") == true, !digits.isEmpty, digits.allSatisfy(\.isDigit) else { return nil }
    return PrintedValue(digits)
  }

  /// The role in `leader` or `State.LEADER`, but in no word that only a field of roles would explain.
  package var spelledRole: Role? {
    guard 6...40 ~= bytes.count, bytes.first?.isLetter == true else { return nil }
    let word = text.lowercased()
    let isSpelled = word.hasSuffix("leader") || word.hasSuffix("follower") || word.hasSuffix("candidate")
    return isSpelled ? Lexicon.role(constant: text) : nil
  }
}
