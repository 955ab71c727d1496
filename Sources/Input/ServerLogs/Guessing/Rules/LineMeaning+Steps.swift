import TraceEvents
import TraceIO

/// Reads the step that a line reports.
extension LineMeaning {
  mutating func readStep() {
    switch statement {
    case .takesRole(let role, let subject)?: readRole(role, subject)
    case .winsElection?: take(.leader)
    // The votes may arrive after the server has lost.
    case .hasMajority?: if !style.announcesLeaders { take(.leader) }
    case .campaigns?: take(.candidate)
    case .seesLeader(let leader)? where !phrase.isAboutMessage: see(leader)
    case .votes(let candidate)? where mayBeServer(candidate): vote(for: candidate)
    case .votesForItself?: vote(for: nil)
    case .reportsVote(let candidate)?: readVoteInState(candidate)
    case .commits?: readCommit()
    case .applies?: readApply()
    case .starts?: event = .start
    case .crashes?: event = .crash
    case .seesLeader?, .votes?, nil: break
    }
    if event == nil { readMessage() }
    // A table with only `from` and `to` has the server of any other row under `from`.
    if event?.hasMessage != true { server = server ?? fields[.sender] }
  }

  /// The place of the candidate in a dump of the state, whether or not the rule reads it.
  var reportedVote: Int? {
    if case .reportsVote(let candidate)? = statement, mayBeServer(candidate) { candidate } else { nil }
  }

  private var statement: RaftStatement? {
    if let candidate = RaftStatement.grantedVote(phrase, values), candidate != server {
      return .votes(for: candidate)
    }
    guard fields.isRecord else { return RaftStatement(phrase) }
    return namedVote ?? RaftStatement(phrase) ?? namedStep
  }

  /// A vote whose candidate is a field: `vote, candidate=2`.
  private var namedVote: RaftStatement? {
    let isRefused =
      fields.answer == false || phrase.has(Vocabulary.refusals) || phrase.has(["not", "already"])
    let isGranted = fields.answer == true || phrase.has(Vocabulary.grants)
    let isReceived = phrase.has(["received", "receive", "recv", "got"]) || phrase.has(Vocabulary.responses)
    let isRequest = phrase.words.contains { $0.hasPrefix("req") }
    let hasTwoEnds = fields[.sender] != nil && fields[.receiver] != nil
    let onlyAsks = isRequest && !isGranted
    guard phrase.has(Vocabulary.votes), !isRefused, !isReceived, !hasTwoEnds, !onlyAsks else { return nil }
    let candidates = [FieldMeaning.candidate, .vote, .receiver, .peer].compactMap { fields[$0] }
    return candidates.first { $0 != server }.map { .votes(for: $0) }
  }

  /// The names of events that would be too vague in a sentence.
  private var namedStep: RaftStatement? {
    let name = phrase.tokens.prefix { $0 != .stop }
    switch name.compactMap(\.word).filter({ !["node", "log", "entry"].contains($0) }).joined() {
    case "commit", "committed": return .commits
    case "start", "boot", "init", "startup", "recover": return .starts
    case "kill", "killed", "down", "dead", "stopped", "offline": return .crashes
    case "", "leaderchange", "leaderchanged":
      return shownRole == nil ? fields[.leader].map { .seesLeader($0) } : nil
    default: return RaftStatement.keyword(Array(name))
    }
  }

  private func mayBeServer(_ place: Int) -> Bool { place >= line.wording.count || values.mayBeServer(place) }

  private mutating func readRole(_ role: Role, _ subject: RaftStatement.Subject) {
    // `state is Leader after request {Term:2}` reports a state, and the request's term did not bring it about.
    if role == shownRole, !terms.quoted.isEmpty, phrase.reportsRole { return }
    let isFirstPerson = RaftStatement.takesRole(role, subject).isFirstPerson(phrase)
    if role == .leader, let leader = fields[.leader], server == nil || !phrase.has(Vocabulary.becomes) {
      return see(leader)
    }
    guard case .value(let place) = subject, isServerName(place) else {
      if isFirstPerson || subject != .word || phrase.isElectedItself { take(role) }
      return
    }
    let speaksOfItself = isFirstPerson && place == server
    if role == .leader, !speaksOfItself { return see(place) }
    if place == server || server == nil { take(role) }
  }

  /// Whether a subject is a server, and not a term, a line of source code or the ID of a message.
  private func isServerName(_ place: Int) -> Bool {
    guard place != server else { return true }
    guard values.mayBeServer(place), let value = line.pieces[place].value else { return false }
    if case .word = line.pieces[place] { return ServerName(value) != nil }
    return !ServerMention.mayBeCode(value) && !line.pieces.text(before: place).hasSuffix("=")
  }

  private mutating func take(_ role: Role) {
    let isStillInPreVote = phrase.isAboutPreVote && role != .follower && !phrase.endsPreVote
    guard !isStillInPreVote else { return }
    event = role == .candidate ? .campaignStarted : .roleChanged
    if role == .candidate {
      server = server ?? fields[.candidate]
    } else {
      set(.event(.role), to: role.rawValue)
    }
    fill(.ownTerm, terms.own ?? terms.unquoted.sole)
    // A message's term may turn a server into a follower, but it is not the term that the server leads.
    mention(role == .leader ? terms.unquoted : terms.all)
  }

  private mutating func see(_ leader: Int) {
    guard mayBeServer(leader), !phrase.isAboutPreVote else { return }
    event = .leaderObserved
    fill(.event(.leader), leader)
    let stated = terms.unquoted.filter { $0 != terms.own }
    fill(.ownTerm, stated.sole ?? terms.own)
  }

  private mutating func vote(for candidate: Int?) {
    guard phrase.isAboutPreVote || !style.hidesPreVotes else { return }
    event = phrase.isAboutPreVote ? .preVoteGranted : .voteGranted
    fill(.event(.candidate), candidate)
    if candidate == nil { settings.append(Setting(field: .event(.candidate), source: .server)) }
    if !phrase.isAboutPreVote { fill(.event(.term), terms.ofSubject) }
  }

  /// Reads `votedFor=2` in a dump of the state; during an election it may be left from the term before.
  private mutating func readVoteInState(_ candidate: Int) {
    guard terms.own != nil, !phrase.isAboutMessage, !phrase.has(["election", "args"]), mayBeServer(candidate)
    else { return }
    fill(.state(.votedFor, .after), candidate)
  }

  private mutating func readCommit() {
    let stated = values.only(.commitIndex) ?? values.only(.index)
    guard let index = stated ?? fields[.index] ?? fields[.commitIndex] else { return }
    // An entry that is committed with its command is compared like an applied one.
    if stated == values.only(.index), fields[.command] ?? values.command != nil {
      return readApply(at: index)
    }
    event = .committed
    fill(.event(.index), index)
    if stated != nil, terms.own == nil { fill(.state(.commitIndex, .before), values.former(of: index)) }
    fill(.event(.term), values.only(.entryTerm))
  }

  private mutating func readApply() {
    let isStatus = values.only(.commitIndex) != nil && values.command == nil
    let stated = values.only(.index) ?? (isStatus ? nil : values.only(.appliedIndex))
    if let index = fields[.index] ?? stated ?? fields[.appliedIndex] { readApply(at: index) }
  }

  private mutating func readApply(at index: Int) {
    event = .applied
    fill(.event(.index), index)
    fill(.event(.payload), fields[.command] ?? values.command)
  }

  private mutating func readMessage() {
    let peer = [FieldMeaning.peer, .candidate, .leader].compactMap { fields[$0] }.first { $0 != server }
    let known = PrintedMessage.Known(
      server: server, sender: fields[.sender], receiver: fields[.receiver], peer: peer, answer: fields.answer)
    guard let message = PrintedMessage(phrase, values, known) else { return }
    let mayBePreVote = style.hidesPreVotes && message.type == .requestVoteResponse
    guard !mayBePreVote else { return }
    event = message.isSent ? .messageSent : .messageReceived
    set(.message(.type), to: MessageType.allCases.firstIndex(of: message.type) ?? 0)
    if let answer = message.answer {
      set(.message(message.type == .appendEntriesResponse ? .success : .voteGranted), to: answer ? 1 : 0)
    }
    let isSentByServer = message.isSent && message.sender == server
    let isReceivedByServer = !message.isSent && message.receiver == server
    if !isSentByServer { fill(.message(.from), message.sender) }
    if !isReceivedByServer { fill(.message(.to), message.receiver) }
    if showsTerm(of: message) { fill(.message(.term), terms.ofSubject) }
  }

  /// False for what may be a pre-vote, whose term nobody has yet, and for an outcome that quotes no term.
  private func showsTerm(of message: PrintedMessage) -> Bool {
    if style.hidesPreVotes, message.type == .requestVoteRequest { return false }
    if phrase.isAboutPreVote { return false }
    return !message.isAboutOutcome || !terms.quoted.isEmpty
  }
}
