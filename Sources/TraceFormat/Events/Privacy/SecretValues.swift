/// Finds how much of the text after a secret's name is the secret.
///
/// It takes the start of a value and the kind of its field from `SecretSearch`, and returns ranges of the text.
/// Tested by `SecretMaskTests` and `SecretShapeTests`.
struct SecretValues {
  let text: ScannedText
  /// The end of the latest block such as `tokens { … }`, whose fields are examined one by one.
  let blockEnd: Int

  private static let schemes: Set<String> = ["bearer", "basic", "token", "negotiate", "apikey", "splunk"]
  private static let placeholders: Set<String> = [
    "true", "false", "null", "nil", "none", "undefined", "hidden", "redacted", "masked", "simple", "enabled",
    "disabled", "omitted", "unset",
  ]

  /// The secrets in the value of a field.
  func secrets(at start: Int, of field: SecretField, _ separator: ScannedText.Separator) -> [Range<Int>] {
    let isList = text.has("[", at: start) && !text.has("[masked", at: start)
    if isList { return list(at: start + 1, of: field) }
    // The fields of an object are examined one by one.
    if beginsObject(at: start) { return [] }
    let quoted = text.quotedValue(at: endOfWrapper(at: start))
    if quoted == nil, beginsHarmlessly(at: start, field) { return [] }

    var value = quoted ?? text.bareValue(at: start)
    var headerEnd: Int { quoted?.upperBound ?? endOfHeader(from: start) }
    switch field {
    case .authorization:
      let scheme = value.lowerBound..<text.endOfWord(from: value.lowerBound)
      if quoted == nil, beginsDigestFields(scheme) { return [] }
      // Authorization: Bearer example
      if Self.schemes.contains(text.lowercased(scheme)), text.has(" ", at: scheme.upperBound) {
        return [text.bareValue(at: scheme.upperBound + 1).clamped(to: scheme.upperBound..<headerEnd)]
      }
    case .cookie:
      // Cookie: a=b; c=d
      if text.bytes[value].contains(UInt8(ascii: "=")) { value = value.lowerBound..<headerEnd }
    case .password, .pin, .token, .key, .random, .uuid, .login: break
    }
    let mayBeProse = quoted == nil && separator == .colon
    guard let secret = field.secret(in: value, of: text, mayBeProse: mayBeProse) else { return [] }
    return [secret]
  }

  /// A secret with its further words, if it begins a value without quotation marks.
  func phrase(beginningWith secret: Range<Int>, at valueStart: Int) -> Range<Int> {
    guard secret.lowerBound == valueStart, !secret.isEmpty, !isPlaceholder(secret) else { return secret }
    return valueStart..<ProseWords.endOfPhrase(beginningWith: secret, in: text)
  }

  /// The secret in "using token …", "the password is …" or a table; only its form distinguishes it from a word.
  func inSentence(after name: Range<Int>) -> Range<Int>? {
    guard text.has(oneOf: " \t", at: name.upperBound) else { return nil }
    var start = text.endOfSpaces(from: name.upperBound)
    let hasVerb = text.has("is ", at: start) || text.has("is: ", at: start)
    if hasVerb { start = text.endOfSpaces(from: start + 3) }
    if text.has(oneOf: "(<`", at: start) { start += 1 }
    // A word without digits or capitals is by far the most frequent case.
    let lettersEnd = text.end(from: start) { text[$0].isSmallLetter }
    let isPlainWord = text[lettersEnd] <= UInt8(ascii: " ")
    guard !isPlainWord, let field = SecretField(ending: name, in: text) else { return nil }

    var value = text.quotedValue(at: start) ?? text.bareValue(at: start)
    while !value.isEmpty, text.has(oneOf: ".:>`", at: value.upperBound - 1) { value = value.dropLast() }
    return Self.looksSecret(RandomText(text.bytes[value]), as: field) ? value : nil
  }

  /// Whether a program has already hidden the value, or the value says that there is none.
  func isPlaceholder(_ range: Range<Int>) -> Bool {
    if text.has("[masked", at: range.lowerBound) { return true }
    if text.has("${", at: range.lowerBound) { return true }
    guard range.count <= 16 else { return false }
    let word = text.lowercased(range).filter { !"<>[]()*".contains($0) }
    return Self.placeholders.contains(word) || word.allSatisfy { $0 == "x" }
  }

  private static func looksSecret(_ form: RandomText, as field: SecretField) -> Bool {
    switch field {
    case .password: form.isToken || form.isPassword
    case .token, .key, .random, .cookie: form.isToken
    case .uuid, .pin, .authorization, .login: false
    }
  }

  /// Go prints a map as `tokens:map[agent:…]`.
  private func beginsObject(at start: Int) -> Bool {
    if text.has("{", at: start) { return true }
    return start < blockEnd && text.has("map[", at: start)
  }

  /// Skips what wraps a string, as in Rust's `Some("…")` and `b"…"`.
  private func endOfWrapper(at start: Int) -> Int {
    let wordEnd = text.endOfWord(from: start)
    if text.has("(", at: wordEnd) { return wordEnd + 1 }
    return text.has("b", at: start) ? start + 1 : start
  }

  /// Examines only the start of a bare value, so that `user=user=user=…` takes linear time.
  private func beginsHarmlessly(at start: Int, _ field: SecretField) -> Bool {
    guard field.isUsuallyHarmless else { return false }
    let beginning = text.bareValue(at: start, lengthMaximum: 128)
    return field.secret(in: beginning, of: text, mayBeProse: false) == nil
  }

  /// Whether a scheme begins `Digest username="bob", realm="r"`, whose fields are examined one by one.
  private func beginsDigestFields(_ scheme: Range<Int>) -> Bool {
    text.isWord("digest", scheme) && text.has("=", at: text.endOfWord(from: scheme.upperBound + 1))
  }

  /// The items of `["a", "b"]`, or the content of Go's `[a b]`.
  private func list(at start: Int, of field: SecretField) -> [Range<Int>] {
    var items: [Range<Int>] = []
    var offset = start
    while let item = text.quotedValue(at: text.end(from: offset) { text.has(oneOf: ", ", at: $0) }) {
      items.append(item)
      offset = text.quoteEnd(at: item.upperBound) ?? text.count
    }
    let isBareList = items.isEmpty && !text.has(oneOf: "{[", at: start)
    if isBareList, !field.isUsuallyHarmless {
      items = [start..<text.end(from: start) { !text.has(oneOf: "]\"\\", at: $0) }]
    }
    return items.compactMap { field.secret(in: $0, of: text, mayBeProse: false) }
  }

  private func endOfHeader(from start: Int) -> Int {
    text.end(from: start) { !text.has(oneOf: "\"\\\n", at: $0) }
  }
}
