/// The states that a search has found, numbered in order of discovery, each with the step that first led to it.
struct SearchTree {
  private let visited = VisitedStates()
  /// For each state, its parent and the position of the step among the parent's steps.
  private var parents: [UInt32] = [0]
  private var ordinals: [UInt16] = [0]

  /// - Parameter root: the fingerprint of the initial state.
  init(root: UInt64) { _ = visited.insert(root) }

  var count: Int { parents.count }

  /// Adds the successors that are new, and appends them to the next frontier.
  ///
  /// - Returns: the "sometimes" conditions that the new states meet.
  mutating func add(_ expansion: ChunkExpansion, to next: inout Frontier) -> UInt64 {
    var metConditions: UInt64 = 0
    visited.prefetch(expansion.successors)
    expansion.forEachSuccessor { successor, bytes in
      guard visited.insert(successor.fingerprint) else { return }
      metConditions |= successor.metConditions
      parents.append(successor.parent)
      ordinals.append(successor.ordinal)
      next.append(bytes)
    }
    return metConditions
  }

  /// The positions of the steps that lead from the initial state to a state.
  func ordinals(to state: UInt32) -> [UInt16] {
    var path: [UInt16] = []
    var number = Int(state)
    while number != 0 {
      path.append(ordinals[number])
      number = Int(parents[number])
    }
    return path.reversed()
  }
}
