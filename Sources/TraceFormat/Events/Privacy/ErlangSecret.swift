/// Finds the passwords that RabbitMQ's crash reports print as Erlang terms without a name.
///
/// Erlang wraps long terms, and the logger may repeat its prefix on each line.
struct ErlangSecret {
  let text: ScannedText

  /// The password in the term that begins at a word; it has one range for each of its lines.
  @inline(__always)
  func password(at word: Range<Int>) -> [Range<Int>]? {
    if text.has("amqp_params_", at: word.lowerBound) { return password(ofRecord: word) }
    guard text[word.lowerBound].isDigit, text.has("<<", at: word.lowerBound - 2) else { return nil }
    return password(ofBinaryAt: word)
  }

  /// The password in a binary of numbers, or in `<<0,"user",0,"password">>`.
  private func password(ofBinaryAt word: Range<Int>) -> [Range<Int>] {
    if text.has("0,", at: word.lowerBound), let user = text.quotedValue(at: word.upperBound + 1),
      let end = text.quoteEnd(at: user.upperBound), text.has(",0,", at: end)
    {
      return text.quotedValue(at: end + 3).map { [$0] } ?? []
    }
    let numbers = numbers(at: word.lowerBound)
    let bytes = numbers.map { text.bytes[$0].reduce(UInt8(0)) { $0 &* 10 &+ $1 &- UInt8(ascii: "0") } }
    return Self.startOfPassword(inResponse: ScannedText(bytes)).map { joined(numbers[$0...]) } ?? []
  }

  /// The second field of `{amqp_params_network,User,Password,…}` or `amqp_params_direct`.
  private func password(ofRecord name: Range<Int>) -> [Range<Int>] {
    guard let user = element(after: name.upperBound), var start = element(after: string(at: user).end) else {
      return []
    }
    // Newer versions write `{plaintext,…}` or `{encrypted,…}`.
    if text.has("{", at: start) { start = element(after: text.endOfWord(from: start + 1)) ?? start }
    return string(at: start).content
  }

  /// A string or a binary; an atom has no content.
  private func string(at start: Int) -> (content: [Range<Int>], end: Int) {
    if let quoted = text.quotedValue(at: start) {
      return ([quoted], text.endOfWord(from: text.quoteEnd(at: quoted.upperBound) ?? text.count, with: "/.>"))
    }
    let numbers = text.has("<<", at: start) ? numbers(at: start + 2) : []
    return (joined(numbers[...]), text.endOfWord(from: numbers.last?.upperBound ?? start, with: "_<>"))
  }

  /// Where the password begins in a response of PLAIN (RFC 4616) or AMQPLAIN, alone or in a frame of AMQP.
  private static func startOfPassword(inResponse bytes: ScannedText) -> Int? {
    // Four bytes of length follow the name of the field or the mechanism.
    if let field = bytes.bytes.indices.first(where: { bytes.has("PASSWORDS\0", at: $0) }) {
      return min(field + 13, bytes.count)
    }
    let start = bytes.bytes.indices.first { bytes.has("PLAIN\0", at: $0) }.map { $0 + 9 } ?? 0
    func endOfText(_ start: Int) -> Int { bytes.end(from: start) { bytes[$0] >= UInt8(ascii: " ") } }
    let first = endOfText(start)
    let second = endOfText(first + 1)
    guard bytes[first] == 0, bytes[second] == 0, second > first + 1, second < bytes.count,
      start > 0 || endOfText(second + 1) == bytes.count
    else { return nil }
    return second + 1
  }

  private func numbers(at start: Int) -> [Range<Int>] {
    var numbers: [Range<Int>] = []
    var next: Int? = start
    while let start = next, text[start].isDigit {
      let end = text.end(from: start) { text[$0].isDigit }
      numbers.append(start..<end)
      next = element(after: end)
    }
    return numbers
  }

  /// Joins the numbers of each line.
  private func joined(_ numbers: ArraySlice<Range<Int>>) -> [Range<Int>] {
    numbers.reduce(into: []) { runs, number in
      guard let last = runs.last, text.endOfSpaces(from: last.upperBound + 1) == number.lowerBound else {
        return runs.append(number)
      }
      runs[runs.count - 1] = last.lowerBound..<number.upperBound
    }
  }

  /// The start of the element after a comma; nil if there is no comma at the offset.
  private func element(after comma: Int) -> Int? {
    guard text.has(",", at: comma) else { return nil }
    let start = text.end(from: comma + 1) { text.has(oneOf: " \r", at: $0) }
    let mark = text.end(from: start) { text.has("\\", at: $0) }
    guard text.has(mark > start ? "n" : "\n", at: mark) else { return start }
    // The indentation follows any prefix, and is wider than the padding of a date.
    let indent = text.end(from: mark + 1) { !text.has("   ", at: $0) && !text.has(oneOf: ",\n", at: $0) }
    return text.endOfSpaces(from: text.has(" ", at: indent) ? indent : mark + 1)
  }
}
