/// A value of a message that may be the server which logged it.
struct ServerMention {
  enum Form: Hashable {
    /// Marked as a server by a label or a usual prefix: `Node 2`, `id=alpha`, `S1`.
    case labelled
    /// Other letters and a number, keyed by the letters: `k7`, but also the topic `LOG1`.
    case name(String)
    /// A small number, keyed by the punctuation before it: `[2]`.
    case number(after: Character?)
    /// A larger number after `id` or a name and a colon, which may also be the ID of a message or a line of source code.
    case code
    /// An ID or an address, keyed by the punctuation before it.
    case identifier(after: Character?)
    /// A number of the size of a port or a process ID, keyed by the punctuation before it.
    case port(after: Character?)
    /// A field that names the server in some programs only, such as `id`.
    case field(FieldMeaning)
  }

  /// Words that introduce the logging server anywhere in a line.
  private static let labels = Vocabulary.serverLabels.union(["me", "serve", "srv"])
  /// Words that introduce the logging server only at the start of a line; later they introduce a peer.
  private static let openingLabels: Set<String> = [
    "peer", "raft", "rf", "instance", "leader", "candidate", "follower", "s", "n", "p", "r",
  ]
  private static let prepositions: Set<String> = [
    "to", "from", "for", "by", "of", "with", "remote", "target", "new", "elected", "lost", "current", "last",
  ]
  private static let steps = Vocabulary.becomes.union([
    "entering", "stepping", "step", "steps", "lost", "won",
  ])
  /// A server without a label comes after at most this many words.
  private static let reach = 3

  let place: Int
  let form: Form

  /// All mentions in a line, those in its fields first.
  static func all(in line: GuessedLine, _ phrase: Phrase) -> [ServerMention] {
    let fields = [FieldMeaning.server, .possibleServer, .peer].compactMap { name in
      line.fields[name].map { place in
        let isCode = name == .possibleServer && mayBeCode(line.pieces[place].value ?? "")
        return ServerMention(place: place, form: name == .server ? .labelled : isCode ? .code : .field(name))
      }
    }
    return fields + all(in: line.wording, phrase)
  }

  /// Whether a value is the subject of a verb: `3 became`.
  static func isSubject(_ place: Int, in phrase: Phrase) -> Bool {
    let rest = phrase.tokens.drop { $0 != .value(place) }.dropFirst().drop {
      $0.isOne(of: ["has", "is", "was"])
    }
    return rest.first?.isOne(of: Vocabulary.deeds) == true
  }

  private static func all(in pieces: [MessagePiece], _ phrase: Phrase) -> [ServerMention] {
    var mentions: [ServerMention] = []
    var words = 0
    for (i, token) in phrase.tokens.enumerated() {
      if let word = token.word, LogLevel(named: Array(word.utf8).span) == nil { words += 1 }
      guard case .value(let place) = token, !isObject(after: phrase.tokens[..<i]),
        let form = form(pieces, place, after: phrase.tokens[..<i], wordCount: words)
          ?? formOfSubject(pieces, place, phrase, after: phrase.tokens[..<i])
      else { continue }
      mentions.append(ServerMention(place: place, form: form))
    }
    return mentions
  }

  /// A small number or an ID that does something is a server, however many words precede it.
  private static func formOfSubject(
    _ pieces: [MessagePiece], _ place: Int, _ phrase: Phrase, after tokens: ArraySlice<Phrase.Token>
  ) -> Form? {
    let endsPrefix = tokens.last?.word == nil || pieces.text(before: place).hasSuffix("== ")
    guard isSubject(place, in: phrase), endsPrefix,
      ValueMeaning(after: tokens) == .unknown, let value = pieces[place].value
    else { return nil }
    if pieces[place].isNumber { return mayBeCode(value) ? nil : .number(after: nil) }
    return ServerName(value).map { .name($0.prefix) }
  }

  /// Whether the next value is the object of a preposition or an arrow: `vote for node 2`, `-> S1`.
  static func isObject(after tokens: ArraySlice<Phrase.Token>) -> Bool {
    var rest = tokens.last == .stop ? tokens.dropLast() : tokens
    while let last = rest.last, last.isOne(of: labels) || last.isOne(of: openingLabels) { rest.removeLast() }
    guard let last = rest.last else { return false }
    // An arrow after a value that is not a name closes a tag such as `<main>`.
    return last.isOne(of: prepositions) || last == .backArrow
      || last == .arrow && tokens.last != .stop && rest.dropLast().contains { $0.place != nil }
  }

  private static func form(
    _ pieces: [MessagePiece], _ place: Int, after tokens: ArraySlice<Phrase.Token>, wordCount: Int
  ) -> Form? {
    let text = if place > 0, case .text(let text) = pieces[place - 1] { text } else { "" }
    let label = tokens.last == .stop ? tokens.dropLast() : tokens
    let endsInComma = text.last { $0 != " " } == ","
    let isLabelled = !endsInComma && isLabel(label, wordCount: wordCount)
    let mark = text.last { $0 != " " }.flatMap { $0.isLetter ? nil : $0 }
    switch pieces[place] {
    case .number(let digits):
      if isLabelled, mayBeCode(digits), text.hasSuffix(":") || label.last == .word("id", isJoined: false) {
        return .code
      }
      if isLabelled { return text.hasSuffix("-") && wordCount > reach ? nil : .labelled }
      let followsWord = mark == nil && wordCount > 0
      guard wordCount <= 1, !followsWord, !ValueMeaning(after: tokens).isNumbered else { return nil }
      return digits.utf8.count <= 2 ? .number(after: mark) : digits.utf8.count <= 5 ? .port(after: mark) : nil
    case .name: return .labelled
    case .word(let word):
      if let name = ServerName(word) {
        if isLabelled { return .labelled }
        // In `stepping down, n2 has a higher term`, the name is another server's.
        guard !label.dropLast().has(steps) else { return nil }
        if name.isUsual, wordCount <= 2 * reach { return .labelled }
        return wordCount <= reach ? .name(name.prefix) : nil
      }
      if isLabelled, text.hasSuffix("=") || isIdentifier(word) { return .labelled }
      return wordCount <= reach && isIdentifier(word) ? .identifier(after: mark) : nil
    case .text, .list, .command: return nil
    }
  }

  /// Whether a number is too large for servers that are counted from one.
  static func mayBeCode(_ value: String) -> Bool { Int(value) ?? 0 > LogStyle.serverCountMaximum }

  /// Whether the last token says that a server follows; `cluster_id` and `leaderId` name something else.
  private static func isLabel(_ tokens: ArraySlice<Phrase.Token>, wordCount: Int) -> Bool {
    guard case .word(let word, let isJoined)? = tokens.last else { return false }
    guard word == "id" || word == "name" else {
      return labels.contains(word) || openingLabels.contains(word) && wordCount < reach
    }
    guard isJoined, let owner = tokens.dropLast().last?.word else { return word == "id" }
    return labels.contains(owner) || ["my", "local", "raft"].contains(owner)
      || owner == "peer" && wordCount <= 2 * reach
  }

  /// Whether a word can be an ID or an address, and is not a pointer, a duration or a source location.
  private static func isIdentifier(_ word: String) -> Bool {
    let bytes = word.utf8
    guard bytes.contains(where: \.isDigit), bytes.count >= 4, !word.hasPrefix("0x"), !word.contains("/")
    else { return false }
    let host = word.prefix { $0 != ":" }
    let isSource = [".go", ".c", ".cc", ".cpp", ".rs", ".py", ".java"].contains(where: host.hasSuffix)
    let isAddress = host.count { $0 == "." } == 3
    return !isSource
      && (isAddress || bytes.contains(where: \.isLetter) || host.count < word.count && host.contains("."))
  }
}
