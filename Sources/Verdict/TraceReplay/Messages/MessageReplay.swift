package import TraceCore

/// Checks servers by their messages alone, for traces that do not show the state at each step.
///
/// A recorder at the network layer does not hold the server's lock, so only this is assumed about the order of its lines:
/// - A message is logged after it was built. A request may be logged arbitrarily late.
/// - A request is handled after the line of its receipt, and before the line of its response.
/// - The state on a line was read after all earlier responses of the server were built.
///
/// The rules need every message of a server since its start. `OutdatedTerms` applies to all traces.
///
/// With the state on some lines, a follower's commit index must not pass what the requests that it accepted have matched.
/// Its log must end with an entry that a message brought, its vote must agree with its responses, and a server in the role
/// of leader needs its votes.
///
/// A vote request must not claim an entry that no message brought, except one of term 1 with which the cluster may have been
/// founded. One that shows less than the candidate has acknowledged is a deviation with two readings, unless a voter with a
/// longer log grants it; it is then the first wrong step.
///
/// If two servers apply different commands at one index, the replay works back from each `applied` line: to a heartbeat that
/// was accepted without its previous entry, a request whose entry was not stored, or a commit beyond what the requests had
/// matched. It blames a step only if one of the two servers has one, and remembers 4,096 indices. Such a heartbeat alone, or
/// a gap between applied indices, proves nothing. It is named as the probable cause if the tester reports an `apply error`.
package struct MessageReplay {
  /// An event with the indices of its server in `servers` and of its group in `groups`.
  struct Line {
    let event: TraceEvent
    let dialect: SourceDialect
    let slot: Int
    let input: Int

    var group: Int { Int(event.group.rawValue) }
  }

  /// The divergences that change how logs and votes relate to messages; such sources are not followed.
  private static let unsupported = DivergenceSet(
    .rollsBackAtElection, .rollsBackAtStepDown, .comparesCommittableLogs, .quorumsInEveryConfiguration,
    .untracedVoteAnswers, .refusesInTermOfMatch, .firstLeaderUnelected, .handlesInSteps, .asksItself)

  let symbols: TraceSymbols
  var servers: [MessageServer] = []
  var groups: [MessageGroup] = []
  package private(set) var outdatedTerms = OutdatedTerms()
  /// It follows every source that shows all messages or all steps, because the properties read it too.
  package internal(set) var quorums: QuorumRecord
  var backings = Backings()
  var findings = FindingSample<MessageFinding>(maximum: 200)
  var unusedEvidence: [UnusedEvidence] = []
  var deviations = DeviationTally()
  /// For some rules, the latest step that probably breaks it.
  var suspects: [RuleTable: Refutation] = [:]
  /// How often each rule was tested.
  var testCounts: [RuleTable: Int] = [:]
  /// Whether the lines name their process, so that those of a killed one are already left out.
  package var namesProcesses = false
  var showsStates = false
  private(set) var unsupportedDivergence: Divergence?
  private(set) var messageCount = 0
  private var lineCount = 0

  package init(symbols: TraceSymbols) {
    self.symbols = symbols
    quorums = QuorumRecord(symbols: symbols)
  }

  /// Takes in the next event of a server.
  ///
  /// - Returns: the event as the other checks must see it, if that differs from the line.
  package mutating func consider(_ event: TraceEvent, slot: Int, dialect: SourceDialect, input: Int)
    -> TraceEvent?
  {
    switch event.kind {
    case .start, .messageSent, .messageReceived:
      while servers.count <= slot { servers.append(MessageServer()) }
    default:
      guard dialect.showsEveryMessage, slot < servers.count, servers[slot].isFollowed else {
        if dialect.isComplete { noteConfiguration(event, slot: slot, dialect) }
        return nil
      }
    }
    let line = Line(event: event, dialect: dialect, slot: slot, input: input)
    if event.isStart { start(line) }
    if servers[slot].isFollowed { prepare(line) }
    if servers[slot].isFollowed {
      followMembership(line)
      followReads(line)
      followTransfer(line)
    } else if dialect.isComplete {
      noteConfiguration(event, slot: slot, dialect)
    } else if !event.isStart, !servers[slot].wasFollowed {
      noteUnfollowed(line)
    }
    if servers[slot].isFollowed, event.observation.moment == .before { checkState(line) }
    var corrected: EventKind?
    switch event.kind {
    case .messageSent(let message) where message.source == event.server:
      corrected = send(message, line).map { .messageSent($0) }
    case .messageReceived(let message) where message.source != event.server:
      corrected = receive(message, line).map { .messageReceived($0) }
    case .applied(let entry) where servers[slot].isFollowed: checkApplied(entry, line)
    case .entriesAppended: servers[slot].hasOwnLogLines = true
    case .snapshotInstalled(let snapshot) where servers[slot].isFollowed: checkOrder(of: snapshot, line)
    default: break
    }
    if servers[slot].isFollowed, event.observation.moment == .after { checkState(line) }
    guard let corrected else { return nil }
    var event = event
    event.kind = corrected
    return event
  }

  /// Takes in a diagnostic, which may report a change of membership.
  package mutating func consider(diagnostic event: TraceEvent) { quorums.consider(diagnostic: event) }

  /// Passes the line of a server that `Replay` checks to the record.
  private mutating func noteConfiguration(_ event: TraceEvent, slot: Int, _ dialect: SourceDialect) {
    quorums.include(slot: slot, group: Int(event.group.rawValue))
    quorums.consider(event, slot: slot, dialect: dialect)
  }

  /// Notes why the messages of a server are not replayed; a divergence or a gap has a remark of its own.
  private mutating func noteUnfollowed(_ line: Line) {
    let dialect = line.dialect
    guard dialect.coverage != .partial, dialect.divergences.isDisjoint(with: Self.unsupported),
      !dialect.reusesIdentities, !dialect.mixesClusters
    else { return }
    unusedEvidence.note(dialect.showsEveryMessage ? .missingStart : .undeclaredMessages, at: line.event)
  }

  /// Stops following the servers of an input in which a line could not be read.
  package mutating func noteGap(input: Int) {
    for s in servers.indices where servers[s].input == input {
      servers[s].isFollowed = false
      servers[s].open = OpenRequests()
      servers[s].sender = OutdatedTerms.Sender()
    }
  }

  mutating func tested(_ rule: RuleTable) { testCounts[rule, default: 0] += 1 }

  /// The place of the current line, if the order of its input can be trusted.
  func moment(_ line: Line) -> MessageServer.Moment? {
    line.dialect.isOrdered ? MessageServer.Moment(input: line.input, count: lineCount) : nil
  }

  func finding(
    _ line: Line, _ shown: Statement, _ miss: NearMiss, term: Term, because causes: [Witness?]
  ) -> MessageFinding {
    MessageFinding(refutation: Self.refutation(line.event, shown, miss, causes), term: term)
  }

  private static func refutation(
    _ event: TraceEvent, _ shown: Statement, _ miss: NearMiss, _ causes: [Witness?]
  ) -> Refutation {
    var lines: [Witness] = []
    for case let cause? in causes where !lines.contains(where: { $0.position == cause.position }) {
      lines.append(cause)
    }
    return Refutation(of: event, shown, [miss], causes: lines)
  }

  private mutating func start(_ line: Line) {
    let (s, shown) = (line.slot, line.event.observation)
    if line.dialect.reusesIdentities { servers[s] = MessageServer() }
    let order = servers[s].applied.order.afterRestart(
      commit: namesProcesses ? .zero : max(servers[s].learnedCommit, servers[s].ownCommit))
    (servers[s].shown, servers[s].proposal, servers[s].applied) = (nil, nil, AppliedEntries())
    servers[s].applied.order = order
    let (bound, commit) = (followerCommitBound(line), shown.commitIndex.value ?? .zero)
    (servers[s].commits.settled, servers[s].commits.shown) = (max(bound, commit), nil)
    servers[s].inputs = RecentInputs()
    servers[s].reads = []
    servers[s].removedEntry = nil
    servers[s].soleChange = nil
    servers[s].input = line.input
    servers[s].open = OpenRequests()
    servers[s].sender = OutdatedTerms.Sender()
    servers[s].startCount += 1
    guard servers[s].startCount == 1 else { return restart(line) }
    servers[s].isFollowed =
      line.dialect.showsEveryMessage && line.dialect.divergences.isDisjoint(with: Self.unsupported)
      && !line.dialect.reusesIdentities && !line.dialect.mixesClusters
      && shown.role != .known(.leader) && shown.role != .known(.candidate)
    servers[s].wasFollowed = servers[s].isFollowed
    if line.dialect.showsEveryMessage, !line.dialect.isComplete {
      unsupportedDivergence = line.dialect.divergences.intersection(Self.unsupported).all.first
    }
    servers[s].firstStart = moment(line)
    if let last = shown.lastHeldIndex { servers[s].firstNewIndex = last.next }
    if shown.lastHeldIndex == .zero { servers[s].possible.limitInitialTerm(to: .zero) }
    if let term = shown.currentTerm.value, term > .zero { servers[s].possible.limitInitialTerm(to: term) }
    servers[s].learn(commit: shown.commitIndex.value ?? .zero, at: line.event.position)
  }

  /// Keeps only those promises of the earlier process that may have been on disk.
  private mutating func restart(_ line: Line) {
    let s = line.slot
    let restart = line.event.startWitness
    servers[s].restart = restart
    servers[s].promises.entered?.isFromEarlierProcess = true
    if line.dialect.durability != .atOnce { servers[s].promises.entered = nil }
    servers[s].promises.acknowledged?.restart = restart
    servers[s].held?.restart = restart
    if servers[s].held?.isAcknowledged == false { servers[s].held = nil }
    servers[s].counted?.restart = restart
    if let counted = servers[s].counted.take(), counted.term >= servers[s].held?.term ?? .zero {
      servers[s].held = counted
    }
    for k in servers[s].campaigns.indices { servers[s].campaigns[k].otherVote?.restart = restart }
  }

  /// Stops following a server whose messages show too little or go to `Replay`.
  private mutating func prepare(_ line: Line) {
    let event = line.event
    lineCount += 1
    while groups.count <= line.group { groups.append(MessageGroup()) }
    quorums.include(slot: line.slot, group: line.group)
    if !line.dialect.showsEveryMessage { servers[line.slot].isFollowed = false }
    guard let message = event.message else { return }
    if line.dialect.isComplete && event.observation.currentTerm.isKnown {
      servers[line.slot].isFollowed = false
    } else if let destination = message.destination.value, message.term.isKnown || !message.body.isRequest {
      quorums.notePeer(message.source == event.server ? destination : message.source, of: event)
      messageCount += 1
    } else if message.body.isChecked {
      servers[line.slot].isFollowed = false
      unusedEvidence.note(.incompleteMessage, at: event)
    }
  }

  /// Returns the corrected message, if it differs.
  private mutating func send(_ original: Message, _ line: Line) -> Message? {
    let (s, event) = (line.slot, line.event)
    guard original.body.isChecked, let peer = original.destination.value, peer != event.server else {
      return nil
    }
    if servers[s].isFollowed, let relayed = relay(original, line) { return relayed }
    var message = original
    var miss: NearMiss?
    var causes: [Witness?] = []
    if let term = original.term.value { servers[s].inputs.show(term) }
    if message.body.isRequest {
      miss = outdatedTerms.correct(
        request: &message, of: &servers[s].sender, event, showsEveryMessage: line.dialect.showsEveryMessage)
      if servers[s].isFollowed { sendRequest(message, as: original, to: peer, line) }
      _ = hideUnderstatedLog(in: &message, line)
    } else {
      // Without a start, an open request may be older than the trace.
      let isPaired = event.rpc != nil || servers[s].startCount > 0
      let isFollowed = servers[s].isFollowed
      var requests: [OpenRequest] = []
      servers[s].open.answer(original, to: peer, rpc: event.rpc) { open in
        guard isPaired else { return }
        miss = outdatedTerms.correct(response: &message, to: open, event)
        if isFollowed || miss != nil { requests = Array(open) }
      }
      if miss != nil {
        let contradicted = Self.term(contradictedBy: original, to: requests)
        causes = [contradicted?.witness, requests.last?.witness(at: event.server)]
        if let contradicted, refute(original, against: contradicted, causes, line) { miss = nil }
      }
      if isFollowed {
        sendResponse(message, as: original, to: requests, line)
      } else if message.body.isConsent, let term = message.term.value {
        enter(term, event.witness(.sent(original)), line)
      }
    }
    if let miss {
      deviations.add(miss, at: event, mayBeHarmful: causes.first??.position != nil) {
        Self.refutation(event, .sent(original), miss, causes)
      }
    }
    let isChanged = message.term != original.term || message.body.isRequest && message.body != original.body
    return isChanged ? message : nil
  }

  /// Returns the corrected message, if it differs.
  private mutating func receive(_ original: Message, _ line: Line) -> Message? {
    let s = line.slot
    guard original.body.isChecked else { return nil }
    var message = original
    if servers[s].isFollowed {
      servers[s].inputs.receive(original, at: line.event.witness(.received(original)))
    }
    let isChanged = outdatedTerms.correct(received: &message, by: &servers[s].sender, line.event)
    if message.body.isRequest {
      var request = OpenRequest(message: original, position: line.event.position, rpc: line.event.rpc)
      request.promises =
        servers[s].isFollowed ? promises(line) : Promises(entered: servers[s].promises.entered)
      let dropped = servers[s].open.add(request)
      if servers[s].isFollowed { receiveRequest(original, isDoubtful: isChanged, dropping: dropped, line) }
    } else if servers[s].isFollowed {
      receiveResponse(message, line)
    }
    return hideUnderstatedLog(in: &message, line) || hideSnapshotTerm(in: &message, line) || isChanged
      ? message : nil
  }
}

extension OpenRequest {
  func witness(at server: ServerID) -> Witness {
    Witness(position: position, server: server, statement: .received(message))
  }
}

extension SourceDialect {
  /// Whether a message without a line was neither sent nor received.
  fileprivate var showsEveryMessage: Bool { showsMessages && (isComplete || coverage == .whole) }
}

extension MessageBody {
  /// Whether the message belongs to RequestVote, AppendEntries or InstallSnapshot.
  fileprivate var isChecked: Bool {
    switch self {
    case .requestVoteRequest, .requestVoteResponse, .appendEntriesRequest, .appendEntriesResponse,
      .installSnapshotRequest, .installSnapshotResponse:
      true
    case .preVoteRequest, .preVoteResponse, .timeoutNow, .readIndexRequest, .readIndexResponse: false
    }
  }

  fileprivate var isRequest: Bool { type == .requestVoteRequest || comesFromLeader }
}
