/// Keeps the behaviors of one file apart from those of other files, in groups that are named after the file.
struct SeparateBehaviors {
  private let file: String
  /// The behaviors under the groups that the file's reader uses.
  private var behaviors: [GroupID: CheckedBehavior] = [:]

  init(file: String) { self.file = file }

  /// Lets the reader see only this file's behaviors, or undoes that.
  mutating func exchange(with symbols: TraceSymbols) { swap(&behaviors, &symbols.run.behaviors) }

  func regroup(_ events: inout [TraceEvent], from start: Int = 0, _ symbols: TraceSymbols) {
    for i in start..<events.count { events[i].group = group(for: events[i].group, symbols) }
  }

  /// Adds the behaviors to those of the whole input, when the file has ended.
  func publish(in symbols: TraceSymbols) {
    for (own, var behavior) in behaviors {
      for i in behavior.states.indices { regroup(&behavior.states[i].events, symbols) }
      symbols.run.behaviors[group(for: own, symbols)] = behavior
    }
  }

  private func group(for own: GroupID, _ symbols: TraceSymbols) -> GroupID {
    symbols.group(own == TraceSymbols.defaultGroup ? file : "\(symbols[own]) of \(file)")
  }
}
