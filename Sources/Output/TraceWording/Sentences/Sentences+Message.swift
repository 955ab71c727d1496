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
    if case .requestVoteResponse(let reply) = message.body, let isGranted = reply.voteGranted.value,
      let peer = message.destination.value
    {
      let (candidate, term) = (name(peer, from: server), phrase(message.term, after: "in"))
      return "\(name(server)) \(isGranted ? "grants" : "denies") \(candidate) its vote\(term)"
    }
    if case .appendEntriesResponse(let reply) = message.body, let success = reply.success.value,
      let peer = message.destination.value
    {
      let term = phrase(message.term, after: "in")
      let match = reply.matchIndex.value.map { ", with matchIndex \($0)" } ?? ""
      return success
        ? "\(name(server)) accepts \(name(peer))'s AppendEntries\(term)\(match)"
        : "\(name(server)) rejects \(name(peer))'s AppendEntries\(term)"
    }
    let receiver = message.destination.value.map { " " + name($0, from: server) } ?? ""
    return "\(name(server)) sends\(receiver) \(article(message.body.type))\(title(message))"
      + details(message)
  }

  private func article(_ type: MessageType) -> String { type.title.hasPrefix("reply") ? "a " : "" }

  private func title(_ message: Message) -> String {
    message.body.type.title + phrase(message.term, after: "for")
  }

  /// The main fields after a colon; empty if the trace shows none.
  private func details(_ message: Message) -> String {
    let fields = fields(of: message)
    return fields.isEmpty ? "" : ": " + fields.joined(separator: ", ")
  }

  private func fields(of message: Message) -> [String] {
    switch message.body {
    case .requestVoteRequest(let request):
      lastLog(request.lastLogIndex, request.lastLogTerm, of: message.source)
    case .preVoteRequest(let request): lastLog(request.lastLogIndex, request.lastLogTerm, of: message.source)
    case .requestVoteResponse(let response): field(response.voteGranted, "vote granted", "vote denied")
    case .preVoteResponse(let response): field(response.voteGranted, "granted", "denied")
    case .appendEntriesRequest(let request): fields(of: request)
    case .appendEntriesResponse(let response):
      field(response.success, "success", "rejected") + field(response.matchIndex, "matchIndex")
    case .installSnapshotRequest(let request): ["up to \(phrase(request.snapshot.lastIncluded))"]
    case .installSnapshotResponse(let response):
      field(response.success, "success", "rejected") + field(response.matchIndex, "matchIndex")
    case .timeoutNow, .readIndexRequest: []
    case .readIndexResponse(let response): field(response.readIndex, "readIndex")
    }
  }

  private func fields(of request: AppendEntriesRequest) -> [String] {
    let entries = phrase(request.entries) + predecessor(request.prevLogIndex, request.prevLogTerm)
    return [entries] + field(request.leaderCommit, "leaderCommit")
  }

  /// The number of a message's entries, or a single entry's index and term.
  private func phrase(_ batch: EntryBatch) -> String {
    if batch.isWhole, batch.entries.count == 1, let entry = batch.entries.first {
      return phrase(LogEntry(index: entry.index, term: entry.term))
    }
    let example = batch.entries.first.map { " including \(phrase(LogEntry(index: $0.index, term: $0.term)))" }
    return batch.countWords ?? "entries\(example ?? "")"
  }

  private func predecessor(_ index: Observed<LogIndex>, _ term: Observed<Term>) -> String {
    switch index {
    case .known(.zero), .unknown: ""
    case .known(let index): " after \(phrase(LogEntry(index: index, term: term)))"
    }
  }

  private func lastLog(_ index: Observed<LogIndex>, _ term: Observed<Term>, of candidate: ServerID)
    -> [String]
  {
    phrase(LogEnd(index: index, term: term)).map { ["\(name(candidate))'s log \($0)"] } ?? []
  }

  private func field(_ value: Observed<Bool>, _ yes: String, _ no: String) -> [String] {
    value.word(yes, no).map { [$0] } ?? []
  }

  private func field(_ index: Observed<LogIndex>, _ name: String) -> [String] {
    index.value.map { ["\(name) \($0)"] } ?? []
  }
}

extension Snapshot {
  /// The last entry that it covers.
  var lastIncluded: LogEntry { LogEntry(index: lastIncludedIndex, term: lastIncludedTerm) }
}
