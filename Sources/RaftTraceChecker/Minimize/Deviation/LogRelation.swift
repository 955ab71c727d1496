import RaftModel
import TraceFormat

/// How the log after a step derives from the previous log and the message.
enum LogRelation: Hashable, Sendable {
  case unchanged
  case empty
  case withoutLast
  /// The log up to prevLogIndex.
  case throughPrevious
  /// The log up to prevLogIndex, followed by the message's entries.
  case throughMessage
  /// Like `throughMessage`, without the message's last entry.
  case throughMessageButLast
  /// The old log, truncated after the index of the message's last entry.
  case cutAfterMessage
  /// The old log with the message's entries appended.
  case withMessageAtEnd
  /// The log up to the commit index from before the step.
  case throughCommit
  /// The message's entries overwrite old ones, and later entries are kept.
  case overwritten
  /// One more entry in the server's current term; the term of the associated entry is ignored.
  case withEntry(ServerLog.Entry)
  /// Only the message's snapshot.
  case snapshotOfMessage
  /// The message's snapshot, and the old entries after it.
  case snapshotOfMessageAndRest
  case exact([ServerLog.Entry])

  static let all: [LogRelation] = [
    .unchanged, .throughMessage, .throughPrevious, .cutAfterMessage, .withMessageAtEnd, .overwritten,
    .throughMessageButLast, .withoutLast,
    .throughCommit, .empty, .snapshotOfMessage, .snapshotOfMessageAndRest,
  ]

  /// The log after the step; nil if the relation does not apply or the model's log is full.
  func value(_ step: StepKnowledge) -> ServerLog? {
    var log = step.before.log
    let request = step.received(.appendEntriesRequest)
    switch self {
    case .unchanged: return log
    case .empty: log.truncate(from: log.firstIndex)
    case .withoutLast:
      guard log.count > 0 else { return nil }
      log.truncate(from: log.lastIndex)
    case .throughPrevious:
      guard let request else { return nil }
      log.truncate(from: request.prevLog.index.next)
    case .cutAfterMessage:
      guard let request else { return nil }
      log.truncate(from: request.lastNewIndex.next)
    case .throughMessage, .throughMessageButLast:
      guard let request, request.prevLog.index <= log.lastIndex else { return nil }
      log.truncate(from: request.prevLog.index.next)
      guard Self.append(request.entries, to: &log) else { return nil }
      guard self == .throughMessageButLast else { return log }
      if request.entries.isEmpty { return nil }
      log.truncate(from: log.lastIndex)
    case .withMessageAtEnd:
      guard let request, !request.entries.isEmpty, Self.append(request.entries, to: &log) else { return nil }
    case .overwritten:
      guard let request, !request.entries.isEmpty, Self.overwrite(request, in: &log) else { return nil }
    case .throughCommit: log.truncate(from: step.before.commitIndex.next)
    case .withEntry(var entry):
      guard !log.isFull else { return nil }
      entry.term = step.expected.currentTerm
      log.append(entry)
    case .snapshotOfMessage, .snapshotOfMessageAndRest:
      guard let snapshot = step.received(.installSnapshotRequest)?.snapshot else { return nil }
      guard self == .snapshotOfMessageAndRest else { return ServerLog(snapshot: snapshot) }
      guard snapshot.position.index >= log.snapshot.position.index else { return nil }
      if snapshot.position.index > log.lastIndex { return ServerLog(snapshot: snapshot) }
      log.compact(into: snapshot)
    case .exact(let entries):
      log.truncate(from: log.firstIndex)
      guard entries.count <= ServerLog.capacity else { return nil }
      for entry in entries { log.append(entry) }
    }
    return log
  }

  private static func append(_ entries: EntryList, to log: inout ServerLog) -> Bool {
    guard log.count + entries.count <= ServerLog.capacity else { return false }
    for k in 0..<entries.count { log.append(entries[k]) }
    return true
  }

  private static func overwrite(_ request: Packet, in log: inout ServerLog) -> Bool {
    for k in 0..<request.entries.count {
      let index = request.index(ofEntry: k)
      if log[index] != nil {
        log.replace(at: index, with: request.entries[k])
      } else if index == log.lastIndex.next, !log.isFull {
        log.append(request.entries[k])
      } else {
        return false
      }
    }
    return true
  }

  /// Every relation that yields this log in the step; `exact` only if no other does.
  static func fitting(_ log: ServerLog, _ step: StepKnowledge) -> [LogRelation] {
    var found = all.filter { $0.value(step)?.hasSameTerms(as: log) ?? false }
    if log.count == step.before.log.count + 1, let last = log[log.lastIndex] {
      let relation = LogRelation.withEntry(last)
      if relation.value(step)?.hasSameTerms(as: log) ?? false { found.append(relation) }
    }
    return found.isEmpty ? [.exact((0..<log.count).map { log.entry($0) })] : found
  }
}

extension ServerLog {
  /// Whether two logs have the same length, snapshot position and entry terms; a trace need not show who created an entry.
  func hasSameTerms(as other: ServerLog) -> Bool {
    guard lastIndex == other.lastIndex, snapshot.position == other.snapshot.position else { return false }
    var index = max(firstIndex, other.firstIndex)
    while index <= lastIndex {
      if self[index]?.term != other[index]?.term { return false }
      index = index.next
    }
    return lastTerm == other.lastTerm
  }

  /// The entry at a zero-based offset after the snapshot.
  func entry(_ place: Int) -> Entry { self[LogIndex(snapshot.position.index.rawValue + UInt64(place) + 1)]! }
}
