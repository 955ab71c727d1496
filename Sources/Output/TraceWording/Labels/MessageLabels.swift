package import TraceFormat

extension EventLabels {
  /// What a message says, with its term: "RequestVote (term 4)".
  package func label(_ message: Message) -> String {
    let term = message.term.value.map { " (term \($0))" } ?? ""
    let type = message.body.type
    let title = type.title + term
    return switch message.body {
    case .requestVoteRequest(let request): title + log(request.lastLogIndex, request.lastLogTerm)
    case .requestVoteResponse(let response): type.answer(response.voteGranted) + term
    case .preVoteRequest(let request): title + log(request.lastLogIndex, request.lastLogTerm)
    case .preVoteResponse(let response): type.answer(response.voteGranted) + term
    case .appendEntriesRequest(let request):
      request.entries.count == .known(0)
        ? "heartbeat\(term)"
        : title + (request.entries.count.isKnown ? " with \(words(request.entries))" : "")
    case .appendEntriesResponse(let response):
      outcome("entries", response.success, response.matchIndex) + term
    case .installSnapshotRequest(let request):
      "snapshot up to entry \(request.snapshot.lastIncludedIndex)\(term)"
    case .installSnapshotResponse(let response):
      outcome("snapshot", response.success, response.matchIndex) + term
    case .timeoutNow, .readIndexRequest: title
    case .readIndexResponse(let response):
      "read index" + (response.readIndex.value.map { " \($0)" } ?? "") + term
    }
  }

  /// The term after a verb, and nothing if it is unknown.
  package func suffix(_ term: Observed<Term>) -> String { sentences.phrase(term, after: "in") }

  /// An entry, as in "entry 7 of term 3".
  package func entry(_ index: LogIndex, _ term: Observed<Term>) -> String {
    "entry \(index)" + sentences.phrase(term, after: "of")
  }

  /// The entries of a batch, as in "entries 5–7 of term 4", or their number.
  func words(_ batch: EntryBatch) -> String {
    guard let first = batch.entries.first, let last = batch.entries.last else {
      return batch.count.value.map { Numerals.count($0, "entry", "entries") } ?? "entries"
    }
    let hasOneTerm = first.index == last.index || first.term == last.term
    return Numerals.entries(from: first.index, to: last.index)
      + (hasOneTerm ? sentences.phrase(last.term, after: "of") : "")
  }

  private func outcome(_ what: String, _ success: Observed<Bool>, _ match: Observed<LogIndex>) -> String {
    let accepted = "\(what) accepted" + (match.value.map { " up to \($0)" } ?? "")
    return success.word(accepted, "\(what) rejected") ?? "reply to \(what)"
  }

  private func log(_ index: Observed<LogIndex>, _ term: Observed<Term>) -> String {
    index.value.map { $0 == .zero ? " with an empty log" : " with last \(entry($0, term))" } ?? ""
  }
}
