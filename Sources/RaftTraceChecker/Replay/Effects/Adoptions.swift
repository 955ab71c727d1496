/// Takes a received message as the cause of the next steps, and lets its server adopt a higher term.
///
/// Raft §5.1 and Figure 2 (All Servers). `Terms` judges the line that shows whether it has.
struct Adoptions: StepReader {
  let step: ReplayedStep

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
    guard process.handling.causeIsFresh, let from = process.handling.adopted?.from else { return false }
    return state.currentTerm.agrees(with: .known(from))
  }

  /// Takes in a message that must explain the server's next steps.
  func takeAsCause(_ message: Message) {
    process.handling.cause = Cited(message, by: event)
    process.handling.pending = nil
    process.handling.pendingSnapshot = nil
    process.handling.hasUnknownEffect = false
    guard message.body.bindsReceiver else { return }
    process.handling.highestReceivedTerm = max(
      process.handling.highestReceivedTerm, message.term.value ?? Term(.max))
    guard let term = message.term.value else { return }
    let isIgnorable = message.body.isResponse || message.body.type == .timeoutNow
    if let own = implied.term, term > own {
      adopt(term, of: message, from: own, isIgnorable: isIgnorable)
    } else if term == process.handling.adopted?.from {
      process.handling.adopted?.isBlurred = true
    } else if term == process.handling.adopted?.term, !isIgnorable {
      process.handling.adopted?.ignorable = nil
    }
  }

  /// A server may ignore vote requests while it has a leader (dissertation §4.2.3), so their term waits for its next line.
  private func adopt(_ term: Term, of message: Message, from own: Term, isIgnorable: Bool) {
    let type = message.body.type
    let isKnownDivergence =
      [.requestVoteResponse, .preVoteResponse, .timeoutNow].contains(type)
      || type == .appendEntriesResponse && implied.role != .leader
    if type == .requestVoteRequest || isKnownDivergence && has(.mayIgnoreAnswers) { return }
    var adoption =
      process.handling.adopted
      ?? Adoption(
        term: term, from: own, ignorable: (event.witness(.received(message)), isKnownDivergence),
        earlier: implied, voteLine: process.lastLines.vote)
    adoption.term = term
    adoption.from = own
    if !isIgnorable { adoption.ignorable = nil }
    Transitions(step: step).enter(
      term, hasNoVote: true, role: implied.role == .learner ? .learner : .follower)
    process.handling.adopted = adoption
  }

  /// A process may end before it adopts the term of its last message.
  func withdrawAdoption() {
    guard precedesAdoption, let adoption = process.handling.adopted.take() else { return }
    Transitions(step: step).enter(adoption.from)
    implied.cast(nil)
  }
}
