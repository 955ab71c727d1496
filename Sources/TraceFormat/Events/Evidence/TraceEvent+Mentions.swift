extension TraceEvent {
  /// Visits every server that the line mentions as a peer, not counting configurations.
  package func forEachOther(_ body: (ServerID) -> Void) {
    if let leader = observation.leader.value ?? nil { body(leader) }
    if let candidate = observation.votedFor.value ?? nil { body(candidate) }
    switch kind {
    case .leaderObserved(let leader): body(leader)
    case .voteDecided(let vote): body(vote.candidate)
    case .messageSent(let message), .messageReceived(let message), .messageDropped(let message),
      .messageDuplicated(let message):
      body(message.source)
      if let destination = message.destination.value { body(destination) }
    case .configurationProposed, .configurationInUse, .start, .stop, .crash, .serverNamed, .roleChanged,
      .campaignStarted, .entriesAppended, .logTruncated, .persisted, .committed, .applied, .snapshotTaken,
      .snapshotInstalled, .clientCalled, .clientReturned, .leaseHeld, .reported, .observed:
      break
    }
  }

  /// Every membership that the line shows.
  package func forEachConfiguration(_ body: (ConfigurationID) -> Void) {
    if let configuration = observation.configuration.value { body(configuration) }
    guard messageType == nil else { return }
    switch kind {
    case .configurationProposed(let change), .configurationInUse(let change): body(change.configuration)
    default: break
    }
  }
}
