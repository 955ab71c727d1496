import TraceIO

/// What the words of an error line show: its wording without numbers, the servers that it names, and a duration.
enum ErrorWords {
  /// Two FNV-style hashes: one of a line's words without digits, and one of the peers that it names.
  struct Fingerprint: Hashable {
    var form: UInt64 = 0xcbf2_9ce4_8422_2325
    var peers: UInt64 = 0xcbf2_9ce4_8422_2325
  }

  /// The words after which a small number is a server.
  private static let serverNouns = ["node", "peer", "member", "store", "server", "voter", "id", "controller"]
    .map { Array($0.utf8) }
  private static let sourceExtensions = [
    ".go", ".java", ".scala", ".rs", ".cc", ".cpp", ".erl", ".py", ".c", ".h",
  ]
  /// The words that precede a duration which is configured and not measured.
  private static let limitWords: [StaticString] = [
    "expected-duration", "less than", "interval", "threshold", "limit", "timeout",
  ]
  /// Clients connect from ports above this one.
  private static let listeningPortMaximum = 32_767

  private static func isPartOfName(_ byte: UInt8) -> Bool {
    byte.isWordByte || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "@")
  }

  /// The part of a fingerprint that does not depend on the values of digits.
  struct Wording {
    fileprivate var form = Fingerprint().form
    /// The words that name servers.
    fileprivate var peers: [Range<Int>] = []

    func fingerprint(of text: Span<UInt8>) -> Fingerprint {
      var result = Fingerprint(form: form)
      for word in peers {
        var hash: UInt64 = 0
        for i in word { hash = hash &* 31 &+ UInt64(text[i]) }
        result.peers = (result.peers ^ hash) &* 0x100_0000_01b3
      }
      return result
    }
  }

  /// Splits a line into words, and ignores those that have digits but name no server, such as a time.
  static func wording(of text: Span<UInt8>) -> Wording {
    var result = Wording()
    var position = 0
    var previous = 0..<0
    while position < text.count {
      guard isPartOfName(text[position]) else {
        position += 1
        continue
      }
      let start = position
      var hash: UInt64 = 0
      var digits = 0
      var dots = 0
      while position < text.count, isPartOfName(text[position]) {
        let byte = text[position]
        hash = hash &* 31 &+ UInt64(byte)
        if byte.isDigit { digits += 1 } else if byte == UInt8(ascii: ".") { dots += 1 }
        position += 1
      }
      let word = start..<position
      if digits == 0 {
        result.form = (result.form ^ hash) &* 0x100_0000_01b3
      } else if text[start].isLetter || dots >= 3
        || dots == 0 && digits < word.count && isID(length: word.count)
        || word.count <= 4 && isServerNoun(previous, in: text)
      {
        result.peers.append(word)
      }
      previous = word
    }
    return result
  }

  /// Whether a word is as long as a 64-bit hexadecimal ID, which may lack leading zeros, or as a UUID.
  private static func isID(length: Int) -> Bool { 14...16 ~= length || length == 36 }

  private static func isServerNoun(_ word: Range<Int>, in text: Span<UInt8>) -> Bool {
    serverNouns.contains { noun in
      word.count >= noun.count
        && noun.indices.allSatisfy { text[word.upperBound - noun.count + $0] | 0x20 == noun[$0] }
        // Only "id" may be the end of a longer word, as in `nodeId`.
        && (word.count == noun.count || noun.count == 2)
    }
  }

  /// The words that may name a server, with their ports, and the other end of a connection among them.
  ///
  /// Of several candidates for that end, the lowest rank wins: a host whose lookup failed (0), a dialed
  /// address (1), any other address (2), a labelled ID (3), a host name (4).
  static func names(in text: [UInt8]) -> (names: [String], address: String?) {
    var names: [String] = []
    var addresses: [(rank: Int, text: String)] = []
    var position = 0
    var previous = 0..<0
    var isInCertificate = false
    while position < text.count, names.count < 32 {
      guard text[position].isWordByte else {
        position += 1
        continue
      }
      let start = position
      while position < text.count, isPartOfName(text[position]) { position += 1 }
      var word = start..<position
      while !text[word.upperBound - 1].isWordByte { word = start..<word.upperBound - 1 }
      defer { previous = word }
      let name = String(decoding: text[word], as: UTF8.self)
      let before = String(decoding: text[previous], as: UTF8.self)
      let isNumber = text[word].allSatisfy { $0.isDigit || $0 == UInt8(ascii: ".") }
      let isIP = isNumber && name.split(separator: ".").count == 4
      let port = port(in: text, at: position)
      if port != nil { position = text.span.endOfDigits(from: position + 1) }
      // In "valid for A, B, not C", only C is the peer.
      if before == "valid" && name == "for" || before == "not" { isInCertificate = before == "valid" }
      // The rest of such an error is about the names in the certificate.
      if name == "DNSNames", !addresses.isEmpty { break }
      if isInCertificate || isLabelOfCluster(before) { continue }
      // Skip the local end in `local->remote`, a DNS server (port 53), a wildcard and a source location.
      let isLocalEnd = text[position...].starts(with: "->".utf8)
      guard !isLocalEnd, port != 53, name != "0.0.0.0", !isSourceFile(name)
      else { continue }
      let full = port.flatMap { $0 <= listeningPortMaximum ? "\(name):\($0)" : nil } ?? name
      if before == "lookup" && !["for", "host", "address", "failed"].contains(name)
        || before.hasSuffix("UnknownHostException")
      {
        addresses.append((0, name))
      } else if isIP || port != nil && !text[start].isDigit && !isClassName(name) {
        addresses.append(
          (
            ["tcp", "ssl", "to", "connect", "address", "peer", "not"].contains(before)
              || start > 0 && text[start - 1] == UInt8(ascii: ">") ? 1 : 2, full
          ))
      }
      let isNameOfPeer = before.hasSuffix("name") && before.includes("peer")
      if !isIP, port == nil, isNameOfPeer || isServerNoun(previous, in: text.span),
        word.lowerBound - previous.upperBound <= 2,
        !before.lowercased().hasSuffix("id") || before.contains("peer"),
        isNumber ? word.count <= 4 : isID(length: word.count)
      {
        addresses.append((3, isNumber ? "\(before.lowercased()) \(name)" : name))
      }
      if ["from", "to", "server", "peer", "node"].contains(before), text[start].isLetter, name.count > 3,
        name.contains(where: \.isNumber), name.contains(where: { $0 == "-" || $0 == "." })
      {
        addresses.append((4, name))
      }
      // "oter" matches both `Voter` and `voter`.
      let isValue = start > 0 && text[start - 1] == UInt8(ascii: "=") || before.hasSuffix("oter")
      if isNumber && !isIP
        ? isServerNoun(previous, in: text.span)
        : isValue || port != nil || text[word].contains(where: { !$0.isLetter })
      {
        names.append(full)
      }
    }
    return (names, addresses.min { $0.rank < $1.rank }?.text)
  }

  /// Whether the value after a word is the ID of a cluster, as after `remote-peer-cluster-id`.
  private static func isLabelOfCluster(_ word: String) -> Bool {
    let letters = word.utf8.lazy.filter(\.isLetter).map(\.lowercased)
    return letters.reversed().starts(with: "clusterid".utf8.reversed())
  }

  private static func isSourceFile(_ name: String) -> Bool {
    name.includes(".") && sourceExtensions.contains(where: name.hasSuffix)
  }

  /// Log4j writes a class with its line as if it were a host with its port: `NetworkClient:814`.
  private static func isClassName(_ name: String) -> Bool {
    name.first?.isUppercase == true && name.allSatisfy(\.isLetter)
  }

  private static func port(in text: [UInt8], at colon: Int) -> Int? {
    guard colon < text.count, text[colon] == UInt8(ascii: ":") else { return nil }
    let end = text.span.endOfDigits(from: colon + 1)
    guard 1...5 ~= end - colon - 1, end == text.count || !text[end].isLetter else { return nil }
    // In `tcp:10.0.0.1:6643`, the digits after the first colon begin the address.
    if end + 1 < text.count, text[end] == UInt8(ascii: "."), text[end + 1].isDigit { return nil }
    return Int(String(decoding: text[(colon + 1)..<end], as: UTF8.self))
  }

  /// The longest duration in a text, in nanoseconds, apart from the limits that it states.
  static func duration(in text: Span<UInt8>) -> Int64? {
    var longest: UInt64?
    var position = 0
    while position < text.count {
      guard text[position].isDigit, position == 0 || !isPartOfName(text[position - 1]) else {
        position += 1
        continue
      }
      let digitsEnd = text.endOfDigits(from: position)
      if let duration = DurationText.duration(in: text, at: position),
        duration.end == text.count || !text[duration.end].isWordByte
      {
        if !isLimit(position..<duration.end, in: text) { longest = max(longest ?? 0, duration.number) }
      } else if digitsEnd - position <= 9, text.matches(" ms", at: digitsEnd),
        !isLimit(position..<digitsEnd + 3, in: text)
      {
        let milliseconds = (position..<digitsEnd).reduce(UInt64(0)) { $0 * 10 + UInt64(text[$1] & 0xf) }
        longest = max(longest ?? 0, milliseconds * 1_000_000)
      }
      position = digitsEnd
    }
    return longest.map { Int64(clamping: $0) }
  }

  /// Whether a duration is a setting, as in "the 100ms timeout", "expected less than 1s" or `"heartbeat-interval":"100ms"`.
  private static func isLimit(_ duration: Range<Int>, in text: Span<UInt8>) -> Bool {
    if text.matches(" timeout", at: duration.upperBound) { return true }
    var end = duration.lowerBound
    while end > 0, duration.lowerBound - end < 5, !text[end - 1].isLetter { end -= 1 }
    return limitWords.contains {
      end >= $0.utf8CodeUnitCount && text.matches($0, at: end - $0.utf8CodeUnitCount)
    }
  }
}
