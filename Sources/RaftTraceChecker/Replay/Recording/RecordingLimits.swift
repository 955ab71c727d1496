/// Finds out what the recording lets the rules know about a server.
struct RecordingLimits: StepReader {
  let step: ReplayedStep

  func followRecording() {
    if process.previousStep.position != nil, !isComplete {
      step.run.forgetSteps(in: slot)
      implied.forget()
    }
    if event.isStart, !lasting.recording.hasStarted { begin() }
    if lasting.recording.hasEveryMessage, lasting.recording.beginning == nil {
      lasting.recording.beginning = moment
    }
    if !declaresEveryMessage { lasting.recording.hasEveryMessage = false }
    if dialect.coverage == .partial { recorder.findings.noteMissingLines(of: event.server, input: input) }
    if lasting.recording.wasReplayed,
      lasting.recording.mayHaveUnseenRequest || !lasting.recording.showsEachPromise(dialect)
    {
      recorder.note(.stepsAfterGap)
    }
    if let message = event.message { followRecording(of: message) }
    boundUnseenTerms()
  }

  /// Takes in the first start of the trace, or the first after a gap.
  private func begin() {
    let isActive = state.role == .known(.leader) || state.role == .known(.candidate)
    lasting.recording.hasEveryMessage = declaresEveryMessage && messagesGiveBounds && !isActive
    lasting.recording.hadEveryMessage = lasting.recording.hasEveryMessage
    if declaresEveryMessage, !isComplete {
      recorder.findings.result.unsupportedDivergence =
        dialect.divergences.intersection(ReplayedStep.unsupported).all.first
    }
    lasting.recording.beginning = moment
    lasting.recording.mayHaveUnseenRequest = false
    if !isActive {
      lasting.campaigns.firstCountedTerm =
        lasting.recording.followsGap ? lasting.campaigns.firstCountedTerm : .zero
    }
    if implied.lastTerm == nil, !lasting.recording.followsGap {
      lasting.recording.seenSince = state.currentTerm.value
    }
    if let last = state.lastHeldIndex { lasting.commitBounds.firstNewIndex = last.next }
    if state.lastHeldIndex == .zero { Offers(step: step).limitInitialTerm(to: .zero) }
    if let term = state.currentTerm.value, term > .zero { Offers(step: step).limitInitialTerm(to: term) }
    lasting.commitBounds.learn(commit: state.commitIndex.value ?? .zero, at: event.position)
  }

  func followRecording(of message: Message) {
    if isComplete, state.currentTerm.isKnown { lasting.recording.showsEachState = true }
    let needsTerm =
      message.body.type == .requestVoteRequest || message.body.comesFromLeader
      || isComplete && message.body.isChecked
    if !lasting.recording.hasEveryMessage {
      // A divergence and missing lines have remarks of their own.
      guard !(isComplete && dialect.showsMessages), !lasting.recording.hadEveryMessage,
        dialect.coverage != .partial,
        messagesGiveBounds
      else {
        return
      }
      recorder.note(declaresEveryMessage ? .missingStart : .undeclaredMessages)
    } else if let destination = message.destination.value, message.term.isKnown || !needsTerm {
      quorumRecord.notePeer(message.source == event.server ? destination : message.source, of: event)
      if !lasting.recording.showsEachState { recorder.findings.result.checkedMessages += 1 }
    } else if message.body.isChecked {
      lasting.recording.hasEveryMessage = false
      if !lasting.recording.showsEachState { recorder.note(.incompleteMessage) }
    }
  }

  /// All that belongs to a term after the server's present one comes after this line.
  private func boundUnseenTerms() {
    guard lasting.campaigns.firstCountedTerm == nil || lasting.recording.firstFollowedTerm == nil else {
      return
    }
    guard let term = state.currentTerm.value ?? termOfNewProcess else { return }
    lasting.campaigns.firstCountedTerm = lasting.campaigns.firstCountedTerm ?? term.next
    let mayHaveUnshownEffect =
      process.handling.causeIsFresh && event.isBackground
      || process.handling.cause != nil && !isAfter && !event.isReceipt
    if !mayHaveUnshownEffect {
      lasting.recording.firstFollowedTerm = lasting.recording.firstFollowedTerm ?? term.next
    }
  }

  /// The term before the first campaign of a process whose start has a line.
  private var termOfNewProcess: Term? {
    guard lasting.recording.hasStarted, lasting.recording.followsGap,
      case .messageSent(let message) = event.kind,
      message.body.type == .requestVoteRequest
    else { return nil }
    return message.term.value?.previous
  }
}

extension Term {
  var previous: Term { Term(max(rawValue, 1) - 1) }
}
