extension TermRecord {
  /// The vote that a running server no longer has when it goes back to the term of that vote; nil for any other step.
  func voteLost(in step: Finding) -> Finding? {
    guard case .lowersTerm(_, let term, inRestart: false) = step.values, let place = step.place,
      case .known(let now) = self[place].vote
    else { return nil }
    let earlier = histories[place.history].states[..<place.index]
    guard let index = earlier.lastIndex(where: { $0.term == term }), let given = earlier[index].votedFor,
      given != now
    else { return nil }
    let origin = Place(history: place.history, index: index)
    return Finding(
      .lostVote(of: step.step.server, for: given, now: now, in: term, inRestart: false), in: group,
      [origin, place].map(voteWitness), blaming: self[place].position
    ).taken(by: step.server, in: term)
  }
}
