/// Finds out what the recording lets the rules know about a server.
final class RecordingLimits: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let offers: Offers
  private let wholeProcess: ReplayedProcess.Cells
  @ReadOnly private var previousStep: PreviousStep
  @ReadOnly private var handling: Handling
  @Writable private var implied: TrackedState
  @Writable private var recording: ServerRecording
  @Writable private var campaigns: RecentCampaigns
  @Writable @Indirect private var commitBounds: CommitBounds
  @Writable private var quorumRecord: QuorumRecord

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    offers = wiring.offers
    wholeProcess = wiring.state.process
    _previousStep = ReadOnly(wiring.state.process.previousStep)
    _handling = ReadOnly(wiring.state.process.handling)
    _implied = Writable(wiring.state.implied)
    _recording = Writable(wiring.state.server.recording)
    _campaigns = Writable(wiring.state.server.campaigns)
    _commitBounds = Writable(wiring.state.server.commitBounds)
    _quorumRecord = Writable(wiring.state.quorumRecord)
  }

  func followRecording() {
    if previousStep.position != nil, !isComplete {
      wholeProcess.change { $0.forgetSteps() }
      implied.forget()
    }
    if event.isStart, !recording.hasStarted { begin() }
    if recording.hasEveryMessage, recording.beginning == nil { recording.beginning = moment }
    if !declaresEveryMessage { recording.hasEveryMessage = false }
    if dialect.coverage == .partial { recorder.findings.noteMissingLines(of: event.server, input: input) }
    if recording.wasReplayed, recording.mayHaveUnseenRequest || !recording.showsEachPromise(dialect) {
      recorder.note(.stepsAfterGap)
    }
    if let message = event.message { followRecording(of: message) }
    boundUnseenTerms()
  }

  /// Takes in the first start of the trace, or the first after a gap.
  private func begin() {
    let isActive = state.role == .known(.leader) || state.role == .known(.candidate)
    recording.hasEveryMessage = declaresEveryMessage && messagesGiveBounds && !isActive
    recording.hadEveryMessage = recording.hasEveryMessage
    if declaresEveryMessage, !isComplete {
      recorder.findings.result.unsupportedDivergence =
        dialect.divergences.intersection(CurrentEvent.unsupported).all.first
    }
    recording.beginning = moment
    recording.mayHaveUnseenRequest = false
    if !isActive { campaigns.firstCountedTerm = recording.followsGap ? campaigns.firstCountedTerm : .zero }
    if implied.lastTerm == nil, !recording.followsGap { recording.seenSince = state.currentTerm.value }
    if let last = state.lastHeldIndex { commitBounds.firstNewIndex = last.next }
    if state.lastHeldIndex == .zero { offers.limitInitialTerm(to: .zero) }
    if let term = state.currentTerm.value, term > .zero { offers.limitInitialTerm(to: term) }
    commitBounds.learn(commit: state.commitIndex.value ?? .zero, at: event.position)
  }

  func followRecording(of message: Message) {
    if isComplete, state.currentTerm.isKnown { recording.showsEachState = true }
    let needsTerm =
      message.body.type == .requestVoteRequest || message.body.comesFromLeader
      || isComplete && message.body.isChecked
    if !recording.hasEveryMessage {
      // A divergence and missing lines have remarks of their own.
      guard !(isComplete && dialect.showsMessages), !recording.hadEveryMessage, dialect.coverage != .partial,
        messagesGiveBounds
      else {
        return
      }
      recorder.note(declaresEveryMessage ? .missingStart : .undeclaredMessages)
    } else if let destination = message.destination.value, message.term.isKnown || !needsTerm {
      quorumRecord.notePeer(message.source == event.server ? destination : message.source, of: event)
      if !recording.showsEachState { recorder.findings.result.checkedMessages += 1 }
    } else if message.body.isChecked {
      recording.hasEveryMessage = false
      if !recording.showsEachState { recorder.note(.incompleteMessage) }
    }
  }

  /// All that belongs to a term after the server's present one comes after this line.
  private func boundUnseenTerms() {
    guard campaigns.firstCountedTerm == nil || recording.firstFollowedTerm == nil else { return }
    guard let term = state.currentTerm.value ?? termOfNewProcess else { return }
    campaigns.firstCountedTerm = campaigns.firstCountedTerm ?? term.next
    let mayHaveUnshownEffect =
      handling.causeIsFresh && event.isBackground || handling.cause != nil && !isAfter && !event.isReceipt
    if !mayHaveUnshownEffect { recording.firstFollowedTerm = recording.firstFollowedTerm ?? term.next }
  }

  /// The term before the first campaign of a process whose start has a line.
  private var termOfNewProcess: Term? {
    guard recording.hasStarted, recording.followsGap, case .messageSent(let message) = event.kind,
      message.body.type == .requestVoteRequest
    else { return nil }
    return message.term.value?.previous
  }
}

extension Term {
  var previous: Term { Term(max(rawValue, 1) - 1) }
}
