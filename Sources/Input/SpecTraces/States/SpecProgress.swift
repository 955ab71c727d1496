import TraceEvents

/// Reads the leaders' `nextIndex` and `matchIndex` from the states of a behavior.
///
/// Specifications count these indices in different ways, and some update them in several steps. A value is reported only if the
/// behavior shows that it has the meaning of Figure 2.
struct SpecProgress {
  /// Whether `matchIndex` is known to be the last replicated index, as in Figure 2, rather than a count.
  private let countsMatchAsRaft: Bool
  /// Whether `nextIndex` is known to be the next index to send; an election can also show this.
  private var countsNextAsRaft: Bool
  /// Whether a late response may overwrite the indices with older values, as in raft.tla; such values are omitted.
  private var mayRegress = false
  /// By leader, the highest `matchIndex` of each follower in the leader's term.
  private var highestMatches: [String: [ServerID: LogIndex]] = [:]

  /// Infers from the first state how the indices count; they are not read if a state may be in the middle of a step, as in PlusCal.
  init(first state: SpecState, _ servers: [SpecServer], _ reading: SpecReading) {
    let matches = servers.flatMap { $0.volatile.matchIndex?.pairs ?? [] }.compactMap(\.value.integer)
    let nexts = servers.flatMap { $0.volatile.nextIndex?.pairs ?? [] }.compactMap(\.value.integer)
    countsMatchAsRaft =
      state.variables["pc"] == nil
      && (reading.indexShift == 0 || !matches.isEmpty && matches.allSatisfy { $0 == -1 })
    countsNextAsRaft = !nexts.isEmpty && nexts.allSatisfy { reading.index($0).isKnownAbove(.zero) }
  }

  mutating func note(_ network: SpecNetwork) {
    if network.hasFieldsOfRaftTLA { mayRegress = true }
  }

  /// The state of each leader that was elected in a step, or whose indices changed in it.
  mutating func changes(
    from before: SpecServers, to after: SpecServers, _ reading: SpecReading
  ) -> [String: VolatileState] {
    var changes: [String: VolatileState] = [:]
    for (name, server) in after where countsMatchAsRaft && server.role == .known(.leader) {
      let earlier = before[name]
      let isElected = earlier?.role != server.role || earlier?.currentTerm != server.currentTerm
      guard isElected || earlier?.volatile != server.volatile else { continue }
      var progress = Self.progress(of: name, server, reading)
      if isElected {
        highestMatches[name] = nil
        if let end = server.log?.lastIndex.next, !progress.isEmpty,
          progress.allSatisfy({ $0.nextIndex == .known(end) })
        {
          countsNextAsRaft = true
        }
      }
      for k in progress.indices { omitUnreliable(&progress[k], of: name) }
      let state = VolatileState(progress: progress)
      if !state.progress.isEmpty { changes[name] = state }
    }
    return changes
  }

  /// The votes that a server has counted and its indices for the others, exactly as the state has them.
  func volatileState(of name: String, _ server: SpecServer, _ reading: SpecReading) -> VolatileState {
    var progress = countsMatchAsRaft ? Self.progress(of: name, server, reading) : []
    for k in progress.indices where !countsNextAsRaft { progress[k].nextIndex = .unknown }
    return VolatileState(
      progress: progress, votesGranted: Observed(server.volatile.votesGranted.flatMap(reading.servers)))
  }

  private mutating func omitUnreliable(_ progress: inout FollowerProgress, of leader: String) {
    // Index 0 is a placeholder for a server that the leader does not replicate to.
    if !countsNextAsRaft || progress.nextIndex == .known(.zero) { progress.nextIndex = .unknown }
    guard let match = progress.matchIndex.value else { return }
    let highest = max(match, highestMatches[leader]?[progress.follower] ?? .zero)
    highestMatches[leader, default: [:]][progress.follower] = highest
    guard mayRegress else { return }
    if match < highest { progress.matchIndex = .unknown }
    if let next = progress.nextIndex.value, next <= match { progress.nextIndex = .unknown }
  }

  private static func progress(of name: String, _ leader: SpecServer, _ reading: SpecReading)
    -> [FollowerProgress]
  {
    let nexts = leader.volatile.nextIndex?.pairs ?? []
    return (leader.volatile.matchIndex?.pairs ?? []).compactMap { pair in
      guard pair.key.serverName != name, let follower = reading.serverID(pair.key) else { return nil }
      let next = nexts.first { $0.key == pair.key }?.value.integer
      return FollowerProgress(
        follower: follower, nextIndex: Observed(next.flatMap { reading.index($0) }),
        matchIndex: Observed(pair.value.integer.flatMap { reading.index($0) }))
    }
  }
}
