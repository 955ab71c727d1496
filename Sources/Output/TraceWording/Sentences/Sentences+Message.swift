import RaftTraceChecker
import TraceFormat

/// Describes messages; fields that the trace does not show are omitted.
extension Sentences {
  /// `n2 receives n1's AppendEntries for term 3: 2 entries after entry 5 (term 3), leaderCommit 4`.
  func receives(_ message: Message, _ server: ServerID) -> String {
    let sender = message.source == server ? "its own" : "\(name(message.source))'s"
    return "\(name(server)) receives \(sender) \(title(message))" + details(message)
  }

  /// `n1 sends n2 AppendEntries for term 3: 2 entries after entry 5 (term 3), leaderCommit 4`.
  func sends(_ message: Message, _ server: ServerID) -> String {
    let term = phrase(message.term, after: "in")
    switch (message.body, message.body.isPositive, message.destination.value) {
    case (.requestVoteResponse, let isGranted?, let peer?):
      return "\(name(server)) \(isGranted ? "grants" : "denies") \(name(peer, from: server)) its vote\(term)"
    case (.appendEntriesResponse(let reply), true?, let peer?):
      let match = reply.matchIndex.value.map { ", with matchIndex \($0)" } ?? ""
      return "\(name(server)) accepts \(name(peer))'s AppendEntries\(term)\(match)"
    case (.appendEntriesResponse, false?, let peer?):
      return "\(name(server)) rejects \(name(peer))'s AppendEntries\(term)"
    default:
      let receiver = message.destination.value.map { " " + name($0, from: server) } ?? ""
      let article = message.body.isResponse ? "a " : ""
      return "\(name(server)) sends\(receiver) \(article)\(title(message))" + details(message)
    }
  }

  private func title(_ message: Message) -> String {
    message.body.type.title + phrase(message.term, after: "for")
  }

  /// The main fields after a colon; empty if the trace shows none.
  private func details(_ message: Message) -> String {
    String(joining: fields(of: message), with: ", ").map { ": \($0)" } ?? ""
  }

  private func fields(of message: Message) -> [String?] {
    let isPositive = Observed(message.body.isPositive)
    return switch message.body {
    case .requestVoteRequest(let request):
      [lastLog(request.lastLogIndex, request.lastLogTerm, of: message)]
    case .preVoteRequest(let request): [lastLog(request.lastLogIndex, request.lastLogTerm, of: message)]
    case .requestVoteResponse: [isPositive.word("vote granted", "vote denied")]
    case .preVoteResponse: [isPositive.word("granted", "denied")]
    case .appendEntriesRequest(let request):
      [phrase(request.entries) + predecessor(in: request), request.leaderCommit.named("leaderCommit")]
    case .appendEntriesResponse, .installSnapshotResponse:
      [isPositive.word("success", "rejected"), message.body.reachedIndex.map { "matchIndex \($0)" }]
    case .installSnapshotRequest(let request): ["up to \(phrase(request.snapshot.lastIncluded))"]
    case .timeoutNow, .readIndexRequest: []
    case .readIndexResponse(let response): [response.readIndex.named("readIndex")]
    }
  }

  /// The number of a message's entries, or a single entry's index and term.
  private func phrase(_ batch: EntryBatch) -> String {
    let first = batch.entries.first.map { phrase(LogEntry(index: $0.index, term: $0.term)) }
    if batch.isWhole, batch.entries.count == 1, let first { return first }
    return batch.countWords ?? first.map { "entries including \($0)" } ?? "entries"
  }

  private func predecessor(in request: AppendEntriesRequest) -> String {
    guard let index = request.prevLogIndex.value, index != .zero else { return "" }
    return " after \(phrase(LogEntry(index: index, term: request.prevLogTerm)))"
  }

  private func lastLog(_ index: Observed<LogIndex>, _ term: Observed<Term>, of request: Message) -> String? {
    phrase(LogEnd(index: index, term: term)).map { "\(name(request.source))'s log \($0)" }
  }
}

extension Snapshot {
  /// The last entry that it covers.
  var lastIncluded: LogEntry { LogEntry(index: lastIncludedIndex, term: lastIncludedTerm) }
}
