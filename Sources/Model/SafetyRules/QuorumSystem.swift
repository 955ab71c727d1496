package import TraceEvents

/// Which sets of servers can make a decision.
package protocol QuorumSystem {
  /// False if the voters are unknown.
  func isQuorum(_ agrees: (ServerID) -> Bool) -> Bool

  /// The voters among whom no majority can agree, and their number; nil if a quorum may agree.
  func shortfall(_ mayAgree: (ServerID) -> Bool) -> (voters: [ServerID], count: Int)?
}

extension QuorumSystem {
  /// Whether a quorum supports a decision, may support it, or cannot.
  package func support(by stance: (ServerID) -> Support) -> Support {
    if isQuorum({ stance($0) == .supported }) { return .supported }
    return shortfall { stance($0) != .contradicted } == nil ? .unsupported : .contradicted
  }
}
