import TraceEvents

/// Says what the name of a field means, for every reader that is not told by its format.
///
/// `Lexicon+Names.swift` has the names. What the user states with `--field` outranks them.
package struct Lexicon: Sendable {
  /// One `--field MEANING=NAME`.
  package struct Statement: Hashable, Sendable {
    package let meaning: FieldMeaning
    /// A key, or a path such as `raft.term`.
    package let name: String

    package init(_ meaning: FieldMeaning, _ name: String) {
      self.meaning = meaning
      self.name = name
    }

    /// Nil unless the text is `MEANING=NAME`.
    package init?(_ text: String) {
      let parts = text.split(separator: "=", maxSplits: 1)
      guard parts.count == 2, let meaning = FieldMeaning(option: String(parts[0])) else { return nil }
      self.init(meaning, String(parts[1]))
    }

    package var text: String { "\(meaning.optionName)=\(name)" }
  }

  /// A meaning, and how much the name says for it.
  package struct Sense: Sendable {
    package let meaning: FieldMeaning
    /// Among the keys of one meaning, the lowest rank wins.
    package var rank = 0
    /// Whether other programs use the name for something else, as they do `id` and `epoch`.
    package var isVague = false
    package var isStated = false

    /// Whether the name is one such as `entries`, which in a message outranks those of a whole log.
    package var namesEntries: Bool { meaning == .log && (isVague || isStated) }
  }

  /// The objects whose fields describe something other than the server's present state.
  private static let otherSubjects: Set<String> = [
    "old", "prev", "before", "last", "remote", "error", "snapshot",
  ]
  /// More than the rank of any name.
  private static let rankOfNesting = 1000
  private static let ownPrefixes = ["my", "self", "raft", "m"]

  package let statements: [Statement]

  package init(stating statements: [Statement] = []) { self.statements = statements }

  /// The meaning of a key, or of a path such as `raft.term`.
  package func sense(of key: String) -> Sense? {
    let path = Self.path(of: key)
    if let stated = stated(path) { return stated }
    guard let last = path.last else { return nil }
    let joined = path.count > 1 ? Self.senses[Self.reduced(path.suffix(2).joined())] : nil
    let subjects = path.dropLast(joined == nil ? 1 : 2)
    guard Self.otherSubjects.isDisjoint(with: subjects), var sense = joined ?? Self.sense(ofName: last)
    else { return nil }
    sense.rank += Self.rankOfNesting * path.count
    return sense
  }

  /// The meaning of a key within an entry of a log, whose term is `.term`.
  package func meaning(inEntry key: String) -> FieldMeaning? {
    let path = Self.path(of: key)
    let meaning =
      stated(path)?.meaning ?? path.last.flatMap { Self.meaningsInEntries[$0] } ?? sense(of: key)?.meaning
    return meaning == .entryTerm ? .term : meaning
  }

  /// Among an entry's keys of one meaning, the lowest rank wins; a short name such as `t` comes last.
  package func rank(inEntry key: String) -> Int {
    guard let sense = sense(of: key) else { return .max }
    let isShortName = !sense.isStated && Self.meaningsInEntries[Self.reduced(key)] != nil
    return isShortName ? .max : sense.rank
  }

  private func stated(_ path: [String]) -> Sense? {
    let statement = statements.last { path.reversed().starts(with: Self.path(of: $0.name).reversed()) }
    return statement.map { Sense(meaning: $0.meaning, rank: path.count, isStated: true) }
  }

  private static func sense(ofName name: String) -> Sense? {
    if let sense = senses[name] { return sense }
    let stems = ownPrefixes.filter(name.hasPrefix).map { String(name.dropFirst($0.count)) }
    return stems.lazy.filter { $0.utf8.count > 3 }.compactMap { senses[$0] }.first { !$0.isVague }
  }

  private static func path(of key: String) -> [String] { key.split(separator: ".").map(reduced) }

  /// The spellings of a word that are replaced wherever they occur.
  private static let abbreviations: [(word: [UInt8], usual: [UInt8])] = [
    ("idx", "index"), ("previous", "prev"), ("lastlog", "last"), ("prevlog", "prev"), ("identifier", "id"),
    ("termnumber", "term"), ("termnum", "term"), ("currterm", "currentterm"), ("curterm", "currentterm"),
    ("length", "len"),
  ].map { (Array($0.utf8), Array($1.utf8)) }

  /// The letters and digits of a name in one spelling, so that `last_log_idx` and `LastIndex` are equal.
  package static func reduced(_ name: some Sequence<UInt8>) -> [UInt8] {
    var letters: [UInt8] = []
    for byte in name where byte.isAlphanumeric || byte >= 0x80 { letters.append(byte.lowercased) }
    for (word, usual) in abbreviations where word.count <= letters.count {
      guard let start = letters.span.offset(ofPhrase: word) else { continue }
      letters.replaceSubrange(start..<start + word.count, with: usual)
    }
    return letters
  }

  static func reduced(_ name: some StringProtocol) -> String {
    String(decoding: reduced(name.utf8), as: UTF8.self)
  }
}
