package import TraceEvents

/// The past events that invariants need.
///
/// No server reads them.
///
/// raft.tla's `elections` and `allLogs` have the same purpose.
package struct HistoryVariables: Sendable, BitwiseCopyable {
  /// The number of recorded election winners, which are sorted by term.
  package private(set) var leaderCount = 0
  private(set) var leaders: InlineArray<16, Leader>
  /// The number of committed entries after `committedBase`.
  ///
  /// Each has the lowest term in which it was committed.
  package private(set) var committedCount = 0
  private(set) var committed: InlineArray<16, Committed>
  /// Entries up to this position are committed, and are no longer stored individually.
  package private(set) var committedBase = LogPosition.zero
  /// Each server's latest vote.
  private(set) var votes: InlineArray<7, Vote>
  /// The number of restarts, which saturates at 255.
  package var restartCount: UInt8 = 0
  /// The number of reads served, modulo 256.
  package var readCount: UInt8 = 0

  struct Leader: Sendable, BitwiseCopyable {
    var term: UInt32
    var server: UInt8
  }

  struct Committed: Sendable, BitwiseCopyable {
    var entry: ServerLog.Entry
    var term: UInt32
  }

  struct Vote: Equatable, Sendable, BitwiseCopyable {
    var term: UInt32
    var candidate: UInt8
  }

  package init() {
    leaders = InlineArray(repeating: Leader(term: 0, server: 0))
    committed = InlineArray(repeating: Committed(entry: .none, term: 0))
    votes = InlineArray(repeating: Vote(term: 0, candidate: 0))
  }

  /// Forgets everything.
  mutating func removeAll() {
    leaderCount = 0
    committedCount = 0
    committedBase = .zero
    restartCount = 0
    readCount = 0
    votes = InlineArray(repeating: Vote(term: 0, candidate: 0))
  }

  // MARK: Elections

  /// The first winner of a term, or nil if there is none or the term is too old to be stored.
  @inline(__always)
  package func leader(of term: Term) -> ServerID? {
    for i in 0..<leaderCount where leaders[i].term == term.rawValue {
      return ServerID(UInt32(leaders[i].server))
    }
    return nil
  }

  func leader(at i: Int) -> Leader { leaders[i] }

  @inline(never)
  mutating func recordLeader(_ server: ServerID, of term: Term) {
    for i in 0..<leaderCount where leaders[i].term == term.rawValue { return }
    if leaderCount == 16 {
      for i in 1..<16 { leaders[i - 1] = leaders[i] }
      leaderCount -= 1
    }
    var i = leaderCount
    while i > 0, leaders[i - 1].term > term.rawValue {
      leaders[i] = leaders[i - 1]
      i -= 1
    }
    leaders[i] = Leader(term: UInt32(truncatingIfNeeded: term.rawValue), server: UInt8(server.rawValue))
    leaderCount += 1
  }

  // MARK: Votes

  /// The first candidate that a server voted for in a term, if the server has not voted in a later term.
  @inline(__always)
  package func vote(of voter: ServerID, in term: Term) -> ServerID? {
    let vote = votes[Int(voter.rawValue)]
    return vote.term == term.rawValue && vote.term > 0 ? ServerID(UInt32(vote.candidate)) : nil
  }

  /// Records the first vote of a term.
  ///
  /// A second vote in the term does not replace it.
  package mutating func recordVote(of voter: ServerID, for candidate: ServerID, in term: Term) {
    guard votes[Int(voter.rawValue)].term < term.rawValue else { return }
    votes[Int(voter.rawValue)] = Vote(
      term: UInt32(truncatingIfNeeded: term.rawValue), candidate: UInt8(candidate.rawValue))
  }

  /// Forgets a vote of an earlier term, in which the voter can no longer vote.
  mutating func forgetVote(of voter: ServerID, before term: Term) {
    if votes[Int(voter.rawValue)].term < term.rawValue {
      votes[Int(voter.rawValue)] = Vote(term: 0, candidate: 0)
    }
  }

  // MARK: Commitment

  /// The highest index that was ever committed by any server.
  package var lastCommitted: LogIndex { LogIndex(committedBase.index.rawValue + UInt64(committedCount)) }

  /// The first entry committed at an index and the lowest term in which it was committed, or nil if unknown.
  @inline(__always)
  package func committedEntry(at index: LogIndex) -> (entry: ServerLog.Entry, term: Term)? {
    guard index > committedBase.index, index <= lastCommitted else { return nil }
    let found = committed[Int(index.rawValue - committedBase.index.rawValue) - 1]
    return (found.entry, Term(UInt64(found.term)))
  }

  @inline(never)
  package mutating func recordCommitted(_ entry: ServerLog.Entry, at index: LogIndex, in term: Term) {
    if index == lastCommitted.next {
      if committedCount == 16 { forgetOldestCommitted() }
      committed[committedCount] = Committed(entry: entry, term: UInt32(truncatingIfNeeded: term.rawValue))
      committedCount += 1
    } else if index > committedBase.index, index <= lastCommitted {
      let slot = Int(index.rawValue - committedBase.index.rawValue) - 1
      guard committed[slot].entry == entry, term.rawValue < committed[slot].term else { return }
      committed[slot].term = UInt32(truncatingIfNeeded: term.rawValue)
    }
  }

  /// Starts the record after a position up to which all entries are committed.
  mutating func forgetCommitted(upTo position: LogPosition) { committedBase = position }

  private mutating func forgetOldestCommitted() {
    committedBase = LogPosition(term: committed[0].entry.term, index: committedBase.index.next)
    for i in 1..<16 { committed[i - 1] = committed[i] }
    committedCount -= 1
  }
}
