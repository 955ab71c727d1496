import TraceEvents
import TraceIO

/// Finds the words of an error that may name a server, and the other end of the connection that failed.
///
/// It judges each word by its form and by the word before it. A wrong `address` blames the wrong server, so a word that may be the
/// reporter's own end, a DNS server or a name in a certificate is left out.
struct PeerSearch {
  /// Why a word may be the other end, from the most certain reason to the least.
  private enum Rank: Comparable {
    case failedLookup, dialedAddress, otherAddress, labelledID, hostName
  }

  private struct Word {
    let range: Range<Int>
    let text: String
    /// Whether it has only digits and dots.
    let isNumber: Bool
    let isIP: Bool
    let port: Int?
    /// The offset after the word and its port.
    let end: Int

    /// With its port, unless that is a client's.
    var fullName: String {
      guard let port, port <= PeerSearch.listeningPortMaximum else { return text }
      return "\(text):\(port)"
    }
  }

  private static let nameMaximum = 32
  /// Clients connect from ports above this one.
  private static let listeningPortMaximum = 32_767
  private static let dnsPort = 53
  private static let sourceExtensions = [
    ".go", ".java", ".scala", ".rs", ".cc", ".cpp", ".erl", ".py", ".c", ".h",
  ]

  private(set) var names: [String] = []
  private var addresses: [(rank: Rank, text: String)] = []
  private let text: [UInt8]
  /// The word before the current one, and its place.
  private var before = ""
  private var previous = 0..<0

  /// The first candidate of the best rank.
  var address: String? { addresses.min { $0.rank < $1.rank }?.text }

  init(in text: [UInt8]) {
    self.text = text
    var position = 0
    var isInCertificate = false
    while position < text.count, names.count < Self.nameMaximum {
      guard text[position].isWordByte else {
        position += 1
        continue
      }
      let word = word(at: position)
      // In "valid for A, B, not C", only C is the peer.
      if before == "valid", word.text == "for" { isInCertificate = true }
      if before == "not" { isInCertificate = false }
      // The rest of such an error is about the names in the certificate.
      if word.text == "DNSNames", !addresses.isEmpty { break }
      if !isInCertificate, mayBeServer(word) { note(word) }
      before = word.text
      previous = word.range
      position = word.end
    }
  }

  private mutating func note(_ word: Word) {
    if isFailedLookup(word) {
      addresses.append((.failedLookup, word.text))
    } else if isAddress(word) {
      addresses.append((isDialed(word) ? .dialedAddress : .otherAddress, word.fullName))
    }
    if isLabelledID(word) {
      addresses.append((.labelledID, word.isNumber ? "\(before.lowercased()) \(word.text)" : word.text))
    }
    if isHostName(word) { addresses.append((.hostName, word.text)) }
    if isName(word) { names.append(word.fullName) }
  }

  // MARK: - Words

  private func word(at start: Int) -> Word {
    var end = start
    while end < text.count, ErrorWords.isPartOfName(text[end]) { end += 1 }
    var range = start..<end
    while !text[range.upperBound - 1].isWordByte { range = start..<range.upperBound - 1 }
    let name = String(decoding: text[range], as: UTF8.self)
    let isNumber = text[range].allSatisfy { $0.isDigit || $0 == UInt8(ascii: ".") }
    let isIP = isNumber && name.split(separator: ".").count == 4
    let port = port(at: end)
    if port != nil { end = text.span.endOfDigits(from: end + 1) }
    return Word(range: range, text: name, isNumber: isNumber, isIP: isIP, port: port, end: end)
  }

  private func port(at colon: Int) -> Int? {
    guard colon < text.count, text[colon] == UInt8(ascii: ":") else { return nil }
    let end = text.span.endOfDigits(from: colon + 1)
    guard 1...5 ~= end - colon - 1, end == text.count || !text[end].isLetter else { return nil }
    // In `tcp:10.0.0.1:6643`, the digits after the first colon begin the address.
    if end + 1 < text.count, text[end] == UInt8(ascii: "."), text[end + 1].isDigit { return nil }
    return Int(String(decoding: text[(colon + 1)..<end], as: UTF8.self))
  }

  private func follows(_ sign: Unicode.Scalar, _ word: Word) -> Bool {
    word.range.lowerBound > 0 && text[word.range.lowerBound - 1] == UInt8(ascii: sign)
  }

  private var followsServerNoun: Bool { ErrorWords.isServerNoun(previous, in: text.span) }

  // MARK: - What a word may be

  /// False for a cluster's ID, the local end in `local->remote`, a DNS server, a wildcard and a source location.
  private func mayBeServer(_ word: Word) -> Bool {
    if followsLabelOfCluster || text[word.end...].starts(with: "->".utf8) { return false }
    if word.port == Self.dnsPort || word.text == "0.0.0.0" { return false }
    let isSourceFile = word.text.includes(".") && Self.sourceExtensions.contains(where: word.text.hasSuffix)
    return !isSourceFile
  }

  /// Whether the word before is one such as `remote-peer-cluster-id`.
  private var followsLabelOfCluster: Bool {
    let letters = before.utf8.lazy.filter(\.isLetter).map(\.lowercased)
    return letters.reversed().starts(with: "clusterid".utf8.reversed())
  }

  private func isFailedLookup(_ word: Word) -> Bool {
    guard before == "lookup" else { return before.hasSuffix("UnknownHostException") }
    return !["for", "host", "address", "failed"].contains(word.text)
  }

  private func isAddress(_ word: Word) -> Bool {
    if word.isIP { return true }
    guard word.port != nil, !text[word.range.lowerBound].isDigit else { return false }
    // Log4j writes a class with its line as if it were a host with its port: `NetworkClient:814`.
    let isClassName = word.text.first?.isUppercase == true && word.text.allSatisfy(\.isLetter)
    return !isClassName
  }

  private func isDialed(_ word: Word) -> Bool {
    ["tcp", "ssl", "to", "connect", "address", "peer", "not"].contains(before) || follows(">", word)
  }

  /// A small number or a long ID directly after a word such as "node"; a label that ends in "id" must be a peer's.
  private func isLabelledID(_ word: Word) -> Bool {
    guard !word.isIP, word.port == nil, word.range.lowerBound - previous.upperBound <= 2 else { return false }
    let followsNameOfPeer = before.hasSuffix("name") && before.includes("peer")
    guard followsNameOfPeer || followsServerNoun else { return false }
    if before.lowercased().hasSuffix("id"), !before.contains("peer") { return false }
    return word.isNumber ? word.range.count <= 4 : ErrorWords.isID(length: word.range.count)
  }

  /// A word such as `etcd-1` after "from", "to" or a word for a server.
  private func isHostName(_ word: Word) -> Bool {
    guard ["from", "to", "server", "peer", "node"].contains(before) else { return false }
    guard text[word.range.lowerBound].isLetter, word.text.count > 3 else { return false }
    return word.text.contains(where: \.isNumber) && word.text.contains { $0 == "-" || $0 == "." }
  }

  private func isName(_ word: Word) -> Bool {
    if word.isNumber, !word.isIP { return followsServerNoun }
    // "oter" matches both `Voter` and `voter`.
    let isValue = follows("=", word) || before.hasSuffix("oter")
    return isValue || word.port != nil || text[word.range].contains { !$0.isLetter }
  }
}
