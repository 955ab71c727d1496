/// Writes an event's observed state.
extension NativeTraceWriter {
  /// Writes nothing for an empty observation.
  mutating func writeObservation(_ observation: Observation, of server: ServerID) {
    guard observation != Observation() else { return }
    writeKey(of: observation.moment)
    // Bypass the cache: a state hash's text can change, and a writer that collects servers must see them.
    let hasText = observation.stateHash.value.map { symbols.payloadTexts[$0] != nil } ?? false
    guard !hasText, mentionedServers == nil else { return writeState(observation) }
    let place = Int(server.rawValue) % observations.count
    let start = json.bytes.count
    if observations[place].value == observation { return json.value(json: observations[place].text) }
    writeState(observation)
    let text = json.bytes[start...]
    observations[place].remember(observation, of: text.span)
  }

  mutating func writeObservation(_ observation: Observation, with log: ObservedLog) {
    writeKey(of: observation.moment)
    writeState(observation, log: log)
  }

  private mutating func writeKey(of moment: Observation.Moment) {
    switch moment {
    case .before: json.key("before")
    case .after: json.key("after")
    }
  }

  private mutating func writeState(_ observation: Observation, log: ObservedLog? = nil) {
    json.beginObject()
    write("currentTerm", observation.currentTerm)
    write("votedFor", observation.votedFor)
    write("role", observation.role)
    write("leader", observation.leader)
    write("lastLogIndex", observation.lastLogIndex)
    write("lastLogTerm", observation.lastLogTerm)
    write("commitIndex", observation.commitIndex)
    write("lastApplied", observation.lastApplied)
    write("durableIndex", observation.durableIndex)
    write("snapshotIndex", observation.snapshotIndex)
    write("stateHash", observation.stateHash)
    write("configuration", observation.configuration)
    if let log { writeLog(log, snapshotIndex: observation.snapshotIndex.value ?? .zero) }
    json.endObject()
  }

  /// Writes a list of terms if that loses nothing, and otherwise one of entries.
  private mutating func writeLog(_ log: ObservedLog, snapshotIndex: LogIndex) {
    if let lastRun = log.earlierRuns.last {
      write("earlierTerms", entries: log.earlierRuns + (lastRun.index < log.base.index ? [log.base] : []))
      return write("log", entries: log.entries)
    }
    let followsSnapshot = log.base.index == snapshotIndex
    if followsSnapshot, snapshotIndex > .zero { write("snapshotTerm", log.base.term) }
    let hasOnlyTerms = log.entries.allSatisfy { $0.term.isKnown && !$0.payload.isKnown }
    guard followsSnapshot, hasOnlyTerms else { return write("log", entries: log.entries) }
    json.key("log")
    json.beginArray()
    for entry in log.entries {
      if let term = entry.term.value { json.value(term.rawValue) }
    }
    json.endArray()
  }
}
