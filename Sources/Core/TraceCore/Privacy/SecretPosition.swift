/// Finds the secrets that only their place in a path or a request identifies.
///
/// It must be given the words of a text in order.
struct SecretPosition {
  private let text: ScannedText
  private var previous = 0..<0
  private var beforePrevious = 0..<0
  private var mentionsDiscovery = false
  /// Whether the latest request of etcd's v2 API is about the members or the version, which are under `/0/`.
  private var isAboutCluster = false

  init(text: ScannedText) { self.text = text }

  mutating func secret(at word: Range<Int>) -> Range<Int>? {
    defer { (beforePrevious, previous) = (previous, word) }
    if text.mentions("discovery", in: word) { mentionsDiscovery = true }
    if text.has("/", at: word.lowerBound - 1) || text.has(letters: "%2f", at: word.lowerBound - 3) {
      return isToken(inPath: word) ? word : nil
    }
    guard text.has(":", at: word.upperBound) else { return nil }
    let start = word.upperBound + 1
    if text.has("Path:", at: word.lowerBound) {
      isAboutCluster = text.has("/0/", at: text.quoteEnd(at: start) ?? start)
    }
    guard !isAboutCluster,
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
