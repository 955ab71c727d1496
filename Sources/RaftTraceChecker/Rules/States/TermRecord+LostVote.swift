extension TermRecord {
  /// The vote that a running server no longer has when it goes back to the term of that vote; nil for any other step.
  func voteLost(in step: FaultyStep) -> Finding? {
    guard case .lowersTerm(_, let term, inRestart: false) = step.fault,
      case .known(let now) = self[step.place].vote
    else { return nil }
    let earlier = histories[step.place.history].states[..<step.place.index]
    guard let index = earlier.lastIndex(where: { $0.term == term }), let given = earlier[index].votedFor,
      given != now
    else { return nil }
    let origin = Place(history: step.place.history, index: index)
    return Finding(
      .lostVote(of: step.step.server, for: given, now: now, in: term, inRestart: false), in: group,
      [origin, step.place].map(voteWitness), blaming: self[step.place].position)
  }
}
