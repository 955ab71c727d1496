import RaftTraceChecker
import TraceFormat

/// Says in about eight words what a server does in a beat, with the values that the argument is about.
struct BeatCaptions {
  let argument: Argument
  let sentences: Sentences

  var isAboutLogs: Bool { [.logs, .commands, .applied].contains(argument.subject) }

  /// - Parameter before: the server's values before the line.
  func caption(_ statement: Statement, of server: ServerID, before: ServerValues) -> String {
    guard let deed = deed(statement, of: server, before) else {
      return sentences.sentence(statement, of: server)
    }
    return "\(sentences.name(server)) \(deed)"
  }

  /// The step that brought a value.
  func caption(_ change: ValueChange, bringing value: ServerValues.Value) -> String {
    let statement: Statement
    switch value {
    case .entry(let entry):
      let (name, term) = (sentences.name(change.server), sentences.phrase(entry.term, after: "of"))
      let isOwn = change.after.leads && change.after.term == entry.term.value
      return "\(name) \(isOwn ? "appends" : "has") entry \(entry.index)\(term)"
    case .term(let term): statement = .inTerm(term)
    case .vote(let candidate, let term): statement = .votedForIs(candidate, Observed(term))
    case .leads(let term): statement = .becameLeader(term)
    case .noEntry(let index): statement = .logEnd(LogEnd(index: .known(index.previous), term: .unknown))
    case .commit(let index): statement = .committed(index, entryTerm: .unknown)
    case .applied(let entry): statement = .applied(entry)
    }
    return caption(statement, of: change.server, before: change.before)
  }

  /// What a restart has kept of the state that the argument is about, to follow "restarts".
  func recovery(_ state: Recovered) -> String {
    if state.term == .known(.zero), state.lastLog.index.value ?? .zero == .zero { return " with empty state" }
    if isAboutLogs, let last = state.lastLog.index.value {
      return last == .zero ? " with an empty log" : " with entries up to \(last)"
    }
    let hasNoVote = argument.subject == .votes && state.votedFor == .known(nil)
    return sentences.phrase(state.term, after: "in") + (hasNoVote ? " without a vote" : "")
  }

  /// What a user of the cluster would suffer from; nil for the breach of a lesser property.
  func harm(_ clash: Clash) -> String? {
    switch clash {
    case .twoLeaders(_, _, let term): "term \(term) has two leaders"
    case .twoVotes(let voter, _, _, let term): "\(sentences.name(voter)) has voted twice in term \(term)"
    case .leaderLacksCommitted(let leader, _, _, let index, _, _):
      "\(sentences.name(leader)) leads, but lacks committed entry \(index)"
    case .committedEntryLost: "a committed entry is lost"
    case .differentEntriesCommitted(let index, _, _): "index \(index) has two committed entries"
    case .entriesDiffer(let index, _) where argument.comparesCommands:
      "two entries share index \(index) and a term"
    case .stateHashesDiffer: "the state machines differ"
    case .acknowledgedWriteLost: "an acknowledged write is lost"
    default: nil
    }
  }

  private func deed(_ statement: Statement, of server: ServerID, _ before: ServerValues) -> String? {
    func name(_ other: ServerID) -> String { sentences.name(other, from: server) }
    return switch statement {
    case .started(let state): (before == ServerValues() ? "starts" : "restarts") + recovery(state)
    case .inTerm(let term): before.term ?? term > term ? "goes back to term \(term)" : nil
    case .becameCandidate(let term): "campaigns in term \(term)"
    case .becameLeader(let term): "is elected in term \(term)"
    case .leads(let term): "leads term \(term)"
    case .followsLeader(let leader, let term): "follows \(name(leader)) in term \(term)"
    case .votedForIs(let candidate?, let term):
      "votes for \(name(candidate))" + sentences.phrase(term, after: "in")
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
    case .committed(let index, _), .commitIs(let index):
      index < before.commit ?? .zero
        ? "lowers its commit index to \(index)"
        : index == .zero ? "has commit index 0" : "commits entry \(index)"
    case .applied(let entry):
      entry.payload.value.flatMap { argument.comparesCommands ? sentences.text(of: $0) : nil }.map {
        "applies \(ClippedText.end($0, limit: 14)) as entry \(entry.index)"
      }
        ?? "applies entry \(entry.index)"
    case .sent(let message): sending(message, by: server)
    case .received(let message):
      "gets \(name(message.source))'s \(noun(message, isCurrent: message.term.value == before.term))"
    case .tookSnapshot(let snapshot): "takes a snapshot up to entry \(snapshot.lastIncludedIndex)"
    case .installedSnapshot(let snapshot): "installs a snapshot up to entry \(snapshot.lastIncludedIndex)"
    default: nil
    }
  }

  private var isAboutCommits: Bool {
    argument.sides.contains { if case .commit? = $0.value { true } else { false } } || argument.leader != nil
  }

  private func sending(_ message: Message, by server: ServerID) -> String? {
    let (peer, term) = (
      message.destination.value.map(sentences.name) ?? "another server",
      sentences.phrase(message.term, after: "in")
    )
    switch message.body {
    case .requestVoteRequest(let request):
      guard isAboutLogs, let last = request.lastLogIndex.value else { return "asks for votes" + term }
      let end =
        last == .zero
        ? "an empty log" : "last entry \(last)" + sentences.phrase(request.lastLogTerm, after: "of")
      return "asks for votes\(argument.distrustsMessage ? " with " + end : term)"
    case .requestVoteResponse(let response):
      return response.voteGranted.value.map { ($0 ? "votes for " : "refuses to vote for ") + peer + term }
    case .appendEntriesRequest(let request):
      guard isAboutLogs else { return "acts as leader" + sentences.phrase(message.term, after: "of") }
      if isAboutCommits, let commit = request.leaderCommit.value, commit > .zero {
        return "announces commit index \(commit)"
      }
      return "sends \(peer) \(content(request))"
    case .appendEntriesResponse(let response):
      let match = response.matchIndex.value.flatMap { isAboutLogs && $0 > .zero ? " up to entry \($0)" : nil }
      return response.success.value.map {
        "\($0 ? "accepts" : "rejects") \(peer)'s request\(($0 ? match : nil) ?? term)"
      }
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
      return "acknowledgment" + (isCurrent ? response.matchIndex.value.map { " of entry \($0)" } ?? "" : term)
    case .installSnapshotRequest(let request):
      return "snapshot" + (isAboutLogs ? " up to entry \(request.snapshot.lastIncludedIndex)" : term)
    default: return (message.body.isResponse ? "reply" : "request") + term
    }
  }
}
