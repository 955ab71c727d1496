import TraceEvents

/// What a message says about Raft, judged by its wording alone.
enum RaftStatement: Hashable {
  /// A server takes a role: the logging server, or the one named before the verb.
  case takesRole(Role, Subject)
  case winsElection
  /// A majority has voted for the server; the line may refer to a pre-vote or be logged too late.
  case hasMajority
  case campaigns
  /// Another server is leader; the value identifies it.
  case seesLeader(Int)
  case votes(for: Int)
  /// A state dump that includes the vote: `votedFor=2`, `Voted For: 2`.
  case reportsVote(for: Int)
  case votesForItself
  case commits, applies
  case starts, crashes

  /// The grammatical subject of a statement.
  enum Subject: Hashable {
    /// The server that logs the line.
    case printer
    /// The value of a piece.
    case value(Int)
    /// A word that may be a name.
    case word
  }

  /// Words before a verb that do not name another server.
  static let printers: Set<String> = [
    "i", "we", "this", "self", "node", "server", "raft", "replica", "peer", "member", "instance", "local",
    "and", "then", "has", "is",
    "was", "have", "now", "just", "state", "role", "election", "timeout", "won", "votes", "quorum", "reached",
    "successfully", "for",
    "me", "term", "majority", "received", "got", "been", "am", "on", "info", "debug", "completed",
  ]
  /// Verbs that indicate a new role only with a preposition or an arrow; `changed leader` refers to another server.
  private static let directed: Set<String> = [
    "switch", "switches", "switching", "switched", "transition", "transitions", "transitioning",
    "transitioned", "turn", "turns",
    "turning", "turned", "change", "changes", "changing", "changed", "convert", "converts", "converting",
    "converted", "revert", "reverts", "reverting", "reverted", "moves", "moving", "transit", "set", "setting",
  ]
  private static let verbs = directed.union(Vocabulary.becomes).union([
    "elected", "enter", "enters", "entering", "entered", "promoted", "promote", "promoting", "promotes",
    "assume", "assumes",
    "assuming", "assumed", "is", "am", "are", "im", "m", "now", "been", "gain", "gains", "gaining", "gained",
    "acquire", "acquires", "acquiring", "acquired", "obtained", "claim", "claims", "took", "taking", "won",
  ])
  private static let fillers: Set<String> = [
    "a", "an", "the", "new", "as", "to", "into", "in", "state", "role", "its", "my", "raft", "be", "back",
    "itself", "myself", "status",
  ]
  /// Words that make a change hypothetical, conditional or negated.
  private static let doubts: Set<String> = [
    "if", "not", "no", "cannot", "can", "when", "unless", "without", "wait", "waiting", "until", "should",
    "would", "could",
    "before", "failed", "fail", "unable", "want", "wants", "try", "trying", "attempt", "attempting", "lost",
    "never", "isn", "don", "doesn", "didn", "couldn",
    "ignoring", "ignore", "refusing", "only", "already", "maybe", "longer", "unknown", "false", "whether",
    "who", "nobody",
  ]

  init?(_ phrase: Phrase) {
    let isDoubtful = phrase.has(Self.doubts)
    let tokens = isDoubtful ? Self.certainClauses(phrase.tokens) : phrase.tokens
    let role = Self.roleTaken(tokens)
    let campaigns = ["election", "campaign"].contains { Self.begins(tokens, $0) }
    let subjectWords = tokens.prefix { !$0.isOne(of: ["won", "wins", "win", "leader"]) }.suffix(5)
    let isAboutOther = subjectWords.has(["another", "someone", "somebody", "else"])
    if case .takesRole(.leader, let subject)? = role {
      guard !isAboutOther else { return nil }
      self = .takesRole(.leader, subject)
    } else if !campaigns,
      let vote = Self.vote(isDoubtful ? Self.grant(beforeReasonIn: phrase.tokens) : tokens)
    {
      self = vote
    } else if Self.isStart(tokens) {
      self = .starts
    } else if let role {
      self = role
    } else if Self.losesLeadership(phrase.tokens) {
      self = .takesRole(.follower, .printer)
    } else if !isAboutOther, !Self.isPurpose("win", in: tokens),
      Self.has(tokens, ["won", "wins", "win"], before: ["election", "term"])
    {
      self = .winsElection
    } else if !isDoubtful, Self.hasMajority(tokens) || Self.has(tokens, ["winning"], before: ["election"]) {
      self = .hasMajority
    } else if campaigns {
      self = .campaigns
    } else if !isDoubtful, let leader = Self.leaderSeen(tokens) {
      self = .seesLeader(leader)
    } else if !isDoubtful, let statement = Self.progress(tokens) ?? Self.keyword(tokens) {
      self = statement
    } else {
      return nil
    }
  }

  /// Whether only the statement's subject would log this; any server may log that `n2 is the leader`.
  func isFirstPerson(_ phrase: Phrase) -> Bool {
    switch self {
    case .takesRole(.leader, .printer), .campaigns, .winsElection, .hasMajority: true
    case .takesRole(.leader, _):
      !phrase.has(["is", "elected", "following", "recognize", "learned"])
    case .takesRole: true
    case .seesLeader, .votes, .reportsVote, .votesForItself, .commits, .applies, .starts, .crashes: false
    }
  }

  /// Recognizes `lost leadership` and `leadership lost`, but not `lost leader`, which a follower logs.
  private static func losesLeadership(_ tokens: [Phrase.Token]) -> Bool {
    has(tokens, ["lost", "losing", "loses", "relinquishing", "relinquished"], before: ["leadership"])
      && !tokens.has(["if", "not", "may", "might", "possibly"])
  }

  private static func hasMajority(_ tokens: [Phrase.Token]) -> Bool {
    tokens.has(["vote", "votes"])
      && has(
        tokens,
        ["receive", "receives", "received", "get", "gets", "got", "has", "have", "won", "wins", "reached"],
        before: ["majority", "quorum"])
  }

  /// A change of role: `became leader`, `state changed from FOLLOWER to LEADER`, `Candidate -> Leader`.
  private static func roleTaken(_ tokens: [Phrase.Token]) -> RaftStatement? {
    if let down = tokens.firstIndex(where: { $0.isOne(of: ["step", "steps", "stepping", "stepped"]) }),
      down + 1 < tokens.count, tokens[down + 1].isOne(of: ["down"])
    {
      return .takesRole(.follower, .printer)
    }
    for place in tokens.indices.reversed() {
      guard let role = role(of: tokens[place]), !namesValue(tokens, after: place) else { continue }
      var verb = place - 1
      while verb >= 0, tokens[verb].isOne(of: fillers) || isPartOfChange(tokens, at: verb) { verb -= 1 }
      if tokens[place].word == "leadership", place + 1 < tokens.count,
        tokens[place + 1].isOne(of: ["acquired", "gained"])
      {
        return .takesRole(.leader, .printer)
      }
      guard verb >= 0, role != .leader || !isPurpose("become", in: tokens) else { continue }
      // The name of a callback, such as `onLeader`, reports a role change too.
      let isCallback =
        tokens[verb] == .word("on", isJoined: false) && tokens[place] == .word("\(role)", isJoined: true)
      let isChange = tokens[(verb + 1)..<place].contains {
        $0 == .arrow || $0.isOne(of: ["to", "into", "as"])
      }
      if isCallback { return .takesRole(role, .printer) }
      if tokens[verb].isOne(of: verbs), isChange || !tokens[verb].isOne(of: directed) {
        let isElected =
          tokens[verb].isOne(of: ["elected"]) && !isChange
          && !tokens[(place + 1)...].has(["by"])
        return .takesRole(role, isElected ? .word : subject(tokens, before: verb))
      }
      let followsServer = tokens[verb].place != nil && tokens[verb + 1] == .arrow
      let isNewState = tokens[(verb + 1)..<place].has(["state", "role"])
      if isChange, Self.role(of: tokens[verb]) != nil || followsServer || isNewState {
        return .takesRole(role, .printer)
      }
    }
    return nil
  }

  /// Whether a verb says what is still to happen: `needs 2 votes to become leader`.
  private static func isPurpose(_ verb: String, in tokens: [Phrase.Token]) -> Bool {
    let isInfinitive = zip(tokens, tokens.dropFirst()).contains {
      $0.isOne(of: ["to", "will", "may"]) && $1.word == verb
    }
    return isInfinitive && !tokens.has(["enough"])
  }

  /// The words before a reason such as `(not voted yet)`, if they grant a vote.
  private static func grant(beforeReasonIn tokens: [Phrase.Token]) -> [Phrase.Token] {
    let start = tokens.prefix { !$0.isOne(of: doubts) }
    let isGiven = start.has(Vocabulary.grants) && tokens[start.endIndex...].has(["voted", "yet"])
    return isGiven && !tokens.has(Vocabulary.refusals) && !tokens.has(["already"]) ? Array(start) : []
  }

  /// Whether a token is an arrow, or the punctuation in `[Candidate] -> Leader` and `changed to: Leader`.
  private static func isPartOfChange(_ tokens: [Phrase.Token], at i: Int) -> Bool {
    guard tokens[i] == .stop else { return tokens[i] == .arrow }
    return tokens[i + 1] == .arrow || tokens[i + 1].word == "to" || i > 0 && tokens[i - 1].word == "to"
  }

  /// The clauses that no word of doubt concerns, such as the first of `became leader, no entries yet`.
  private static func certainClauses(_ tokens: [Phrase.Token]) -> [Phrase.Token] {
    var clauses: [ArraySlice<Phrase.Token>] = []
    for clause in tokens.split(separator: .stop) {
      if clause.has(["if", "unless", "whether"]) { break }
      let deniesPrevious =
        clause.first?.isOne(of: ["false", "failed", "fail", "ignoring", "ignore", "not"]) == true
      if deniesPrevious { _ = clauses.popLast() }
      clauses.append(clause.has(doubts) ? [] : clause)
    }
    return Array(clauses.joined(separator: [.stop]))
  }

  private static func role(of token: Phrase.Token) -> Role? {
    switch token.word {
    case "leader", "leadership": .leader
    case "follower": .follower
    case "candidate": .candidate
    default: nil
    }
  }

  /// Whether a value after the role names the leader, as in `elected leader n2`; `became leader id=2` does not count.
  private static func namesValue(_ tokens: [Phrase.Token], after place: Int) -> Bool {
    var next = place + 1
    if tokens[..<place].suffix(3).has(Vocabulary.becomes.union(["am"])) { return false }
    // The role is only a part of another noun: `leader election`, `LeaderCommit`.
    if next < tokens.count, tokens[next].isOne(of: ["election", "commit", "lease", "s", "heartbeat", "id"]) {
      return true
    }
    while next < tokens.count, tokens[next].isOne(of: ["is", "id", "node", "server", "now"]) { next += 1 }
    guard next < tokens.count, case .value = tokens[next] else { return false }
    return role(of: tokens[place]) == .leader
  }

  private static func subject(_ tokens: [Phrase.Token], before verb: Int) -> Subject {
    var place = verb - 1
    while place >= 0, tokens[place].isOne(of: ["has", "is", "was", "been", "node", "server", "now", "just"]) {
      place -= 1
    }
    guard place >= 0 else { return .printer }
    switch tokens[place] {
    case .value(let piece): return .value(piece)
    case .word(let word, _): return printers.contains(word) ? .printer : .word
    case .arrow, .backArrow, .stop: return .printer
    }
  }

  private static func leaderSeen(_ tokens: [Phrase.Token]) -> Int? {
    guard let place = tokens.lastIndex(where: { $0.isOne(of: ["leader"]) }) else { return nil }
    // A bare `leader=2` in a dump of the state may be left from an earlier term.
    let near = tokens[max(0, place - 2)...].prefix(4)
    guard near.has(["new", "elected", "is", "following", "changed", "recognized", "discovered", "emerged"])
    else { return nil }
    for token in tokens[(place + 1)...] {
      if case .value(let piece) = token { return piece }
      guard
        token == .stop
          || token.isOne(of: [
            "is", "id", "node", "server", "now", "changed", "to", "elected", "emerged", "address",
          ])
      else { return nil }
    }
    return nil
  }

  private static func progress(_ tokens: [Phrase.Token]) -> RaftStatement? {
    let moves: Set<String> = [
      "advance", "advanced", "advances", "advancing", "update", "updated", "updates", "updating", "new",
      "move", "moved",
      "moving", "increase", "increased", "increasing", "set", "setting", "committed", "upto", "changed",
    ]
    if has(tokens, moves, before: ["commit", "committed", "index"]),
      tokens.has(["commit", "committed"])
    {
      return .commits
    }
    if changesCommitIndex(tokens)
      || has(tokens, ["commits", "committing", "committed"], before: ["index", "entry"])
    {
      return .commits
    }
    return tokens.has(["applied", "applying", "apply", "applies"]) ? .applies : nil
  }

  /// Whether the line shows the commit index changing, as in `commitIndex 0 -> 1`.
  private static func changesCommitIndex(_ tokens: [Phrase.Token]) -> Bool {
    guard let arrow = tokens.firstIndex(of: .arrow), arrow > 1, arrow + 1 < tokens.count,
      case .value = tokens[arrow - 1], case .value = tokens[arrow + 1]
    else { return false }
    return ValueMeaning(after: tokens[..<(arrow - 1)]) == .commitIndex
  }

  /// Whether a verb says that `thing` begins: `starting a new election`.
  private static func begins(_ tokens: [Phrase.Token], _ thing: String) -> Bool {
    let verbs: Set<String> = [
      "start", "starts", "starting", "started", "begin", "begins", "beginning", "begun", "call", "calls",
      "calling", "called",
      "launch", "launching", "kick", "kicking", "initiate", "initiating", "trigger", "triggering", "run",
      "running", "hold", "holding", "init", "initiated", "initiates", "raise", "launches",
    ]
    return tokens.indices.contains { tokens[$0].word == thing && begins(tokens, at: $0, verbs) }
  }

  private static func begins(_ tokens: [Phrase.Token], at place: Int, _ verbs: Set<String>) -> Bool {
    if place + 1 < tokens.count,
      tokens[place + 1].isOne(of: ["timer", "timeout", "time", "tick", "ticker", "clock", "loop", "thread"])
    {
      return false
    }
    var verb = place - 1
    while verb >= 0, tokens[verb].isOne(of: ["a", "an", "the", "new", "leader", "off", "for", "another"]) {
      verb -= 1
    }
    if verb >= 0, tokens[verb].isOne(of: verbs) { return true }
    return place + 1 < tokens.count
      && tokens[place + 1].isOne(of: ["started", "begins", "starts", "start", "begin", "called"])
  }

  /// Whether a word of `second` comes directly before the first word of `first`, or within 3 tokens after it.
  private static func has(_ tokens: [Phrase.Token], _ first: Set<String>, before second: Set<String>) -> Bool
  {
    guard let place = tokens.firstIndex(where: { $0.isOne(of: first) }) else {
      return false
    }
    if tokens[(place + 1)...].prefix(3).has(second) { return true }
    return place > 0 && tokens[place - 1].isOne(of: second)
  }
}
