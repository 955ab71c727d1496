/// Finds the secrets that only their place in a path, a request or a command identifies.
///
/// It must be given the words of a text in order.
struct SecretPosition {
  private let text: ScannedText
  private var previous = 0..<0
  private var beforePrevious = 0..<0
  private var mentionsDiscovery = false
  /// The end of the latest start of a webhook's URL.
  private var webhook: Int?
  private var hasMethod = false
  /// Whether a request of etcd's v2 API has begun that is not about the members or the version, which are under `/0/`.
  private var isInClientRequest = false

  init(text: ScannedText) { self.text = text }

  mutating func secret(at word: Range<Int>) -> Range<Int>? {
    defer {
      beforePrevious = previous
      previous = word
    }
    if text.mentions("discovery", in: word) { mentionsDiscovery = true }
    // A webhook's URL has `hook` in its host or its path, and is itself the credential.
    if let end = webhook,
      text.bytes[min(end, word.lowerBound)..<word.lowerBound].contains(where: { $0.isOne(of: " \"") })
    {
      webhook = nil
    }
    if webhook != nil {
      webhook = word.upperBound
      if text.has("/", at: word.lowerBound - 1), RandomText(text.bytes[word]).isToken { return word }
    } else if text.has("/", at: word.lowerBound - 1) || text.has("/", at: word.upperBound),
      text.mentions("hook", in: word)
    {
      webhook = word.upperBound
    }
    if text.has("/", at: word.lowerBound - 1) || text.has(letters: "%2f", at: word.lowerBound - 3) {
      return isToken(inPath: word) ? word : nil
    }
    // A later `-p` belongs to the command that sshpass runs.
    if text.has("-p", at: word.lowerBound), text.isWord("sshpass", previous) {
      let start = text.endOfSpaces(from: word.lowerBound + 2)
      return text.quotedValue(at: start) ?? text.bareValue(at: start)
    }
    guard text.has(":", at: word.upperBound) else { return nil }
    let start = word.upperBound + 1
    // OpenSSL's options `-pass`, `-passin` and `-passout`.
    if text.has("pass:", at: word.lowerBound), text.has("-pass", at: previous.lowerBound) {
      if let whole = text.quotedValue(at: word.lowerBound - 1) { return start..<max(whole.upperBound, start) }
      return text.quotedValue(at: start) ?? text.bareValue(at: start)
    }
    if text.has("Method:", at: word.lowerBound) { hasMethod = true }
    if text.has("Path:", at: word.lowerBound) {
      isInClientRequest = hasMethod && !text.has("/0/", at: text.quoteEnd(at: start) ?? start)
    }
    guard isInClientRequest,
      text.has("Val:", at: word.lowerBound) || text.has("PrevValue:", at: word.lowerBound)
    else { return nil }
    return text.quotedValue(at: start) ?? text.bareValue(at: start)
  }

  /// The endpoints of Consul's legacy ACL API whose path ends in the token itself.
  private static let aclEndpoints: [StaticString] = ["info", "clone", "destroy", "update", "create", "list"]

  private func isToken(inPath word: Range<Int>) -> Bool {
    guard word.lowerBound - previous.upperBound <= 3, !text.has(" ", at: previous.upperBound) else {
      return false
    }
    if text.isWord("acl", beforePrevious) { return Self.aclEndpoints.contains { text.isWord($0, previous) } }
    if text.isWord("discovery.etcd.io", previous) { return !text.isWord("new", word) }
    // A private discovery service may have any address.
    return (mentionsDiscovery || text.has("_etcd/registry/", at: word.lowerBound - 15))
      && RandomText(text.bytes[word]).isToken
  }
}
