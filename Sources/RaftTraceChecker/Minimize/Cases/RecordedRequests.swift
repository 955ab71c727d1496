import TraceFormat

/// Finds a step's request among the messages that were sent, if the server has no line for its arrival.
///
/// A model's states hold its messages, and some programs log only what they send.
struct RecordedRequests {
  /// The most alternatives that a case lists.
  private static let alternativeMaximum = 2

  private let record: StepRecord
  private let before: KnownState
  private let after: KnownState

  init(_ record: StepRecord) {
    self.record = record
    before = record.state(before: record.stepPlace)
    after = record.result
  }

  /// The message that a model's step handles.
  var receipt: Message? { ofStep.lazy.compactMap(\.receivedMessage).first }

  /// The latest recorded requests that can have caused the step; without any, the guessed ones.
  func explaining(like guessed: [Message]) -> [Message] {
    let sent = record.exchanges.filter { $0.kind.name == .messageSent }.compactMap(\.message)
    let addressed = sent.filter { $0.destination.agrees(with: .known(record.step.server)) }
    let fitting = addressed.filter { message in
      guard case .leader? = record.situation?.peers else {
        return guessed.contains { $0.agrees(with: message) }
      }
      return explains(message)
    }
    return fitting.isEmpty ? guessed : fitting.uniqued.suffix(Self.alternativeMaximum)
  }

  private var ofStep: [TraceEvent] {
    record.exchanges.filter { $0.position == record.step.position && $0.server == record.step.server }
  }

  private func explains(_ message: Message) -> Bool {
    guard let request = message.appendEntries, let reach = message.body.reachedIndex else { return false }
    let reply = ofStep.compactMap(\.message).first { $0.isLogReply }
    let isAnswered = reply?.destination.agrees(with: .known(message.source)) ?? true
    let isOfLaterTerm = message.term.value ?? .zero > after.state.term.value ?? Term(.max)
    guard isAnswered, !isOfLaterTerm else { return false }
    let last = after.log[after.log.lastKnownIndex]
    let keepsLog = last.index == before.log.lastKnownIndex && !before.log.contradicts(last)
    if keepsLog {
      let isOfTerm = message.term.agrees(with: after.state.term.exact)
      return isOfTerm
        && request.leaderCommit.value ?? LogIndex(.max) >= after.state.commitIndex.lowerBound ?? .zero
    }
    let isShortened = last.index < before.log.lastKnownIndex && !before.log.contradicts(last)
    if isShortened { return reach == last.index }
    return request.entries.entries.last.map { $0.term.agrees(with: last.term) } == true
      && (reach == last.index || isAppendedWhole(request))
  }

  /// Whether the log has grown by the number of the request's entries, wherever these belong.
  private func isAppendedWhole(_ request: AppendEntriesRequest) -> Bool {
    before.log.lastKnownIndex.adding(UInt64(request.entries.entries.count)) == after.log.lastKnownIndex
  }
}
