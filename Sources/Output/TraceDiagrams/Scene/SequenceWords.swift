import RaftTraceChecker
import TraceFormat

/// The words on the arrows and beside the lanes of a sequence diagram, in Mermaid and in SVG.
///
/// An event has its label of `EventLabels`, unless the narrow lanes need a shorter one.
struct SequenceWords {
  let labels: EventLabels
  /// Whether a request for votes says where the candidate's log ends.
  let showsLogs: Bool
  /// Whether a vote states its term, because a wrong step may be about it.
  private let showsVoteTerms: Bool

  private var sentences: Sentences { labels.sentences }

  init(_ selection: EventSelection, symbols: TraceSymbols) {
    labels = EventLabels(Sentences(forDiagrams: symbols))
    showsVoteTerms = selection.marks?.property == "Raft"
    showsLogs =
      !(selection.marks?.logIndices.isEmpty ?? true)
      || selection.behavior?.story?.outcome?.violation.clash.index != nil
  }

  /// What a server does, without its name; for a marked event, in the report's words.
  func note(_ selected: SelectedEvent) -> String {
    if let step = selected.step { return step.sentence }
    guard let mark = selected.mark else { return action(selected) }
    guard mark.part != .warning else { return mark.sentence }
    let event = selected.event
    if let operation = event.kind.operation { return withoutClient(mark.sentence, operation, of: event) }
    let name = sentences.name(event.server)
    var clauses = mark.sentences.map { sentence in
      if sentence.hasPrefix(name + "'s ") { return "its" + sentence.dropFirst(name.count + 2) }
      return sentence.hasPrefix(name + " ") ? String(sentence.dropFirst(name.count + 1)) : sentence
    }
    // The arrow already says what the message contains.
    if event.kind.message != nil, let shortest = clauses.min(by: { $0.count < $1.count }) {
      clauses = [shortest]
    }
    return clauses.joined(separator: "; ")
  }

  /// What a message says: "RequestVote, term 4".
  func label(_ message: Message) -> String {
    let term = message.term.value.map { ", term \($0)" } ?? ""
    let type = message.body.type
    let title = type.title + term
    switch message.body {
    case .requestVoteRequest(let request): return title + logEnd(request)
    case .preVoteRequest, .timeoutNow, .readIndexRequest: return title
    case .requestVoteResponse(let response):
      return type.answer(response.voteGranted) + (showsVoteTerms ? term : "")
    case .preVoteResponse(let response): return type.answer(response.voteGranted)
    case .appendEntriesRequest(let request): return title + (entries(request.entries).map { ": " + $0 } ?? "")
    case .appendEntriesResponse(let response):
      let match = response.matchIndex.value.flatMap { $0 == .zero ? nil : ", up to \($0)" } ?? ""
      return response.success.word("success" + match, "rejected" + term) ?? "reply" + term
    case .installSnapshotRequest(let request): return "\(title): up to \(request.snapshot.lastIncludedIndex)"
    case .installSnapshotResponse(let response):
      return "snapshot " + (response.success.word("accepted", "rejected") ?? "reply")
    case .readIndexResponse(let response):
      return "read index" + (response.readIndex.value.map { " \($0)" } ?? "")
    }
  }

  private func action(_ selected: SelectedEvent) -> String {
    let (event, term) = (selected.event, labels.suffix(selected.after.term.exact))
    if selected.isRemoval { return labels.label(selected) }
    switch event.kind {
    case .start:
      var recovered = Recovered(event.observation)
      recovered.commitIndex = .unknown
      return labels.label(selected) + sentences.phrase(recovered, of: event.server)
    case .stop: return selected.isContinuation ? labels.label(selected) : "shuts down"
    case .roleChanged(.follower) where selected.stepsDown:
      return "steps down to follower" + term
    case .roleChanged(let role): return role.word + term
    case .campaignStarted: return selected.becomes(.candidate) ? "candidate" + term : "starts an election"
    case .voteDecided(let vote):
      let candidate = vote.candidate == event.server ? "itself" : labels.name(vote.candidate)
      return "\(vote.verb) \(candidate)" + labels.suffix(vote.term)
    case .leaderObserved(let leader):
      return (leader == event.server ? "leader" : "follows \(labels.name(leader))") + term
    case .entriesAppended(let batch): return "appends " + (entries(batch) ?? "entries")
    case .logTruncated(let index): return "truncates from index \(index)"
    case .committed(let advance): return "commits up to index \(advance.index)"
    case .applied(let entry): return "applies entry \(entry.index)"
    case .clientCalled(let operation): return withoutClient(sentences.asks(operation), operation, of: event)
    case .clientReturned(let operation): return result(operation, of: event)
    case .observed where selected.after.role != selected.before.role && selected.after.role.isKnown:
      return (selected.after.role.value?.word ?? "") + term
    default: return labels.label(selected)
    }
  }

  private func result(_ operation: ClientOperation, of event: TraceEvent) -> String {
    let client = sentences.client(operation.client)
    let text =
      switch operation.outcome.value {
      case .indefinite?: "\(client) does not learn the outcome"
      case .failed? where operation.action == .known(.read): "\(client)'s read fails"
      case .failed? where sentences.symbols.areClients(event.server): "\(client) fails"
      default: sentences.isAnswered(operation)
      }
    return withoutClient(text, operation, of: event)
  }

  /// Drops the subject if the client has a lane of its own.
  private func withoutClient(_ text: String, _ operation: ClientOperation, of event: TraceEvent) -> String {
    let client = sentences.client(operation.client)
    guard sentences.symbols.areClients(event.server), text.hasPrefix(client) else { return text }
    let rest = text.dropFirst(client.count)
    let clause = String(rest.dropFirst(rest.hasPrefix("'s ") ? 3 : 1))
    guard !operation.key.isKnown else { return clause }
    return ["to", "from", "in", "into"].reduce(clause) { $0.replacing(" \($1) the register", with: "") }
  }

  private func logEnd(_ request: RequestVoteRequest) -> String {
    guard showsLogs, let index = request.lastLogIndex.value else { return "" }
    return index == .zero ? ", empty log" : ", last index \(index)"
  }

  private func entries(_ batch: EntryBatch) -> String? {
    guard batch.isWhole, let first = batch.entries.first, let last = batch.entries.last else {
      return batch.countWords
    }
    return Numerals.entries(from: first.index, to: last.index)
  }
}
