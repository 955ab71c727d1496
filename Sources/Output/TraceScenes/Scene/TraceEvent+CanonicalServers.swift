import RaftTraceChecker
package import TraceFormat

extension TraceEvent {
  /// The event with one number for each server, even if the trace uses several names for it.
  package func withCanonicalServers(_ symbols: TraceSymbols) -> TraceEvent {
    func canonical(_ message: Message) -> Message {
      Message(
        source: symbols.canonical(message.source), destination: message.destination.map(symbols.canonical),
        term: message.term, body: message.body)
    }
    var event = self
    event.server = symbols.canonical(server)
    switch kind {
    case .messageSent(let message): event.kind = .messageSent(canonical(message))
    case .messageReceived(let message): event.kind = .messageReceived(canonical(message))
    case .messageDropped(let message): event.kind = .messageDropped(canonical(message))
    case .messageDuplicated(let message): event.kind = .messageDuplicated(canonical(message))
    case .leaderObserved(let leader): event.kind = .leaderObserved(symbols.canonical(leader))
    case .voteDecided(var vote):
      vote.candidate = symbols.canonical(vote.candidate)
      event.kind = .voteDecided(vote)
    default: break
    }
    return event
  }
}
