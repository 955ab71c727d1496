/// Keeps the behaviors of one file apart from those of other files, in groups that are named after the file.
struct SeparateBehaviors {
  let file: String

  func regroup(_ events: inout [TraceEvent], from start: Int = 0, _ symbols: TraceSymbols) {
    for i in start..<events.count { events[i].group = group(for: events[i].group, symbols) }
  }

  /// The note for a behavior that the file's reader has under a group of its own.
  func note(of behavior: CheckedBehavior, in own: GroupID, _ symbols: TraceSymbols) -> Note {
    var behavior = behavior
    for i in behavior.states.indices { regroup(&behavior.states[i].events, symbols) }
    return .behavior(behavior, of: group(for: own, symbols))
  }

  private func group(for own: GroupID, _ symbols: TraceSymbols) -> GroupID {
    symbols.group(own == TraceSymbols.defaultGroup ? file : "\(symbols[own]) of \(file)")
  }
}
