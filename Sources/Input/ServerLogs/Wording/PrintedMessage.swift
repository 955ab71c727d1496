import TraceEvents

/// A Raft message that a line reports: `S1 -> S0 Append`, `n1 sends RequestVote to n2`, `got vote from 3`.
///
/// It reads the name of the message, its two ends, and which of them wrote the line. A line that leaves one of these open, or that says
/// that the message failed, must yield no message.
struct PrintedMessage {
  /// The places of values that are known before the wording is read.
  struct Known {
    var server: Int?
    var sender: Int?
    var receiver: Int?
    /// The other end, whichever that is.
    var peer: Int?
    var answer: Bool?
  }

  private enum Subject { case voteRequest, vote, entries }

  private(set) var type = MessageType.appendEntriesRequest
  private(set) var isSent = true
  /// The places of the two ends; nil for the line's server, and for the receivers of a broadcast.
  private(set) var sender: Int?
  private(set) var receiver: Int?
  /// Whether a response grants or accepts.
  private(set) var answer: Bool?
  /// Whether the line is about what became of the message, so that its term may be anybody's.
  private(set) var isAboutOutcome = false

  private static let requests: Set = [
    "request", "requests", "requesting", "requested", "req", "ask", "asks", "asking",
  ]
  static let failures: Set = [
    "fail", "fails", "failed", "failure", "error", "unable", "cannot", "could", "timed", "unreachable",
    "drop",
    "drops", "dropped", "dropping", "lost", "skip", "skipping", "waiting", "stop", "stopping", "missed",
  ]
  private static let successes = Vocabulary.grants.union([
    "true", "ok", "yes", "success", "successful", "successfully", "succeeded", "accept", "accepts",
    "accepted",
  ])
  /// Words after a number that make it a count.
  private static let plurals: Set = [
    "peers", "nodes", "servers", "followers", "entries", "votes", "of", "ms",
  ]

  init?(_ phrase: Phrase, _ values: ShapeValues, _ known: Known) {
    let tokens = phrase.tokens
    guard let (subject, name) = Self.subject(in: tokens), !Self.isDenied(phrase, name) else { return nil }
    let verb = tokens.indices.first { Self.direction(of: tokens, at: $0) != nil }
    let sends = verb.flatMap { Self.direction(of: tokens, at: $0) }
    answer = known.answer ?? Self.wordedAnswer(phrase, name)
    let isAnswered = known.answer != nil && sends != false
    let isResponse = subject == .vote || isAnswered || Self.isResponse(tokens, name)

    (sender, receiver) = Self.ends(in: tokens, values, known)
    let namesNoEnd = sender == nil && receiver == nil
    if namesNoEnd, sends != true, !isResponse { sender = Self.author(of: subject, values, known) }
    let isVerbNear = verb.map { (name.lowerBound - 4...name.upperBound) ~= $0 } ?? false
    guard orient(sends: sends, mayBroadcast: isVerbNear && !isResponse, known) else { return nil }

    if subject == .vote {
      // A bare `vote` may as well be the request.
      let isCounted = !isSent && sends == false && !phrase.has(Vocabulary.responses)
      guard answer != nil || isCounted || Self.isResponse(tokens, name) else { return nil }
      if isCounted, answer == nil, !values.isAnswerAValue { answer = true }
    }
    if values.isAnswerAValue, known.answer == nil { answer = nil }
    let isAnsweredRequest = !isResponse && answer != nil
    isAboutOutcome = isAnsweredRequest || phrase.has(["ignoring", "ignore", "stale", "but", "outdated"])
    // `AppendEntries to 2 succeeded` reports no new request.
    if isAboutOutcome, isSent, sends != true, !isResponse { return nil }
    if !isResponse { answer = nil }
    type = Self.type(of: subject, isResponse: isResponse, isPreVote: phrase.isAboutPreVote)
  }

  /// Whether the words say that the message failed, or has not been sent or received.
  private static func isDenied(_ phrase: Phrase, _ name: Range<Int>) -> Bool {
    phrase.has(failures)
      || phrase.tokens[..<name.lowerBound].has(["no", "not", "didn", "without", "if", "before"])
  }

  private static func wordedAnswer(_ phrase: Phrase, _ name: Range<Int>) -> Bool? {
    let isRefused = phrase.has(Vocabulary.refusals) || phrase.tokens[name.upperBound...].has(["not", "no"])
    if isRefused { return false }
    return phrase.has(successes) ? true : nil
  }

  private static func type(of subject: Subject, isResponse: Bool, isPreVote: Bool) -> MessageType {
    if subject == .entries { return isResponse ? .appendEntriesResponse : .appendEntriesRequest }
    if isPreVote { return isResponse ? .preVoteResponse : .preVoteRequest }
    return isResponse ? .requestVoteResponse : .requestVoteRequest
  }

  /// The first name of a message, and its tokens; a bare `vote` counts only if there is no other.
  private static func subject(in tokens: [Phrase.Token]) -> (Subject, Range<Int>)? {
    for i in tokens.indices {
      let next = i + 1 < tokens.count ? tokens[i + 1].word ?? "" : ""
      let namesTimer = ["timer", "timeout", "interval", "loop", "thread"].contains(next)
      guard let word = tokens[i].word, !namesTimer else { continue }
      if let end = endOfVoteRequest(word, next, at: i, in: tokens) { return (.voteRequest, i..<end) }
      if let end = endOfAppendRequest(word, next, at: i, in: tokens) { return (.entries, i..<end) }
    }
    return tokens.lastIndex { $0.isOne(of: ["vote", "prevote"]) }.map { (.vote, $0..<$0 + 1) }
  }

  /// The end of a name such as `asks for votes`, `vote request` or `RV` that begins with a word.
  private static func endOfVoteRequest(_ word: String, _ next: String, at i: Int, in tokens: [Phrase.Token])
    -> Int?
  {
    if requests.contains(word),
      let vote = tokens[i...].prefix(3).firstIndex(where: { $0.isOne(of: ["vote", "votes", "prevote"]) })
    {
      return vote + 1
    }
    if ["vote", "prevote"].contains(word), requests.contains(next) { return i + 2 }
    return word == "rv" || word.hasPrefix("requestvote") ? i + 1 : nil
  }

  /// The end of a name such as `append entries`, `AE` or `heartbeat` that begins with a word.
  private static func endOfAppendRequest(_ word: String, _ next: String, at i: Int, in tokens: [Phrase.Token])
    -> Int?
  {
    let twoWordNames = ["appendentries", "appendentry", "appendlog", "appent", "heartbeat"]
    if !next.isEmpty, twoWordNames.contains(word + next) { return i + 2 }
    if ["append", "ae", "hb", "pli"].contains(word) { return i + 1 }
    if word.hasPrefix("appendentr") || word.hasPrefix("heart") { return i + 1 }
    let listsRequest = word + next == "leaderid" && tokens[i...].has(["prev"])
    let sendsEntries =
      ["entries", "log", "logs"].contains(word) && tokens[..<i].suffix(3).has(Vocabulary.sends)
    return listsRequest || sendsEntries ? i + 1 : nil
  }

  /// True for a verb of sending, and false for one of receiving.
  private static func direction(of tokens: [Phrase.Token], at i: Int) -> Bool? {
    if tokens[i].isOne(of: Vocabulary.receives) { return false }
    let asks = tokens[i].isOne(of: ["requests", "requesting", "asks", "asking"])
    let answersFirst = tokens[i].isOne(of: Vocabulary.answers) && !tokens[..<i].has(["from"])
    return tokens[i].isOne(of: Vocabulary.sends) || asks || answersFirst ? true : nil
  }

  /// Whether a word for a response precedes the name or directly follows it.
  private static func isResponse(_ tokens: [Phrase.Token], _ name: Range<Int>) -> Bool {
    let before = tokens[..<name.lowerBound]
    if before.has(Vocabulary.responses) || before.has(Vocabulary.answers) { return true }
    let after = tokens[name.upperBound...].drop { $0.word == "rpc" }.prefix(1)
    if after.has(Vocabulary.responses) { return true }
    return Vocabulary.responses.contains { tokens[name.lowerBound].word?.hasSuffix($0) == true }
  }

  /// Finds the servers after prepositions and beside arrows.
  static func ends(in tokens: [Phrase.Token], _ values: ShapeValues, _ known: Known) -> (
    sender: Int?, receiver: Int?
  ) {
    var sender = known.sender
    var receiver = known.receiver
    for case (let i, .value(let place)) in tokens.enumerated() where values.mayBeServer(place) {
      let isCount = tokens[(i + 1)...].prefix(1).has(Self.plurals)
      guard !isCount,
        let mark = tokens[..<i].lastIndex(where: { $0 != .stop && !$0.isOne(of: Vocabulary.serverNouns) })
      else { continue }
      let opposite = tokens[..<mark].last { $0 != .stop }?.place.flatMap { values.mayBeServer($0) ? $0 : nil }
      if tokens[mark] == .arrow, receiver == nil {
        sender = sender ?? opposite
        receiver = place
      } else if tokens[mark] == .backArrow, sender == nil {
        sender = place
        receiver = receiver ?? opposite
      } else if tokens[mark].isOne(of: ["to", "dst", "dest", "target", "receiver"]) {
        receiver = receiver ?? place
      } else if tokens[mark].isOne(of: ["from", "by", "src", "sender"]) {
        sender = sender ?? place
      }
    }
    return (sender, receiver)
  }

  /// The sender that a request names in its own fields: `{Term:3 LeaderId:1}`.
  private static func author(of subject: Subject, _ values: ShapeValues, _ known: Known) -> Int? {
    let place = values.named(subject == .entries ? .leader : .candidate)
    return place == known.server ? nil : place
  }

  /// Decides which end logged the line; false if the line has too few ends.
  private mutating func orient(sends: Bool?, mayBroadcast: Bool, _ known: Known) -> Bool {
    if let sender, let receiver {
      isSent = sends ?? (known.server != receiver)
      return sender != receiver
    }
    let named = [sender, receiver].compactMap { $0 }.first { $0 != known.server }
    // Without a verb, nothing says which end the peer is.
    let peer = sends == nil ? nil : known.peer
    guard let other = named ?? peer else {
      receiver = nil
      return sends == true && mayBroadcast
    }
    isSent = sends ?? (receiver != nil)
    (sender, receiver) = isSent ? (nil, other) : (other, nil)
    return true
  }
}
