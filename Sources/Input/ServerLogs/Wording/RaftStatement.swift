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
  case isGivenVote(from: Int)
  case commits, applies
  /// A status line with the server's state.
  case reportsState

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
    "converted",
  ]
  private static let verbs = directed.union(Vocabulary.becomes).union([
    "elected", "enter", "enters", "entering", "entered", "promoted", "promote", "assume", "assumes",
    "assuming", "assumed", "is", "am", "are", "im", "m", "now", "been", "gain", "gains", "gaining", "gained",
    "acquire", "acquires", "acquiring", "acquired", "obtained", "claim", "claims", "took", "taking", "won",
  ])
  private static let fillers: Set<String> = [
    "a", "an", "the", "new", "as", "to", "into", "in", "state", "role", "its", "my", "raft",
  ]
  /// Words that make a change hypothetical, conditional or negated.
  private static let doubts: Set<String> = [
    "if", "not", "no", "cannot", "can", "when", "unless", "without", "wait", "waiting", "until", "should",
    "would", "could",
    "before", "failed", "fail", "unable", "want", "wants", "try", "trying", "attempt", "attempting", "lost",
    "never", "isn", "don", "doesn", "didn", "couldn",
    "ignoring", "ignore", "refusing", "only", "already", "maybe", "longer", "unknown", "false", "whether",
    "who",
  ]

  init?(_ phrase: Phrase) {
    let tokens = phrase.tokens
    let isDoubtful = tokens.has(Self.doubts)
    let role = isDoubtful ? Self.roleTaken(beforeDoubtsIn: tokens) : Self.roleTaken(tokens)
    if case .takesRole(.leader, let subject)? = role {
      self = .takesRole(.leader, subject)
    } else if let vote = Self.vote(tokens), !isDoubtful {
      self = vote
    } else if let role {
      self = role
    } else if Self.losesLeadership(tokens) {
      self = .takesRole(.follower, .printer)
    } else if !isDoubtful, Self.has(tokens, ["won", "wins", "win", "winning"], before: ["election"]) {
      self = .winsElection
    } else if !isDoubtful, Self.hasMajority(tokens) {
      self = .hasMajority
    } else if !isDoubtful, ["election", "campaign"].contains(where: { Self.begins(tokens, $0) }) {
      self = .campaigns
    } else if let leader = Self.leaderSeen(tokens), !isDoubtful {
      self = .seesLeader(leader)
    } else if let statement = Self.progress(tokens) {
      self = statement
    } else if tokens.prefix(4).has(["status", "state", "stats"]) {
      self = .reportsState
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
    case .seesLeader, .votes, .reportsVote, .isGivenVote, .commits, .applies, .reportsState: false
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
      while verb >= 0, tokens[verb].isOne(of: fillers) || tokens[verb] == .arrow { verb -= 1 }
      if tokens[place].word == "leadership", place + 1 < tokens.count,
        tokens[place + 1].isOne(of: ["acquired", "gained"])
      {
        return .takesRole(.leader, .printer)
      }
      guard verb >= 0 else { continue }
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
      if isChange, Self.role(of: tokens[verb]) != nil { return .takesRole(role, .printer) }
    }
    return nil
  }

  /// The role change in `became leader, no entries yet`, where the negation belongs to a later clause.
  private static func roleTaken(beforeDoubtsIn tokens: [Phrase.Token]) -> RaftStatement? {
    guard let doubt = tokens.firstIndex(where: { $0.isOne(of: doubts) }),
      let end = tokens[..<doubt].lastIndex(of: .stop),
      end + 2 < doubt || !tokens[doubt].isOne(of: ["false", "failed", "fail", "ignoring", "ignore", "not"]),
      tokens[..<end].has(Vocabulary.becomes) || tokens[..<end].has(directed)
    else { return nil }
    return roleTaken(Array(tokens[..<end]))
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
    if place > 0, tokens[place - 1].isOne(of: Vocabulary.becomes) { return false }
    while next < tokens.count, tokens[next].isOne(of: ["is", "id", "node", "server", "now"]) { next += 1 }
    guard next < tokens.count, case .value = tokens[next] else { return false }
    return role(of: tokens[place]) == .leader
  }

  private static func subject(_ tokens: [Phrase.Token], before verb: Int) -> Subject {
    var place = verb - 1
    while place >= 0, tokens[place].isOne(of: ["has", "is", "was", "node", "server", "now", "just"]) {
      place -= 1
    }
    guard place >= 0 else { return .printer }
    switch tokens[place] {
    case .value(let piece): return .value(piece)
    case .word(let word, _): return printers.contains(word) ? .printer : .word
    case .arrow, .stop: return .printer
    }
  }

  private static func leaderSeen(_ tokens: [Phrase.Token]) -> Int? {
    guard let place = tokens.lastIndex(where: { $0.isOne(of: ["leader"]) }) else { return nil }
    for token in tokens[(place + 1)...] {
      if case .value(let piece) = token { return piece }
      guard
        token == .stop
          || token.isOne(of: ["is", "id", "node", "server", "now", "changed", "to", "elected", "address"])
      else { return nil }
    }
    return nil
  }

  private static func progress(_ tokens: [Phrase.Token]) -> RaftStatement? {
    let moves: Set<String> = [
      "advance", "advanced", "advances", "advancing", "update", "updated", "updates", "updating", "new",
      "move", "moved",
      "moving", "increase", "increased", "increasing", "set", "setting", "committed", "upto",
    ]
    if has(tokens, moves, before: ["commit", "committed", "index"]),
      tokens.has(["commit", "committed"])
    {
      return .commits
    }
    if changesCommitIndex(tokens) { return .commits }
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
    guard let place = tokens.firstIndex(where: { $0.word == thing }) else { return false }
    if place + 1 < tokens.count, tokens[place + 1].isOne(of: ["timer", "timeout", "tick", "clock"]) {
      return false
    }
    var verb = place - 1
    while verb >= 0, tokens[verb].isOne(of: ["a", "an", "the", "new", "leader", "off"]) { verb -= 1 }
    if verb >= 0, tokens[verb].isOne(of: verbs) { return true }
    return place + 1 < tokens.count && tokens[place + 1].isOne(of: ["started", "begins", "starts", "called"])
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
