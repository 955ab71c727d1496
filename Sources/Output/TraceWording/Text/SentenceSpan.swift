import TraceFormat

/// A piece of a sentence, for the outputs that can show code and links.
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
      var core = word.drop { $0 == "(" }
      while let last = core.last, ").,;:".contains(last) { core = core.dropLast() }
      let before = word[..<core.startIndex]
      let after = word[core.endIndex...]
      let isSafe = !isQuoted && core.utf8.allSatisfy { $0.isWordByte || $0.isOne(of: "-=/.") }
      let continues = isSafe && before.isEmpty && open.map { takes($0, core) } == true
      let beginsCommand =
        core == "raft-trace" && after.isEmpty && i + 1 < words.count && isCommand(words[i + 1])
      let isCode =
        continues || isSafe && (beginsCommand || isFlag(core) || isPage(core) || isAdvice && isPath(core))
      let kind: Kind = isCode ? .code : link.map { $0 == core } == true ? .link : .prose
      spans += [
        SentenceSpan(kind: continues ? .code : .prose, text: (i > 0 ? " " : "") + before),
        SentenceSpan(kind: kind, text: String(core)), SentenceSpan(kind: .prose, text: String(after)),
      ]
      open = isCode && after.isEmpty ? core : nil
      if let mark = word.last(where: { $0 == "“" || $0 == "”" }) { isQuoted = mark == "“" }
    }
    return spans
  }

  /// Whether a word belongs to the command or flag before it.
  private static func takes(_ previous: Substring, _ word: Substring) -> Bool {
    previous == "raft-trace" || isFlag(word) || isFlag(previous) && word.contains("=")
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
