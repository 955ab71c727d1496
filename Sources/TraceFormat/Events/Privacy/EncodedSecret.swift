/// Recognizes the secrets that are written in Base64: HTTP's credentials, PEM's private keys, and bare keys.
///
/// Each method takes a word from `SecretSearch`, and returns the range of the secret. Tested by `SecretShapeTests`.
struct EncodedSecret {
  private let text: ScannedText
  private lazy var mentionsKeys = text.mentions(["key", "unseal", "encrypt", "secret", "token"])

  /// A key of 128 bits has this many digits in Base64.
  private static var lengthMinimum: Int { 22 }

  init(text: ScannedText) { self.text = text }

  /// The credentials in `sent Basic dXNlcjpwdw== twice`, but not the second word of `basic authentication failed`.
  func credentials(afterScheme word: Range<Int>) -> Range<Int>? {
    guard text.has(oneOf: "Bb", at: word.lowerBound) else { return nil }
    let rest = word.lowerBound + 1
    let isScheme = text.has("earer ", at: rest) || text.has("asic ", at: rest)
    guard isScheme else { return nil }

    let start = word.upperBound + 1
    let value = start..<text.endOfWord(from: start, with: "._~+/-")
    let end = text.end(from: value.upperBound) { text.has("=", at: $0) }
    let isNameOfField = end > value.upperBound && text[end].isAlphanumeric
    guard value.count >= 8, !isNameOfField else { return nil }
    let isPlainWord = !text.bytes[value].dropFirst().contains { $0.isDigit || $0.isCapital }
    return isPlainWord ? nil : start..<end
  }

  /// What follows `-----BEGIN … PRIVATE KEY-----`, up to the end mark.
  func privateKey(after word: Range<Int>) -> Range<Int>? {
    let markLength = "-----BEGIN".utf8.count
    guard word.count >= markLength, text.has("-----BEGIN ", at: word.upperBound - markLength) else {
      return nil
    }
    let labelEnd = text.end(from: word.upperBound) { text[$0].isCapital || text.has(" ", at: $0) }
    guard text.has("-----", at: labelEnd),
      text.lowercased(word.upperBound..<labelEnd).contains("private key")
    else { return nil }
    let start = labelEnd + "-----".utf8.count
    return start..<text.end(from: start) { !text.has("-----END", at: $0) && text.quoteEnd(at: $0) == nil }
  }

  /// The Base64 that begins at a word, if it is a key or encodes a secret.
  mutating func base64(at word: Range<Int>) -> Range<Int>? {
    guard let run = run(at: word) else { return nil }
    let encoded = EncodedText(text.bytes[run])
    if encoded.isPrivateKey { return run }
    if isKeyLine(run) { return run }
    // Kubernetes encodes a whole file as its `.dockerconfigjson`, and Incus a record as its token.
    let encodesSecret = !SecretMask.recognizedRanges(in: encoded.leadingText).isEmpty
    if encodesSecret { return run }
    guard encoded.mayBeKey, mentionsKeys else { return nil }
    return run
  }

  /// The digits of Base64 with their padding, if they are enough for a key; `+` and `/` divide them into several words.
  private func run(at word: Range<Int>) -> Range<Int>? {
    var start = word.lowerBound
    while text.has(oneOf: "+/", at: start - 1) { start -= 1 }
    let isLong = word.upperBound - start >= Self.lengthMinimum
    guard isLong || text.has(oneOf: "+/", at: word.upperBound) else { return nil }
    // The rest of a run has been examined with its start.
    let continuesRun = start < word.lowerBound && text[start - 1].isAlphanumeric
    guard !continuesRun else { return nil }
    let digitsEnd = text.endOfWord(from: start, with: "+/")
    guard digitsEnd - start >= Self.lengthMinimum else { return nil }
    return start..<text.end(from: digitsEnd) { text.has("=", at: $0) }
  }

  /// Whether Base64 is a full line of a key in PEM or OpenSSH form, whose first line may be elsewhere.
  private func isKeyLine(_ line: Range<Int>) -> Bool {
    // PEM wraps its Base64 at 64 characters, and OpenSSH at 70.
    let isFull = line.count == 64 || line.count == 70
    let beginsLine = line.lowerBound == 0 || text.has(oneOf: " \t\"", at: line.lowerBound - 1)
    let endsLine = line.upperBound == text.count || text.has("\\n", at: line.upperBound)
    guard isFull, beginsLine, endsLine else { return false }
    // A hexadecimal digest may be as long, but has letters of only one case.
    let bytes = text.bytes[line]
    return bytes.count(where: \.isCapital) >= 10 && bytes.count(where: \.isSmallLetter) >= 5
  }
}
