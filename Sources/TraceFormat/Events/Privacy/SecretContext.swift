/// Remembers the words of a text that make later fields secret, although their own names are harmless.
///
/// `SecretSearch` passes it every word in order, and asks it about names. Tested by `SecretShapeTests`.
struct SecretContext {
  private let text: ScannedText
  /// The end of the latest block such as `tokens { … }`.
  private(set) var blockEnd = 0
  /// The end of the latest `jetstream { … }` of NATS, in which `key` is a password.
  private var jetStreamEnd = 0
  /// Whether the text has named a login module of JAAS, whose options `user_NAME` hold passwords.
  private var hasLoginModule = false
  private lazy var hasHTTPDigest = text.mentions(["nonce=", "realm=", "digest username="])

  private static let jetStreamKeys = ["key", "ek", "prev_key", "prev_ek"]

  init(text: ScannedText) { self.text = text }

  mutating func note(_ word: Range<Int>) {
    if text.has("LoginModule", at: word.upperBound - "LoginModule".utf8.count) { hasLoginModule = true }
    if word.lowerBound >= jetStreamEnd, text.isWord("jetstream", word) {
      jetStreamEnd = endOfBlock(named: word)
    }
    // The name of a block is a plural, which is quicker to test than the name.
    let isPlural = text[word.upperBound - 1].lowercased == UInt8(ascii: "s")
    if isPlural, word.lowerBound >= blockEnd, SecretField.isBlock(word, in: text) {
      blockEnd = endOfBlock(named: word)
    }
  }

  /// Classifies a name that is secret only because of the text around it.
  mutating func field(named name: Range<Int>, isQuoted: Bool) -> SecretField? {
    // {"jetstream":{"cipher":"aes","ek":"…"}}
    let isInJetStream = name.lowerBound < jetStreamEnd
    if isInJetStream, Self.jetStreamKeys.contains(text.lowercased(name)) { return .password }

    // Authorization: Digest username="bob", realm="r", nonce="…", uri="/", response="…", qop=auth
    let isResponse = text.isWord("response", name) || text.isWord("rspauth", name)
    if isResponse, hasHTTPDigest { return .token }

    if text.has("user_", at: name.lowerBound) {
      // PlainLoginModule required user_admin="…";
      if hasLoginModule { return .password }
      // In a file of JAAS, each option has a line of its own: `user_alice="…";`.
      if isQuoted, beginsText(name), !SecretField.isDescription(name, in: text) { return .password }
    }

    // acl { tokens { agent = "…" dns = "…" } enabled = true }
    let isInBlock = name.lowerBound < blockEnd
    guard isInBlock, !SecretField.isDescription(name, in: text) else { return nil }
    return isQuoted ? .token : .random
  }

  private func beginsText(_ word: Range<Int>) -> Bool { text.endOfSpaces(from: 0) == word.lowerBound }

  /// Returns 0 if no block follows the word.
  private func endOfBlock(named word: Range<Int>) -> Int {
    let start = text.end(from: word.upperBound) { text.has(oneOf: "\\\"' :=>[", at: $0) }
    let beginsBlock = text.has("{", at: start) || text.has("map[", at: start)
    guard beginsBlock else { return 0 }
    var depth = 0
    return text.end(from: start) {
      if text.has(oneOf: "{[", at: $0) { depth += 1 }
      guard text.has(oneOf: "}]", at: $0) else { return true }
      depth -= 1
      return depth > 0
    }
  }
}
