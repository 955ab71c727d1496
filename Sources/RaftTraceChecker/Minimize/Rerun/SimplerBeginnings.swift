import RaftModel
import TraceFormat

/// Simpler initial states for a run, each with one simplification.
struct SimplerBeginnings {
  private let rerun: Rerun
  private let state: ClusterState

  init(of rerun: Rerun) {
    self.rerun = rerun
    state = rerun.initialState
  }

  /// The largest simplification first.
  var all: [Rerun] { withoutState + withoutServers }

  /// The run with all servers in term 0 and with empty logs; empty if that is impossible or no change.
  private var withoutState: [Rerun] {
    guard rerun.servers.contains(where: { !isNew($0) }), let membership = commonMembership else { return [] }
    var fresh = ClusterState(serverCount: state.serverCount, membership: .none)
    for i in rerun.servers where !state[i].membership.voters.isEmpty {
      fresh[i] = ServerState(membership: membership)
    }
    return [with(fresh, rerun.servers)]
  }

  private func isNew(_ i: ServerID) -> Bool {
    state[i].currentTerm == .zero && state[i].log.lastIndex == .zero && state[i].votedFor == nil
  }

  /// Removes two voters or one server, the last first; three voters remain, because with two the quorum is both.
  ///
  /// From an odd number of voters, removing one leaves the quorum size unchanged, and removing two lowers it by one.
  private var withoutServers: [Rerun] {
    guard rerun.servers.allSatisfy({ state[$0].log.lastIndex == .zero }), let membership = commonMembership
    else { return [] }
    let voters = rerun.servers.reversed().filter(membership.voters.contains)
    var pairs: [[ServerID]] = []
    if voters.count >= 5 {
      for (place, i) in voters.enumerated() { pairs += voters[(place + 1)...].map { [i, $0] } }
    }
    let single = rerun.servers.reversed().filter { !membership.voters.contains($0) || voters.count > 3 }
    return (pairs + single.map { [$0] }).compactMap { without($0, membership) }
  }

  private func without(_ left: [ServerID], _ membership: Membership) -> Rerun? {
    var rest = membership
    for server in left {
      rest = Membership(
        voters: rest.voters.removing(server), outgoingVoters: rest.outgoingVoters.removing(server),
        learners: rest.learners.removing(server))
    }
    let servers = rerun.servers.filter { !left.contains($0) }
    guard !servers.isEmpty else { return nil }
    var smaller = state
    for i in state.allServers where !state[i].membership.voters.isEmpty {
      smaller[i].log = ServerLog(membership: left.contains(i) ? .none : rest)
    }
    return with(smaller, servers)
  }

  /// The initial configuration, if all servers that have one agree on it.
  private var commonMembership: Membership? {
    let memberships = rerun.servers.map { state[$0].membership }.filter { !$0.voters.isEmpty }
    guard let first = memberships.first, memberships.allSatisfy({ $0 == first }) else { return nil }
    return first
  }

  private func with(_ state: ClusterState, _ servers: [ServerID]) -> Rerun {
    Rerun(rules: rerun.rules, initialState: state, servers: servers, goesBack: rerun.goesBack)
  }
}
