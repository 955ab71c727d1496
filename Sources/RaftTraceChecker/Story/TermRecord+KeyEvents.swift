import TraceHistory

/// What the story of a violation cites of a run that has no history.
extension TermRecord {
  private var allPlaces: [Place] {
    histories.indices.flatMap { history in
      histories[history].states.indices.map { Place(history: history, index: $0) }
    }
  }

  /// The elections, and the starts and votes that have lines of their own.
  var keyEvents: [Witness] {
    let elections = offices.map { witness(.becameLeader($0.term), at: $0.election) }
    return elections
      + allPlaces.compactMap { place in
        let state = self[place]
        if state.deed == .starts { return wholeStart(at: place) }
        guard state.deed == .votes, let candidate = state.votedFor else { return nil }
        return witness(.voted(candidate: candidate, state.term), at: place)
      }
  }

  /// A start with all that its line shows, which includes the commit index.
  private func wholeStart(at place: Place) -> Witness {
    var start = startWitness(at: place)
    guard self[place].showsCommit, case .started(var recovered) = start.statement else { return start }
    recovered.commitIndex = .known(self[place].commitIndex)
    start.statement = .started(recovered)
    return start
  }

  /// The starts that follow other lines of their servers.
  var restarts: [Place] { allPlaces.filter { self[$0].deed == .starts && $0.previous != nil } }

  /// The restarts in a lower term.
  var termLosses: [TermLoss] {
    restarts.compactMap { place in
      guard let before = place.previous.map({ self[$0] }), self[place].statesTerm,
        self[place].term < before.term
      else {
        return nil
      }
      return TermLoss(
        server: server(at: place), before: before.term, after: self[place].term,
        lines: [self[place].position, before.position])
    }
  }
}
