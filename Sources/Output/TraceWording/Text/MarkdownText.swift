import TraceFormat

/// Formats text for the Markdown of GitHub and GitLab, so that nothing in it becomes markup, a link or a notification.
package enum MarkdownText {
  /// The text as it is, on one line, with our flags and commands as code.
  package static func escaped(_ text: String) -> String { written(SentenceSpan.spans(of: text)) }

  /// Advice on one line, with its code and its link.
  package static func advice(_ text: String, link: String?) -> String {
    written(SentenceSpan.spans(ofAdvice: text, link: link))
  }

  private static func written(_ spans: [SentenceSpan]) -> String {
    spans.reduce(into: "") { line, span in
      switch span.kind {
      case .prose: line += prose(span.text, beginsLine: line.isEmpty)
      case .code: line += code(span.text)
      case .link: line += "<\(span.text)>"
      }
    }
  }

  /// Code hosts find mentions and references after they have removed the backslashes, so such words become inline code.
  private static func prose(_ text: String, beginsLine: Bool) -> String {
    var result: [UInt8] = []
    var rest = Array(text.utf8)[...].drop { beginsLine && $0 <= UInt8(ascii: " ") }
    while let first = rest.first {
      // Inline code can hold no backtick, and in a table no bar.
      let word = rest.prefix { $0 > UInt8(ascii: " ") && !$0.isOne(of: "`|") }
      if word.isEmpty {
        result += first <= UInt8(ascii: " ") ? [UInt8(ascii: " ")] : [UInt8(ascii: "\\"), first]
      } else {
        result += escaped(word: word, beginsLine: beginsLine && result.isEmpty)
      }
      rest = rest.dropFirst(max(word.count, 1))
    }
    return String(decoding: result, as: UTF8.self)
  }

  /// Inline code.
  package static func code(_ text: String) -> String {
    "`\(String(decoding: text.utf8.filter { !$0.isOne(of: "`\n\r") }, as: UTF8.self))`"
  }

  /// The lines of a code block, whose fence is longer than any run of backticks in the text.
  package static func block(_ text: String, language: String) -> [String] {
    let longest = text.utf8.split { $0 != UInt8(ascii: "`") }.map(\.count).max() ?? 0
    let fence = String(repeating: "`", count: max(longest + 1, 3))
    return [fence + language, text.hasSuffix("\n") ? String(text.dropLast()) : text, fence]
  }

  private static func escaped(word: ArraySlice<UInt8>, beginsLine: Bool) -> [UInt8] {
    guard isActive(ScannedText(Array(word))) || beginsLine && beginsBlock(word) else {
      return backslashed(ScannedText(Array(word)), beginsLine: beginsLine)
    }
    // The punctuation of the sentence stays outside the code.
    var core = word
    while let mark = openingMarks.first(where: { core.starts(with: $0) }) {
      core = core.dropFirst(mark.count)
    }
    while let mark = closingMarks.first(where: {
      core.count > $0.count && core.suffix($0.count).elementsEqual($0)
    }) {
      core = core.dropLast(mark.count)
    }
    let backtick = [UInt8(ascii: "`")]
    return Array([word[..<core.startIndex], core, word[core.endIndex...]].joined(separator: backtick))
  }

  private static let openingMarks = "(\"“".map { Array($0.utf8) }
  private static let closingMarks = ")\"”.,;:".map { Array($0.utf8) }

  /// Puts a backslash before each sign that could begin markup where it is.
  private static func backslashed(_ word: ScannedText, beginsLine: Bool) -> [UInt8] {
    word.bytes.indices.flatMap { i -> [UInt8] in
      let isMarkup =
        switch Unicode.Scalar(word[i]) {
        case "*", "[", "~": true
        case "\\": !word[i + 1].isAlphanumeric
        case "_": !word[i - 1].isAlphanumeric || !word[i + 1].isAlphanumeric
        case "<": i + 1 < word.count && !word.has("=", at: i + 1)
        case ">": beginsLine && i == 0
        case "&": word.bytes[i...].contains(UInt8(ascii: ";"))
        // These signs begin a heading, and also end one.
        case "#": i == 0 && word.bytes.allSatisfy { $0 == UInt8(ascii: "#") }
        default: false
        }
      return isMarkup ? [UInt8(ascii: "\\"), word[i]] : [word[i]]
    }
  }

  /// Whether a word holds a mention, an e-mail address, a URL, a reference such as `#12`, a formula or an emoji.
  private static func isActive(_ word: ScannedText) -> Bool {
    word.bytes.indices.contains { i in
      let beginsWord = !word[i - 1].isAlphanumeric
      switch Unicode.Scalar(word[i].lowercased) {
      case "@", "$": return true
      // GitLab also has `!12` for merge requests, `&12` for epics, `%12` for milestones and `~name` for labels.
      case "#", "!", "&": return word[i + 1].isDigit
      case "%", "~": return beginsWord && word[i + 1].isAlphanumeric
      case ":":
        let end = word.endOfWord(from: i + 1, with: "_+-")
        return word.has("//", at: i + 1) || beginsWord && end > i + 1 && word.has(oneOf: ":", at: end)
      case "w": return beginsWord && word.lowercased(i..<min(i + 4, word.count)) == "www."
      case "g":
        return beginsWord && word.has(oneOf: "Hh", at: i + 1) && word.has("-", at: i + 2)
          && word[i + 3].isDigit
      default: return false
      }
    }
  }

  /// Whether a line that begins with the word is a list item, a rule, an underline or one of GitLab's `/commands`.
  private static func beginsBlock(_ word: ArraySlice<UInt8>) -> Bool {
    let rest = word.drop(while: \.isDigit)
    guard rest.count == word.count else { return rest.count == 1 && rest.allSatisfy { $0.isOne(of: ".)") } }
    return word.allSatisfy { $0.isOne(of: "-+=") } || word.first == UInt8(ascii: "/")
  }
}
