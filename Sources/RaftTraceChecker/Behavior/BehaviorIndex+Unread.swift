/// Keeps a step from being blamed while a variable that would justify it is unread (law 1).
extension BehaviorIndex {
  /// The variables that were not understood, and with which the step may be right.
  func unreadVariables(excusing finding: Finding) -> [String] {
    guard !finding.isProven else { return [] }
    switch finding.values {
    // A leader that was not recognized may have asked for it.
    case .removesEntry, .storesForeignEntry, .commitsAhead: return unreadRoles.asList
    case .forgetsEntry:
      // A restart that only loads the copy on disk is right; the step that relied on the entry is not.
      let changed = states[step(of: finding)].changedVariables
      return durableCopies.filter { !changed.contains($0) }
    default: return []
    }
  }
}
