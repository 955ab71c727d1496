/// Identifies servers that are known only by their file names, while their peers may use other names for them.
///
/// Such a server may be any other server, except one that its own lines show as a peer.
struct NamelessServers {
  /// The servers with which each nameless server exchanged AppendEntries or InstallSnapshot requests.
  private var peers: [ServerID: Set<ServerID>] = [:]
  private var latest: (server: ServerID, isNameless: Bool)?

  /// Records the peers that a nameless server's line shows; votes prove nothing, because a candidate may ask itself.
  mutating func consider(_ event: TraceEvent, _ symbols: TraceSymbols) {
    if latest?.server != event.server { latest = (event.server, symbols.isNamedByFile(event.server)) }
    guard latest?.isNameless == true else { return }
    switch event.kind {
    case .messageReceived(let message) where message.body.isReplication:
      peers[event.server, default: []].insert(message.source)
    case .messageSent(let message) where message.body.isReplication:
      if let destination = message.destination.value { peers[event.server, default: []].insert(destination) }
    default: break
    }
  }

  /// Merges a nameless server with a named one if it voted both for itself and for that server, unless they are peers.
  func identify(voterOf violation: Finding, _ symbols: TraceSymbols) {
    let (voter, candidates): (ServerID, [ServerID])
    switch violation.values {
    case .votesTwice(let a, let b), .voteChanged(_, let a, let b, _):
      voter = violation.culprit
      candidates = [a, b]
    case .candidateVotesForOther(let server, let votedFor?, _):
      voter = server
      candidates = [server, votedFor]
    default: return
    }
    guard symbols.isNamedByFile(voter), candidates.contains(where: { isSame($0, voter, symbols) }),
      let other = candidates.first(where: { !isSame($0, voter, symbols) }), !symbols.isNamedByFile(other),
      !isPeer(other, of: voter, symbols)
    else { return }
    symbols.unite(voter, other)
  }

  private func isPeer(_ other: ServerID, of server: ServerID, _ symbols: TraceSymbols) -> Bool {
    (peers[server] ?? []).contains { isSame($0, other, symbols) }
  }

  private func isSame(_ a: ServerID, _ b: ServerID, _ symbols: TraceSymbols) -> Bool {
    symbols.canonical(a) == symbols.canonical(b)
  }

  /// Merges a nameless leader of a term with a named leader of the same term, unless they are peers.
  ///
  /// A term has one leader, so in a correct run they are one server.
  func identify(leaders: [ServerID], _ symbols: TraceSymbols) {
    for leader in leaders where symbols.isNamedByFile(leader) {
      let isGuess = symbols.isNamedByGuess(leader)
      // A guessed server may also be another guessed one, or one whose name is a prefix of its own.
      let named = leaders.first { other in
        (!symbols.isNamedByFile(other)
          || (isGuess && other != leader
            && (symbols.isNamedByGuess(other) || symbols[leader].hasPrefix(symbols[other]))))
          && !isPeer(other, of: leader, symbols)
      }
      if let named { symbols.unite(leader, named) }
    }
  }
}
