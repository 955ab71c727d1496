import RaftTraceChecker
import TraceFormat
import TraceWording

/// Says in about eight words what a server does in a beat, with the values that the argument is about.
///
/// A statement without a short form here gets the report's sentence, so a new statement needs no change of this type.
struct BeatCaptions {
  let argument: StoryArgument
  let sentences: Sentences

  private var isAboutLogs: Bool { argument.isAboutLogs }
  private var isAboutCommits: Bool { argument.isAboutCommits }

  /// - Parameter before: the server's values before the line.
  func caption(_ statement: Statement, of server: ServerID, before: ServerValues) -> String {
    guard let deed = deed(statement, of: server, before) else {
      return sentences.sentence(statement, of: server)
    }
    return "\(sentences.name(server)) \(deed)"
  }

  /// The same for a line of a trace, whose event can be more specific than its statement.
  func caption(_ statement: Statement, of event: TraceEvent, before: ServerValues) -> String {
    let name = sentences.name(event.server)
    switch (statement, event.kind) {
    case (.stopped, .crash): return "\(name) crashes"
    case (.configurationIs(let members), .configurationProposed):
      return "\(name) proposes the configuration \(sentences.set(members))"
    default: return caption(statement, of: event.server, before: before)
    }
  }

  /// The loss of entries, the candidacy or the vote between two states; nil if there is none.
  func deed(from before: ServerValues, to after: ServerValues, of server: ServerID) -> String? {
    let name = sentences.name(server)
    if let loss = after.loss(since: before), isAboutLogs {
      let verb = after.log.lastKnownIndex >= loss.indices.lowerBound ? "replaces" : "drops"
      return "\(name) \(verb) \(ChapterWords.entries(loss.indices))"
        + (loss.term.map { " of term \($0)" } ?? "")
    }
    guard !after.leads, let term = after.term, !before.term.isKnownAbove(term) else { return nil }
    let isNew = term != before.term || after.vote != before.vote
    guard isNew, case let vote?? = after.vote.value else { return nil }
    return vote == server
      ? "\(name) campaigns in term \(term)" : "\(name) votes for \(sentences.name(vote)) in term \(term)"
  }

  /// What a restart has kept of the state that the argument is about, to follow "restarts".
  func recovery(_ state: Recovered) -> String {
    if state.term == .known(.zero), state.lastLog.index.value.mayEqual(.zero) { return " with empty state" }
    if isAboutLogs, let last = state.lastLog.index.value {
      return last == .zero ? " with an empty log" : " with entries up to \(last)"
    }
    let hasNoVote = argument.subject == .votes && state.votedFor == .known(nil)
    return sentences.phrase(state.term, after: "in") + (hasNoVote ? " without a vote" : "")
  }

  /// What a user of the cluster would suffer from; nil for the breach of a lesser property.
  func harm(_ violation: Finding) -> String? {
    switch violation.values {
    case .twoLeaders(_, _, let term): "term \(term) has two leaders"
    case .votesTwice: "\(sentences.name(violation.culprit)) has voted twice in term \(violation.term)"
    case .leaderLacksCommitted(_, let term, _, let index, _, _):
      "the leader of term \(term) lacks committed entry \(index)"
    case .committedEntryLost: "a committed entry is lost"
    case .differentEntriesCommitted(let index, _, _): "index \(index) has two committed entries"
    case .entriesDiffer(let index, _) where argument.comparesCommands:
      "two entries share index \(index) and a term"
    case .removesAsLeader: "a leader has removed its own entries"
    case .stateHashesDiffer: "the state machines differ"
    case .acknowledgedWriteLost: "an acknowledged write is lost"
    default: nil
    }
  }

  private func deed(_ statement: Statement, of server: ServerID, _ before: ServerValues) -> String? {
    func name(_ other: ServerID) -> String { sentences.name(other, from: server) }
    return switch statement {
    case .started(let state): (before == ServerValues() ? "starts" : "restarts") + recovery(state)
    case .inTerm(let term): before.term.isKnownAbove(term) ? "goes back to term \(term)" : nil
    case .becameCandidate(let term): "campaigns in term \(term)"
    case .becameLeader(let term): "is elected in term \(term)"
    case .leads(let term):
      before.role == .role(.follower) ? "acts as leader of term \(term)" : "leads term \(term)"
    case .roleIs(.follower, let term):
      (before.leads ? "steps down" : "is follower") + sentences.phrase(term, after: "in")
    case .entryFollows(let entry, let previous):
      "has entry \(entry.index)\(sentences.phrase(entry.term, after: "of")) after one of term \(previous)"
    case .configurationIs(let members):
      "uses the configuration \(sentences.set(members))"
    case .followsLeader(let leader, let term): "follows \(name(leader)) in term \(term)"
    case .votedForIs(let candidate?, let term):
      "has voted for \(name(candidate))" + sentences.phrase(term, after: "in")
    case .votedForIs(nil, let term): "has no vote" + sentences.phrase(term, after: "in")
    case .votedForNobody(let term): "has no vote in term \(term)"
    case .countedVote(let voter, let term):
      "counts \(voter == server ? "its own" : name(voter) + "'s") vote of term \(term)"
    case .candidateLog(let candidate, let term, _):
      candidate == server ? "asks for votes in term \(term)" : "is asked to vote for \(name(candidate))"
    case .appended(let entry): "appends entry \(entry.index)" + sentences.phrase(entry.term, after: "of")
    case .acknowledged(let index): "acknowledges entry \(index)"
    case .hearsAcknowledgement(let other, let index): "learns that \(name(other)) has entry \(index)"
    case .verified(let index): "gets a request that reaches entry \(index)"
    case .truncated(let index): "removes its entries from \(index) on"
    case .committed(let index, .known(let term)) where index == before.commit:
      "has entry \(index) of term \(term) as committed"
    case .committed(let index, _), .commitIs(let index): commit(of: index, from: before.commit ?? .zero)
    case .applied(let entry): application(of: entry)
    case .sent(let message): sending(message, by: server)
    case .received(let message):
      "gets \(name(message.source))'s \(noun(message, isCurrent: message.term.value == before.term))"
    case .tookSnapshot(let snapshot): "takes a snapshot up to entry \(snapshot.lastIncludedIndex)"
    case .installedSnapshot(let snapshot): "installs a snapshot up to entry \(snapshot.lastIncludedIndex)"
    default: nil
    }
  }

  private func commit(of index: LogIndex, from earlier: LogIndex) -> String {
    if index < earlier { return "lowers its commit index to \(index)" }
    if index == .zero { return "has commit index 0" }
    let commitsSeveral = index.previous > earlier
    return commitsSeveral ? "commits up to entry \(index)" : "commits entry \(index)"
  }

  private func application(of entry: LogEntry) -> String {
    guard argument.comparesCommands, let command = entry.payload.value.flatMap({ sentences.text(of: $0) })
    else {
      return "applies entry \(entry.index)" + sentences.phrase(entry.term, after: "of")
    }
    return "applies \(ClippedText.end(command, limit: 14)) as entry \(entry.index)"
  }

  private func sending(_ message: Message, by server: ServerID) -> String? {
    let peer = message.destination.value.map(sentences.name) ?? "another server"
    let term = sentences.phrase(message.term, after: "in")
    switch message.body {
    case .requestVoteRequest(let request):
      guard isAboutLogs, argument.distrustsMessage, let last = request.lastLogIndex.value else {
        return "asks for votes" + term
      }
      if last == .zero { return "asks for votes with an empty log" }
      return "asks for votes with last entry \(last)" + sentences.phrase(request.lastLogTerm, after: "of")
    case .requestVoteResponse(let response):
      return response.voteGranted.value.map { ($0 ? "votes for " : "refuses to vote for ") + peer + term }
    case .appendEntriesRequest(let request):
      guard isAboutLogs else { return "acts as leader" + sentences.phrase(message.term, after: "of") }
      if isAboutCommits, let commit = request.leaderCommit.value, commit > .zero {
        return "announces commit index \(commit)"
      }
      return "sends \(peer) \(content(request))"
    case .appendEntriesResponse(let response):
      guard let isAccepted = response.success.value else { return nil }
      guard isAccepted else { return "rejects \(peer)'s request" + term }
      guard isAboutLogs, let match = response.matchIndex.value, match > .zero else {
        return "accepts \(peer)'s request" + term
      }
      return "accepts \(peer)'s request up to entry \(match)"
    case .installSnapshotRequest(let request):
      return "sends \(peer) a snapshot"
        + (isAboutLogs ? " up to entry \(request.snapshot.lastIncludedIndex)" : term)
    case .installSnapshotResponse: return "answers \(peer)'s snapshot" + term
    default: return nil
    }
  }

  private func content(_ request: AppendEntriesRequest) -> String {
    guard let first = request.entries.entries.first, let last = request.entries.entries.last else {
      return request.entries.count == .known(0) ? "a heartbeat" : "AppendEntries"
    }
    return Numerals.entries(from: first.index, to: last.index)
  }

  private func noun(_ message: Message, isCurrent: Bool) -> String {
    let term = sentences.phrase(message.term, after: "of")
    switch message.body {
    case .requestVoteRequest: return "vote request" + term
    case .requestVoteResponse(let response):
      return (response.voteGranted.word("vote", "refusal") ?? "reply") + term
    case .appendEntriesRequest(let request) where isAboutLogs:
      if isAboutCommits, let commit = request.leaderCommit.value {
        return "request with leaderCommit \(commit)"
      }
      return request.entries.count == .known(0) ? "heartbeat" : content(request)
    case .appendEntriesResponse(let response) where isAboutLogs && response.success == .known(true):
      guard isCurrent else { return "acknowledgment" + term }
      return response.matchIndex.value.map { "acknowledgment of entry \($0)" } ?? "acknowledgment"
    case .appendEntriesResponse(let response) where response.success == .known(false):
      return "rejection" + term
    case .installSnapshotRequest(let request):
      return "snapshot" + (isAboutLogs ? " up to entry \(request.snapshot.lastIncludedIndex)" : term)
    default: return (message.body.isResponse ? "reply" : "request") + term
    }
  }
}
