import TraceEvents
import TraceIO

/// The request or the reply of an RPC that a line prints with the names of its fields, in any envelope.
///
/// `CallKind` finds the type of each object, and this type reads the message. A wrong message can accuse a correct program, so a line
/// with one uncertain message yields none. `FieldValues` remembers each field that is read, and these become the match's fields.
struct PrintedCall {
  /// The meanings that an envelope may have for its message.
  private static let ofEnvelope: Set<FieldMeaning> = [.term, .sender, .receiver, .peer, .requestID, .replyTo]

  private let record: PrintedRecord
  private let line: GuessedLine
  private let wording: LineWording
  private let style: LogStyle

  init(_ record: PrintedRecord, _ line: GuessedLine, _ wording: LineWording, _ style: LogStyle) {
    self.record = record
    self.line = line
    self.wording = wording
    self.style = style
  }

  private var server: String? { wording.server.flatMap { line.pieces[$0].value } }
  /// Whether the line is prose with fields in it, and not one record.
  private var isSentence: Bool { line.record == nil }

  /// Nil unless the fields are those of a message, and the words say nothing else about it.
  var match: RuleMatch? {
    let reportsOutcome =
      wording.isDenied || wording.has(Vocabulary.grants.union(Vocabulary.becomes).union(["voted"]))
    guard !reportsOutcome, !record.isOpen else { return nil }
    // The fields of a sentence may be the server's own.
    let objects = record.objects.indices.dropFirst(isSentence ? 1 : 0)
    let kind = CallKind(record: record, wording: wording, isSentence: isSentence)
    let found = objects.compactMap { object in kind.type(of: object).map { (object: object, type: $0) } }
    let matches = found.compactMap { object, type -> RuleMatch? in
      var values = FieldValues(record, from: object, inherits: Self.ofEnvelope.contains)
      let match = match(type, &values, server: server)
      return isCertain(match, values, isAlone: found.count == 1) ? match : nil
    }
    guard matches.count == found.count else { return nil }
    if matches.count == 2, found[0].type.isRequest != found[1].type.isRequest {
      return found[0].type.isRequest ? exchange(matches[0], matches[1]) : exchange(matches[1], matches[0])
    }
    return matches.sole
  }

  // MARK: - Whether the line is about the message

  /// Whether the term is the message's, and the line is about the message itself.
  private func isCertain(_ match: RuleMatch, _ values: FieldValues, isAlone: Bool) -> Bool {
    guard let type = match.messageType, match[.message(.term)] != nil else { return false }
    let isAboutVote = type == .requestVoteRequest || type == .requestVoteResponse
    let mayBePreVote = isAboutVote && style.hidesPreVotes && !values.has(.isPreVote)
    guard !mayBePreVote, !mayHaveServersTerm(values) else { return false }
    guard isAlone else { return true }
    return type.isRequest ? isAboutRequest(match, of: type, values) : isAboutReply(match, values)
  }

  /// Whether the term may be the server's own and not the message's, unless a record says that the server sends it.
  private func mayHaveServersTerm(_ values: FieldValues) -> Bool {
    let termObject = values.used.first { $0.meaning == .term }?.object
    let isBesideServer = record.fields.contains { $0.meaning == .server && $0.object == termObject }
    if isSentence { return isBesideServer || termObject == 0 }
    return isBesideServer && wording.sends != true
  }

  /// A reply's line may print only the request that it answers.
  private func isAboutRequest(_ match: RuleMatch, of type: MessageType, _ values: FieldValues) -> Bool {
    guard !wording.namesReply else { return false }
    var values = values
    guard let author = values.server(type.authorField).map(style.name) else { return true }
    return author == match[.message(.from)].map(style.name)
  }

  private func isAboutReply(_ match: RuleMatch, _ values: FieldValues) -> Bool {
    if values.has(.sender), values.has(.receiver) { return true }
    if wording.sendsAndReceives { return false }
    if wording.namesReply { return true }
    // The caller of an RPC prints the reply beside the verb of its request, as in `sendRequestVote to 2: {…}`.
    let mayBeOfCaller = isSentence && wording.sends == true
    return match.details.hasDirection && !match.isAnonymousReply && !mayBeOfCaller
  }

  // MARK: - The message

  /// The message of a type.
  func match(_ type: MessageType, _ values: inout FieldValues, server stated: String?) -> RuleMatch {
    let isPreVote =
      values.first([.isPreVote], \.boolean)
      ?? Phrase(text: wording.words.joined(separator: " ")).isAboutPreVote
    let number = MessageType.allCases.firstIndex(of: isPreVote ? type.asPreVote : type) ?? 0
    var match = RuleMatch(rule: LineRule(slots: [], events: [], isFromFields: true), values: [])
    match.supply(.event(.server), stated)
    match.supplyOwner(from: line, wording)
    match.supply(.message(.term), values.number(.messageTerm, .term))
    let isSent = supplyEnds(of: type, &values, to: &match)
    var settings = [Setting(field: .message(.type), source: .constant(UInt64(number)))]
    if let answer = supplyContents(of: type, &values, to: &match) {
      let field: MappingField = .message(type == .requestVoteResponse ? .voteGranted : .success)
      settings.append(Setting(field: field, source: .constant(answer ? 1 : 0)))
    }
    match.rule.events = [EventRule(name: isSent ? .messageSent : .messageReceived, settings: settings)]
    match.details.rpc = values.first([type.isRequest ? .requestID : .replyTo], \.number).flatMap {
      UInt64(exactly: $0)
    }
    match.details.fields = values.used
    return match
  }

  /// - Returns: whether the line's server sends the message, as far as the line says.
  private func supplyEnds(of type: MessageType, _ values: inout FieldValues, to match: inout RuleMatch)
    -> Bool
  {
    func named(_ place: Int?) -> String? { place.flatMap { line.pieces[$0].value } }
    var sender = values.server(.sender) ?? named(wording.sender)
    var receiver = values.server(.receiver) ?? named(wording.receiver)
    if wording.sends == true { receiver = receiver ?? values.server(.peer) }
    if wording.sends == false { sender = sender ?? values.server(.peer) }
    if type.isRequest { sender = sender ?? values.server(type.authorField) }
    match.supply(.message(.from), sender)
    match.supply(.message(.to), receiver)
    match.details.hasDirection = wording.sends != nil
    return wording.sends ?? (receiver != nil || sender == nil)
  }

  /// - Returns: whether a reply grants or accepts.
  private func supplyContents(of type: MessageType, _ values: inout FieldValues, to match: inout RuleMatch)
    -> Bool?
  {
    switch type {
    case .requestVoteRequest:
      match.supply(.message(.lastLogIndex), values.number(.lastIndex))
      match.supply(.message(.lastLogTerm), values.first([.lastTerm], \.number).map { String(max($0, 0)) })
      return nil
    case .appendEntriesRequest:
      match.supply(.message(.prevLogIndex), values.number(.prevIndex, .logOffset))
      match.supply(
        .message(.prevLogTerm), values.first([.prevTerm], \.number).flatMap { $0 > 0 ? String($0) : nil })
      match.supply(.message(.leaderCommit), values.number(.leaderCommit, .commitIndex))
      match.details.entries = values.entries()
      return nil
    default:
      return supplyAnswer(of: type, &values, to: &match)
    }
  }

  /// - Returns: whether the reply grants or accepts.
  private func supplyAnswer(of type: MessageType, _ values: inout FieldValues, to match: inout RuleMatch)
    -> Bool?
  {
    let stated =
      values.first([.granted, .success, .vote], \.boolean)
      ?? values.first([.rejected], \.boolean).map { !$0 }
    guard type == .appendEntriesResponse, stated != false, let index = values.first([.matchIndex], \.number)
    else { return stated ?? wordedAnswer }
    // Without an answer, a program acknowledges by a positive index.
    guard stated == true || index > 0 else { return nil }
    match.supply(.message(.matchIndex), String(index))
    return true
  }

  private var wordedAnswer: Bool? {
    if wording.has(Vocabulary.refusals) { return false }
    return wording.has(Vocabulary.grants) ? true : nil
  }

  /// A line with a request and its reply, which either the caller or the handler prints.
  private func exchange(_ request: RuleMatch, _ reply: RuleMatch) -> RuleMatch? {
    var values = FieldValues(record)
    guard let own = server.map(style.name), let author = values.server(.leader, .candidate) else {
      return nil
    }
    guard style.name(author) == own else {
      var received = request.directed(.messageReceived, from: author, to: nil)
      received.details.sequel = [reply.directed(.messageSent, from: nil, to: author)]
      return received
    }
    // The request was sent some time ago, so only its reply is a step of this line.
    let named = [reply[.message(.from)], reply[.message(.to)], values.server(.peer)].compactMap { $0 }
    guard let peer = named.first(where: { style.name($0) != own }) else { return nil }
    return reply.directed(.messageReceived, from: peer, to: nil)
  }
}

extension RuleMatch {
  /// The same message in another event, between other servers.
  fileprivate func directed(_ name: EventName, from sender: String?, to receiver: String?) -> RuleMatch {
    var message = self
    message.rule.slots = rule.slots.map {
      [.field(.message(.from)), .field(.message(.to))].contains($0) ? .ignored : $0
    }
    message.rule.events = [EventRule(name: name, settings: rule.events[0].settings)]
    return message.supplying(.message(.from), sender).supplying(.message(.to), receiver)
  }
}

extension MessageType {
  var isRequest: Bool { [.requestVoteRequest, .preVoteRequest, .appendEntriesRequest].contains(self) }

  /// The field in which a request names its sender.
  fileprivate var authorField: FieldMeaning { self == .appendEntriesRequest ? .leader : .candidate }
}
