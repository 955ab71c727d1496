/// Finds tokens, passwords and keys in a piece of input, and replaces them with `[masked]`.
///
/// A secret is recognized by its name, its form or its position, or is one of the `KnownSecrets`.
/// Only text that is shown is masked. Readers match and digest the original, so no verdict depends on this type.
/// Documentation/Privacy.md lists the kinds of secrets, and what is not caught.
package struct SecretMask {
  package static let mark = Array("[masked]".utf8)

  private let text: ScannedText
  /// The end of the latest block such as `tokens { … }`.
  private var blockEnd = 0
  /// The end of the latest `jetstream { … }` of NATS, in which `key` is a password.
  private var jetStreamEnd = 0
  private var positions: SecretPosition
  /// The arguments that are secret after the latest program that the text names.
  private var arguments: [SecretArgument] = []
  /// Whether the text has named a login module of JAAS, whose options `user_NAME` hold passwords.
  private var hasLoginModule = false
  /// The secrets that do not directly follow their names, in no order.
  private var paired: [Range<Int>] = []
  private lazy var mentionsKeys = text.mentions(["key", "unseal", "encrypt", "secret", "token"])
  private lazy var hasHTTPDigest = text.mentions(["nonce=", "realm=", "digest username="])

  private init(_ bytes: [UInt8]) {
    text = ScannedText(bytes)
    positions = SecretPosition(text: text)
  }

  /// The text without its secrets; nil if it has none.
  ///
  /// Masking a masked text changes nothing.
  package static func masking(_ bytes: [UInt8]) -> [UInt8]? { masking(ranges(in: bytes), of: bytes) }

  /// A command or a client's value without its secrets, which may have lost their names and quotation marks.
  package static func masking(command bytes: [UInt8]) -> [UInt8]? {
    let known = KnownSecrets.ranges(in: ScannedText(bytes), isCommand: true)
    return masking(joined(recognizedRanges(in: bytes), known), of: bytes)
  }

  /// A name without the secrets that it shows by itself; analyses compare names, so other input must not change one.
  static func masking(name bytes: [UInt8]) -> [UInt8]? { masking(recognizedRanges(in: bytes), of: bytes) }

  /// Masks a text in which nothing is recognized, without searching it for that again.
  package static func maskedByValue(_ bytes: [UInt8]) -> [UInt8] {
    masking(joined([], KnownSecrets.ranges(in: ScannedText(bytes), isCommand: false)), of: bytes) ?? bytes
  }

  private static func masking(_ ranges: [Range<Int>], of bytes: [UInt8]) -> [UInt8]? {
    ranges.isEmpty ? nil : ScannedText(bytes).applying(ranges.map { ($0, mark) })
  }

  package static func masked(_ bytes: [UInt8]) -> [UInt8] { masking(bytes) ?? bytes }

  package static func masked(_ text: String) -> String {
    masking(Array(text.utf8)).map { String(decoding: $0, as: UTF8.self) } ?? text
  }

  /// The secrets of a text, in order.
  package static func ranges(in bytes: [UInt8]) -> [Range<Int>] {
    joined(recognizedRanges(in: bytes), KnownSecrets.ranges(in: ScannedText(bytes), isCommand: false))
  }

  /// The secrets that the text shows by itself, in order.
  package static func recognizedRanges(in bytes: [UInt8]) -> [Range<Int>] {
    recognizedRanges(in: bytes, levels: 3)
  }

  /// - Parameter levels: how often the text may have been quoted, as a cell of CSV in another is twice.
  private static func recognizedRanges(in bytes: [UInt8], levels: Int) -> [Range<Int>] {
    let ranges = ranges(inSpelling: bytes)
    guard levels > 0, let plain = PlainSpelling(unquoting: ScannedText(bytes)) else { return ranges }
    return joined(ranges, recognizedRanges(in: plain.bytes, levels: levels - 1).map(plain.original))
  }

  /// Adds ranges to those that are in order, and unites the ones that overlap.
  private static func joined(_ ordered: [Range<Int>], _ others: [Range<Int>]) -> [Range<Int>] {
    guard !others.isEmpty else { return ordered }
    var ranges: [Range<Int>] = []
    for range in (ordered + others).sorted(by: { $0.lowerBound < $1.lowerBound }) where !range.isEmpty {
      if let last = ranges.last, range.lowerBound < last.upperBound {
        ranges[ranges.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
      } else {
        ranges.append(range)
      }
    }
    return ranges
  }

  private static func ranges(inSpelling bytes: [UInt8]) -> [Range<Int>] {
    var mask = SecretMask(bytes)
    var ranges: [Range<Int>] = []
    var offset = 0
    while offset < bytes.count {
      guard bytes[offset].isAlphanumeric || bytes[offset] == UInt8(ascii: "-") else {
        offset += max(mask.text.escapeLength(at: offset), 1)
        continue
      }
      let word = offset..<mask.text.endOfWord(from: offset, with: "_-.")
      offset = word.upperBound
      if let (starts, field) = SecretPair(text: mask.text).values(ofKeyLabelled: word) {
        mask.addPaired(at: starts, of: field)
      }
      guard let secrets = mask.secrets(at: word) else { continue }
      // A key may begin before its first word, but not inside the previous secret.
      let found = secrets.map { $0.clamped(to: (ranges.last?.upperBound ?? 0)..<bytes.count) }
      ranges += found.filter { !$0.isEmpty && !mask.isPlaceholder($0) }
      offset = max(offset, found.last?.upperBound ?? 0)
    }
    return joined(ranges, mask.paired)
  }

  /// The ranges of the secrets that begin in a word, or that follow it as its value.
  ///
  /// Most words get nil, for which nothing is allocated or released.
  private mutating func secrets(at word: Range<Int>) -> [Range<Int>]? {
    noteContext(word)
    if let secret = positions.secret(at: word) { return [secret] }
    if let parts = ErlangSecret(text: text).password(at: word), !parts.isEmpty { return parts }
    if let secret = TokenShape.token(in: word, of: text) ?? TokenShape.passwordHash(
      afterScheme: word, of: text)
      ?? privateKey(after: word) ?? URLPassword(text: text).password(after: word)
      ?? credentials(afterScheme: word)
    {
      return [secret]
    }
    for i in arguments.indices {
      if let secret = arguments[i].secret(after: word, in: text) { return [secret] }
    }
    if let secret = encodedSecret(at: word) { return [secret] }
    guard let (start, separator) = text.valueStart(ofName: word) ?? valueOfPair(named: word) else {
      return (valueInSentence(after: word) ?? SecretPair(text: text).item(after: word)).map { [$0] }
    }
    let isQuoted = text.quoteEnd(at: start) != nil
    // Kubernetes quotes the name of a missing object.
    if text.has("secret ", at: word.lowerBound), let name = text.quotedValue(at: start),
      let end = text.quoteEnd(at: name.upperBound), text.has(" not found", at: end)
    {
      return nil
    }
    let named = SecretField(name: word, in: text, mayBeProse: !isQuoted && separator == .colon)
    let needsContext = named == nil || named == .random || named == .uuid
    guard let field = needsContext ? fieldInContext(word, isQuoted: isQuoted) ?? named : named else {
      return nil
    }
    if text.has("{", at: start), field == .password || field == .token {
      addPaired(at: SecretPair(text: text).values(ofObjectAt: start), of: field)
    }
    return values(at: start, of: field, separator)
  }

  private mutating func addPaired(at starts: [Int], of field: SecretField) {
    let secrets = starts.flatMap { values(at: $0, of: field, .explicit) }.filter { !isPlaceholder($0) }
    paired += secrets
  }

  /// Records a word that makes later values secret.
  private mutating func noteContext(_ word: Range<Int>) {
    if let known = SecretArgument.all(ofProgram: word, in: text) { arguments = known }
    if text.has("LoginModule", at: word.upperBound - 11) { hasLoginModule = true }
    if word.lowerBound >= jetStreamEnd, text.isWord("jetstream", word) {
      jetStreamEnd = endOfBlock(named: word)
    }
    guard word.lowerBound >= blockEnd, text[word.upperBound - 1].lowercased == UInt8(ascii: "s"),
      SecretField.isBlock(word, in: text)
    else { return }
    blockEnd = endOfBlock(named: word)
  }

  /// Returns 0 if no block follows the word.
  private func endOfBlock(named word: Range<Int>) -> Int {
    let start = text.end(from: word.upperBound) { text.has(oneOf: "\\\"' :=>[", at: $0) }
    guard text.has("{", at: start) || text.has("map[", at: start) else { return 0 }
    var depth = 0
    return text.end(from: start) {
      if text.has(oneOf: "{[", at: $0) { depth += 1 }
      guard text.has(oneOf: "}]", at: $0) else { return true }
      depth -= 1
      return depth > 0
    }
  }

  /// Whether a program has already hidden the value, or the value says that there is none.
  private func isPlaceholder(_ range: Range<Int>) -> Bool {
    if text.has("[masked", at: range.lowerBound) || text.has("${", at: range.lowerBound) { return true }
    guard range.count <= 16 else { return false }
    let word = text.lowercased(range).filter { !"<>[]()*".contains($0) }
    return Self.placeholders.contains(word) || word.allSatisfy { $0 == "x" }
  }

  private static let placeholders: Set<String> = [
    "true", "false", "null", "nil", "none", "undefined", "hidden", "redacted", "masked", "simple", "enabled",
    "disabled", "omitted", "unset",
  ]

  // MARK: Fields

  /// Classifies a name that is secret only because of the text before it.
  private mutating func fieldInContext(_ name: Range<Int>, isQuoted: Bool) -> SecretField? {
    if name.lowerBound < jetStreamEnd, ["key", "ek", "prev_key", "prev_ek"].contains(text.lowercased(name)) {
      return .password
    }
    if text.isWord("response", name) || text.isWord("rspauth", name), hasHTTPDigest { return .token }
    // In a file of JAAS, each option has a line of its own.
    let isUser =
      text.has("user_", at: name.lowerBound)
      && (hasLoginModule || isQuoted && text.endOfSpaces(from: 0) == name.lowerBound)
    guard isUser || name.lowerBound < blockEnd else { return nil }
    if isUser, hasLoginModule { return .password }
    return SecretField.isDescription(name, in: text) ? nil : isUser ? .password : isQuoted ? .token : .random
  }

  /// Where the value begins if a name is itself a value, as in `{Name:DB_PASSWORD,Value:…}` or Hadoop's XML.
  private func valueOfPair(named name: Range<Int>) -> (offset: Int, separator: ScannedText.Separator)? {
    let tagEnd = text.has("</name>", at: name.upperBound) ? name.upperBound + 7 : name.upperBound
    let label = text.end(from: tagEnd) { text.has(oneOf: "\\\"', <", at: $0) }
    // etcd logs its environment as `variable-name` and `variable-value`.
    let start = text.has("variable-", at: label) ? label + 9 : label
    guard text.has(letters: "value", at: start) else { return nil }
    return text.valueStart(ofName: label..<start + 5)
  }

  /// The secret in "using token …", "the password is …" or a table; only its form distinguishes it from a word.
  private func valueInSentence(after name: Range<Int>) -> Range<Int>? {
    guard text.has(oneOf: " \t", at: name.upperBound) else { return nil }
    var start = text.endOfSpaces(from: name.upperBound)
    if text.has("is ", at: start) || text.has("is: ", at: start) { start = text.endOfSpaces(from: start + 3) }
    if text.has(oneOf: "(<`", at: start) { start += 1 }
    // A word without digits or capitals is by far the most frequent case.
    let letters = text.end(from: start) { text[$0].isSmallLetter }
    guard text[letters] > UInt8(ascii: " "), let field = SecretField(ending: name, in: text) else {
      return nil
    }
    var value = text.quotedValue(at: start) ?? text.bareValue(at: start)
    while !value.isEmpty, text.has(oneOf: ".:>`", at: value.upperBound - 1) { value = value.dropLast() }
    let form = RandomText(text.bytes[value])
    switch field {
    case .password: return form.isToken || form.isPassword ? value : nil
    case .token, .key, .random, .cookie: return form.isToken ? value : nil
    case .uuid, .pin, .authorization, .login: return nil
    }
  }

  private func values(at start: Int, of field: SecretField, _ separator: ScannedText.Separator)
    -> [Range<Int>]
  {
    if text.has(oneOf: "[", at: start), !text.has("[masked", at: start) {
      return list(at: start + 1, of: field)
    }
    // The fields of an object are examined one by one.
    if text.has(oneOf: "{", at: start) || start < blockEnd && text.has("map[", at: start) { return [] }
    // The string may be wrapped, as in Rust's `Some("…")` and `b"…"`.
    let wrapper = text.endOfWord(from: start)
    let inner = text.has("(", at: wrapper) ? wrapper + 1 : text.has("b", at: start) ? start + 1 : start
    let quoted = text.quotedValue(at: inner)
    // The start of a value is examined first, so that `user=user=user=…` takes linear time.
    if quoted == nil, field.isUsuallyHarmless,
      field.secret(in: text.bareValue(at: start, lengthMaximum: 128), of: text, mayBeProse: false) == nil
    {
      return []
    }
    var value = quoted ?? text.bareValue(at: start)
    var limit: Int { quoted?.upperBound ?? endOfHeader(from: start) }
    switch field {
    case .authorization:
      let scheme = value.lowerBound..<text.endOfWord(from: value.lowerBound)
      // The fields of a digest are examined one by one.
      if quoted == nil, text.isWord("digest", scheme),
        text.has("=", at: text.endOfWord(from: scheme.upperBound + 1))
      {
        return []
      }
      if Self.schemes.contains(text.lowercased(scheme)), text.has(oneOf: " ", at: scheme.upperBound) {
        return [text.bareValue(at: scheme.upperBound + 1).clamped(to: scheme.upperBound..<limit)]
      }
    case .cookie:
      if text.bytes[value].contains(UInt8(ascii: "=")) { value = value.lowerBound..<limit }
    case .password, .pin, .token, .key, .random, .uuid, .login: break
    }
    return field.secret(in: value, of: text, mayBeProse: quoted == nil && separator == .colon).map { [$0] }
      ?? []
  }

  /// The items of `["a", "b"]`, or the content of Go's `[a b]`.
  private func list(at start: Int, of field: SecretField) -> [Range<Int>] {
    var items: [Range<Int>] = []
    var offset = start
    while let item = text.quotedValue(at: text.end(from: offset) { text.has(oneOf: ", ", at: $0) }) {
      items.append(item)
      offset = text.quoteEnd(at: item.upperBound) ?? text.count
    }
    if items.isEmpty, !field.isUsuallyHarmless, !text.has(oneOf: "{[", at: start) {
      items = [start..<text.end(from: start) { !text.has(oneOf: "]\"\\", at: $0) }]
    }
    return items.compactMap { field.secret(in: $0, of: text, mayBeProse: false) }
  }

  private func endOfHeader(from start: Int) -> Int {
    text.end(from: start) { !text.has(oneOf: "\"\\\n", at: $0) }
  }

  private static let schemes: Set<String> = ["bearer", "basic", "token", "negotiate", "apikey", "splunk"]

  // MARK: Other forms

  /// The credentials in `Bearer abc1` or `Basic dXNlcjpwdw==`, but not the second word of "basic authentication".
  private func credentials(afterScheme word: Range<Int>) -> Range<Int>? {
    let start = word.lowerBound + 1
    guard text.has(oneOf: "Bb", at: word.lowerBound),
      text.has("earer ", at: start) || text.has("asic ", at: start)
    else { return nil }
    let value = word.upperBound + 1..<text.endOfWord(from: word.upperBound + 1, with: "._~+/-")
    let end = text.end(from: value.upperBound) { text.has(oneOf: "=", at: $0) }
    guard value.count >= 8, end == value.upperBound || !text[end].isAlphanumeric,
      text.bytes[value].dropFirst().contains(where: { $0.isDigit || $0.isCapital })
    else { return nil }
    return value.lowerBound..<end
  }

  /// What follows `-----BEGIN … PRIVATE KEY-----`, up to the end mark.
  private func privateKey(after word: Range<Int>) -> Range<Int>? {
    guard word.count >= 10, text.has("-----BEGIN ", at: word.upperBound - 10) else { return nil }
    let labelEnd = text.end(from: word.upperBound) { text[$0].isCapital || text.has(oneOf: " ", at: $0) }
    guard text.has("-----", at: labelEnd), text.lowercased(word.upperBound..<labelEnd).contains("private key")
    else { return nil }
    let start = labelEnd + 5
    return start..<text.end(from: start) { !text.has("-----END", at: $0) && text.quoteEnd(at: $0) == nil }
  }

  /// A key of 128 bits has this many digits in Base64.
  private static var encodedLengthMinimum: Int { 22 }

  /// The Base64 that begins at a word, if it is a key or encodes a secret.
  private mutating func encodedSecret(at word: Range<Int>) -> Range<Int>? {
    var start = word.lowerBound
    while text.has(oneOf: "+/", at: start - 1) { start -= 1 }
    guard word.upperBound - start >= Self.encodedLengthMinimum || text.has(oneOf: "+/", at: word.upperBound)
    else { return nil }
    // The rest of a run has been examined with its start.
    guard start == word.lowerBound || !text[start - 1].isAlphanumeric else { return nil }
    let digits = start..<text.endOfWord(from: start, with: "+/")
    guard digits.count >= Self.encodedLengthMinimum else { return nil }
    let run = start..<text.end(from: digits.upperBound) { [text] in text.has("=", at: $0) }
    let encoded = EncodedText(text.bytes[run])
    if encoded.isPrivateKey || isKeyLine(run) || !Self.recognizedRanges(in: encoded.leadingText).isEmpty {
      return run
    }
    return encoded.mayBeKey && mentionsKeys ? run : nil
  }

  /// Whether Base64 is a full line of a key in PEM or OpenSSH form, whose first line may be elsewhere.
  private func isKeyLine(_ line: Range<Int>) -> Bool {
    // PEM wraps its Base64 at 64 characters, and OpenSSH at 70.
    guard line.count == 64 || line.count == 70,
      line.lowerBound == 0 || text.has(oneOf: " \t\"", at: line.lowerBound - 1),
      line.upperBound == text.count || text.has("\\n", at: line.upperBound)
    else { return false }
    return text.bytes[line].count(where: \.isCapital) >= 10
      && text.bytes[line].count(where: \.isSmallLetter) >= 5
  }
}
