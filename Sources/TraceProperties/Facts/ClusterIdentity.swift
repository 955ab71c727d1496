import TraceFormat

/// Works out which lines belong to one cluster and which names to one server.
///
/// Two lines contradict each other only within one cluster, so every violation is checked against the result, `ServerNames`.
struct ClusterIdentity {
  private var membership = InferredMembership()
  private var recreations: ClusterRecreations
  private var nameless = NamelessServers()
  private var removedServers = RemovedServers()
  private var reusedGroups = ReusedGroups()

  init(symbols: TraceSymbols) { recreations = ClusterRecreations(symbols: symbols) }

  /// Takes in any event as it was read, including diagnostics.
  mutating func consider(asRead event: TraceEvent) {
    removedServers.consider(event)
    reusedGroups.consider(event)
  }

  /// Takes in an event of a server as the properties see it.
  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    membership.consider(event, context)
    recreations.consider(event, context)
    nameless.consider(event, context.symbols)
  }

  mutating func finish(_ symbols: TraceSymbols) -> ServerNames {
    membership.settle(symbols)
    recreations.settle(removed: removedServers)
    return ServerNames(
      symbols: symbols, membership: membership, recreations: recreations, nameless: nameless,
      reusedGroups: reusedGroups.groups)
  }
}
