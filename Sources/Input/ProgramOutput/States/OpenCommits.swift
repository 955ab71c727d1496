import TraceEvents

/// Watches the entries that are committed only if the commit index counts from 0, as long as the records leave that open.
struct OpenCommits {
  private static let entryMaximum = 64

  private var watched: [(group: GroupID, entry: LogEntry, term: Term)] = []

  /// Whether a log would contradict such an entry: it is a later leader's, or has committed another one at its index.
  mutating func isContradicted(by log: ObservedLog, _ state: Observation, in group: GroupID) -> Bool {
    guard let term = state.currentTerm.value else { return false }
    // A leader must have the watched entries, whatever it has committed.
    let commit = state.commitIndex.value ?? .zero
    func entry(at index: LogIndex) -> LogEntry? {
      index > log.base.index
        ? log.entries.dropFirst(Int(index.rawValue - log.base.index.rawValue - 1)).first : nil
    }
    let next = commit.adding(1)
    let isContradicted = watched.contains { earlier in
      let own = entry(at: earlier.entry.index)
      guard earlier.group == group, earlier.entry.index > log.base.index, own != earlier.entry else {
        return false
      }
      return state.role == .known(.leader) && term > earlier.term
        || own != nil && commit > .zero && next >= earlier.entry.index
    }
    if commit > .zero, let own = entry(at: next),
      !watched.contains(where: { $0.entry == own && $0.group == group })
    {
      watched = watched.suffix(Self.entryMaximum) + [(group, own, term)]
    }
    return isContradicted
  }
}
