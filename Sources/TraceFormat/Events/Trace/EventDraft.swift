/// The fields of an event while a reader gathers them, in any order and from any syntax.
///
/// Flat, so that one table of field names serves the native format and every log mapping; `finish()` then makes the typed
/// event, or says which field is missing.
package struct EventDraft: Sendable {
  package var name: EventName?
  package var group: GroupID = TraceSymbols.defaultGroup
  package var server: Observed<ServerID> = .unknown
  package var time: Observed<WallTime> = .unknown
  package var clock: Observed<VectorClock> = .unknown
  package var observation = Observation()

  package var role: Observed<Role> = .unknown
  package var candidate: Observed<ServerID> = .unknown
  package var leader: Observed<ServerID> = .unknown
  package var displayName: Observed<NameID> = .unknown
  package var term: Observed<Term> = .unknown
  package var index: Observed<LogIndex> = .unknown
  package var lastLogIndex: Observed<LogIndex> = .unknown
  package var lastLogTerm: Observed<Term> = .unknown
  package var payload: Observed<PayloadHash> = .unknown
  package var coversTermAndVote: Observed<Bool> = .unknown
  package var configuration: Observed<ConfigurationID> = .unknown
  package var entries = EntryBatch()
  package var message = MessageDraft()
  package var client: Observed<NameID> = .unknown
  package var request: Observed<UInt64> = .unknown
  package var action: Observed<ClientOperation.Action> = .unknown
  package var isAppend = false
  package var readMethod: Observed<ClientOperation.ReadMethod> = .unknown
  package var key: Observed<NameID> = .unknown
  package var expected: Observed<PayloadHash> = .unknown
  package var outcome: Observed<ClientOperation.Outcome> = .unknown
  package var leaseBegin: Observed<WallTime> = .unknown
  package var leaseEnd: Observed<WallTime> = .unknown
  package var topic: Observed<Diagnostic.Topic> = .unknown
  package var peer: Observed<ServerID> = .unknown
  package var duration: Observed<UInt64> = .unknown
  package var detail: Observed<NameID> = .unknown

  package init() {}

  /// The typed event at a position.
  ///
  /// - Throws: the first required field that is missing.
  package func finish(at position: SourcePosition) throws(MissingField) -> TraceEvent {
    TraceEvent(
      group: group, server: try require(server, "server"), position: position, kind: try kind(),
      observation: observation, time: time, clock: clock)
  }

  /// Decides whether the observation is the state before or after the event.
  ///
  /// A term and a role that the event cannot change hold after it too. A `roleChanged` line that shows a role
  /// other than the new one shows the state before.
  package mutating func settleMoment() {
    if observation.moment == .before, let name, name.keepsTerm, observation.showsRoleAndTermOnly {
      observation.moment = .after
    }
    guard name == .roleChanged, let shown = observation.role.value, let next = role.value else { return }
    if shown != next { observation.moment = .before }
  }

  private func kind() throws(MissingField) -> EventKind {
    guard let name else { throw MissingField("event") }
    switch name {
    case .start: return .start
    case .stop: return .stop
    case .crash: return .crash
    case .serverNamed: return .serverNamed(try require(displayName, "name"))
    case .roleChanged: return .roleChanged(try require(role, "role"))
    case .campaignStarted: return .campaignStarted
    case .voteGranted: return .voteDecided(try vote(isGranted: true, isPreVote: false))
    case .voteRefused: return .voteDecided(try vote(isGranted: false, isPreVote: false))
    case .preVoteGranted: return .voteDecided(try vote(isGranted: true, isPreVote: true))
    case .preVoteRefused: return .voteDecided(try vote(isGranted: false, isPreVote: true))
    case .leaderObserved: return .leaderObserved(try require(leader, "leader"))
    case .messageSent: return .messageSent(try message.finish())
    case .messageReceived: return .messageReceived(try message.finish())
    case .messageDropped: return .messageDropped(try message.finish())
    case .messageDuplicated: return .messageDuplicated(try message.finish())
    case .entriesAppended: return .entriesAppended(appended)
    case .logTruncated: return .logTruncated(from: try require(index, "index"))
    case .persisted: return .persisted(persistence)
    case .committed: return .committed(CommitAdvance(index: try require(index, "index"), entryTerm: term))
    case .applied: return .applied(LogEntry(index: try require(index, "index"), term: term, payload: payload))
    case .snapshotTaken: return .snapshotTaken(try snapshot())
    case .snapshotInstalled: return .snapshotInstalled(try snapshot())
    case .configurationProposed: return .configurationProposed(try configurationChange())
    case .configurationInUse: return .configurationInUse(try configurationChange())
    case .clientCalled: return .clientCalled(try clientOperation())
    case .clientReturned: return .clientReturned(try clientOperation())
    case .leaseHeld:
      return .leaseHeld(Lease(begin: try require(leaseBegin, "begin"), end: try require(leaseEnd, "end")))
    case .troubleReported:
      return .reported(
        Diagnostic(
          try require(topic, "trouble"), peer: peer, duration: duration, count: entries.count, index: index,
          detail: detail))
    case .observed: return .observed
    }
  }

  private func vote(isGranted: Bool, isPreVote: Bool) throws(MissingField) -> VoteDecision {
    VoteDecision(
      candidate: try require(candidate, "candidate"), term: term, isGranted: isGranted,
      isPreVote: isPreVote, lastLogIndex: lastLogIndex, lastLogTerm: lastLogTerm)
  }

  /// The batch, or a single entry if the source gives only an index.
  private var appended: EntryBatch {
    guard entries.entries.isEmpty, let index = index.value else { return entries }
    return EntryBatch(count: entries.count, entries: [LogEntry(index: index, term: term, payload: payload)])
  }

  private var persistence: Persistence {
    Persistence(coversTermAndVote: coversTermAndVote.value ?? false, lastLogIndex: lastLogIndex)
  }

  private func snapshot() throws(MissingField) -> Snapshot {
    Snapshot(
      lastIncludedIndex: try require(index, "index"), lastIncludedTerm: term,
      configuration: configuration, content: payload)
  }

  private func configurationChange() throws(MissingField) -> ConfigurationChange {
    ConfigurationChange(configuration: try require(configuration, "configuration"), index: index)
  }

  private func clientOperation() throws(MissingField) -> ClientOperation {
    var operation = ClientOperation(
      client: try require(client, "client"), request: try require(request, "request"), action: action,
      key: key, value: payload, outcome: outcome, index: index)
    operation.expected = expected
    operation.isAppend = isAppend
    operation.readMethod = readMethod
    return operation
  }
}

/// A required field of an event that its source did not provide.
package struct MissingField: Error, Hashable, Sendable {
  /// The field's name in the native format.
  package let field: String

  init(_ field: StaticString) { self.field = "\(field)" }
}

package func require<Value>(_ observed: Observed<Value>, _ field: StaticString) throws(MissingField) -> Value
{
  guard let value = observed.value else { throw MissingField(field) }
  return value
}

extension Observation {
  /// Whether nothing of the log, of commits or of the state machine is shown.
  fileprivate var showsRoleAndTermOnly: Bool {
    var other = self
    other.moment = .after
    other.currentTerm = .unknown
    other.votedFor = .unknown
    other.role = .unknown
    other.leader = .unknown
    return other == Observation()
  }
}

extension EventName {
  /// Whether a server that prints such a line is in the same term and role before and after it.
  fileprivate var keepsTerm: Bool {
    switch self {
    case .entriesAppended, .logTruncated, .persisted, .committed, .applied, .snapshotTaken: true
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteGranted, .voteRefused,
      .preVoteGranted, .preVoteRefused, .leaderObserved, .messageSent, .messageReceived, .messageDropped,
      .messageDuplicated, .snapshotInstalled, .configurationProposed, .configurationInUse, .clientCalled,
      .clientReturned, .leaseHeld, .troubleReported, .observed:
      false
    }
  }
}
