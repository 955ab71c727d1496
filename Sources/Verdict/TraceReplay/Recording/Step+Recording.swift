import TraceCore

/// Finds out what the recording lets the rules know about a server.
extension Step {
  /// The divergences that change how logs and votes relate to messages, so that messages give no bounds.
  private static let unsupported = DivergenceSet(
    .rollsBackAtElection, .rollsBackAtStepDown, .comparesCommittableLogs, .quorumsInEveryConfiguration,
    .untracedVoteAnswers, .refusesInTermOfMatch, .firstLeaderUnelected, .handlesInSteps, .asksItself)

  /// Whether a message without a line was neither sent nor received.
  var declaresEveryMessage: Bool { dialect.showsMessages && (isComplete || dialect.coverage == .whole) }

  private var messagesGiveBounds: Bool {
    dialect.divergences.isDisjoint(with: Self.unsupported) && !dialect.reusesIdentities
      && !dialect.mixesClusters
  }

  /// Whether a response binds its sender; that needs no other message to have a line.
  var keepsPromises: Bool { messagesGiveBounds && !dialect.isFromPrints }

  /// Whether no message that concerns a promise can be missing.
  var showsEachPromise: Bool { isComplete || server.hasEveryMessage }

  /// The place of the line, if the order of its input can be trusted.
  var moment: Moment? { dialect.isOrdered ? Moment(input: input, count: shared.lineCount) : nil }

  func followRecording() {
    if process.position != nil, !isComplete {
      process.forgetSteps()
      implied.forget()
    }
    if event.isStart, !server.hasStarted { begin() }
    if server.hasEveryMessage, server.beginning == nil { server.beginning = moment }
    if !declaresEveryMessage { server.hasEveryMessage = false }
    if dialect.coverage == .partial { shared.findings.noteMissingLines(of: event.server, input: input) }
    if server.wasReplayed, server.mayHaveUnseenRequest || !showsEachPromise { note(.stepsAfterGap) }
    if let message = event.message { followRecording(of: message) }
    boundUnseenTerms()
  }

  /// Takes in the first start of the trace, or the first after a gap.
  private func begin() {
    let isActive = state.role == .known(.leader) || state.role == .known(.candidate)
    server.hasEveryMessage = declaresEveryMessage && messagesGiveBounds && !isActive
    server.hadEveryMessage = server.hasEveryMessage
    if declaresEveryMessage, !isComplete {
      shared.findings.result.unsupportedDivergence =
        dialect.divergences.intersection(Self.unsupported).all.first
    }
    server.beginning = moment
    server.mayHaveUnseenRequest = false
    if !isActive { server.firstCountedTerm = server.followsGap ? server.firstCountedTerm : .zero }
    if implied.lastTerm == nil, !server.followsGap { server.seenSince = state.currentTerm.value }
    if let last = state.lastHeldIndex { server.firstNewIndex = last.next }
    if state.lastHeldIndex == .zero { limitInitialTerm(to: .zero) }
    if let term = state.currentTerm.value, term > .zero { limitInitialTerm(to: term) }
    server.learn(commit: state.commitIndex.value ?? .zero, at: event.position)
  }

  private func followRecording(of message: Message) {
    if isComplete, state.currentTerm.isKnown { server.showsEachState = true }
    let needsTerm =
      message.body.type == .requestVoteRequest || message.body.comesFromLeader
      || isComplete && message.body.isChecked
    if !server.hasEveryMessage {
      // A divergence and missing lines have remarks of their own.
      guard !(isComplete && dialect.showsMessages), !server.hadEveryMessage, dialect.coverage != .partial,
        messagesGiveBounds
      else {
        return
      }
      note(declaresEveryMessage ? .missingStart : .undeclaredMessages)
    } else if let destination = message.destination.value, message.term.isKnown || !needsTerm {
      shared.quorums.notePeer(message.source == event.server ? destination : message.source, of: event)
      if !server.showsEachState { shared.findings.result.checkedMessages += 1 }
    } else if message.body.isChecked {
      server.hasEveryMessage = false
      if !server.showsEachState { note(.incompleteMessage) }
    }
  }

  /// All that belongs to a term after the server's present one comes after this line.
  private func boundUnseenTerms() {
    guard server.firstCountedTerm == nil || server.firstFollowedTerm == nil else { return }
    guard let term = state.currentTerm.value ?? termOfNewProcess else { return }
    server.firstCountedTerm = server.firstCountedTerm ?? term.next
    let mayHaveUnshownEffect =
      process.causeIsFresh && event.isBackground || process.cause != nil && !isAfter && !event.isReceipt
    if !mayHaveUnshownEffect { server.firstFollowedTerm = server.firstFollowedTerm ?? term.next }
  }

  /// The term before the first campaign of a process whose start has a line.
  private var termOfNewProcess: Term? {
    guard server.hasStarted, server.followsGap, case .messageSent(let message) = event.kind,
      message.body.type == .requestVoteRequest
    else { return nil }
    return message.term.value?.previous
  }

  /// Whether the line may have been written while a message was being handled, or says nothing about the state.
  ///
  /// Background events may come between the receipt of a message and the step-down that it causes.
  var showsOutdatedState: Bool {
    guard isComplete, !event.isStart else { return false }
    if event.changesNoServer { return state.isEmpty || precedesAdoption }
    guard precedesAdoption else { return false }
    return state.currentTerm.isKnown
      ? event.isBackground || has(.handlesInSteps) : event.isBackground && state.isEmpty
  }

  /// Whether the line may show its server before it adopted the term of the last message.
  var precedesAdoption: Bool {
    guard process.causeIsFresh, let from = process.adopted?.from else { return false }
    return state.currentTerm.agrees(with: .known(from))
  }

  /// A state before an event may precede its whole step, which may have made changes that have no lines.
  func allowForEarlierEffects() {
    switch event.kind {
    case .committed(let commit):
      if !kinds.showsLogs, commit.index > process.log.last ?? commit.index { loseEnd() }
    case .logTruncated where !rollsBack: allowForStepDown()
    case .entriesAppended(let batch):
      if let own = implied.term, (batch.entries.last?.term.value).isKnownAbove(own) { allowForStepDown() }
    default: break
    }
  }

  /// LeaderAppendOnly reports the change if the server's next line shows that the term has not ended.
  private func allowForStepDown() {
    let mayHaveUnseenCause = !dialect.showsMessages || process.hasUnknownEffect
    guard implied.role == .leader, !kinds.showsRoles, mayHaveUnseenCause else { return }
    leaveLeadership()
    loseTerm()
  }
}

extension Term {
  var previous: Term { Term(max(rawValue, 1) - 1) }
}
