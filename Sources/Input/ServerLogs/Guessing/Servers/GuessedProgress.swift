/// Tells a server's new commits and applied entries from lines that repeat them.
struct GuessedProgress {
  enum Verdict { case new, repeated, doubtful }

  private struct Step {
    let index: UInt64
    let shape: Int
    let payload: UInt64?
    let time: Int64?
  }

  private var latest: [EventName: Step] = [:]
  /// Whether an index was back at the first entry, as after a restart.
  private var hasBegunAgain = false

  mutating func consider(_ event: LineEvent, _ line: LineContext, showsRestarts: Bool) -> Verdict {
    // Index 0 is a placeholder, or the program counts from 0.
    guard let index = event[.event(.index)], index > 0 else { return .repeated }
    let step = Step(index: index, shape: line.shape, payload: event[.event(.payload)], time: line.time)
    let statesDecrease = event[.state(.commitIndex, .before)] ?? 0 > index
    if let last = latest[event.name], !statesDecrease {
      // Two kinds of lines may follow the same entries at different paces.
      let isOtherKind = step.shape != last.shape
      let saysLess = step.payload == nil && last.payload != nil
      let isSame = index == last.index && (isOtherKind || step.payload == last.payload)
      if saysLess || isSame { return .repeated }
      if index == 1, last.index > 1 { hasBegunAgain = true }
      let mayFollowRestart = !showsRestarts && (hasBegunAgain || line.isInTest)
      // Threads that commit at the same moment may print in either order.
      let mayBeLate = event.name == .committed && step.time.map { $0 <= last.time ?? .min } == true
      if index <= last.index, mayBeLate || isOtherKind || mayFollowRestart { return .doubtful }
    }
    latest[event.name] = step
    return .new
  }
}
