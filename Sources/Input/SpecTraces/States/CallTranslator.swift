import TraceEvents

/// Translates calls and returns into Raft's messages; an argument whose meaning is in doubt stays unknown.
struct CallTranslator {
  private typealias Fields = [SpecMessageField: SpecValue]

  /// By field, what must be added to an argument to get an index of the specification's logs.
  ///
  /// FizzBee's tutorial counts its sentinel in `lastLogIndex`, but not in `prevLogIndex`.
  private var shifts: [SpecMessageField: Int64] = [:]
  /// The entries that any log has held, without their indices.
  private var storedEntries: Set<LogEntry> = []

  /// Learns the entries of a state, by which it recognizes those in an argument.
  mutating func noteLogs(of servers: SpecServers) {
    for entry in servers.flatMap({ $0.server.log?.entries ?? [] }) {
      storedEntries.insert(LogEntry(index: .zero, term: entry.term, payload: entry.payload))
    }
  }

  /// Nil if the function is not Raft's, or returns nothing.
  mutating func message(of call: SpecCall, from sender: SpecServer, _ reading: SpecReading) -> Message? {
    guard var type = reading.vocabulary.messageType(ofFunction: call.function) else { return nil }
    var fields = Self.namedFields(of: call, reading.vocabulary)
    if call.isReturn {
      let hasResult = call.values.contains { $0.value != .null }
      guard hasResult, let response = Self.responses[type] else { return nil }
      type = response
      fields.merge(Self.unnamedResults(of: call, type, sender)) { named, _ in named }
    }
    if Self.responses.values.contains(type) {
      fields = Self.answer(in: fields)
    } else {
      renumber(.lastLogIndex, withTerm: .lastLogTerm, in: &fields, sender, reading)
      renumber(.prevLogIndex, withTerm: .prevLogTerm, in: &fields, sender, reading)
      if !holdsEntries(fields[.entries], reading) { fields[.entries] = nil }
    }
    fields[.source] = .text(call.sender)
    fields[.destination] = .text(call.receiver)
    return SpecMessage(type, fields: fields, reading).message
  }

  private static let responses: [MessageType: MessageType] = [
    .requestVoteRequest: .requestVoteResponse,
    .preVoteRequest: .preVoteResponse,
    .appendEntriesRequest: .appendEntriesResponse,
    .installSnapshotRequest: .installSnapshotResponse,
  ]

  /// The values with known names, including the members of a record.
  private static func namedFields(of call: SpecCall, _ vocabulary: SpecVocabulary) -> Fields {
    // The term of a record named `entry` is not that of the message.
    let members = call.values.sole?.value.pairs ?? []
    var choice = MessageFieldChoice()
    for (depth, pairs) in [call.values, members].enumerated() {
      for pair in pairs {
        guard let name = pair.key.name else { continue }
        choice.consider(pair.value, named: name, vocabulary.messageField(ofArgument: name), depth: depth)
      }
    }
    return choice.fields
  }

  /// Reads `True` or `(term, True)`; the number in `(True, 2)` may be an index unless the answer is a vote.
  private static func unnamedResults(of call: SpecCall, _ type: MessageType, _ sender: SpecServer) -> Fields {
    let results = call.values.flatMap { $0.value.elements ?? [$0.value] }
    var fields = Fields()
    fields[.success] = results.filter { $0.boolean != nil }.sole
    let number = type == .requestVoteResponse ? results.first(where: \.isNumber) : results.first
    let isOwnTerm = number?.naturalNumber == sender.currentTerm.value?.rawValue
    if results.count > 1, isOwnTerm { fields[.term] = number }
    return fields
  }

  /// The term and the result of a response; nothing shows how its indices count.
  private static func answer(in fields: Fields) -> Fields {
    var answer = fields.filter { [.term, .success, .rejected, .isPreVote].contains($0.key) }
    answer[.voteGranted] = fields[.voteGranted] ?? fields[.success]
    return answer
  }

  /// Converts an index, or removes it until a request has shown which number means "before the first entry".
  private mutating func renumber(
    _ field: SpecMessageField, withTerm termField: SpecMessageField, in fields: inout Fields,
    _ sender: SpecServer, _ reading: SpecReading
  ) {
    guard let number = fields.removeValue(forKey: field)?.integer, let log = sender.log else { return }
    let dummyCount = log.entries.count { $0.term == .known(.zero) }
    let isLogEmpty = log.lastIndex.rawValue == dummyCount
    let precedesEntries = fields[termField]?.integer.map { $0 <= 0 } ?? isLogEmpty
    if shifts[field] == nil, precedesEntries, (-1...1).contains(number) {
      shifts[field] = Int64(dummyCount) - reading.indexShift - number
    }
    fields[field] = shifts[field].map { .integer(number &+ $0) }
  }

  /// Whether an argument lists entries as the logs hold them, and not only their commands.
  private func holdsEntries(_ value: SpecValue?, _ reading: SpecReading) -> Bool {
    value?.elements?.allSatisfy { storedEntries.contains(reading.entry($0, at: .zero)) } ?? false
  }
}
