/// Finds the password in a command of Redis, which is written as words, as a list, or in its protocol.
///
/// Logs use `auth` in sentences too, so the less a text looks like a command, the more its argument must look like a password.
struct RedisPassword {
  private struct Argument {
    let content: Range<Int>
    /// The offset after its closing quotation mark.
    let end: Int
  }

  let text: ScannedText

  private static let commandLabels: Set<String> = [
    "command", "cmd", "op", "operation", "payload", "args", "argv",
  ]
  private static let argumentLabels: [StaticString] = ["args", "argv", "arguments", "value"]
  /// The options of `HELLO` and `MIGRATE` that may follow the password.
  private static let options: [StaticString] = ["setname", "keys"]
  /// What follows `auth` in messages, and in the commands of other programs.
  private static let topics = ProseWords.words(
    """
    enable disable status command request response reply token method mode type info check config store module plugin \
    handler header login plain revision cache list help kv server service provider backend
    """)

  /// The password in the command that a word begins.
  @inline(__always)
  func password(after word: Range<Int>) -> Range<Int>? {
    text.has(oneOf: "aArRmMsS", at: word.lowerBound) ? search(after: word) : nil
  }

  private func search(after word: Range<Int>) -> Range<Int>? {
    if text.isWord("auth", word) || text.isWord("auth2", word) { return password(ofAuth: word) }
    if text.isWord("requirepass", word) || text.isWord("masterauth", word) { return setting(named: word) }
    guard text.isWord("setuser", word) else { return nil }
    // ACL SETUSER bob on >password
    let rule = arguments(after: word, count: 8).first { text.has(">", at: $0.content.lowerBound) }
    return rule?.content.dropFirst()
  }

  /// `CONFIG SET requirepass password`, or that line of a configuration file.
  private func setting(named word: Range<Int>) -> Range<Int>? {
    guard let value = arguments(after: word, count: 1).first?.content else { return nil }
    if text.isWord("set", previousWord(before: word.lowerBound)) { return value }
    return beginsLine(word) && !ProseWords.contains(value, of: text) ? value : nil
  }

  private func password(ofAuth word: Range<Int>) -> Range<Int>? {
    guard !text.has(oneOf: "/.", at: word.lowerBound - 1) else { return nil }
    if let password = passwordWithSigns(after: word) { return password }
    let all = arguments(after: word, count: 3)
    let credentials = all.map(\.content).prefix { item in !Self.options.contains { text.isWord($0, item) } }
    let isMasked = credentials.prefix(2).contains { text.has("[masked", at: $0.lowerBound) }
    guard let first = credentials.first, let last = credentials.last, !isMasked else { return nil }
    if followsHello(word) { return credentials.prefix(2).last }
    guard !Self.topics.contains(text.lowercased(first)) || looksLikePassword(last) && credentials.count == 2
    else { return nil }

    let isWhole = credentials.count <= 2
    if isWhole, isCommand(word), !isOutcome(first, among: credentials.count) { return last }
    let isCapitalized = text.has("AUTH", at: word.lowerBound)
    guard !isProse(first) || text.isWord("user", first) && credentials.count > 1 else { return nil }
    if isWhole, isCapitalized, !isProse(last) { return last }
    return credentials.prefix(2).last { looksLikePassword($0) && (isCapitalized || isMixed($0)) }
  }

  /// A password that looks like a field or an option, which only its place at the end of a command tells from one.
  private func passwordWithSigns(after word: Range<Int>) -> Range<Int>? {
    guard text.has(" ", at: word.upperBound), endOfArgumentLabel(at: word.upperBound) == nil else {
      return nil
    }
    let first = ProseWords.word(at: word.upperBound + 1, in: text)
    let isWholeText = beginsLine(word)
    let hasUser = isWholeText && !hasSigns(first) && text.has(" ", at: first.upperBound)
    let last = hasUser ? ProseWords.word(at: first.upperBound + 1, in: text) : first
    guard hasSigns(last) else { return nil }
    let isAtEnd = last.upperBound == text.count || text.has(oneOf: "\r\n\\\"'", at: last.upperBound)
    let endsCommand = isWholeText && isAtEnd || text.has(oneOf: ")]}", at: last.upperBound)
    let beginsCommand = isWholeText && text.has("AUTH", at: word.lowerBound) || isCommand(word)
    let names = [first, last].map { $0.lowerBound..<text.endOfWord(from: $0.lowerBound) }
    let isMessage = names.contains { isProse($0) && !$0.isEmpty || Self.topics.contains(text.lowercased($0)) }
    let isMasked = text.has("[masked", at: first.lowerBound)
    // The first of two words may also be a password that a field follows.
    return beginsCommand && endsCommand && !isMessage && !isMasked ? first.lowerBound..<last.upperBound : nil
  }

  private func hasSigns(_ word: Range<Int>) -> Bool {
    guard word.count > 1, !text.has(":", at: word.upperBound - 1), !text.has("--", at: word.lowerBound) else {
      return false
    }
    return text.has("-", at: word.lowerBound)
      || text.has(oneOf: ":=", at: text.endOfWord(from: word.lowerBound, with: "_-."))
  }

  private func isOutcome(_ first: Range<Int>, among count: Int) -> Bool {
    ProseWords.contains(first, of: text) && !(count == 2 && text.isWord("user", first))
  }

  private func isProse(_ word: Range<Int>) -> Bool {
    let end = word.upperBound
    let isVerb = text.has(letters: "ed", at: end - 2) || text.has(letters: "ing", at: end - 3)
    let isPlain = text.bytes[word].allSatisfy(\.isLetter)
    let isNumber = word.count < 4 && text.bytes[word].allSatisfy(\.isDigit)
    return isPlain && isVerb || isNumber || ProseWords.contains(word, of: text)
  }

  private func looksLikePassword(_ word: Range<Int>) -> Bool {
    let form = RandomText(text.bytes[word])
    return form.isPassword || form.isToken
  }

  /// Whether a word is unlike the name of a host, which may also have digits.
  private func isMixed(_ word: Range<Int>) -> Bool {
    text.bytes[word].contains { !$0.isSmallLetter && !$0.isDigit }
  }

  // MARK: The words before it

  /// Whether the word is the value of a field such as `cmd`, or begins an item of a list.
  private func isCommand(_ word: Range<Int>) -> Bool {
    let opening = startOfPunctuation(before: word.lowerBound)
    let punctuation = text.bytes[opening..<word.lowerBound]
    let previous = previousWord(before: word.lowerBound)
    // The protocol gives the length before each word.
    if text.has("$", at: previous.lowerBound - 1) { return true }
    let isLabelled = punctuation.contains { $0.isOne(of: ":=") }
    if isLabelled, Self.commandLabels.contains(text.lowercased(previous)) { return true }
    // Another field has a command only within a string.
    let isInString = punctuation.drop { !$0.isOne(of: ":=") }.dropFirst().first?.isOne(of: "\"\\") == true
    if isLabelled, !isInString { return false }
    let isQuoted = text.has(oneOf: "\"'", at: word.lowerBound - 1)
    let beginsList = punctuation.contains { $0.isOne(of: "[({") }
    if beginsList { return isQuoted || text.has(oneOf: " ,", at: word.upperBound) && isClosed(after: word) }
    // An entry has its term before its command, and MONITOR the address of the client.
    let followsNumber = !previous.isEmpty && text.bytes[previous].allSatisfy(\.isDigit)
    let followsTerm = followsNumber && text.has(oneOf: "[({", at: previous.lowerBound - 1)
    return followsTerm || followsNumber && isQuoted
  }

  private func isClosed(after word: Range<Int>) -> Bool {
    arguments(after: word, count: 2).last.map { text.has(oneOf: ")]}", at: $0.end) } ?? false
  }

  private func followsHello(_ word: Range<Int>) -> Bool {
    let version = previousWord(before: word.lowerBound)
    return version.count == 1 && text.isWord("hello", previousWord(before: version.lowerBound))
  }

  private func beginsLine(_ word: Range<Int>) -> Bool {
    word.lowerBound == 0 || text.has(oneOf: "\n\"'", at: word.lowerBound - 1)
  }

  private func previousWord(before offset: Int) -> Range<Int> {
    let end = startOfPunctuation(before: offset)
    var start = end
    while text[start - 1].isAlphanumeric { start -= 1 }
    return start..<end
  }

  private func startOfPunctuation(before offset: Int) -> Int {
    var start = offset
    while start > 0, offset - start < 16 {
      let isEscape = text.has("\\", at: start - 2) && text.has(oneOf: "rn", at: start - 1)
      guard isEscape || !text[start - 1].isAlphanumeric else { break }
      start -= 1
    }
    return start
  }

  // MARK: Its arguments

  /// The first arguments, up to the end of the command.
  private func arguments(after word: Range<Int>, count: Int) -> [Argument] {
    let isQuoted = text.has(oneOf: "\"'", at: word.lowerBound - 1)
    var end = (isQuoted ? text.quoteEnd(at: word.upperBound) : nil) ?? word.upperBound
    let isList = end > word.upperBound || text.has(oneOf: ",(", at: end)
    guard !text.has(oneOf: ":=[", at: end) else { return [] }
    end = endOfArgumentLabel(at: end) ?? end
    var arguments: [Argument] = []
    while arguments.count < count, let next = argument(after: end, isInList: isList) {
      arguments.append(next)
      end = next.end
    }
    return arguments
  }

  /// A record may have the arguments in a field of their own: `{"cmd": "AUTH", "args": ["password"]}`.
  private func endOfArgumentLabel(at offset: Int) -> Int? {
    let start = text.end(from: offset) { text.has(oneOf: "\\\"', ", at: $0) }
    let label = start..<text.endOfWord(from: start)
    guard Self.argumentLabels.contains(where: { text.isWord($0, label) }),
      let value = text.valueStart(ofName: label)?.offset
    else { return nil }
    return text.has(oneOf: "[(", at: value) ? value : value - 1
  }

  private func argument(after end: Int, isInList: Bool) -> Argument? {
    guard let start = startOfArgument(after: end, isInList: isInList) else { return nil }
    if text.has("[masked]", at: start) { return Argument(content: start..<start + 8, end: start + 8) }
    let quoted = text.quotedValue(at: text.has("b", at: start) ? start + 1 : start)
    let content = quoted ?? ProseWords.word(at: start, in: text)
    let end = quoted.flatMap { text.quoteEnd(at: $0.upperBound) } ?? content.upperBound
    let nameEnd = quoted == nil ? text.endOfWord(from: start, with: "_-.") : end
    let isPadding = text.has("=", at: nameEnd) && nameEnd >= content.upperBound - 2 && content.count >= 16
    let isLabel = text.has(oneOf: ":=", at: nameEnd) && !isPadding
    let beginsRecord = quoted == nil && text.has(oneOf: "{[(<-", at: start)
    return content.isEmpty || isLabel || beginsRecord ? nil : Argument(content: content, end: end)
  }

  private func startOfArgument(after end: Int, isInList: Bool) -> Int? {
    if let length = endOfLineBreak(at: end), text.has("$", at: length) {
      return endOfLineBreak(at: text.endOfWord(from: length + 1))
    }
    let opensArguments = text.has(oneOf: "[(=:", at: end)
    let hasSeparator = opensArguments || text.has(" ", at: end) || isInList && text.has(",", at: end)
    return hasSeparator ? text.endOfSpaces(from: end + 1) : nil
  }

  private func endOfLineBreak(at offset: Int) -> Int? {
    if text.has("\r\n", at: offset) { return offset + 2 }
    let first = text.end(from: offset) { text.has("\\", at: $0) }
    let second = text.end(from: first + 1) { text.has("\\", at: $0) }
    return first > offset && text.has("r", at: first) && text.has("n", at: second) ? second + 1 : nil
  }
}
