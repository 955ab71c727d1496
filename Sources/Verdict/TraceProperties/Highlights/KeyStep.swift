package import TraceCore

/// A step of a server from which the story of a correct run can be built.
///
/// No verdict or cause depends on one.
package struct KeyStep: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    indirect case restarted(Recovered)
    case stopped
    case refused(ServerID)
    case elected
    /// The first line that shows a leader whose election has no line.
    case led(wasFollower: Bool)
    /// A leader has new entries of its own term.
    case created(ClosedRange<LogIndex>)
    case acknowledged(LogIndex, leader: ServerID, leaderTerm: Term)
    case rejected(leader: ServerID)
    case truncated(from: LogIndex)
    case installed(LogIndex)
    /// A leader advances its commit index.
    case committed(LogIndex)
    case configured(ConfigurationID, isProposal: Bool)
  }

  /// How far a group has come, in the order of reading.
  package struct Progress: Hashable, Sendable {
    package var commitIndex = LogIndex.zero
    package var elections = 0

    package init() {}
  }

  package let kind: Kind
  package let group: GroupID
  package let server: ServerID
  package let position: SourcePosition
  /// The term that the server's own lines have shown last.
  package let term: Term
  /// The number of the event in the order of reading.
  let ordinal: Int
  package let progress: Progress

  package var witness: Witness { Witness(position: position, server: server, statement: statement) }

  package var beginsLeadership: Bool {
    switch kind {
    case .elected, .led: true
    default: false
    }
  }

  // The optimizer of Swift 6.3 crashes if these are inlined into an optional chain.
  @inline(never) package var commitIndex: LogIndex? {
    if case .committed(let index) = kind { index } else { nil }
  }
  @inline(never) package var createdIndices: ClosedRange<LogIndex>? {
    if case .created(let range) = kind { range } else { nil }
  }
  @inline(never) package var truncatedIndex: LogIndex? {
    if case .truncated(let index) = kind { index } else { nil }
  }
  package var isRestart: Bool { if case .restarted = kind { true } else { false } }

  /// The index that a follower acknowledges to the leader of a term.
  package func acknowledgedIndex(to leadership: KeyStep) -> LogIndex? {
    guard case .acknowledged(let index, leadership.server, leadership.term) = kind else { return nil }
    return index
  }

  /// Whether both are lines of one server in one file, and this one is the earlier.
  package func precedes(_ other: KeyStep) -> Bool {
    server == other.server && position.file == other.position.file && ordinal < other.ordinal
  }

  /// Whether nothing suggests that this step comes after another server's.
  package func mayPrecede(_ other: KeyStep) -> Bool {
    guard position.file != other.position.file else { return ordinal < other.ordinal }
    guard let time = position.time, let otherTime = other.position.time else { return true }
    return time <= otherTime
  }

  private var statement: Statement {
    switch kind {
    case .restarted(let recovered): .started(recovered)
    case .stopped: .stopped
    case .refused(let candidate):
      reply(.requestVoteResponse(RequestVoteResponse(voteGranted: .known(false))), to: candidate)
    case .elected: .becameLeader(term)
    case .led: .leads(term)
    case .created(let indices): .appended(LogEntry(index: indices.lowerBound, term: .known(term)))
    case .acknowledged(let index, _, _): .acknowledged(index)
    case .rejected(let leader):
      reply(.appendEntriesResponse(AppendEntriesResponse(success: .known(false))), to: leader)
    case .truncated(let index): .truncated(from: index)
    case .installed(let index):
      .installedSnapshot(Snapshot(lastIncludedIndex: index, lastIncludedTerm: .unknown))
    case .committed(let index): .committed(index, entryTerm: .unknown)
    case .configured(let configuration, _): .configurationIs(configuration)
    }
  }

  private func reply(_ body: MessageBody, to peer: ServerID) -> Statement {
    .sent(Message(source: server, destination: .known(peer), term: .unknown, body: body))
  }
}
