/// Reads a server's state from an event's text: JSON members or `key=value` pairs with the native format's names.
///
/// Only the keys of an observation count, because `term` in a text may be that of a message: `currentTerm`, `votedFor`, `role`,
/// `leader`, `lastLogIndex`, `lastLogTerm`, `commitIndex`, `lastApplied`.
struct ShiVizText {
  let symbols: TraceSymbols

  func read(_ text: Span<UInt8>, into observation: inout Observation) {
    if readObject(text, into: &observation) { return }
    var start = 0
    while start < text.count {
      let end = text.skipping(from: start) { $0 > 0x20 && !$0.isOne(of: ",;") }
      read(pair: text.extracting(start..<end), into: &observation)
      start = end + 1
    }
  }

  /// Sets a field by its key; other keys are ignored, and an invalid value is unknown.
  func read(_ key: String, _ value: Span<UInt8>, into observation: inout Observation) {
    let number = UInt64(value.decoded)
    switch key {
    case "currentTerm": observation.currentTerm = Observed(number.map { Term($0) })
    case "lastLogTerm": observation.lastLogTerm = Observed(number.map { Term($0) })
    case "lastLogIndex": observation.lastLogIndex = Observed(number.map { LogIndex($0) })
    case "commitIndex": observation.commitIndex = Observed(number.map { LogIndex($0) })
    case "lastApplied": observation.lastApplied = Observed(number.map { LogIndex($0) })
    case "role": observation.role = Observed(Self.role(value))
    case "votedFor": observation.votedFor = server(value)
    case "leader": observation.leader = server(value)
    default: break
    }
  }

  /// Returns false if the text is not a JSON object.
  private func readObject(_ text: Span<UInt8>, into observation: inout Observation) -> Bool {
    var scanner = JSONScanner()
    var found = observation
    do throws(JSONError) {
      try scanner.enterObject(text)
      while let key = try scanner.nextKey(text) {
        let name = key.text(in: text)
        switch try scanner.kind(text) {
        case .string:
          let value = try scanner.string(text).utf8(in: text)
          read(name, value.span, into: &found)
        case .number:
          let start = scanner.position
          try scanner.skipValue(text)
          read(name, text.extracting(start..<scanner.position), into: &found)
        case .null:
          try scanner.null(text)
          if name == "votedFor" { found.votedFor = .known(nil) }
          if name == "leader" { found.leader = .known(nil) }
        case .object, .array, .boolean: try scanner.skipValue(text)
        }
      }
      try scanner.end(text)
    } catch {
      return false
    }
    observation = found
    return true
  }

  private func read(pair: Span<UInt8>, into observation: inout Observation) {
    guard let middle = pair.offset(of: "="), middle > 0 else { return }
    let key = pair.extracting(0..<middle).decoded
    read(key, pair.extracting(middle + 1..<pair.count), into: &observation)
  }

  private func server(_ name: Span<UInt8>) -> Observed<ServerID?> {
    name.isEmpty ? .unknown : .known(symbols.server(name))
  }

  private static func role(_ text: Span<UInt8>) -> Role? {
    let word = text.decoded
    return Role.allCases.first { $0.word == word || $0.word == word.lowercased() }
  }
}
