import TraceEvents

extension ClusterState {
  /// Appends the state with its servers renamed.
  func encode(into bytes: inout StateBytes, _ renaming: Renaming, scratch: inout StateBytes) {
    bytes.write { writer in
      var areServersCached = renaming.isIdentity
      for place in 0..<serverCount {
        let i = renaming.server(at: place)
        if renaming.isIdentity, cachedEncoding(of: i).append(to: &writer) { continue }
        areServersCached = false
        ServerState.encode(address(of: i), into: &writer, renaming, serverCount)
      }
      encodeMessages(into: &writer, renaming, scratch: &scratch)
      if areServersCached, cachedEncodingOfHistory.append(to: &writer) { return }
      HistoryVariables.encode(historyAddress, into: &writer, renaming, self)
    }
  }

  init(_ bytes: inout StateReader, serverCount: Int) {
    self.init(serverCount: serverCount, membership: .none)
    read(&bytes)
  }

  /// Replaces the state with an encoded one, without allocating.
  mutating func read(_ bytes: inout StateReader) {
    let serverCount = serverCount
    decode(
      &bytes, server: { $0.decode(&$1, serverCount: serverCount) }, network: { $0.read(&$1) },
      history: { $0.read(&$1, $2) })
  }
}

extension ServerState {
  /// The optional parts of an encoded server.
  ///
  /// A part with its initial value is omitted.
  struct Parts: OptionSet {
    var rawValue: UInt8
    static let machine = Parts(rawValue: 1)
    static let snapshot = Parts(rawValue: 2)
    static let votes = Parts(rawValue: 4)
    /// `nextIndex` and `matchIndex`.
    static let progress = Parts(rawValue: 8)
    /// The transfer target, the heartbeat round and the pending read.
    static let leading = Parts(rawValue: 16)
    static let extra = Parts(rawValue: 32)
    /// `lastApplied`, which is omitted if it equals `commitIndex`.
    static let unapplied = Parts(rawValue: 64)
  }

  @inline(__always)
  private var parts: Parts {
    var parts: Parts = []
    if machine != 0 { parts.insert(.machine) }
    if log.snapshot.position != .zero { parts.insert(.snapshot) }
    if !votesGranted.isEmpty { parts.insert(.votes) }
    if nextIndex != ServerTable() || matchIndex != ServerTable() { parts.insert(.progress) }
    if transferTarget != nil || heartbeatRound != 0 || read.isPending { parts.insert(.leading) }
    if extra != 0 { parts.insert(.extra) }
    if lastApplied != commitIndex { parts.insert(.unapplied) }
    return parts
  }

  @inline(__always)
  fileprivate static func encode(
    _ server: UnsafePointer<ServerState>, into bytes: inout StateWriter, _ renaming: Renaming,
    _ serverCount: Int
  ) {
    let parts = server.pointee.parts
    bytes.append(parts.rawValue)
    bytes.append(server.pointee.role.rawValue << 4 | renaming.mark(of: server.pointee.votedFor))
    bytes.append(number: server.pointee.currentTerm.rawValue)
    bytes.append(number: server.pointee.commitIndex.rawValue)
    if parts.contains(.unapplied) { bytes.append(number: server.pointee.lastApplied.rawValue) }
    if parts.contains(.machine) { bytes.append(word: server.pointee.machine) }
    ServerLog.encode(of: server, into: &bytes, renaming)
    if parts.contains(.votes) { bytes.append(renaming.places(of: server.pointee.votesGranted)) }
    if parts.contains(.progress) {
      for place in 0..<serverCount {
        let j = Int(renaming.server(at: place).rawValue)
        bytes.append(number: UInt64(server.pointee.nextIndex.storage[j]))
        bytes.append(number: UInt64(server.pointee.matchIndex.storage[j]))
      }
    }
    if parts.contains(.leading) {
      bytes.append(renaming.mark(of: server.pointee.transferTarget))
      bytes.append(server.pointee.heartbeatRound)
      server.pointee.read.encode(into: &bytes, renaming)
    }
    if parts.contains(.extra) { bytes.append(word: server.pointee.extra) }
  }

  /// Replaces the server with an encoded one.
  fileprivate mutating func decode(_ bytes: inout StateReader, serverCount: Int) {
    let parts = Parts(rawValue: bytes.byte())
    let roleAndVote = bytes.byte()
    forgetCampaignAndLeadership()
    role = Role(rawValue: roleAndVote >> 4)!
    votedFor = StateReader.server(roleAndVote & 15)
    currentTerm = Term(bytes.number())
    commitIndex = LogIndex(bytes.number())
    lastApplied = parts.contains(.unapplied) ? LogIndex(bytes.number()) : commitIndex
    machine = parts.contains(.machine) ? bytes.word() : 0
    log.read(&bytes, hasSnapshot: parts.contains(.snapshot))
    if parts.contains(.votes) { votesGranted = ServerSet(bits: bytes.byte()) }
    if parts.contains(.progress) {
      for i in 0..<UInt32(serverCount) {
        nextIndex[ServerID(i)] = LogIndex(bytes.number())
        matchIndex[ServerID(i)] = LogIndex(bytes.number())
      }
    }
    if parts.contains(.leading) {
      transferTarget = StateReader.server(bytes.byte())
      heartbeatRound = bytes.byte()
      read = PendingRead(&bytes)
    }
    extra = parts.contains(.extra) ? bytes.word() : 0
  }
}

extension Renaming {
  /// Encodes an optional server as its place plus one, or 0 for none.
  @inline(__always)
  func mark(of server: ServerID?) -> UInt8 {
    guard let server else { return 0 }
    return place(of: server) &+ 1
  }
}

extension StateReader {
  /// Decodes the result of `Renaming.mark(of:)`.
  static func server(_ byte: UInt8) -> ServerID? { byte == 0 ? nil : ServerID(UInt32(byte) - 1) }
}

extension PendingRead {
  @inline(__always)
  fileprivate func encode(into bytes: inout StateWriter, _ renaming: Renaming) {
    bytes.append(isPending ? 1 : 0)
    guard isPending else { return }
    bytes.append(round)
    bytes.append(renaming.places(of: acknowledgedBy))
    bytes.append(number: readIndex.rawValue)
    bytes.append(number: requirement.rawValue)
  }

  fileprivate init(_ bytes: inout StateReader) {
    guard bytes.byte() == 1 else {
      self = .none
      return
    }
    let round = bytes.byte()
    let acknowledgedBy = ServerSet(bits: bytes.byte())
    self.init(readIndex: LogIndex(bytes.number()), round: round, requirement: LogIndex(bytes.number()))
    self.acknowledgedBy = acknowledgedBy
  }
}
