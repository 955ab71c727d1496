import TraceFormat

/// A piece of a sentence, for the outputs that can show code and links.
///
/// A sentence may quote a log, which anyone can write. So only words of a few safe bytes outside a quotation become code, and only the
/// page that the advice itself cites becomes a link. Each output must still escape the text.
package struct SentenceSpan: Hashable, Sendable {
  package enum Kind: String, Sendable {
    case prose
    /// A command, a flag or a path. Its text has no backtick.
    case code
    case link
  }

  package let kind: Kind
  /// Not escaped for any output.
  package private(set) var text: String

  /// Splits any sentence: flags, commands of raft-trace and pages of the manual are code, except in a quotation.
  ///
  /// A backtick stays prose, because it may come from a log.
  package static func spans(of sentence: String) -> [SentenceSpan] {
    joined(words(of: sentence[...], isAdvice: false, link: nil))
  }

  /// Splits the advice for an incident: what its author put in backticks is code too, and so are paths.
  ///
  /// - Parameter link: the page that the advice cites. Any other URL may come from a log, and is no link.
  package static func spans(ofAdvice advice: String, link: String?) -> [SentenceSpan] {
    var pieces = advice.unicodeScalars.split(separator: "`", omittingEmptySubsequences: false).map {
      Substring($0)
    }
    // A last backtick without a partner stays prose.
    if pieces.count.isMultiple(of: 2), let last = pieces.popLast() { pieces[pieces.count - 1] += "`" + last }
    let link = link.flatMap { isWebAddress($0) ? $0 : nil }
    return joined(
      pieces.enumerated().flatMap { i, piece in
        i.isMultiple(of: 2)
          ? words(of: piece, isAdvice: true, link: link) : [SentenceSpan(kind: .code, text: String(piece))]
      })
  }

  /// Spells out the backticks of a name, so that the name cannot begin or end code in advice.
  static func inert(_ name: String) -> String {
    name.unicodeScalars.map { $0 == "`" ? "\\u{60}" : String($0) }.joined()
  }

  private static func words(of text: Substring, isAdvice: Bool, link: String?) -> [SentenceSpan] {
    let words = text.split(separator: " ", omittingEmptySubsequences: false)
    var spans: [SentenceSpan] = []
    var isQuoted = false
    // The previous word, if it is code that this word can continue.
    var open: Substring?
    for (i, word) in words.enumerated() {
      let (before, core, after) = parts(of: word)
      let isSafe = !isQuoted && hasOnlySafeBytes(core)
      let isTaken = before.isEmpty && open.map { takes($0, core) } == true
      let continues = isSafe && isTaken
      let precedesCommand = after.isEmpty && words.dropFirst(i + 1).first.map(isCommand) == true
      let beginsCommand = core == "raft-trace" && precedesCommand
      let beginsCode = beginsCommand || isCodeAlone(core, isAdvice: isAdvice)
      let isCode = isSafe && (isTaken || beginsCode)
      let isLink = link.map { $0 == core } == true
      let kind: Kind = if isCode { .code } else if isLink { .link } else { .prose }
      let space = i > 0 ? " " : ""
      spans.append(SentenceSpan(kind: continues ? .code : .prose, text: space + before))
      spans.append(SentenceSpan(kind: kind, text: String(core)))
      spans.append(SentenceSpan(kind: .prose, text: String(after)))
      open = isCode && after.isEmpty ? core : nil
      if let mark = word.last(where: { $0 == "“" || $0 == "”" }) { isQuoted = mark == "“" }
    }
    return spans
  }

  /// A word apart from the parentheses and punctuation around it.
  private static func parts(of word: Substring) -> (before: Substring, core: Substring, after: Substring) {
    var core = word.drop { $0 == "(" }
    while let last = core.last, ").,;:".contains(last) { core = core.dropLast() }
    return (word[..<core.startIndex], core, word[core.endIndex...])
  }

  private static func hasOnlySafeBytes(_ word: Substring) -> Bool {
    word.utf8.allSatisfy { $0.isWordByte || $0.isOne(of: "-=/.") }
  }

  private static func isCodeAlone(_ word: Substring, isAdvice: Bool) -> Bool {
    if isFlag(word) || isPage(word) { return true }
    return isAdvice && isPath(word)
  }

  /// Whether a word belongs to the command or flag before it.
  private static func takes(_ previous: Substring, _ word: Substring) -> Bool {
    if previous == "raft-trace" || isFlag(word) { return true }
    // The value of an option, such as KEY=VALUE.
    return isFlag(previous) && word.contains("=")
  }

  /// The commands that sentences recommend; after any other word, "raft-trace" is the subject of a sentence.
  private static func isCommand(_ word: Substring) -> Bool {
    ["check", "explain", "formats", "minimize", "render", "stats", "view"].contains(
      word.prefix(while: \.isLetter))
  }

  private static func isFlag(_ word: Substring) -> Bool {
    word.hasPrefix("--") && word.dropFirst(2).first?.isLetter == true
  }

  private static func isPage(_ word: Substring) -> Bool {
    word.hasPrefix("Documentation/") && word.hasSuffix(".md")
  }

  /// Whether a word is a path, a file's name, or an identifier such as `DATA_DIR`.
  private static func isPath(_ word: Substring) -> Bool {
    let hasDirectory = word.contains("/") && word.contains(where: \.isLowercase) && word != "and/or"
    return hasDirectory || word.contains("_") || [".db", ".json", ".yaml"].contains(where: word.hasSuffix)
  }

  private static func isWebAddress(_ text: String) -> Bool {
    text.hasPrefix("https://") && text.utf8.allSatisfy { $0.isWordByte || $0.isOne(of: "-./:#?=&%~+") }
  }

  /// Drops the empty spans, and joins neighbors of one kind.
  private static func joined(_ spans: [SentenceSpan]) -> [SentenceSpan] {
    spans.reduce(into: []) { result, span in
      if result.last?.kind == span.kind {
        result[result.count - 1].text += span.text
      } else if !span.text.isEmpty {
        result.append(span)
      }
    }
  }
}
