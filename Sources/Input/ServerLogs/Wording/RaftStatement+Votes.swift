/// Recognizes statements about votes.
extension RaftStatement {
  /// Recognizes a vote that was cast (`voted for 2`) or is listed as state (`votedFor=2`).
  ///
  /// Requests, refusals and received votes give nil.
  static func vote(_ tokens: [Phrase.Token]) -> RaftStatement? {
    guard let place = tokens.lastIndex(where: { $0.isOne(of: Vocabulary.votes) }),
      !tokens.has(Vocabulary.refusals), !tokens.has(["message"])
    else { return nil }
    // An earlier clause may name the request that the vote answers.
    let start = tokens[..<place].lastIndex(of: .stop).map { $0 + 1 } ?? 0
    let tokens = Array(tokens[start...])
    return vote(at: place - start, inClause: tokens)
  }

  /// The sender in `grant request vote from 3`; a candidate would log `vote granted from 3`.
  private static func senderOfGrantedRequest(_ tokens: [Phrase.Token]) -> Int? {
    guard let verb = tokens.firstIndex(where: { $0.isOne(of: Vocabulary.grants) }),
      let from = tokens[verb...].firstIndex(where: { $0.isOne(of: ["from", "of"]) }),
      !tokens.has(Vocabulary.receives), !tokens.has(Vocabulary.responses)
    else { return nil }
    let object = tokens[(verb + 1)..<from]
    guard object.has(["request"]), object.has(Vocabulary.votes), object.allSatisfy({ $0.word != nil }) else {
      return nil
    }
    return tokens[(from + 1)...].first { !$0.isOne(of: Vocabulary.serverNouns) }?.place
  }

  private static func vote(at place: Int, inClause tokens: [Phrase.Token]) -> RaftStatement? {
    if let candidate = senderOfGrantedRequest(tokens) { return .votes(for: candidate) }
    guard !tokens.has(["ask", "asks", "asking", "request", "requesting", "requested", "requests", "req"]),
      !tokens[..<place].has(Vocabulary.receives), !tokens.has(Vocabulary.responses)
    else { return nil }
    let gives =
      tokens.has(Vocabulary.grants)
      || tokens.has(["cast", "casts", "casting", "gave", "gives", "giving", "agree", "agrees"])
    // `vote for 2` is the logging server's own action unless another verb precedes it.
    let isVerb = place == 0 || tokens[place - 1].word.map(printers.contains) ?? true
    let isPast = tokens[place].isOne(of: ["voted", "votes", "voting"]) || gives || isVerb
    if isPast, tokens[place...].prefix(3).has(["self", "itself", "myself"]) { return .votesForItself }
    for (i, token) in tokens.enumerated() where i > place {
      guard case .value(let piece) = token else { continue }
      // Find the word that introduces the value, skipping separators and nouns as in `for node 2`.
      var before = i - 1
      while before > 0,
        tokens[before].isOne(of: ["node", "server", "candidate", "peer", "id"]) || tokens[before] == .stop
      { before -= 1 }
      if namesVote(tokens[...before], before: tokens[(before + 1)..<i]) { return .reportsVote(for: piece) }
      if tokens[before].isOne(of: ["for", "to"]), isPast { return .votes(for: piece) }
    }
    return nil
  }

  /// The value labelled as the candidate in a granted vote: `Granted VoteRequest{term=4, candidate=2}`.
  static func grantedVote(_ phrase: Phrase, _ values: ShapeValues) -> Int? {
    let no = Vocabulary.refusals.union(Vocabulary.responses).union(["not", "no", "sending", "sent", "if"])
    guard phrase.has(["vote", "votes"]), phrase.has(Vocabulary.grants), !phrase.has(no),
      !values.isAnswerAValue
    else { return nil }
    return values.named(.candidate)
  }

  /// Whether the tokens end with `voted for` as the name of a value, as in `votedFor=2` or `Voted For: 2`.
  ///
  /// `others` are the tokens between these words and the value.
  private static func namesVote(
    _ tokens: ArraySlice<Phrase.Token>, before others: ArraySlice<Phrase.Token>
  ) -> Bool {
    guard case .word("for", let isJoined)? = tokens.last,
      tokens.dropLast().last?.isOne(of: ["voted", "vote"]) == true
    else { return false }
    return isJoined || others.contains(.stop)
  }
}
