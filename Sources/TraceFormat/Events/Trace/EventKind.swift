/// What happened at a server, in one vocabulary for every source.
///
/// Closed on purpose: a new kind must break the build wherever it matters.
public enum EventKind: Hashable, Sendable {
  /// A process starts a new incarnation; the observation shows the durable state that it recovered.
  case start
  /// A process shuts down cleanly.
  case stop
  /// A process ends without warning.
  case crash
  /// The server's display name, as interned in `TraceSymbols.names`.
  case serverNamed(NameID)

  case roleChanged(Role)
  /// The election timer fired, or TimeoutNow arrived: the server begins to campaign.
  case campaignStarted
  /// A voter decides on a candidate's request.
  case voteDecided(VoteDecision)
  /// The server learns who leads its current term.
  case leaderObserved(ServerID)

  case messageSent(Message)
  case messageReceived(Message)
  case messageDropped(Message)
  case messageDuplicated(Message)

  case entriesAppended(EntryBatch)
  /// The log loses the entries from this index on.
  case logTruncated(from: LogIndex)
  /// A write reached stable storage.
  case persisted(Persistence)
  case committed(CommitAdvance)
  case applied(LogEntry)

  case snapshotTaken(Snapshot)
  case snapshotInstalled(Snapshot)

  case configurationProposed(ConfigurationChange)
  case configurationInUse(ConfigurationChange)

  case clientCalled(ClientOperation)
  case clientReturned(ClientOperation)
  case leaseHeld(Lease)

  /// The server reports a problem or an ordinary event, which proves nothing about Raft's safety.
  case reported(Diagnostic)

  /// Only a state is observed, as by a poll or a dump.
  case observed
}

extension EventKind {
  /// The message that is sent, received, dropped or duplicated.
  @inlinable @inline(__always)
  package var message: Message? {
    switch self {
    case .messageSent(let message), .messageReceived(let message), .messageDropped(let message),
      .messageDuplicated(let message):
      message
    default: nil
    }
  }

  /// The operation of a client's call or return.
  @inlinable
  package var operation: ClientOperation? {
    switch self {
    case .clientCalled(let operation), .clientReturned(let operation): operation
    default: nil
    }
  }
}
