import TraceEvents

extension HistoryVariables {
  /// Appends the history.
  ///
  /// A vote that equals the voter's `votedFor` and `currentTerm` is encoded as the single byte `ownVote`.
  @inline(__always)
  static func encode(
    _ history: UnsafePointer<HistoryVariables>, into bytes: inout StateWriter, _ renaming: Renaming,
    _ state: ClusterState
  ) {
    bytes.append(history.pointee.restartCount)
    bytes.append(history.pointee.readCount)
    bytes.append(UInt8(history.pointee.leaderCount))
    for i in 0..<history.pointee.leaderCount {
      let leader = history.pointee.leaders[i]
      bytes.append(number: UInt64(leader.term))
      bytes.append(renaming.place(of: ServerID(UInt32(leader.server))))
    }
    let base = history.pointee.committedBase
    bytes.append(number: base.index.rawValue)
    if base.index > .zero { bytes.append(number: base.term.rawValue) }
    bytes.append(UInt8(history.pointee.committedCount))
    for i in 0..<history.pointee.committedCount {
      let committed = history.pointee.committed[i]
      bytes.append(number: UInt64(committed.term))
      committed.entry.encode(into: &bytes, renaming)
    }
    for place in 0..<state.serverCount {
      let server = renaming.server(at: place)
      let vote = history.pointee.votes[Int(server.rawValue)]
      if vote.matches(state[server]) {
        bytes.append(ownVote)
      } else {
        bytes.append(renaming.mark(of: vote.term == 0 ? nil : ServerID(UInt32(vote.candidate))))
        bytes.append(number: UInt64(vote.term))
      }
    }
  }

  /// Replaces the history with an encoded one, whose servers are already decoded.
  mutating func read(_ bytes: inout StateReader, _ servers: UnsafeBufferPointer<ServerState>) {
    removeAll()
    restartCount = bytes.byte()
    readCount = bytes.byte()
    for _ in 0..<bytes.byte() {
      let term = Term(bytes.number())
      recordLeader(ServerID(UInt32(bytes.byte())), of: term)
    }
    let base = LogIndex(bytes.number())
    if base > .zero { forgetCommitted(upTo: LogPosition(term: Term(bytes.number()), index: base)) }
    for _ in 0..<bytes.byte() {
      let term = Term(bytes.number())
      recordCommitted(ServerLog.Entry(&bytes), at: lastCommitted.next, in: term)
    }
    for i in servers.indices {
      let server = ServerID(UInt32(i))
      let mark = bytes.byte()
      if mark == Self.ownVote {
        if let candidate = servers[i].votedFor {
          recordVote(of: server, for: candidate, in: servers[i].currentTerm)
        }
      } else {
        let term = Term(bytes.number())
        if let candidate = StateReader.server(mark) { recordVote(of: server, for: candidate, in: term) }
      }
    }
  }

  private static let ownVote: UInt8 = 0xff
}

extension HistoryVariables.Vote {
  /// Whether the server stores the same vote.
  @inline(__always)
  fileprivate func matches(_ server: ServerState) -> Bool {
    guard let candidate = server.votedFor else { return term == 0 }
    return term > 0 && UInt64(term) == server.currentTerm.rawValue
      && UInt32(self.candidate) == candidate.rawValue
  }
}
