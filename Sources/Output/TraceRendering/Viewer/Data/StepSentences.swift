import RaftTraceChecker
import TraceFormat

/// The viewer's sentence for each event: the report's if it has one, and otherwise the label of `EventLabels`.
struct StepSentences {
  let sentences: Sentences
  let labels: EventLabels

  init(_ symbols: TraceSymbols) {
    sentences = Sentences(forDiagrams: symbols)
    labels = EventLabels(sentences)
  }

  func sentence(_ record: ViewerRecording.Record) -> String {
    let server = record.event.server
    let name = sentences.name(server)
    var inTerm: String { sentences.phrase(record.term, after: "in") }
    switch record.event.kind {
    case _ where record.selected.isRemoval: return "\(name) \(labels.label(record.selected))"
    case .start:
      let verb = record.isContinuation ? "is still starting" : record.isRestart ? "restarts" : "starts"
      return "\(name) \(verb)" + sentences.phrase(Recovered(record.event.observation), of: server)
    case .campaignStarted: return "\(name) starts an election"
    case .voteDecided(let vote):
      return "\(name) \(vote.verb) \(sentences.name(vote.candidate, from: server))\(inTerm)"
    case .leaderObserved(let leader):
      let verb = leader == server ? "sees itself" : "follows \(sentences.name(leader))"
      return "\(name) \(verb) as leader\(inTerm)"
    case .messageDropped(let message): return "\(route(message)) is lost: \(labels.label(message))"
    case .messageDuplicated(let message): return "\(route(message)) is duplicated: \(labels.label(message))"
    case .clientReturned(let operation): return answer(operation)
    default:
      return record.event.kind.statement.map { sentences.sentence($0, of: server) }
        ?? "\(name) \(labels.label(record.selected))"
    }
  }

  /// The sender and the receiver, as in `n1 → n2`.
  func route(_ message: Message) -> String {
    "\(labels.name(message.source)) → \(message.destination.value.map { labels.name($0) } ?? "?")"
  }

  /// A few words for an operation's bar, as in `read 3`.
  func label(_ operation: ClientOperation) -> String {
    let verb =
      switch operation.action.value {
      case .read?: "read"
      case .write?: "write"
      case .compareAndSwap?: "swap"
      case nil: operation.isAppend ? "append" : "request"
      }
    return labels.value(of: operation).map { "\(verb) \($0)" } ?? verb
  }

  private func answer(_ operation: ClientOperation) -> String {
    let client = sentences.client(operation.client)
    if operation.outcome == .known(.indefinite) { return "\(client)'s request has an unknown outcome" }
    if operation.outcome == .known(.failed), operation.action.value.mayEqual(.read), !operation.isAppend {
      return "\(client)'s request fails"
    }
    return sentences.isAnswered(operation)
  }
}

extension EventKind {
  /// The report's `Statement` that fully describes the event; nil if there is none.
  fileprivate var statement: Statement? {
    switch self {
    case .entriesAppended(let batch) where batch.count == .known(1): batch.entries.first.map { .appended($0) }
    case .messageSent(let message): .sent(message)
    case .messageReceived(let message): .received(message)
    case .clientCalled(let operation): .clientCalled(operation)
    case .logTruncated(let index): .truncated(from: index)
    case .persisted(let persistence): .persisted(persistence)
    case .committed(let advance): .committed(advance.index, entryTerm: advance.entryTerm)
    case .applied(let entry): .applied(entry)
    case .snapshotTaken(let snapshot): .tookSnapshot(snapshot)
    case .snapshotInstalled(let snapshot): .installedSnapshot(snapshot)
    case .configurationInUse(let change): .configurationIs(change.configuration)
    default: nil
    }
  }
}
