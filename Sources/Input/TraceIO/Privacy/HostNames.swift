import TraceEvents

/// Recognizes a host or a user in a quotation by the form of a word and by the text around it.
///
/// A name that it misses stays in a redacted output. A word that it mistakes for a name is replaced in every later quotation.
struct HostNames {
  let text: ScannedText
  /// For each byte, whether it is part of a word.
  let isInWord: [Bool]

  /// The pseudonym prefix if a word looks like a host or a user.
  func prefix(of word: DottedWord) -> PseudonymPrefix? {
    if isUser(word) { return .user }
    return isHost(word) && !isPublic(word) ? .host : nil
  }

  /// Matches the name in `name@example.com`.
  private func isUser(_ word: DottedWord) -> Bool {
    let end = word.range.upperBound
    guard text.has(oneOf: "@", at: end), text[end + 1].isAlphanumeric else { return false }
    return isDomainName(DottedWord(at: end + 1, in: text))
  }

  private func isHost(_ word: DottedWord) -> Bool {
    isDomainName(word)
      || isDottedWithPort(word)
      || isHostOfErlangNode(at: word.range.lowerBound)
      || isSyslogHost(word.range)
      || isHostOfURL(word.range)
      || isDialed(at: word.range.lowerBound)
      || isNamedAfterAddress(at: word.range.lowerBound)
  }

  private func isPublic(_ word: DottedWord) -> Bool {
    word.isDotted && CommonWords.publicDomains.contains(text.lowercased(word.domain))
  }

  private func isDomainName(_ word: DottedWord) -> Bool {
    let last = word.last
    let initial = text[last.lowerBound]
    guard word.isDotted, initial.isLetter else { return false }
    // Code has `server.Run`, `server.run(` and `server.id=`.
    let isCapitalized = !initial.isSmallLetter && text.bytes[last].contains(where: \.isSmallLetter)
    guard !isCapitalized, !text.has(oneOf: "(=", at: last.upperBound) else { return false }
    guard CommonWords.topLevelDomains.contains(text.lowercased(last)) else { return false }
    // Java's packages are domain names in reverse.
    return !["org", "com", "io", "java"].contains(text.lowercased(word.first))
  }

  private func hasPort(at colon: Int) -> Bool {
    text.has(oneOf: ":", at: colon) && text[colon + 1].isDigit && text[colon + 2].isDigit
  }

  /// Matches `etcd-0.etcd:2380`, but not `raft.go:120`.
  private func isDottedWithPort(_ word: DottedWord) -> Bool {
    guard hasPort(at: word.range.upperBound), word.isDotted else { return false }
    guard text[word.last.lowerBound].isSmallLetter else { return false }
    return !CommonWords.fileEndings.contains(text.lowercased(word.last))
  }

  /// An Erlang node is `name@host`, but a Go module is `name@v1.2.3`.
  private func isHostOfErlangNode(at start: Int) -> Bool {
    guard text.has(oneOf: "@", at: start - 1), start >= 2, isInWord[start - 2] else { return false }
    return !text[start].isDigit && !text[start + 1].isDigit
  }

  /// Whether a word appears between a time and `program[pid]:`.
  private func isSyslogHost(_ word: Range<Int>) -> Bool {
    let before = word.lowerBound - 1
    guard text.has(oneOf: " ", at: before), text.has(oneOf: " ", at: word.upperBound) else { return false }
    let followsTime = text[before - 1].isDigit || text.has(oneOf: "Z", at: before - 1)
    guard followsTime, word.contains(where: { text[$0].isSmallLetter }) else { return false }
    let programEnd = text.endOfWord(from: word.upperBound + 1, with: "._-/")
    guard text.has(oneOf: "[", at: programEnd) else { return false }
    return text.has("]:", at: text.end(from: programEnd + 1) { text[$0].isDigit })
  }

  /// Matches `http://host`, but not the user in `http://user@host` or `http://user:password@host`.
  private func isHostOfURL(_ word: Range<Int>) -> Bool {
    let end = word.upperBound
    guard text.has("://", at: word.lowerBound - 3), !text.has(oneOf: "@", at: end) else { return false }
    return hasPort(at: end) || !text.has(oneOf: ":", at: end)
  }

  /// Whether a word is the host in one of Go's network errors.
  private func isDialed(at start: Int) -> Bool {
    text.has("dial tcp ", at: start - 9) || text.has(": lookup ", at: start - 9)
  }

  /// Matches a name such as `ip-10-0-0-1`.
  private func isNamedAfterAddress(at start: Int) -> Bool {
    text.has("ip-", at: start) && text[start + 3].isDigit
  }
}
