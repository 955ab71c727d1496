import TraceEvents

extension ClusterState {
  /// Appends the messages in an order that does not depend on when they were sent.
  @inline(__always)
  func encodeMessages(into bytes: inout StateWriter, _ renaming: Renaming, scratch: inout StateBytes) {
    let count = messageCount
    bytes.append(UInt8(count))
    withUnsafeTemporaryAllocation(of: UnsafeBufferPointer<UInt8>.self, capacity: Network.capacity) { sorted in
      scratch.removeAll()
      scratch.write { unsorted in
        for i in 0..<count {
          let start = unsorted.position
          Packet.encode(address(ofMessage: i), into: &unsorted, renaming)
          let message = UnsafeBufferPointer(start: start, count: unsorted.position - start)
          // Insertion sort by encoded bytes.
          var k = i
          while k > 0, message.precedes(sorted[k - 1]) {
            sorted[k] = sorted[k - 1]
            k -= 1
          }
          sorted[k] = message
        }
      }
      for i in 0..<count { bytes.append(sorted[i]) }
    }
  }
}

extension Network {
  mutating func read(_ bytes: inout StateReader) {
    removeAll()
    for _ in 0..<bytes.byte() { append(Packet(&bytes)) }
  }
}

extension Packet {
  private static let flagBit: UInt8 = 0x80

  @inline(__always)
  fileprivate static func encode(
    _ address: UnsafePointer<Packet>, into bytes: inout StateWriter, _ renaming: Renaming
  ) {
    var packet: Packet { @inline(__always) get { address.pointee } }
    bytes.append(packet.kind.rawValue | (packet.flag ? flagBit : 0))
    bytes.append(renaming.place(of: packet.source) << 4 | renaming.place(of: packet.destination))
    bytes.append(number: packet.term.rawValue)
    switch packet.kind {
    case .requestVoteRequest, .preVoteRequest:
      bytes.append(number: packet.lastLog.term.rawValue)
      bytes.append(number: packet.lastLog.index.rawValue)
    case .requestVoteResponse, .preVoteResponse, .timeoutNow: break
    case .appendEntriesRequest:
      bytes.append(number: packet.prevLog.term.rawValue)
      bytes.append(number: packet.prevLog.index.rawValue)
      bytes.append(number: packet.leaderCommit.rawValue)
      bytes.append(packet.round)
      bytes.append(UInt8(packet.entries.count))
      for i in 0..<packet.entries.count { address.pointee.entries.storage[i].encode(into: &bytes, renaming) }
    case .appendEntriesResponse:
      bytes.append(number: packet.matchIndex.rawValue)
      bytes.append(packet.round)
    case .installSnapshotRequest:
      let snapshot = packet.snapshot
      bytes.append(number: snapshot.position.term.rawValue)
      bytes.append(number: snapshot.position.index.rawValue)
      bytes.append(word: snapshot.content)
      snapshot.membership.encode(into: &bytes, renaming)
    case .installSnapshotResponse: bytes.append(number: packet.matchIndex.rawValue)
    }
  }

  @inline(__always)
  fileprivate init(_ bytes: inout StateReader) {
    let kindAndFlag = bytes.byte()
    let ends = bytes.byte()
    let i = ServerID(UInt32(ends >> 4))
    let j = ServerID(UInt32(ends & 15))
    let flag = kindAndFlag & Self.flagBit != 0
    let term = Term(bytes.number())
    switch Kind(rawValue: kindAndFlag & ~Self.flagBit)! {
    case .requestVoteRequest:
      self = .requestVoteRequest(from: i, to: j, term: term, lastLog: LogPosition(&bytes), isTransfer: flag)
    case .preVoteRequest: self = .preVoteRequest(from: i, to: j, term: term, lastLog: LogPosition(&bytes))
    case .requestVoteResponse: self = .requestVoteResponse(from: i, to: j, term: term, voteGranted: flag)
    case .preVoteResponse: self = .preVoteResponse(from: i, to: j, term: term, voteGranted: flag)
    case .timeoutNow: self = .timeoutNow(from: i, to: j, term: term)
    case .appendEntriesRequest:
      let prevLog = LogPosition(&bytes)
      let leaderCommit = LogIndex(bytes.number())
      let round = bytes.byte()
      var entries = EntryList()
      for _ in 0..<bytes.byte() { entries.append(ServerLog.Entry(&bytes)) }
      self = .appendEntriesRequest(
        from: i, to: j, term: term, prevLog: prevLog, entries: entries, leaderCommit: leaderCommit,
        round: round)
    case .appendEntriesResponse:
      self = .appendEntriesResponse(
        from: i, to: j, term: term, success: flag, matchIndex: LogIndex(bytes.number()), round: bytes.byte())
    case .installSnapshotRequest:
      let position = LogPosition(&bytes)
      let content = bytes.word()
      self = .installSnapshotRequest(
        from: i, to: j, term: term,
        snapshot: ServerLog.SnapshotState(
          position: position, membership: Membership(&bytes), content: content))
    case .installSnapshotResponse:
      self = .installSnapshotResponse(from: i, to: j, term: term, matchIndex: LogIndex(bytes.number()))
    }
  }
}

extension LogPosition {
  @inline(__always)
  fileprivate init(_ bytes: inout StateReader) {
    self.init(term: Term(bytes.number()), index: LogIndex(bytes.number()))
  }
}
