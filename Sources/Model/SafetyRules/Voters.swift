package import TraceEvents

/// The servers among whom a quorum is counted.
package enum Voters: QuorumSystem, Sendable {
  /// Those of any configuration that the deciding server may have been using (Raft §6).
  case configurations([Configuration])
  /// So many servers, of which these may be some.
  case count(Int, among: [ServerID])

  package func shortfall(_ mayAgree: (ServerID) -> Bool) -> (voters: [ServerID], count: Int)? {
    switch self {
    case .configurations(let possible):
      return QuorumCount(in: possible, by: mayAgree).votersWithoutMajority.map { ($0, $0.count) }
    case .count(let count, let servers):
      let unnamed = max(0, count - servers.count)
      return servers.count(where: mayAgree) + unnamed < Quorum.majority(of: count) ? (servers, count) : nil
    }
  }

  package func isQuorum(_ agrees: (ServerID) -> Bool) -> Bool {
    switch self {
    case .configurations(let possible): QuorumCount(in: possible, by: agrees) == .reached
    case .count(let count, let servers): servers.count(where: agrees) >= Quorum.majority(of: count)
    }
  }
}
