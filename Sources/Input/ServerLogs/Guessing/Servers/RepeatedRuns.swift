/// Finds where a log of all servers begins another run, if no line shows that.
struct RepeatedRuns {
  /// The servers whose latest term was back at the beginning.
  private var fallen: Set<ServerID> = []
  private(set) var count = 1

  /// Whether a line begins a run: its server campaigns for the first term again, or is the second that is back in it.
  mutating func isBegun(
    by event: LineEvent, _ line: LineContext, of server: ServerID, in state: GuessedServer
  ) -> Bool {
    let sent =
      event.messageType == .requestVoteRequest && event.name == .messageSent ? event[.message(.term)] : nil
    let campaigns = event.name == .campaignStarted
    let stated = campaigns || event.name == .roleChanged ? line.highestTerm : event[.ownTerm] ?? sent
    guard let stated, !state.logsStarts, event.role(.event(.role)) != .leader else { return false }
    guard stated <= 1, state.term > max(stated, 1) else {
      fallen.remove(server)
      return false
    }
    fallen.insert(server)
    guard fallen.count > 1 || campaigns && state.role != .candidate || sent != nil && state.ledTerm > 1 else {
      return false
    }
    fallen = []
    count += 1
    return true
  }
}
