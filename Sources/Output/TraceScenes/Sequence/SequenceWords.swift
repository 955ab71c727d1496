import RaftTraceChecker
package import TraceFormat
package import TraceWording

/// The words on the arrows and beside the lanes of a sequence diagram, in Mermaid and in SVG.
///
/// An event has its label of `EventLabels`, unless the narrow lanes need a shorter one.
package struct SequenceWords {
  /// The parts of a message that are drawn only where they decide.
  struct Fields: Sendable {
    var replyTerm = false
    /// Where a candidate's log ends.
    var logEnd = false
    /// The entry that a request follows.
    var previous = false
    var commit = false
    var payload = false
  }

  package let labels: EventLabels
  private let chosenFields: [Message: Fields]
  private var usualFields = Fields()
  private let infersRequests: Bool
  private var sentences: Sentences { labels.sentences }

  package init(_ selection: EventSelection, symbols: TraceSymbols) {
    labels = EventLabels(Sentences(forDiagrams: symbols))
    chosenFields = selection.fields
    infersRequests = selection.infersRequests
    usualFields.replyTerm = selection.marks?.isAboutRefutation == true
    usualFields.logEnd =
      !(selection.marks?.logIndices.isEmpty ?? true)
      || selection.behavior?.damage?.index != nil
  }

  /// A sentence about a server, for a note on its lane.
  static func withoutSubject(_ sentence: String, _ name: String) -> String {
    if sentence.hasPrefix(name + "'s ") { return "its" + sentence.dropFirst(name.count + 2) }
    return sentence.hasPrefix(name + " ") ? String(sentence.dropFirst(name.count + 1)) : sentence
  }

  /// The note of an event, with the red caption last.
  package func lines(_ selected: SelectedEvent) -> [String] {
    deeds(selected) + (selected.cue?.verdict).asList
  }

  package func deeds(_ selected: SelectedEvent) -> [String] {
    guard let cue = selected.cue, let lines = cue.lines else { return [note(selected)] }
    return lines + (cue.keepsOwnWords ? [note(selected)] : [])
  }

  /// What the tester's network does from here on.
  package func sentence(_ cut: LinkCut) -> String { cut.sentence(sentences) }

  /// What a server does, without its name; for a marked event, in the report's words.
  package func note(_ selected: SelectedEvent) -> String {
    if let step = selected.step { return step.sentence }
    guard let mark = selected.mark else { return action(selected) }
    guard mark.part != .warning else { return mark.sentence }
    let event = selected.event
    if let operation = event.kind.operation { return withoutClient(mark.sentence, operation, of: event) }
    let name = sentences.name(event.server)
    var clauses = mark.sentences.map { Self.withoutSubject($0, name) }
    // The arrow already says what the message contains.
    if event.kind.message != nil, let shortest = clauses.min(by: { $0.count < $1.count }) {
      clauses = [shortest]
    }
    return clauses.joined(separator: "; ")
  }

  /// What a message says: "RequestVote(term 4)".
  package func label(_ message: Message) -> String {
    let isInferred = infersRequests && !message.body.isResponse
    return content(of: message) + (isInferred ? " (inferred)" : "")
  }

  private func content(of message: Message) -> String {
    let fields = chosenFields[message] ?? usualFields
    let type = message.body.type
    let term = message.term.value.map { "term \($0)" }
    let replyTerm = term.flatMap { fields.replyTerm ? ", \($0)" : nil } ?? ""
    func call(_ arguments: [String?]) -> String {
      let known = ([term] + arguments).compactMap(\.self)
      return type.title + (known.isEmpty ? "" : "(\(known.joined(separator: ", ")))")
    }
    switch message.body {
    case .requestVoteRequest(let request): return call([fields.logEnd ? logEnd(request) : nil])
    case .preVoteRequest, .timeoutNow, .readIndexRequest: return call([])
    case .requestVoteResponse(let response): return type.answer(response.voteGranted) + replyTerm
    case .preVoteResponse(let response): return type.answer(response.voteGranted)
    case .appendEntriesRequest(let request): return call(arguments(of: request, in: message.term, fields))
    case .appendEntriesResponse(let response):
      let match = response.matchIndex.value.flatMap { $0 == .zero ? nil : " up to entry \($0)" } ?? ""
      let ownTerm = term.map { ", \($0)" } ?? ""
      return response.success.word("accepted" + match + replyTerm, "rejected" + ownTerm) ?? "reply" + ownTerm
        + (response.matchIndex.value.map { ", matchIndex \($0)" } ?? "")
    case .installSnapshotRequest(let request):
      return call(["up to entry \(request.snapshot.lastIncludedIndex)"])
    case .installSnapshotResponse(let response):
      return "snapshot " + (response.success.word("accepted", "rejected") ?? "reply") + replyTerm
    case .readIndexResponse(let response):
      return "read index" + (response.readIndex.value.map { " \($0)" } ?? "")
    }
  }

  private func arguments(of request: AppendEntriesRequest, in term: Observed<Term>, _ fields: Fields)
    -> [String?]
  {
    let terms = request.entries.entries.map(\.term).uniqued
    let hasOtherTerm = request.entries.isWhole && terms.count == 1 && terms != [term]
    let payload = fields.payload ? request.entries.entries.first?.payload.value.flatMap(sentences.text) : nil
    let content = entries(request.entries).map {
      $0 + (hasOtherTerm ? sentences.phrase(terms[0], after: "of") : "")
        + (payload.map { ": " + ClippedText.end($0, limit: 16) } ?? "")
    }
    let start = request.entries.entries.isEmpty ? "prevLogIndex 0" : nil
    let previous = request.prevLogIndex.value.flatMap {
      $0 > .zero ? "after " + labels.entry($0, request.prevLogTerm) : start
    }
    let commit = request.leaderCommit.value.map { "leaderCommit \($0)" }
    return [content, fields.previous ? previous : nil, fields.commit ? commit : nil]
  }

  private func action(_ selected: SelectedEvent) -> String {
    let event = selected.event
    let term = labels.suffix(selected.after.term.exact)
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
    case .entriesAppended(let batch):
      let term = batch.isWhole ? batch.entries.map(\.term).uniqued.sole : nil
      return "appends " + (entries(batch) ?? "entries") + sentences.phrase(term ?? .unknown, after: "of")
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

  private func logEnd(_ request: RequestVoteRequest) -> String? {
    request.lastLogIndex.value.map {
      $0 == .zero ? "empty log" : "last " + labels.entry($0, request.lastLogTerm)
    }
  }

  private func entries(_ batch: EntryBatch) -> String? {
    guard batch.isWhole, let first = batch.entries.first, let last = batch.entries.last else {
      return batch.countWords
    }
    return Numerals.entries(from: first.index, to: last.index)
  }
}
