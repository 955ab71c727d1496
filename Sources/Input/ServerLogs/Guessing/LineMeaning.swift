/// What the lines of one shape appear to say, with values given by their positions among the pieces.
///
/// It reads the same `RaftStatement` as a draft does, but takes the likely reading where a draft would ask a question.
struct LineMeaning {
  enum Action: Equatable {
    /// The subject is the value before the verb, if there is one.
    case takesRole(Role, subject: Int?, isFirstPerson: Bool)
    case seesLeader(Int)
    /// The line quotes an AppendEntries request, with its leader and its term.
    case quotesRequest(leader: Int, term: Int)
    /// The server sends a heartbeat or AppendEntries in this term.
    case replicates(term: Int)
    case votes(candidate: Int)
    case commits(index: Int)
    case applies(index: Int, command: Int?)
  }

  let server: Int?
  let group: Int?
  private(set) var action: Action?
  /// The server's current term, if the line says that it is.
  private(set) var ownTerm: Int?
  /// All terms that the server has seen: its own, and those of messages.
  private(set) var terms: [Int]
  /// Those of the terms that belong to a message.
  let quotedTerms: [Int]
  /// The candidate of a vote request that the line shows with its term.
  private(set) var requester: Int?
  /// The role that the line shows as the server's state, or the position of a word for it.
  private(set) var role: Role?
  private(set) var roleWord: Int?
  let isPreVote: Bool
  let isAboutElection: Bool

  init(_ pieces: [MessagePiece], style: LogStyle) {
    let phrase = Phrase(pieces)
    server = style.server(in: pieces, phrase)
    let tag = server.map { StateTag(pieces, server: $0) }
    let taggedTerm = tag?.role != nil || style.tagsTerm ? tag?.number : nil
    let values = ShapeValues(MessageForm(pieces), phrase, ownTerm: taggedTerm)
    group = style.namesGroups ? values.group : nil
    terms = values.places(of: .ownTerm, .term, .messageTerm)
    quotedTerms =
      values.places(of: .messageTerm)
      + values.places(of: .term).filter { Phrase(Array(pieces[..<$0])).words.suffix(2).contains("args") }
    ownTerm = values.places(of: .ownTerm).first ?? server.flatMap { Self.term(beside: $0, pieces, values) }
    role = tag?.role ?? phrase.labelledRole
    if role != nil, ownTerm == nil, terms.count == 1, !phrase.isAboutMessage { ownTerm = terms[0] }
    roleWord = tag?.roleWord
    isPreVote = phrase.isAboutPreVote
    isAboutElection = phrase.isAboutElection
    action = Self.action(phrase, values)
    if role != nil, ownTerm == nil { ownTerm = Self.term(beforeMessageIn: pieces, values) }
    // `state is Leader after request {Term:2}` reports a state, and the request's term did not bring it about.
    if case .takesRole(let taken, _, _)? = action, taken == role, !quotedTerms.isEmpty, phrase.reportsRole {
      action = Self.request(phrase, values)
    }
    if terms.count == 1, !isPreVote, phrase.has(["vote"]), phrase.has(["request"]) {
      requester = values.named(.source)
    }
    if action == nil, terms.count == 1, let server, phrase.replicates(from: server) {
      action = .replicates(term: terms[0])
    }
    if isPreVote, case .takesRole(let role, _, _)? = action, role != .follower, !phrase.endsPreVote {
      action = nil
    }
  }

  private static func action(_ phrase: Phrase, _ values: ShapeValues) -> Action? {
    if let candidate = RaftStatement.grantedVote(phrase, values) { return .votes(candidate: candidate) }
    func isServer(_ place: Int) -> Bool { !values.isNumbered(place) && !values.isPartOfPair(place) }
    let statement = RaftStatement(phrase)
    switch statement {
    case .takesRole(let role, let subject)?:
      let isFirstPerson = statement?.isFirstPerson(phrase) == true
      guard case .value(let place) = subject, !values.isNumbered(place) else {
        let isOwn = isFirstPerson || subject != .word || role == .leader && phrase.isElectedItself
        return isOwn ? .takesRole(role, subject: nil, isFirstPerson: true) : nil
      }
      return .takesRole(role, subject: place, isFirstPerson: isFirstPerson)
    case .winsElection?, .hasMajority?: return .takesRole(.leader, subject: nil, isFirstPerson: true)
    case .campaigns?: return .takesRole(.candidate, subject: nil, isFirstPerson: true)
    case .seesLeader(let leader)? where isServer(leader) && !phrase.isAboutMessage:
      return request(phrase, values) ?? .seesLeader(leader)
    case .votes(let candidate)? where isServer(candidate): return .votes(candidate: candidate)
    case .commits?:
      return (values.only(.commitIndex) ?? values.only(.index)).map { .commits(index: $0) }
    case .applies? where !values.isStatus || values.command != nil:
      let index = values.only(.index) ?? values.only(.appliedIndex)
      return index.map { .applies(index: $0, command: values.command) }
    case .seesLeader?, .votes?, .applies?, .reportsVote?, .isGivenVote?, .reportsState?, nil:
      return request(phrase, values)
    }
  }

  /// Recognizes a quoted AppendEntries request by a term next to its leader: `{Term:3 LeaderId:1 Prev…}`.
  private static func request(_ phrase: Phrase, _ values: ShapeValues) -> Action? {
    guard phrase.has(["prev"]), let leader = values.named(.leader),
      let term = values.places(of: .term, .messageTerm).last(where: { abs($0 - leader) == 2 })
    else { return nil }
    return .quotesRequest(leader: leader, term: term)
  }

  /// The term that stands with the role before any word about a message: `{state Leader, term 1} after request {Term:2}`.
  private static func term(beforeMessageIn pieces: [MessagePiece], _ values: ShapeValues) -> Int? {
    let places = values.places(of: .term).filter { place in
      let before = Phrase(Array(pieces[..<place]))
      return before.labelledRole != nil && !before.isAboutMessage && !before.has(["args"])
    }
    return places.count == 1 ? places[0] : nil
  }

  /// The term in `S1 T3` or `term 3 server 1`.
  private static func term(beside server: Int, _ pieces: [MessagePiece], _ values: ShapeValues) -> Int? {
    values.places(of: .term).first { place in
      guard abs(place - server) == 2, case .text(let gap) = pieces[(place + server) / 2] else { return false }
      return Phrase(text: gap).words.count <= 1
    }
  }
}
