extension RiskyStep {
  /// The step with the lines that show its harm; nil if none do.
  func refutation(given violations: [Finding]) -> Finding? {
    guard let lines = harm ?? violations.first(where: isCause)?.witnesses else { return nil }
    var refutation = step
    let cited = Set([step.position] + step.causes.map(\.position))
    refutation.causes += lines.filter { !cited.contains($0.position) }
    return refutation
  }

  private func isCause(of violation: Finding) -> Bool {
    guard violation.group == step.group else { return false }
    switch risk {
    case .election(let term):
      guard case .leaderLacksCommitted(let leader, term, _, _, _, _) = violation.values else { return false }
      return leader == step.server
    case .commit(let indices, let follower, let term):
      guard let index = violation.values.lostIndex(after: term), indices.contains(index) else { return false }
      return violation.witnesses.contains { $0.server == follower }
    }
  }
}

extension Values {
  /// The index at which a committed entry is lost or contradicted.
  ///
  /// - Parameter term: that of a mixed request, whose commit index the leaders of the next terms need not have.
  fileprivate func lostIndex(after term: Term) -> LogIndex? {
    switch self {
    case .committedEntryLost(_, _, let index), .differentEntriesCommitted(let index, _, _): index
    case .leaderLacksCommitted(_, _, _, let index, _, let bound) where bound > term: index
    default: nil
    }
  }
}
