import TraceEvents
import TraceIO

/// A value of a message that may be the server which logged it.
///
/// It lists every candidate of one line with its form, and does not choose among them. A form must be the same in all lines that one
/// statement prints, so it never holds the value itself.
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

  /// What precedes a value in its line.
  private struct Context {
    let tokens: ArraySlice<Phrase.Token>
    /// The tokens without a stop at their end.
    let label: ArraySlice<Phrase.Token>
    let wordCount: Int
    /// The text since the previous value.
    let text: String
    /// The punctuation before the value.
    let mark: Character?
    let isLabelled: Bool

    init(_ pieces: [MessagePiece], _ place: Int, after tokens: ArraySlice<Phrase.Token>, wordCount: Int) {
      self.tokens = tokens
      self.wordCount = wordCount
      label = tokens.last == .stop ? tokens.dropLast() : tokens
      text = if place > 0, case .text(let text) = pieces[place - 1] { text } else { "" }
      mark = text.last { $0 != " " }.flatMap { $0.isLetter ? nil : $0 }
      isLabelled = mark != "," && ServerMention.isLabel(label, wordCount: wordCount)
    }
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
        if isCode { return ServerMention(place: place, form: .code) }
        return ServerMention(place: place, form: name == .server ? .labelled : .field(name))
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
    if last.isOne(of: prepositions) || last == .backArrow { return true }
    // An arrow after a value that is not a name closes a tag such as `<main>`.
    guard last == .arrow, tokens.last != .stop else { return false }
    return rest.dropLast().contains { $0.place != nil }
  }

  private static func form(
    _ pieces: [MessagePiece], _ place: Int, after tokens: ArraySlice<Phrase.Token>, wordCount: Int
  ) -> Form? {
    let context = Context(pieces, place, after: tokens, wordCount: wordCount)
    switch pieces[place] {
    case .number(let digits): return form(ofNumber: digits, context)
    case .name: return .labelled
    case .word(let word): return form(ofWord: word, context)
    case .text, .list, .command: return nil
    }
  }

  private static func form(ofNumber digits: String, _ context: Context) -> Form? {
    if context.isLabelled { return form(ofLabelledNumber: digits, context) }
    let followsWord = context.mark == nil && context.wordCount > 0
    guard context.wordCount <= 1, !followsWord else { return nil }
    guard !ValueMeaning(after: context.tokens).isNumbered else { return nil }
    switch digits.utf8.count {
    case ...2: return .number(after: context.mark)
    case ...5: return .port(after: context.mark)
    default: return nil
    }
  }

  private static func form(ofLabelledNumber digits: String, _ context: Context) -> Form? {
    if mayBeCode(digits) {
      let followsBareID = context.label.last == .word("id", isJoined: false)
      if followsBareID || context.text.hasSuffix(":") { return .code }
    }
    let isLateSuffix = context.text.hasSuffix("-") && context.wordCount > reach
    return isLateSuffix ? nil : .labelled
  }

  private static func form(ofWord word: String, _ context: Context) -> Form? {
    let isEarly = context.wordCount <= reach
    guard let name = ServerName(word) else {
      if context.isLabelled, context.text.hasSuffix("=") || isIdentifier(word) { return .labelled }
      return isEarly && isIdentifier(word) ? .identifier(after: context.mark) : nil
    }
    if context.isLabelled { return .labelled }
    // In `stepping down, n2 has a higher term`, the name is another server's.
    guard !context.label.dropLast().has(steps) else { return nil }
    if name.isUsual, context.wordCount <= 2 * reach { return .labelled }
    return isEarly ? .name(name.prefix) : nil
  }

  /// Whether a number is too large for servers that are counted from one.
  static func mayBeCode(_ value: String) -> Bool { Int(value) ?? 0 > LogStyle.serverCountMaximum }

  /// Whether the last token says that a server follows; `cluster_id` and `leaderId` name something else.
  private static func isLabel(_ tokens: ArraySlice<Phrase.Token>, wordCount: Int) -> Bool {
    guard case .word(let word, let isJoined)? = tokens.last else { return false }
    guard word == "id" || word == "name" else {
      let opensLine = wordCount < reach && openingLabels.contains(word)
      return opensLine || labels.contains(word)
    }
    guard isJoined, let owner = tokens.dropLast().last?.word else { return word == "id" }
    if labels.contains(owner) || ["my", "local", "raft"].contains(owner) { return true }
    return owner == "peer" && wordCount <= 2 * reach
  }

  /// Whether a word can be an ID or an address, and is not a pointer, a duration or a source location.
  private static func isIdentifier(_ word: String) -> Bool {
    let bytes = word.utf8
    guard bytes.contains(where: \.isDigit), bytes.count >= 4, !word.hasPrefix("0x"), !word.contains("/")
    else { return false }
    let host = word.prefix { $0 != ":" }
    let isSource = [".go", ".c", ".cc", ".cpp", ".rs", ".py", ".java"].contains(where: host.hasSuffix)
    guard !isSource else { return false }
    let isAddress = host.count { $0 == "." } == 3
    if isAddress || bytes.contains(where: \.isLetter) { return true }
    let hasPort = host.count < word.count
    return hasPort && host.contains(".")
  }
}
