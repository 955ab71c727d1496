import TraceEvents

/// Emits the events of one server in one step of a specification.
///
/// `view` starts as the state before the step, and each event copies its part of the state after the step into it.
struct StateStory {
  let id: ServerID
  private let group: GroupID
  private let position: SourcePosition
  private(set) var view: SpecServer
  /// Whether another server already had the term into which the step leads.
  var isTermOfAnother = false

  init(of server: ServerID, as state: SpecServer, _ group: GroupID, _ position: SourcePosition) {
    id = server
    view = state
    self.group = group
    self.position = position
  }

  /// Emits one event, with `view` as its observation.
  func emit(_ kind: EventKind, _ events: inout [TraceEvent], _ moment: Observation.Moment = .after) {
    var observation = view.observation
    observation.moment = moment
    events.append(
      TraceEvent(group: group, server: id, position: position, kind: kind, observation: observation))
  }

  func start(_ events: inout [TraceEvent]) { emit(.start, &events) }

  /// Emits a crash and a start with the persisted state.
  mutating func restart(as after: SpecServer, _ events: inout [TraceEvent]) {
    emit(.crash, &events)
    view = after
    emit(.start, &events)
  }

  /// Emits the changes that a step makes.
  mutating func emitChanges(to after: SpecServer, received: [Message], _ events: inout [TraceEvent]) {
    emitTerm(after, received, &events)
    emitVote(after, received, &events)
    let isReplaced = replacesCommitted(after)
    // A server that drops entries as it takes office, as in CCF, has not done so as a leader.
    if after.role == .known(.leader), view.role != after.role, let log = view.log, let target = after.log,
      target.lastIndex < log.lastIndex
    {
      emitLog(after, &events)
    }
    emitRole(after, &events)
    emitLog(after, &events)
    emitConfiguration(after, &events)
    emitCommit(after, isReplaced: isReplaced, &events)
    emitApplied(after, &events)
    emitRemainingChanges(after, &events)
  }

  /// Emits a new term, from an election or from a message.
  private mutating func emitTerm(
    _ after: SpecServer, _ received: [Message], _ events: inout [TraceEvent]
  ) {
    guard after.currentTerm != view.currentTerm else { return }
    // A leader without its own vote in its new term has taken that term from another server.
    let lacksOwnVote = after.votedFor.isKnown && after.votedFor != .known(id)
    let staysLeader =
      view.role == .known(.leader) && after.role == view.role && (lacksOwnVote || isTermOfAnother)
    let isTermOfMessage = received.contains { $0.term == after.currentTerm }
    let campaigns = after.currentTerm.isKnown && after.hasCampaigned && !isTermOfMessage && !staysLeader
    if campaigns, after.currentTerm.value ?? .zero > view.currentTerm.value ?? .zero {
      emit(.campaignStarted, &events, .before)
    }
    view.currentTerm = after.currentTerm
    view.leader = after.leader
    let votes = after.votedFor.value ?? nil
    // A new term clears the vote; a vote in the same step gets its own event afterwards.
    view.votedFor = votes == nil ? after.votedFor : .known(nil)
    let role: Observed<Role> =
      campaigns ? .known(.candidate) : after.role == .known(.leader) ? view.role : after.role
    if campaigns, votes == id { view.votedFor = after.votedFor }
    if role != view.role || campaigns, let role = role.value {
      view.role = .known(role)
      emit(.roleChanged(role), &events)
    } else {
      emit(.observed, &events)
    }
    if campaigns, votes == id { emitOwnVote(&events) }
  }

  private func emitOwnVote(_ events: inout [TraceEvent]) {
    emit(
      .voteDecided(
        VoteDecision(
          candidate: id, term: view.currentTerm, isGranted: true,
          lastLogIndex: view.observation.lastLogIndex, lastLogTerm: view.observation.lastLogTerm)), &events)
  }

  private mutating func emitVote(
    _ after: SpecServer, _ received: [Message], _ events: inout [TraceEvent]
  ) {
    guard after.votedFor != view.votedFor else { return }
    view.votedFor = after.votedFor
    guard case .known(let candidate?) = after.votedFor else { return emit(.observed, &events) }
    if candidate == id { return emitOwnVote(&events) }
    var decision = VoteDecision(candidate: candidate, term: after.currentTerm, isGranted: true)
    for message in received where message.source == candidate && message.term == after.currentTerm {
      guard case .requestVoteRequest(let request) = message.body else { continue }
      decision.lastLogIndex = request.lastLogIndex
      decision.lastLogTerm = request.lastLogTerm
    }
    emit(.voteDecided(decision), &events)
  }

  private mutating func emitRole(_ after: SpecServer, _ events: inout [TraceEvent]) {
    guard after.role != view.role else { return }
    view.role = after.role
    if let role = after.role.value { emit(.roleChanged(role), &events) }
  }

  /// Truncates the log at the first entry that differs, and appends the new entries.
  private mutating func emitLog(_ after: SpecServer, _ events: inout [TraceEvent]) {
    guard var log = view.log, let target = after.log, log != target else {
      view.log = after.log
      return
    }
    if target.offset != log.offset { emitSnapshot(after, &log, target, &events) }
    var index = max(log.firstIndex, target.firstIndex)
    while index <= min(log.lastIndex, target.lastIndex), log[index] == target[index] { index = index.next }
    if index <= log.lastIndex {
      log.truncate(from: index)
      view.log = log
      emit(.logTruncated(from: index), &events)
    }
    view.log = target
    var entries: [LogEntry] = []
    while let entry = target[index] {
      entries.append(entry)
      index = index.next
    }
    if !entries.isEmpty { emit(.entriesAppended(EntryBatch(entries)), &events) }
    for entry in entries where view.role == .known(.leader) {
      guard let members = target.configurations[entry.index] else { continue }
      emit(
        .configurationProposed(ConfigurationChange(configuration: members, index: .known(entry.index))),
        &events)
    }
  }

  /// Emits a snapshot, taken or installed, when the log's first index moves.
  private mutating func emitSnapshot(
    _ after: SpecServer, _ log: inout SpecLog, _ target: SpecLog, _ events: inout [TraceEvent]
  ) {
    let snapshot = Snapshot(lastIncludedIndex: target.offset, lastIncludedTerm: target.offsetTerm)
    // The server took the snapshot itself if it already held and had committed the last included entry.
    let isOwn =
      target.offset > log.offset && target.offset <= log.lastIndex
      && target.offset <= view.commitIndex.value ?? .zero
      && log.term(at: target.offset).agrees(with: target.offsetTerm)
    if isOwn {
      log.entries.removeFirst(Int(target.offset.rawValue - log.offset.rawValue))
    } else {
      log.entries = target.entries
    }
    log.offset = target.offset
    log.offsetTerm = target.offsetTerm
    view.log = log
    view.snapshot = after.snapshot
    if !isOwn {
      view.commitIndex = after.commitIndex
      view.lastApplied = after.lastApplied
    }
    emit(isOwn ? .snapshotTaken(snapshot) : .snapshotInstalled(snapshot), &events)
  }

  private mutating func emitConfiguration(_ after: SpecServer, _ events: inout [TraceEvent]) {
    guard after.configuration != view.configuration else { return }
    view.configuration = after.configuration
    guard let configuration = after.configuration.value else { return }
    emit(.configurationInUse(ConfigurationChange(configuration: configuration)), &events)
  }

  /// Whether the entry at the commit index was replaced, so that the state now shows a different entry as committed.
  private func replacesCommitted(_ after: SpecServer) -> Bool {
    guard let index = after.commitIndex.value, index > .zero, let entry = after.log?[index] else {
      return false
    }
    return view.log?[index] != entry
  }

  private mutating func emitCommit(
    _ after: SpecServer, isReplaced: Bool, _ events: inout [TraceEvent]
  ) {
    guard after.commitIndex != view.commitIndex || isReplaced else { return }
    view.commitIndex = after.commitIndex
    guard let index = after.commitIndex.value else { return }
    let term = after.log?.term(at: index) ?? .unknown
    emit(.committed(CommitAdvance(index: index, entryTerm: term)), &events)
  }

  private mutating func emitApplied(_ after: SpecServer, _ events: inout [TraceEvent]) {
    guard let last = after.lastApplied.value, let log = after.log, var index = view.lastApplied.value,
      index < last
    else { return }
    index = max(index, log.offset)
    while index < min(last, log.lastIndex) {
      index = index.next
      guard let entry = log[index] else { continue }
      view.lastApplied = .known(index)
      emit(.applied(entry), &events)
    }
    view.lastApplied = after.lastApplied
  }

  /// Emits any change that no other event has shown.
  private mutating func emitRemainingChanges(_ after: SpecServer, _ events: inout [TraceEvent]) {
    let shown = view.observation
    view = after
    if view.observation != shown { emit(.observed, &events) }
  }
}
