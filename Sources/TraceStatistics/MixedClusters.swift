import TraceCore

/// Tells clusters apart whose lines stand in the same files under one name: two databases of a host, or a cluster that was restored
/// and has other identities since.
struct MixedClusters {
  private var membership = InferredMembership()

  mutating func consider(_ event: TraceEvent, _ dialect: SourceDialect, _ symbols: TraceSymbols) {
    let context = EventContext(
      slot: 0, life: ServerIncarnation(), dialect: dialect, group: 0, symbols: symbols)
    guard case .troubleReported(let report) = event.kind, report.trouble == .leaderAssumed,
      let leader = report.peer.value
    else { return membership.consider(event, context) }
    var observed = event
    observed.kind = .leaderObserved(leader)
    membership.consider(observed, context)
  }

  mutating func settle(_ symbols: TraceSymbols) { membership.settle(symbols) }

  /// The tracks of one group by the cluster that they are of; one cluster where lines do not show that there are several.
  ///
  /// Servers that no line joins may be of one cluster all the same. Only where both sides know others is it told as two.
  func split(_ tracks: [ServerTrack]) -> [[ServerTrack]] {
    var clusters: [[ServerTrack]] = []
    for track in tracks {
      if let i = clusters.firstIndex(where: { membership.areOfOneCluster($0[0].server, track.server) }) {
        clusters[i].append(track)
      } else {
        clusters.append([track])
      }
    }
    let known = clusters.filter { $0.contains { !$0.named.isEmpty } }
    guard known.count > 1 else { return [tracks] }
    let alone = clusters.filter { !$0.contains { !$0.named.isEmpty } }
    return [known[0] + alone.flatMap(\.self)] + known.dropFirst()
  }
}
