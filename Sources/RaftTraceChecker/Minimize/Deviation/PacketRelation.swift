import RaftModel
import TraceFormat

/// A message that a step sends, described by relations that carry over to another run.
struct PacketRelation: Hashable, Sendable {
  var kind: Packet.Kind
  var destination: DestinationRelation
  /// The message's `Packet.flag`, such as `voteGranted` or `success`.
  var flag: Bool
  var term: [TermRelation] = []
  /// The index of `lastLog`, of `prevLog` or of the snapshot.
  var position: [IndexRelation] = []
  /// The terms that the message states for that position and for its entries.
  var positionTerm = EntryTerm.ofLog
  var entryTerm = EntryTerm.ofLog
  /// `matchIndex` of an answer.
  var matchIndex: [IndexRelation] = []
  var leaderCommit: [IndexRelation] = []
  /// The number of entries that it carries.
  var entryCount = 0
  /// Every possible number of log entries between `position` and the first entry that the message carries.
  var entriesSkipped: [Int] = []

  /// The term that a message states for an entry.
  enum EntryTerm: Hashable, Sendable {
    case ofLog
    /// The sender's current term, regardless of the entry's.
    case ofSender
    case zero

    init(_ term: Term, entry: Term?, sender: Term) {
      self =
        entry == nil || entry == term ? .ofLog : term == .zero ? .zero : term == sender ? .ofSender : .ofLog
    }

    func value(entry: Term, sender: Term) -> Term {
      switch self {
      case .ofLog: entry
      case .ofSender: sender
      case .zero: .zero
      }
    }
  }

  enum DestinationRelation: Hashable, Sendable {
    case sender
    case exact(ServerID)
  }

  /// - Parameter twin: the message of the same kind and receiver that the rules send in this step, if any.
  init(_ packet: Packet, like twin: Packet?, after: ServerState, _ step: StepKnowledge) {
    kind = packet.kind
    destination = packet.destination == step.received?.source ? .sender : .exact(packet.destination)
    flag = packet.flag
    term = TermRelation.fitting(packet.term, step)
    func indices(_ index: LogIndex, _ expected: LogIndex?) -> [IndexRelation] {
      IndexRelation.fitting(
        index, step, mine: step.before.log.lastIndex, expected: expected ?? after.log.lastIndex,
        log: after.log,
        commit: after.commitIndex)
    }
    func statedTerm(_ stated: LogPosition) -> EntryTerm {
      stated.index == .zero
        ? .ofLog : EntryTerm(stated.term, entry: after.log.term(at: stated.index), sender: after.currentTerm)
    }
    switch kind {
    case .requestVoteRequest, .preVoteRequest:
      position = indices(packet.lastLog.index, twin?.lastLog.index)
      positionTerm = statedTerm(packet.lastLog)
    case .appendEntriesRequest:
      position = indices(packet.prevLog.index, twin?.prevLog.index)
      positionTerm = statedTerm(packet.prevLog)
      entryTerm = Self.entryTerm(packet, after)
      leaderCommit = indices(packet.leaderCommit, twin?.leaderCommit)
      entryCount = packet.entries.count
      entriesSkipped = Self.skipped(packet, twin, after.log)
    case .appendEntriesResponse, .installSnapshotResponse:
      matchIndex = indices(packet.matchIndex, twin?.matchIndex)
    case .installSnapshotRequest, .requestVoteResponse, .preVoteResponse, .timeoutNow: break
    }
  }

  /// How the terms of the message's entries relate to those in the log; `ofLog` unless one is zero or the sender's term instead.
  private static func entryTerm(_ packet: Packet, _ after: ServerState) -> EntryTerm {
    let terms = (0..<packet.entries.count).map { k in
      EntryTerm(
        packet.entries[k].term, entry: after.log[packet.index(ofEntry: k)]?.term, sender: after.currentTerm)
    }
    return terms.first { $0 != .ofLog } ?? .ofLog
  }

  private static func skipped(_ packet: Packet, _ twin: Packet?, _ log: ServerLog) -> [Int] {
    guard !packet.entries.isEmpty else { return [] }
    let missing = max(0, (twin?.entries.count ?? 0) - packet.entries.count)
    let fitting = [missing, 0, 1, 2, 3].filter { skipped in
      (0..<packet.entries.count).allSatisfy { k in
        log[packet.index(ofEntry: skipped + k)]?.term == packet.entries[k].term
      }
    }
    return fitting.isEmpty ? [missing] : fitting
  }

  /// The relations that fit both messages; nil if the messages differ in a way that no relation covers.
  func common(with other: PacketRelation) -> PacketRelation? {
    guard kind == other.kind, destination == other.destination, flag == other.flag,
      entryCount == other.entryCount, positionTerm == other.positionTerm, entryTerm == other.entryTerm
    else { return nil }
    var result = self
    guard StepDeviation.intersect(&result.term, other.term),
      StepDeviation.intersect(&result.position, other.position),
      StepDeviation.intersect(&result.matchIndex, other.matchIndex),
      StepDeviation.intersect(&result.leaderCommit, other.leaderCommit),
      StepDeviation.intersect(&result.entriesSkipped, other.entriesSkipped)
    else { return nil }
    return result
  }

  func receiver(_ step: StepKnowledge) -> ServerID? {
    switch destination {
    case .sender: step.received?.source
    case .exact(let server): server
    }
  }

  /// The message in another run; nil if the relations do not apply there.
  func packet(like twin: Packet?, after: ServerState, _ step: StepKnowledge) -> Packet? {
    guard let j = receiver(step), let term = term.first?.value(step) else { return nil }
    let i = step.server
    func index(_ relations: [IndexRelation], _ expected: LogIndex?) -> LogIndex {
      relations.first?.value(
        step, mine: step.before.log.lastIndex, expected: expected ?? after.log.lastIndex, log: after.log,
        commit: after.commitIndex) ?? .zero
    }
    func place(_ index: LogIndex) -> LogPosition {
      let own = after.log.term(at: index) ?? after.log.lastTerm
      return LogPosition(
        term: index == .zero ? own : positionTerm.value(entry: own, sender: after.currentTerm), index: index)
    }
    switch kind {
    case .requestVoteRequest:
      return .requestVoteRequest(
        from: i, to: j, term: term, lastLog: place(index(position, twin?.lastLog.index)), isTransfer: flag)
    case .preVoteRequest:
      return .preVoteRequest(from: i, to: j, term: term, lastLog: place(index(position, twin?.lastLog.index)))
    case .requestVoteResponse: return .requestVoteResponse(from: i, to: j, term: term, voteGranted: flag)
    case .preVoteResponse: return .preVoteResponse(from: i, to: j, term: term, voteGranted: flag)
    case .appendEntriesRequest:
      let previous = place(index(position, twin?.prevLog.index))
      return .appendEntriesRequest(
        from: i, to: j, term: term, prevLog: previous, entries: entries(after: previous.index, of: after),
        leaderCommit: index(leaderCommit, twin?.leaderCommit))
    case .appendEntriesResponse:
      return .appendEntriesResponse(
        from: i, to: j, term: term, success: flag, matchIndex: index(matchIndex, twin?.matchIndex))
    case .installSnapshotRequest:
      return .installSnapshotRequest(from: i, to: j, term: term, snapshot: after.log.snapshot)
    case .installSnapshotResponse:
      return .installSnapshotResponse(
        from: i, to: j, term: term, matchIndex: index(matchIndex, twin?.matchIndex))
    case .timeoutNow: return .timeoutNow(from: i, to: j, term: term)
    }
  }

  private func entries(after index: LogIndex, of sender: ServerState) -> EntryList {
    var list = EntryList()
    var next = LogIndex(index.rawValue + UInt64(entriesSkipped.first ?? 0) + 1)
    while list.count < min(entryCount, EntryList.capacity), var entry = sender.log[next] {
      entry.term = entryTerm.value(entry: entry.term, sender: sender.currentTerm)
      list.append(entry)
      next = next.next
    }
    return list
  }
}
