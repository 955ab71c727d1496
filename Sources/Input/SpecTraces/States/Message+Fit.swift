import TraceEvents

extension Message {
  /// How well a request explains a follower's step: 2 if it causes the log's change, 1 if it may, 0 if not.
  func fit(changing old: SpecLog?, into new: SpecLog?) -> Int {
    guard case .appendEntriesRequest(let request) = body else { return 0 }
    guard let old, let new, let previous = request.prevLogIndex.value, old != new else { return 1 }
    guard old.term(at: previous) == request.prevLogTerm || previous == .zero else { return 0 }
    if new.lastIndex > old.lastIndex {
      let brought = request.entries.entries
      var index = old.lastIndex.next
      while index <= new.lastIndex {
        guard brought.contains(where: { $0.index == index && new[index] == $0 }) else { return 0 }
        index = index.next
      }
      return 2
    }
    guard let entry = request.entries.entries.first, let replaced = old[entry.index] else { return 0 }
    return replaced.term != entry.term ? 2 : 0
  }
}
