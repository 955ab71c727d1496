import RaftModel
import TraceFormat

/// A server's log as its lines show it: of any length, and possibly with an unknown prefix.
///
/// Unknown entries are filled with the most likely values, to complete messages; `isKnown` is then false.
struct ReadLog {
  private(set) var snapshot: ServerLog.SnapshotState
  private(set) var entries: [ServerLog.Entry] = []
  /// Whether every entry after the snapshot was shown.
  var isKnown = false

  init(membership: Membership) { snapshot = ServerLog.SnapshotState(membership: membership) }

  var lastIndex: LogIndex { LogIndex(snapshot.position.index.rawValue + UInt64(entries.count)) }
  var lastTerm: Term { entries.last?.term ?? snapshot.position.term }
  var last: LogPosition { LogPosition(term: lastTerm, index: lastIndex) }

  subscript(index: LogIndex) -> ServerLog.Entry? {
    guard index > snapshot.position.index, index <= lastIndex else { return nil }
    return entries[slot(index)]
  }

  func term(at index: LogIndex) -> Term? {
    index == snapshot.position.index ? snapshot.position.term : self[index]?.term
  }

  var membership: Membership { membership(at: lastIndex) }

  func membership(at index: LogIndex) -> Membership {
    var position = min(index, lastIndex)
    while position > snapshot.position.index {
      if let membership = self[position]?.membership { return membership }
      position = position.previous
    }
    return snapshot.membership
  }

  /// The index of the latest entry with a configuration; 0 for none.
  var membershipIndex: LogIndex {
    guard let slot = entries.lastIndex(where: \.isMembership) else { return .zero }
    return LogIndex(snapshot.position.index.rawValue + UInt64(slot) + 1)
  }

  /// Adds an entry at the index that a line gives, replacing all entries from there on.
  mutating func append(_ entry: ServerLog.Entry, at index: LogIndex) {
    let first = snapshot.position.index.next
    if index <= lastIndex { truncate(from: max(index, first)) }
    if index < first { return }
    if index != lastIndex.next { forget(upTo: LogPosition(term: entry.term, index: index.previous)) }
    if index == LogIndex(1) { isKnown = true }
    entries.append(entry)
  }

  /// Sets the end of the log, and marks everything before it as unknown.
  private mutating func forget(upTo end: LogPosition) {
    snapshot.membership = membership
    snapshot.position = end
    entries = []
    isKnown = false
  }

  mutating func truncate(from index: LogIndex) {
    if index <= LogIndex(1), snapshot.position.index == .zero { isKnown = true }
    guard index <= lastIndex else { return }
    let kept = index > snapshot.position.index ? slot(index) : 0
    entries.removeSubrange(kept...)
  }

  mutating func replace(at index: LogIndex, with entry: ServerLog.Entry) {
    guard self[index] != nil else { return }
    entries[slot(index)] = entry
  }

  /// Replaces the entries that a snapshot covers, and drops the later ones too unless `keepsSuffix` is set.
  mutating func compact(into snapshot: ServerLog.SnapshotState, keepsSuffix: Bool) {
    let end = snapshot.position.index
    if keepsSuffix, end >= self.snapshot.position.index, end <= lastIndex {
      entries.removeFirst(Int(end.rawValue - self.snapshot.position.index.rawValue))
    } else {
      entries = []
      isKnown = true
    }
    self.snapshot = snapshot
  }

  /// Initializes the log from a first line; unknown inner terms are assumed to equal the last term.
  mutating func begin(snapshotIndex: LogIndex, last: LogPosition) {
    snapshot.position = LogPosition(term: snapshotIndex == .zero ? .zero : last.term, index: snapshotIndex)
    let count = last.index.rawValue - min(last.index, snapshotIndex).rawValue
    entries = Array(repeating: .noOperation(term: last.term), count: Int(min(count, 16)))
    isKnown = count == 0 && snapshotIndex == .zero
  }

  mutating func setMembership(_ membership: Membership) { snapshot.membership = membership }

  /// The log in the model's form; nil if it exceeds the model's capacity.
  var modelled: ServerLog? {
    guard entries.count <= ServerLog.capacity else { return nil }
    var log = ServerLog(snapshot: snapshot)
    for entry in entries { log.append(entry) }
    return log
  }

  private func slot(_ index: LogIndex) -> Int {
    Int(index.rawValue - snapshot.position.index.rawValue) - 1
  }
}
