/// Recognizes statements about votes.
extension RaftStatement {
  /// Recognizes a vote that was cast (`voted for 2`), received (`got vote from 2`) or listed as state (`votedFor=2`).
  ///
  /// Requests and refusals give nil.
  static func vote(_ tokens: [Phrase.Token]) -> RaftStatement? {
    guard let place = tokens.firstIndex(where: { $0.isOne(of: Vocabulary.votes) }),
      !tokens.has(Vocabulary.refusals), !tokens.has(["decline", "declining", "declined", "message"]),
      !tokens.has(["ask", "asking", "request", "requesting", "requested", "requests"])
    else { return nil }
    let gives = tokens.has(Vocabulary.grants) || tokens.has(["cast", "casts", "casting", "gave", "giving"])
    // `vote for 2` is the logging server's own action unless another verb precedes it.
    let isVerb = place == 0 || tokens[place - 1].word.map(printers.contains) ?? true
    let isPast = tokens[place].isOne(of: ["voted", "votes"]) || gives || isVerb
    for (i, token) in tokens.enumerated() where i > 0 {
      guard case .value(let piece) = token else { continue }
      // Find the word that introduces the value, skipping separators and nouns as in `for node 2`.
      var before = i - 1
      while before > 0,
        tokens[before].isOne(of: ["node", "server", "candidate", "peer", "id"]) || tokens[before] == .stop
      { before -= 1 }
      if namesVote(tokens[...before], before: tokens[(before + 1)..<i]) { return .reportsVote(for: piece) }
      if tokens[before].isOne(of: ["for", "to"]), isPast { return .votes(for: piece) }
      if tokens[before].isOne(of: ["from", "by"]),
        gives || tokens.has(["received", "got", "receive", "receives"])
      {
        return .isGivenVote(from: piece)
      }
    }
    return nil
  }

  /// The value labelled as the candidate in a granted vote: `Accepted VoteRequest{term=4, candidate=2}`.
  static func grantedVote(_ phrase: Phrase, _ values: ShapeValues) -> Int? {
    let yes = Vocabulary.grants.union(["accept", "accepts", "accepted", "accepting"])
    let no = Vocabulary.refusals.union(Vocabulary.responses).union(["not", "no", "sending", "sent", "if"])
    guard phrase.has(["vote", "votes"]), values.answer != nil || phrase.has(yes), !phrase.has(no),
      !values.isAnswerAValue
    else { return nil }
    return values.named(.candidate)
  }

  /// The value labelled `votedFor`, regardless of the rest of the line.
  static func namedVote(_ phrase: Phrase) -> Int? {
    for (i, token) in phrase.tokens.enumerated() {
      guard case .value(let piece) = token,
        let name = phrase.tokens[..<i].lastIndex(where: { $0 != .stop }),
        namesVote(phrase.tokens[...name], before: phrase.tokens[(name + 1)..<i])
      else { continue }
      return piece
    }
    return nil
  }

  /// Whether the tokens end with `voted for` as the name of a value, as in `votedFor=2` or `Voted For: 2`.
  ///
  /// `others` are the tokens between these words and the value.
  private static func namesVote(
    _ tokens: ArraySlice<Phrase.Token>, before others: ArraySlice<Phrase.Token>
  ) -> Bool {
    guard case .word("for", let isJoined)? = tokens.last, tokens.dropLast().last?.isOne(of: ["voted"]) == true
    else { return false }
    return isJoined || others.contains(.stop)
  }
}
