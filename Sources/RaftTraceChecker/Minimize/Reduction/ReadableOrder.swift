import RaftExploration
import TraceDiagnosis

/// Reorders a run so that each server's steps are adjacent, as long as it still shows the violation.
///
/// A run is a partial order, and a trace is one of its linearizations (Lamport 1978). The one with the fewest switches between
/// servers is the easiest to read. Each move is validated by executing it.
struct ReadableOrder {
  /// The most candidates that one pass tests.
  private static let callMaximum = 300

  func improve<Problem>(_ reduction: inout Reduction<Problem>) where Problem.Element == ScheduledStep {
    let end = reduction.callCount + Self.callMaximum
    var tried: Set<ReadabilityCost> = []
    while improveOnce(&reduction, end, &tried) {}
  }

  /// Takes the best move that makes the run easier to read; false if there is none.
  private func improveOnce<Problem>(
    _ reduction: inout Reduction<Problem>, _ end: Int, _ tried: inout Set<ReadabilityCost>
  ) -> Bool where Problem.Element == ScheduledStep {
    let steps = reduction.current
    let cost = ReadabilityCost(steps)
    var moves: [(cost: ReadabilityCost, steps: [ScheduledStep])] = []
    forEachMove(of: steps) { moved in
      let movedCost = ReadabilityCost(moved)
      if movedCost < cost, !tried.contains(movedCost) { moves.append((movedCost, moved)) }
    }
    for move in moves.sorted(by: { $0.cost < $1.cost }) {
      guard !reduction.isStopped, reduction.callCount < end else { return false }
      if tried.insert(move.cost).inserted, reduction.improve(with: move.steps) { return true }
    }
    return false
  }

  /// Calls `body` with every order that results from moving consecutive steps of one server.
  private func forEachMove(of steps: [ScheduledStep], _ body: ([ScheduledStep]) -> Void) {
    for part in parts(of: steps) {
      var rest = steps
      rest.removeSubrange(part)
      for place in 0...rest.count where place != part.lowerBound {
        guard isBoundary(place, of: rest, beside: steps[part.lowerBound]) else { continue }
        var moved = rest
        moved.insert(contentsOf: steps[part], at: place)
        body(moved)
      }
    }
  }

  /// The ranges to move: each step, and the prefixes and suffixes of each block of one server's steps.
  private func parts(of steps: [ScheduledStep]) -> [Range<Int>] {
    var parts: [Range<Int>] = []
    var begin = 0
    while begin < steps.count {
      var end = begin + 1
      while end < steps.count, steps[end].action.place == steps[begin].action.place { end += 1 }
      for k in begin..<end { parts.append(k..<k + 1) }
      for k in (begin..<end).dropLast() where end - k > 1 { parts.append(k..<end) }
      for k in (begin..<end).dropFirst(2) { parts.append(begin..<k) }
      begin = end
    }
    return parts
  }

  /// Whether inserting here splits no block of another server's consecutive steps.
  private func isBoundary(_ place: Int, of steps: [ScheduledStep], beside step: ScheduledStep) -> Bool {
    guard place > 0, place < steps.count else { return true }
    let before = steps[place - 1].action.place
    let after = steps[place].action.place
    return before != after || before == step.action.place
  }
}

extension Reduction where Element == ScheduledStep {
  /// Tries a run of the same length, and adopts it if it is easier to read once executed.
  mutating func improve(with candidate: [ScheduledStep]) -> Bool {
    guard let executed = attempt(candidate), ReadabilityCost(executed) < ReadabilityCost(current) else {
      return false
    }
    replace(with: executed)
    return true
  }
}
