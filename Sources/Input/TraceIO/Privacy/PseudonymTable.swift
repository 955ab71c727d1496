import TraceEvents

/// The pseudonyms of one command, numbered in the order in which the names are met.
///
/// A name is replaced word by word, so `db-1.example.com:8300` and `logs/db-1.log` become `host1.domain1:8300` and
/// `logs/host1.log`, and everything that is derived from the form of a name still works.
struct PseudonymTable {
  /// How events use an entry of `TraceSymbols.names`; the greatest of several uses counts.
  private enum Use: Comparable {
    case value(UInt64)
    case key
    case client
    case host
  }

  var values = ValuePseudonyms()
  private(set) var known = KnownTexts()
  /// The pseudonyms of groups and clients, whose names a sentence cannot tell from its own words.
  private(set) var wholeNames: [[UInt8]: [UInt8]] = [:]
  private var words: [[UInt8]: [UInt8]] = [:]
  private var keys: [[UInt8]: [UInt8]] = [:]
  private var addresses: [String: [UInt8]] = [:]
  private var counts: [PseudonymPrefix: Int] = [:]
  private var addressCount = 0
  /// Names of the input that look like pseudonyms, and so cannot be given to others.
  private var taken: Set<String> = []
  private var uses: [PayloadHash: Use] = [:]
  /// The peers that have no pseudonym yet; they get one in sorted order, because files are read in parallel.
  private var peers: Set<String> = []

  /// The most bytes of a shortened command that are searched for in quoted lines.
  private static let commandLengthMaximum = 2048

  /// Assigns pseudonyms to the words of paths; a word that not all paths share probably names a server.
  mutating func learn(paths: [String]) {
    for path in paths { reserve(ScannedText(Array(path.utf8))) }
    let components = paths.map { Set($0.split(separator: "/")) }
    let shared = components.dropFirst().reduce(components.first ?? []) { $0.intersection($1) }
    for path in paths.sorted(by: NaturalOrder.isBefore) {
      for component in path.split(separator: "/") {
        let isShared = shared.contains(component)
        let hasDigit = component.utf8.contains(where: \.isDigit)
        let isHost = !isShared || hasDigit && path.hasSuffix(component)
        _ = name(Array(component.utf8), isHost ? .host : .name, isHost ? .quotations : .paths)
      }
    }
  }

  mutating func learn(peer: String) {
    // A peer such as `controller 3` is known only by its number.
    if !peer.utf8.contains(UInt8(ascii: " ")) { peers.insert(peer) }
  }

  mutating func learn(_ event: EventKind, _ symbols: TraceSymbols) {
    func note(_ name: NameID?, _ use: Use) {
      guard let name else { return }
      let digest = symbols.names.withBytes(of: name.rawValue) { PayloadHash(of: $0.span) }
      uses[digest] = max(uses[digest] ?? use, use)
    }
    if case .serverNamed(let name) = event { return note(name, .host) }
    let operation: ClientOperation
    switch event {
    case .clientCalled(let called), .clientReturned(let called): operation = called
    default: return
    }
    note(operation.client, .client)
    note(operation.key.value, .key)
    if let value = operation.value.value { note(operation.shownValue.value, .value(value.rawValue)) }
  }

  mutating func learn(_ symbols: TraceSymbols) {
    let displayNames = symbols.servers.compactMap(symbols.declaredDisplayName).map { symbols[$0] }
    for name in displayNames { uses[PayloadHash(of: Array(name.utf8).span)] = .host }
    let hosts = (displayNames + symbols.servers.flatMap(symbols.allNames)).sorted(by: NaturalOrder.isBefore)
    let others =
      symbols.groups.map { symbols[$0] } + (0..<UInt32(symbols.names.count)).map { symbols.names[$0] }
    for name in hosts + others + Array(peers) { reserve(ScannedText(Array(name.utf8))) }
    for host in hosts { _ = spelling(of: Array(host.utf8), as: .server) }
    learn(paths: (0..<UInt32(symbols.fileNames.count)).map { symbols.fileNames[$0] })
    // The diagnosis prefers the group of the metadata and then the first by name, which the pseudonyms must not change.
    let groups = symbols.groups.map { symbols[$0] }.sorted(by: NaturalOrder.isBefore)
    for group in groups.filter({ $0.lowercased().contains("meta") }) + groups {
      _ = spelling(of: Array(group.utf8), as: .group)
    }
    for peer in peers.sorted() { _ = name(Array(peer.utf8), .host, .quotations) }
    peers = []
    if symbols.payloadTexts.hasAppends { values.learn(appended: symbols.payloadTexts.clientValues) }
    symbols.payloadTexts.forEach { learn($0, $1) }
  }

  private mutating func learn(_ digest: PayloadHash, _ text: PayloadTexts.Text) {
    guard !text.isShortened else {
      return known.add(
        value: digest, digest: digest, start: text.bytes[...], length: Self.commandLengthMaximum)
    }
    let content = ValuePseudonyms.unquoted(text.bytes[...])
    guard Self.isDistinctive(content) else { return }
    known.add(value: digest, digest: PayloadHash(of: content.span), start: content, length: content.count)
  }

  mutating func learn(partOfCommand part: PrintedValue) {
    for spelling in [part.decoded, part.quotation.map(part.slice) ?? part.bytes]
    where Self.isDistinctive(spelling) {
      let value = PayloadHash(of: part.decoded.span)
      known.add(value: value, digest: PayloadHash(of: spelling.span), start: spelling, length: spelling.count)
    }
  }

  /// A list of numbers or of common words has other meanings too.
  mutating func learn(structuredCommand command: PrintedValue) {
    var hasDistinctiveWord = false
    command.forEachLeaf { hasDistinctiveWord = hasDistinctiveWord || Self.isDistinctive($0.decoded) }
    guard hasDistinctiveWord, command.brackets != nil else { return }
    let spelling = command.bytes
    known.add(
      value: CommandPart.digest(of: command), digest: PayloadHash(of: spelling.span), start: spelling,
      length: spelling.count)
  }

  mutating func learn(entry: PrintedValue, parts: [CommandPart]) {
    guard !parts.isEmpty, entry.brackets != nil || Self.isDistinctive(entry.bytes) else { return }
    let bytes = Array(entry.bytes)
    known.add(entry: bytes, parts: parts)
    // A collector may have put the line into a string of JSON.
    func escaped(_ text: ArraySlice<UInt8>) -> [UInt8] {
      text.flatMap { $0.isOne(of: "\"\\") ? [UInt8(ascii: "\\"), $0] : [$0] }
    }
    let shifted = parts.map { part in
      var shifted = part
      shifted.range =
        escaped(bytes[..<part.range.lowerBound]).count..<escaped(bytes[..<part.range.upperBound]).count
      shifted.quote = escaped(part.quote[...])
      return shifted
    }
    known.add(entry: escaped(bytes[...]), parts: shifted)
  }

  /// An entry with a pseudonym for each part of its command.
  mutating func entry(_ entry: ArraySlice<UInt8>, parts: [CommandPart]) -> [UInt8] {
    let edits = parts.compactMap { part in
      value(part.digest).map { (part.range, part.quote + $0 + part.quote) }
    }
    return ScannedText(Array(entry)).applying(edits)
  }

  /// Whether a key or a value can be recognized in a line without its field.
  private static func isDistinctive(_ text: ArraySlice<UInt8>) -> Bool {
    text.count >= 3 && text.contains { $0.isCapital || $0.isSmallLetter || $0 >= 0x80 }
      && !CommonWords.contains(text)
  }

  /// Adds the words of a text that look like pseudonyms to `taken`.
  private mutating func reserve(_ text: ScannedText) {
    var offset = 0
    while offset < text.count {
      let end = NetworkAddress(at: offset, in: text)?.range.upperBound ?? text.endOfWord(from: offset)
      let word = text.lowercased(offset..<end)
      if NetworkAddress.isKept(word) || CommonWords.pseudonym(text.bytes[offset..<end]) != nil {
        taken.insert(word)
      }
      offset = end + 1
    }
  }

  mutating func spelling(of text: [UInt8], as kind: NameKind) -> [UInt8] {
    switch kind {
    case .file: return name(text, .name, .paths)
    case .server:
      return name(text, .host, text.starts(with: FileServers.prefix.utf8) ? .quotations : .everywhere)
    case .group: return wholeName(text, .group)
    case .other:
      switch uses[PayloadHash(of: text.span)] {
      case .host: return name(text, .host, .everywhere)
      case .client: return wholeName(text, .client)
      case .key: return key(text[...])
      case .value(let digest): return value(PayloadHash(digest)) ?? text
      case nil: return PrivateText(text, .quotation).redacted(with: &self)
      }
    }
  }

  /// A name with digits or punctuation is no word of a report, so it is replaced in sentences too.
  private mutating func wholeName(_ text: [UInt8], _ prefix: PseudonymPrefix) -> [UInt8] {
    let isOneWord = text.allSatisfy { $0.isAlphanumeric || $0.isOne(of: "-_") }
    let isUnmistakable = isOneWord && !text.allSatisfy(\.isLetter)
    let pseudonym = name(text, prefix, isUnmistakable ? .everywhere : .quotations)
    if pseudonym != text { wholeNames[text] = pseudonym }
    return pseudonym
  }

  mutating func key(_ text: ArraySlice<UInt8>) -> [UInt8] {
    if let pseudonym = keys[Array(text)] { return pseudonym }
    let pseudonym = next(.key)
    keys[Array(text)] = pseudonym
    let content = ValuePseudonyms.unquoted(text)
    if Self.isDistinctive(content) { known.add(content, pseudonym: pseudonym, scope: .quotations) }
    return pseudonym
  }

  mutating func value(_ digest: PayloadHash) -> [UInt8]? { values.text(of: digest)?.bytes }

  mutating func pseudonym(of address: NetworkAddress, in text: ScannedText) -> [UInt8] {
    let original = text.lowercased(address.range)
    if NetworkAddress.isKept(original) { return Array(text.bytes[address.range]) }
    if let pseudonym = addresses[original] { return pseudonym }
    repeat { addressCount += 1 } while taken.contains(address.pseudonym(addressCount))
    let pseudonym = Array(address.pseudonym(addressCount).utf8)
    addresses[original] = pseudonym
    return pseudonym
  }

  /// Replaces every address and every uncommon word of a name, and keeps its punctuation.
  mutating func name(_ bytes: [UInt8], _ prefix: PseudonymPrefix, _ scope: KnownTexts.Scope) -> [UInt8] {
    let text = ScannedText(bytes)
    var edits: [ScannedText.Edit] = []
    var offset = 0
    while offset < text.count {
      if let address = NetworkAddress(at: offset, in: text) {
        edits.append((address.range, pseudonym(of: address, in: text)))
        offset = address.range.upperBound
      } else if text[offset].isAlphanumeric || text[offset] >= 0x80 {
        var labels: [Range<Int>] = []
        offset = DottedWord(at: offset, in: text) { labels.append($0) }.range.upperBound
        edits += self.edits(of: labels, in: text, prefix, scope)
      } else {
        offset += 1
      }
    }
    return text.applying(edits)
  }

  /// Replaces the first label as the host, and the others, except file name endings, as its domain.
  private mutating func edits(
    of labels: [Range<Int>], in text: ScannedText, _ prefix: PseudonymPrefix, _ scope: KnownTexts.Scope
  ) -> [ScannedText.Edit] {
    var edits: [ScannedText.Edit] = []
    if !CommonWords.contains(text.bytes[labels[0]]) {
      edits.append((labels[0], word(text.bytes[labels[0]], prefix, scope)))
    }
    guard let last = labels.dropFirst().last(where: { !Self.isEnding(text.bytes[$0]) }) else { return edits }
    let domain = labels[1].lowerBound..<last.upperBound
    let scope = last == labels[1] ? min(scope, .quotations) : scope
    return edits + [(domain, word(text.bytes[domain], .domain, scope))]
  }

  /// Whether a label is common, or a common word with the date of a rotation, as in `log-20311224`.
  private static func isEnding(_ label: ArraySlice<UInt8>) -> Bool {
    label.split(separator: UInt8(ascii: "-")).allSatisfy { CommonWords.contains($0) }
  }

  private mutating func word(_ word: ArraySlice<UInt8>, _ prefix: PseudonymPrefix, _ scope: KnownTexts.Scope)
    -> [UInt8]
  {
    let pseudonym = words[Array(word)] ?? next(prefix)
    words[Array(word)] = pseudonym
    known.add(word, pseudonym: pseudonym, scope: scope)
    return pseudonym
  }

  private mutating func next(_ prefix: PseudonymPrefix) -> [UInt8] {
    var number = counts[prefix] ?? 0
    repeat { number += 1 } while taken.contains("\(prefix.rawValue)\(number)")
    counts[prefix] = number
    return Array("\(prefix.rawValue)\(number)".utf8)
  }
}
