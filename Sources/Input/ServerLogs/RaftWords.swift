import TraceEvents
package import TraceIO

/// Quick tests for the words that logs of Raft have in common.
package enum RaftWords {
  /// Words in small letters, with a table that rules out most places of a text by two letters.
  private struct WordList {
    let all: [[UInt8]]
    /// For each first letter, a bit for each letter that may follow.
    private var pairs = [UInt32](repeating: 0, count: 32)

    init(_ words: [String]) {
      all = words.map { Array($0.utf8) }
      for word in all { pairs[Int(word[0] & 31)] |= 1 << (word[1] & 31) }
    }

    func mayBegin(with first: UInt8, _ second: UInt8) -> Bool {
      pairs[Int(first & 31)] &>> UInt32(second & 31) & 1 == 1 && first.isLetter
    }
  }

  private static let words = WordList(["raft", "leader", "election", "candidate", "vote"])
  private static let stateWords = WordList([
    "term", "epoch", "lead", "candidate", "follower", "vot", "elect", "campaign", "commit", "appl", "start",
    "boot", "recover", "restor", "init", "launch", "listen", "step",
  ])
  private static let messageWords = WordList([
    "appen", "heart", "send", "sent", "rece", "recv", "crash", "timeout", "down", "dead", "kill", "stop",
    "offline",
  ])
  private static let leaderWords = WordList(["lead", "elect", "majority"])
  private static let progressWords = WordList(["apply", "applie", "commit"])
  private static let voteWords = WordList(["vote", "voting"])

  /// The first lines of a log that contain a Raft word, up to about `lengthMaximum` bytes or the first read error.
  package static func lines(of log: LineReader, lengthMaximum: Int) -> [UInt8] {
    var found: [UInt8] = []
    var search = FormatSearch()
    log.forEachLine { bytes, _ in
      if occur(in: bytes) { found += bytes.copied + [UInt8(ascii: "\n")] }
      return found.count < lengthMaximum && search.goesOn(after: bytes)
    }
    return found
  }

  /// Whether one of the words is in the text, in any case.
  package static func occur(in text: Span<UInt8>) -> Bool { contains(words, text, isWordStart: false) }

  /// Whether a message may show a server's term, role, vote or progress, or its start.
  package static func mayShowState(_ text: Span<UInt8>) -> Bool {
    contains(stateWords, text, isWordStart: false) || hasShorthand(text)
  }

  package static func mayShowLeader(_ text: Span<UInt8>) -> Bool {
    contains(leaderWords, text, isWordStart: false)
  }

  /// Whether a guess may find anything in a line: a state, a message or a crash.
  static func mayShowStep(_ text: Span<UInt8>) -> Bool {
    mayShowState(text) || contains(messageWords, text, isWordStart: false)
      || Platform.firstOffset(of: "->", in: text) != nil || Platform.firstOffset(of: "<-", in: text) != nil
  }

  /// Whether a message is about applying, committing or voting.
  ///
  /// A field of a message, such as `LeaderCommit`, does not count, and neither do `application` and `voters`.
  package static func mentionsCheckedStep(_ text: Span<UInt8>) -> Bool {
    mentionsApplyOrCommit(text) || contains(voteWords, text, isWordStart: true, unlessBefore: "r")
  }

  static func mentionsApplyOrCommit(_ text: Span<UInt8>) -> Bool {
    contains(progressWords, text, isWordStart: true)
  }

  private static func contains(
    _ words: WordList, _ text: Span<UInt8>, isWordStart: Bool, unlessBefore next: Unicode.Scalar? = nil
  ) -> Bool {
    for i in text.indices.dropLast() where words.mayBegin(with: text[i], text[i + 1]) {
      if isWordStart, i > 0, text[i - 1].isWordByte { continue }
      let letter = text[i] | 0x20
      for word in words.all where letter == word[0] && has(word, text, at: i) {
        let end = i + word.count
        if end == text.count || Unicode.Scalar(text[end]) != next { return true }
      }
    }
    return false
  }

  /// Whether the text abbreviates a term or a role, as in `T3`, `t=3` and `(L,4)`, or may be Chinese.
  private static func hasShorthand(_ text: Span<UInt8>) -> Bool {
    for i in text.indices.dropLast() {
      // In UTF-8, the common Chinese characters begin with a byte of 0xe4 or above.
      if text[i] >= 0xe4 { return true }
      guard text[i].isLetter, i == 0 || !text[i - 1].isLetter, !text[i + 1].isLetter else { continue }
      let hasNumber = text[i + 1].isDigit || i + 2 < text.count && text[i + 2].isDigit
      if text[i] | 0x20 == UInt8(ascii: "t"), hasNumber { return true }
      if "LFC".utf8.contains(text[i]), ",)]".utf8.contains(text[i + 1]) { return true }
    }
    return false
  }

  private static func has(_ word: [UInt8], _ text: Span<UInt8>, at start: Int) -> Bool {
    guard start + word.count <= text.count else { return false }
    for i in 1..<word.count where text[start + i] | 0x20 != word[i] { return false }
    return true
  }
}
