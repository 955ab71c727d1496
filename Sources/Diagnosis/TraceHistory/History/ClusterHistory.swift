package import TraceEvents

/// What happened to one Raft group: its servers and their processes, its membership, its leaders, and when it had none.
///
/// Reports, JSON and the timeline read this history. Its final state and its marks on guesses
/// come from the ledger of the diagnosis. No verdict depends on it. It compares the
/// timestamps of different servers, corrected as far as messages show that their clocks differ.
package struct ClusterHistory: Sendable {
  /// Every server that has a log or that another server names, by name.
  package var servers: [Server] = []
  /// The members of the first configuration that the logs show; nil if they show none from before the first change.
  package internal(set) var initialMembers: [ServerID]?
  /// The changes in the order in which they happened, each listed once.
  package internal(set) var membershipChanges: [MembershipChange] = []
  /// The leaderships in the order in which they began.
  package var leaderships: [Leadership] = []
  /// The time without a leader after the last leadership, if that has ended.
  package var finalOutage: Outage?
  /// The periods in which so many voters were down that the group had no quorum, or none to spare.
  package var shortages: [VoterShortage] = []
  package var finalState = FinalState()
  /// Whether a later lifetime of the cluster has replaced this one, which then has no final state.
  package private(set) var isReplaced = false

  /// The leaders that cannot be placed among the leaderships, because no line shows their election.
  package internal(set) var unplacedLeaders: [UnplacedLeader] = []
  package internal(set) var unnamedLeaders: [UnnamedLeader] = []
  /// Each server's `ServerRestart`s in order, each preceded by its `TermLoss` and `LogLoss`, if any.
  package var restarts: [any Fact] = []

  /// The time without a leader before each leadership and after the last one.
  package var outages: [Outage] { leaderships.map(\.outageBefore) + finalOutage.asList }

  package var ends: some Sequence<LeadershipEnd> { leaderships.lazy.compactMap(\.end) }

  /// The end of the predecessor of the leadership at an index.
  package func change(before index: Int) -> LeadershipEnd? {
    leaderships[index].predecessor.flatMap { leaderships[$0].end }
  }

  package mutating func markReplaced() {
    isReplaced = true
    finalState = FinalState(voters: finalState.voters)
    for i in shortages.indices { shortages[i].isOngoing = false }
    for i in servers.indices where servers[i].state != .down && servers[i].state != .removed {
      servers[i].state = .unknown
      servers[i].stateLine = nil
    }
  }

  package func server(_ id: ServerID) -> Server? { servers.first { $0.id == id } }

  /// The leaderships that began in a period, and the one that was in office when it began.
  package func leaderships(in period: Period) -> [Int] {
    let incumbent = period.since.flatMap { since in leaderships.lastIndex { $0.start.time.isBefore(since) } }
    return leaderships.indices.filter { $0 == incumbent || period.overlaps([leaderships[$0].start]) }
  }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    func relocate(_ facts: inout [some Fact]) { for i in facts.indices { facts[i].relocate(move) } }
    for i in servers.indices { servers[i].relocate(move) }
    for i in leaderships.indices { leaderships[i].relocate(move) }
    for i in restarts.indices { restarts[i].relocate(move) }
    finalOutage?.relocate(move)
    relocate(&membershipChanges)
    relocate(&shortages)
    relocate(&unplacedLeaders)
    relocate(&unnamedLeaders)
  }
}
