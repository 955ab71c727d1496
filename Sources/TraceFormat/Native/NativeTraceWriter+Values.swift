/// Each method writes one key and its value, or nothing if the value is unknown.
extension NativeTraceWriter {
  mutating func write(_ key: StaticString, _ index: LogIndex) {
    json.member(key, index.rawValue)
  }

  mutating func write(_ key: StaticString, _ index: Observed<LogIndex>) {
    if case .known(let index) = index { write(key, index) }
  }

  mutating func write(_ key: StaticString, _ term: Observed<Term>) {
    json.member(key, term.value?.rawValue)
  }

  mutating func write(_ key: StaticString, _ isTrue: Observed<Bool>) {
    json.member(key, isTrue.value)
  }

  mutating func write(_ key: StaticString, _ role: Observed<Role>) {
    json.member(key, verbatim: role.value?.word)
  }

  mutating func write(_ key: StaticString, _ time: Observed<WallTime>) {
    guard case .known(let time) = time else { return }
    var text: [UInt8] = []
    text.reserveCapacity(WallTime.iso8601LengthMaximum)
    time.appendISO8601(to: &text)
    json.key(key)
    json.value(utf8: text.span)
  }

  mutating func write(_ key: StaticString, _ server: ServerID) {
    mentionedServers?.insert(server)
    json.key(key)
    write(server.rawValue, in: symbols.serverNames)
  }

  /// Writes `null` for no server.
  mutating func write(_ key: StaticString, _ server: Observed<ServerID?>) {
    switch server {
    case .unknown: break
    case .known(nil):
      json.key(key)
      json.null()
    case .known(let server?): write(key, server)
    }
  }

  mutating func write(_ key: StaticString, _ group: GroupID) {
    json.key(key)
    write(group.rawValue, in: symbols.groupNames)
  }

  mutating func write(_ key: StaticString, _ name: NameID) {
    json.key(key)
    let masked = symbols.names.withBytes(of: name.rawValue) { SecretMask.masking(knownInName: $0.span) }
    guard let masked else { return write(name.rawValue, in: symbols.names) }
    json.value(NameTable.legible(masked[...]))
  }

  mutating func write(_ key: StaticString, _ position: SourcePosition) {
    json.member(key, verbatim: symbols.legibleDescription(position))
  }

  mutating func write(_ key: StaticString, _ clock: VectorClock) {
    json.key(key)
    json.beginObject()
    for server in symbols.sortedByName(clock.components.map(\.server)) {
      json.key(text: symbols.legibleName(server))
      json.value(clock[server])
    }
    json.endObject()
  }

  mutating func write(_ key: StaticString, _ configuration: Observed<ConfigurationID>) {
    guard case .known(let id) = configuration else { return }
    let configuration = symbols[id]
    json.key(key)
    json.beginObject()
    write("voters", configuration.voters)
    if configuration.isJoint { write("outgoingVoters", configuration.outgoingVoters) }
    if !configuration.learners.isEmpty { write("learners", configuration.learners) }
    json.endObject()
  }

  mutating func write(_ key: StaticString, _ servers: [ServerID]) {
    mentionedServers?.formUnion(servers)
    json.key(key)
    json.beginArray()
    for server in symbols.sortedByName(servers) { write(server.rawValue, in: symbols.serverNames) }
    json.endArray()
  }

  private mutating func write(_ number: UInt32, in table: NameTable) {
    table.withBytes(of: number) { name in
      if UTF8Sequence.firstInvalid(name.span) == nil {
        json.value(utf8: name.span)
      } else {
        json.value(NameTable.legible(name))
      }
    }
  }
}
