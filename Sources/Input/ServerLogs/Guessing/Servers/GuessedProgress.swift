import TraceEvents

/// Tells a server's new commits and applied entries from lines that repeat them.
struct GuessedProgress {
  enum Verdict { case new, repeated, doubtful }

  private struct Step {
    let index: UInt64
    let shape: Int
    let payload: UInt64?
    let time: Int64?
    /// The highest term that its server had shown.
    let term: UInt64
  }

  private var latest: [EventName: Step] = [:]
  /// Whether an index was back at the first entry, as after a restart.
  private var hasBegunAgain = false

  /// The highest commit index beside another step.
  private var shownCommit: UInt64 = 0

  /// Whether such an index does not fall, which it may in a restart that no line shows.
  mutating func admits(commit: UInt64) -> Bool {
    guard commit >= max(shownCommit, latest[.committed]?.index ?? 0) else { return false }
    shownCommit = commit
    return true
  }

  func beginsAgain(with event: LineEvent, _ line: LineContext) -> Bool {
    guard event.name == .applied, event[.event(.index)] == 1, let last = latest[.applied] else {
      return false
    }
    return last.index > 1 && last.shape == line.shape
  }

  mutating func consider(_ event: LineEvent, _ line: LineContext, in term: UInt64, showsRestarts: Bool)
    -> Verdict
  {
    // Index 0 is a placeholder, or the program counts from 0.
    guard let index = event[.event(.index)], index > 0 else { return .repeated }
    let step = Step(
      index: index, shape: line.shape, payload: event[.event(.payload)], time: line.time, term: term)
    let statesDecrease = event[.state(.commitIndex, .before)] ?? 0 > index
    if let last = latest[event.name], !statesDecrease {
      // Two kinds of lines may follow the same entries at different paces.
      let isOtherKind = step.shape != last.shape
      let saysLess = step.payload == nil && last.payload != nil
      let isSame = index == last.index && (isOtherKind || step.payload == last.payload)
      if saysLess || isSame { return .repeated }
      if index == 1, last.index > 1 { hasBegunAgain = true }
      // A server that commits less in a later term may have restarted.
      let isLater = event.name == .committed && term > last.term
      let mayFollowRestart = !showsRestarts && (hasBegunAgain || line.isInTest || isLater)
      // Threads that commit at the same moment may print in either order.
      let mayBeLate = event.name == .committed && step.time.map { $0 <= last.time ?? .min } == true
      if index <= last.index, mayBeLate || isOtherKind || mayFollowRestart { return .doubtful }
    }
    latest[event.name] = step
    return .new
  }
}
