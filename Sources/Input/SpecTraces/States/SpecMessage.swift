import TraceEvents
import TraceIO

/// A specification's message, translated to a Raft message.
struct SpecMessage {
  /// Nil if the type is not one of Raft's, or the source is not named.
  private(set) var message: Message?
  /// Nil unless the type is none of Raft's, and both ends are named.
  private(set) var named: BehaviorState.NamedMessage?
  /// Whether an acknowledgement gives the follower's last index.
  private(set) var showsLastIndexAsMatch = false

  /// Whether its fields are named as in raft.tla and the specifications derived from it.
  private(set) var hasFieldsOfRaftTLA = false

  /// Whether the message was understood; one that lacks standard fields but has unknown ones was not.
  var isKnown: Bool {
    if case .requestVoteResponse(let response)? = message?.body {
      return !hasUnknownField || response.voteGranted.isKnown
    }
    guard case .appendEntriesRequest? = message?.body else { return message != nil }
    return !hasUnknownField || [.prevLogIndex, .prevLogTerm, .entries].allSatisfy { fields[$0] != nil }
  }

  private let reading: SpecReading
  private var fields: [SpecMessageField: SpecValue] = [:]
  private var hasUnknownField = false

  /// Reads a record with a type; nil if the value is not a message.
  ///
  /// - Parameter path: the servers whose queue holds the message.
  init?(_ value: SpecValue, _ path: [ServerID], _ reading: SpecReading) {
    guard case .function(let pairs) = value, !pairs.isEmpty else { return nil }
    self.reading = reading
    var choice = MessageFieldChoice()
    gather(pairs, depth: 0, into: &choice)
    for pair in pairs {
      if case .function(let inner) = pair.value { gather(inner, depth: 1, into: &choice) }
    }
    fields = choice.fields
    hasUnknownField = choice.hasUnknownField
    guard let type = fields[.type]?.name ?? fields[.type]?.variant?.tag else { return nil }
    if let known = reading.vocabulary.messageType(SpecWord(type)) {
      message = message(known, path)
    } else if let source = end(.source, path, isSource: true).value,
      let destination = end(.destination, path, isSource: false).value
    {
      named = BehaviorState.NamedMessage(type, from: source, to: destination, term: term(.term).value)
    }
  }

  /// Builds a message from fields that are already identified.
  init(_ type: MessageType, fields: [SpecMessageField: SpecValue], _ reading: SpecReading) {
    self.reading = reading
    self.fields = fields
    message = message(type, [])
  }

  private mutating func gather(_ pairs: [SpecValue.Pair], depth: Int, into choice: inout MessageFieldChoice) {
    for pair in pairs {
      guard case .text(let name) = pair.key else { continue }
      if name == "mterm" || name == "mTerm" || name == "m_term" { hasFieldsOfRaftTLA = true }
      choice.consider(pair.value, named: name, reading.vocabulary.messageField(SpecWord(name)), depth: depth)
    }
  }

  private mutating func message(_ type: MessageType, _ path: [ServerID]) -> Message? {
    var draft = MessageDraft()
    draft.type = isPreVote ? type.asPreVote : type
    draft.source = end(.source, path, isSource: true)
    draft.destination = end(.destination, path, isSource: false)
    draft.term = term(.term)
    draft.lastLogIndex = index(.lastLogIndex)
    draft.lastLogTerm = term(.lastLogTerm)
    draft.voteGranted = Observed(fields[.voteGranted]?.boolean)
    draft.prevLogIndex = index(.prevLogIndex)
    draft.prevLogTerm = term(.prevLogTerm)
    draft.leaderCommit = index(.leaderCommit)
    draft.entries = entries(after: draft.prevLogIndex)
    draft.lastIncludedIndex = index(.lastIncludedIndex).or(draft.lastLogIndex)
    draft.lastIncludedTerm = term(.lastIncludedTerm).or(draft.lastLogTerm)
    takeAnswer(&draft)
    return try? draft.finish()
  }

  private var isPreVote: Bool { fields[.isPreVote]?.boolean == true }

  private mutating func takeAnswer(_ draft: inout MessageDraft) {
    let rejected = fields[.rejected]?.boolean.map { !$0 }
    draft.success = Observed(fields[.success]?.boolean ?? rejected)
    if draft.type == .requestVoteResponse || draft.type == .preVoteResponse {
      draft.voteGranted = draft.voteGranted.or(Observed(rejected))
    }
    draft.conflictIndex = index(.conflictIndex)
    draft.conflictTerm = term(.conflictTerm)
    guard draft.type == .appendEntriesResponse, draft.success != .known(false) else { return }
    let next = index(.nextIndex).map { $0.previous }
    draft.matchIndex = index(.matchIndex).or(next)
    if !draft.matchIndex.isKnown, draft.lastLogIndex.isKnown {
      draft.matchIndex = draft.lastLogIndex
      showsLastIndexAsMatch = true
    }
  }

  /// The sender or the receiver, taken from a field or else from the servers that index the message's queue.
  private func end(_ field: SpecMessageField, _ path: [ServerID], isSource: Bool) -> Observed<ServerID> {
    if let value = fields[field] { return Observed(reading.serverID(value)) }
    let sourceIsFirst = reading.vocabulary.mapping.queueOrder == .sourceFirst
    switch path.count {
    case 1: return isSource ? .unknown : .known(path[0])
    case 2: return .known(path[isSource == sourceIsFirst ? 0 : 1])
    default: return .unknown
    }
  }

  private func index(_ field: SpecMessageField) -> Observed<LogIndex> {
    Observed(fields[field].flatMap { reading.index(in: $0) })
  }

  private func term(_ field: SpecMessageField) -> Observed<Term> {
    Observed(fields[field]?.naturalNumber.map { Term($0) })
  }

  /// The entries of a request; without an index of their own they follow the previous one.
  private func entries(after previous: Observed<LogIndex>) -> EntryBatch {
    guard let value = fields[.entries], let elements = value.elements ?? value.pairs?.map({ $0.value }) else {
      return EntryBatch()
    }
    var entries: [LogEntry] = []
    for (number, element) in elements.enumerated() {
      let stated = reading.indexField(of: element).flatMap { reading.index($0) }
      let counted = previous.value.map { LogIndex($0.rawValue &+ UInt64(number) &+ 1) }
      guard let index = stated ?? counted else { return EntryBatch(count: elements.count) }
      entries.append(reading.entry(element, at: index))
    }
    return EntryBatch(entries.sorted { $0.index < $1.index })
  }
}
