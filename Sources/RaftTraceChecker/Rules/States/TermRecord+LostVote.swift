extension TermRecord {
  /// The vote that a running server no longer has when it goes back to the term of that vote; nil for any other step.
  func voteLost(in step: FaultyStep) -> PropertyFinding? {
    guard case .lowersTerm(_, let term, inRestart: false) = step.fault,
      case .known(let now) = self[step.place].vote
    else { return nil }
    let earlier = histories[step.place.history].states[..<step.place.index]
    guard let index = earlier.lastIndex(where: { $0.term == term }), let given = earlier[index].votedFor,
      given != now
    else { return nil }
    let origin = Place(history: step.place.history, index: index)
    return PropertyFinding(
      .voteForgotten(voter: step.step.server, given: given, now: now, term), in: group,
      [voteWitness(at: origin)], blaming: voteWitness(at: step.place))
  }
}
