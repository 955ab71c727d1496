/// Parses names, payloads and compound values.
extension NativeEventParser {
  mutating func server(_ line: Span<UInt8>) throws(ReadingError) -> ServerID {
    if let number = scanner.knownString(in: knownServers.numbers, line) {
      return knownServers.servers[number]
    }
    let name = try scanner.string(line)
    let server = name.withUTF8(in: line) { symbols.server($0) }
    if !name.hasEscapes, knownServers.hasCapacity(for: server) {
      knownServers.add(server, named: name.text(in: line))
    }
    return server
  }

  /// A server, or nil for `null`.
  mutating func serverOrNone(_ line: Span<UInt8>) throws(ReadingError) -> ServerID? {
    try scanner.null(line) ? nil : try server(line)
  }

  mutating func group(_ line: Span<UInt8>) throws(ReadingError) -> GroupID {
    try scanner.string(line).withUTF8(in: line) { symbols.group($0) }
  }

  mutating func name(_ line: Span<UInt8>) throws(ReadingError) -> NameID {
    try scanner.string(line).withUTF8(in: line) { symbols.name($0) }
  }

  mutating func time(_ line: Span<UInt8>) throws(ReadingError) -> WallTime {
    let time = try scanner.time(line)
    if time.isLocal { symbols.hasLocalTimes = true }
    return time.moment
  }

  /// A command or a state; sixteen lower-case hexadecimal digits are a digest, and any other string is hashed.
  mutating func payload(_ line: Span<UInt8>) throws(ReadingError) -> PayloadHash {
    try scanner.string(line).withUTF8(in: line) {
      PayloadHash(hexadecimal: $0) ?? symbols.payloadTexts.digest(command: $0)
    }
  }

  /// A value that a client wrote or read.
  ///
  /// After a long value, conversions keep values whole, because a later append may extend them.
  mutating func clientValue(_ line: Span<UInt8>) throws(ReadingError) -> PayloadHash {
    try scanner.string(line).withUTF8(in: line) { text in
      if text.count > PayloadTexts.shortLengthMaximum { symbols.payloadTexts.needsWholeValues = true }
      return PayloadHash(hexadecimal: text) ?? symbols.payloadTexts.digest(value: text)
    }
  }

  /// Records the text that accompanies a digest.
  func describe(_ payload: Observed<PayloadHash>, as text: JSONString?, _ line: Span<UInt8>) {
    guard let text, let digest = payload.value else { return }
    text.withUTF8(in: line) { symbols.payloadTexts.describe(digest, as: $0) }
  }

  /// The position that an event was originally read from, as `file:line`.
  mutating func position(_ line: Span<UInt8>) throws(ReadingError) -> SourcePosition {
    let text = try scanner.string(line)
    guard let position = text.withUTF8(in: line, { position(from: $0) }) else {
      throw NativeScanner.malformed(
        ReadingError.quote(text.text(in: line)), expected: "a location such as \"n1.log:118\"",
        column: text.range.lowerBound)
    }
    return position
  }

  mutating func contextLines(_ line: Span<UInt8>) throws(ReadingError) -> ContextLines {
    var lines = ContextLines()
    try scanner.enterArray(line)
    while try scanner.nextElement(line) { lines.add(UInt32(clamping: try scanner.number(line))) }
    return lines
  }

  mutating func loggedSteps(_ line: Span<UInt8>) throws(ReadingError) -> LoggedSteps {
    var steps: [LoggedStep] = []
    try scanner.enterArray(line)
    while try scanner.nextElement(line) { steps.append(try scanner.word(of: NativeVocabularies.steps, line)) }
    return LoggedSteps(steps)
  }

  /// Reads `file:line` or `file:line#state`.
  private func position(from text: Span<UInt8>) -> SourcePosition? {
    guard let last = Self.number(atEndOf: text) else { return nil }
    var line = last
    var state: UInt32 = 0
    if text[last.start - 1] == UInt8(ascii: "#") {
      guard let before = Self.number(atEndOf: text.extracting(first: last.start - 1)) else { return nil }
      line = before
      state = last.value
    }
    guard text[line.start - 1] == UInt8(ascii: ":") else { return nil }
    let name = text.extracting(first: line.start - 1)
    return SourcePosition(file: symbols.file(name), line: line.value, state: state)
  }

  /// The trailing number of a text and its offset; nil if it has a leading zero or is the whole text.
  private static func number(atEndOf text: Span<UInt8>) -> (value: UInt32, start: Int)? {
    var start = text.count
    while start > 0, text[start - 1] >= UInt8(ascii: "0"), text[start - 1] <= UInt8(ascii: "9") { start -= 1 }
    guard start > 0, start < text.count, text.count - start <= 10, text[start] != UInt8(ascii: "0") else {
      return nil
    }
    var value: UInt64 = 0
    for k in start..<text.count { value = value * 10 + UInt64(text[k] - UInt8(ascii: "0")) }
    return UInt32(exactly: value).map { ($0, start) }
  }

  mutating func clock(_ line: Span<UInt8>) throws(ReadingError) -> VectorClock {
    var components: [VectorClock.Component] = []
    try scanner.enterObject(line)
    while let name = try scanner.nextName(line) {
      let server = name.withUTF8(in: line) { symbols.server($0) }
      if components.contains(where: { $0.server == server }) {
        throw NativeScanner.malformed(
          "the server \(ReadingError.quote(symbols[server])) a second time", expected: "each server once",
          column: name.range.lowerBound)
      }
      components.append(VectorClock.Component(server: server, count: try scanner.number(line)))
    }
    return VectorClock(components)
  }

  /// Entries in increasing index order.
  mutating func entries(_ line: Span<UInt8>) throws(ReadingError) -> [LogEntry] {
    var entries: [LogEntry] = []
    try scanner.enterArray(line)
    while try scanner.nextElement(line) {
      let start = scanner.position
      let entry = try entry(line)
      if let last = entries.last, entry.index <= last.index {
        throw NativeScanner.malformed(
          "the index \(entry.index) after \(last.index)", expected: "entries in increasing index order",
          column: start + 1)
      }
      entries.append(entry)
    }
    return entries
  }

  private mutating func entry(_ line: Span<UInt8>) throws(ReadingError) -> LogEntry {
    let listed = try listedEntry(line)
    guard let index = listed.index else {
      throw NativeScanner.malformed("an entry without \"index\"", expected: "this key", column: listed.column)
    }
    return LogEntry(index: index, term: listed.term, payload: listed.payload)
  }

  mutating func listedEntry(_ line: Span<UInt8>) throws(ReadingError) -> ListedLog.Entry {
    var index: LogIndex?
    var term: Observed<Term> = .unknown
    var payload: Observed<PayloadHash> = .unknown
    var text: JSONString?
    var seen: KeySet<EntryKey> = []
    try scanner.enterObject(line)
    let start = scanner.position
    while let key = try scanner.nextKey(NativeVocabularies.entryKeys, seen: &seen, line) {
      switch key {
      case .index: index = try scanner.index(line)
      case .term: term = .known(try scanner.term(line))
      case .payload: payload = .known(try self.payload(line))
      case .payloadText: text = try scanner.string(line)
      }
    }
    describe(payload, as: text, line)
    return ListedLog.Entry(index: index, term: term, payload: payload, column: start)
  }

  mutating func configuration(_ line: Span<UInt8>) throws(ReadingError) -> ConfigurationID {
    let start = scanner.position
    if !scanner.skip(latestConfiguration, line) {
      let configuration = try members(line)
      latestConfiguration.remember(configuration, of: line.extracting(start..<scanner.position))
    }
    return latestConfiguration.value
  }

  private mutating func members(_ line: Span<UInt8>) throws(ReadingError) -> ConfigurationID {
    var voters: [ServerID]?
    var outgoingVoters: [ServerID] = []
    var learners: [ServerID] = []
    var seen: KeySet<ConfigurationKey> = []
    try scanner.enterObject(line)
    let start = scanner.position
    while let key = try scanner.nextKey(NativeVocabularies.configurationKeys, seen: &seen, line) {
      switch key {
      case .voters: voters = try servers(line)
      case .outgoingVoters: outgoingVoters = try servers(line)
      case .learners: learners = try servers(line)
      }
    }
    guard let voters else {
      throw NativeScanner.malformed("a configuration without \"voters\"", expected: "this key", column: start)
    }
    return symbols.configuration(
      Configuration(voters: voters, outgoingVoters: outgoingVoters, learners: learners))
  }

  mutating func servers(_ line: Span<UInt8>) throws(ReadingError) -> [ServerID] {
    var servers: [ServerID] = []
    try scanner.enterArray(line)
    while try scanner.nextElement(line) { servers.append(try server(line)) }
    return servers
  }
}
