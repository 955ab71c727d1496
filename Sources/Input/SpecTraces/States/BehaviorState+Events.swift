package import TraceEvents

extension BehaviorState.Server {
  /// The events of a step into another state, as a reader of these two states would emit them.
  ///
  /// - Precondition: neither log is compacted.
  package func events(
    to after: Self, restarts: Bool, handling message: Message?, _ group: GroupID, _ position: SourcePosition
  ) -> [TraceEvent] {
    var story = StateStory(of: id, as: specServer, group, position)
    var events: [TraceEvent] = []
    if restarts {
      story.restart(as: after.specServer, &events)
    } else {
      story.emitChanges(to: after.specServer, received: message.map { [$0] } ?? [], &events)
    }
    for k in events.indices where !observation.durableIndex.isKnown {
      events[k].observation.durableIndex = .unknown
    }
    return events
  }

  private var specServer: SpecServer {
    var server = SpecServer()
    server.currentTerm = observation.currentTerm
    server.role = observation.role
    server.votedFor = observation.votedFor
    server.leader = observation.leader
    server.commitIndex = observation.commitIndex
    server.lastApplied = observation.lastApplied
    server.log = log.map { SpecLog(entries: $0) }
    server.configuration = observation.configuration
    return server
  }
}
