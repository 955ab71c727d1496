import RaftTraceChecker
import TraceFormat

/// What the arrows of a script already say, so that no note needs to.
extension SequenceScript {
  func drawnMessages(among places: [Int]) -> [Message] {
    places.filter(exchanged.contains).compactMap(ordered.message)
  }

  func isToldByArrows(_ place: Int) -> Bool {
    let selected = ordered.events[place]
    if let message = selected.event.arrivingMessage ?? selected.event.departingMessage {
      return hasArrow(message, at: place)
    }
    if selected.becomes(.candidate) { return selected.election.map(solicited.contains) ?? false }
    switch selected.event.kind {
    case .voteDecided, .entriesAppended:
      return drawnMessages(among: ordered.exchange(of: place)).contains { $0.body.isResponse }
    case .observed where selected.step != nil: return isModelStepToldByArrows(place)
    default: return false
    }
  }

  /// An arrow needs a receiver other than its sender.
  private func hasArrow(_ message: Message, at place: Int) -> Bool {
    guard exchanged.contains(place), message.destination != .known(message.source) else { return false }
    if message.destination.isKnown || ordered.pairing.arrivals[place] != nil { return true }
    let mayGoToAll = drawsBroadcasts && !message.body.isResponse
    return mayGoToAll && ordered.servers.count > 1
  }

  /// Whether a step with a drawn message changes nothing, or changes a vote that its drawn answer shows.
  private func isModelStepToldByArrows(_ place: Int) -> Bool {
    let change = ordered.changes[place]
    let messages = drawnMessages(among: ordered.handledMessage(at: place))
    if change.before == change.after { return !messages.isEmpty }
    guard change.before.vote != change.after.vote else { return false }
    return messages.contains { $0.body.isVoteAnswer && $0.source == change.server }
  }

  /// Whether a drawn request carries this entry and no other.
  func isSentAlone(_ entry: LogEntry, by leader: ServerID) -> Bool {
    drawnMessages(among: Array(exchanged)).contains { message in
      guard case .appendEntriesRequest(let request) = message.body else { return false }
      guard message.source == leader, message.term == entry.term else { return false }
      return request.entries.entries.map(\.index) == [entry.index]
    }
  }
}
