/// Finds messages whose term is older than the state from which they were built.
///
/// Raft §5.1 and Figure 2 (All Servers).
///
/// Two defects are common. A handler fills in the term of its response before it adopts the term of the request, and a former
/// leader, which may have been elected again, sends a request of its old term with its current log, snapshot or commit index.
/// Read literally, such a message shows a second vote or a commit that never happened. The checks therefore see it without the
/// misleading fields.
///
/// Once the sender has shown a later term, such a request does not prove what was in the log or committed in its own term.
/// Neither does the commit index of a follower that accepts it. The replay of messages still requires that the sender
/// learned the commit index from a leader, or had a quorum for it in a term that it led. `MixedCommits` finds the harm that
/// it can do.
package struct OutdatedTerms {
  /// What a server's own messages show about its terms.
  struct Sender {
    var highestTerm = Term.zero
    /// The latest term of which it has sent or received a leader's request, and the highest commit index that those may carry.
    var leaderTerm = Term.zero
    var leaderCommit = LogIndex.zero
    /// The first entry of the latest term that such a request has named.
    var latestEntry = LogPosition.zero
    /// Each term that it has led, with the highest commit index that it announced during that term.
    var announced: [LogPosition] = []
    /// The latest term in which it has requested votes or led.
    var campaignTerm: Term?
    var acceptances: [MixedCommits.Acceptance] = []

    /// Whether the server may have raised its commit index to a value after a term, as a follower or as a leader.
    fileprivate func mayHaveLearned(_ commit: LogIndex, after term: Term) -> Bool {
      commit <= leaderCommit || campaignTerm.isKnownAbove(term)
    }

    fileprivate mutating func announce(_ commit: LogIndex, in term: Term) {
      guard let last = announced.last, last.term == term else {
        return announced.append(LogPosition(term: term, index: commit))
      }
      announced[announced.count - 1] = max(last, LogPosition(term: term, index: commit))
    }
  }

  /// A request that its sender may have built after the request's term.
  struct LateRequest {
    let miss: Values
    /// The highest commit index that the sender announced during that term.
    let trusted: LogIndex
    /// False if the request may only have been delayed.
    let isMixed: Bool
  }

  /// Messages of one term from one server.
  private struct Origin: Hashable {
    var group: GroupID
    var source: ServerID
    var term: Term
  }

  private struct Route: Hashable {
    var origin: Origin
    var destination: ServerID
    var type: MessageType
  }

  private var outdatedResponses: Set<Route> = []
  /// The votes and acknowledgements that arrived after their term had ended, and may prove to be outdated.
  private var lateResponses: Set<Route> = []
  /// For the requests that may be mixed from two terms, the commit index up to which they can be trusted.
  private var mixedRequests: [Origin: LogIndex] = [:]
  var mixedCommits = MixedCommits()

  /// Whether a server may have counted a response in a later term than it carries, before its sender's lines were read.
  package func mayHaveCountedOutdatedResponse(_ server: ServerID, in group: GroupID) -> Bool {
    outdatedResponses.contains {
      $0.destination == server && $0.origin.group == group && lateResponses.contains($0)
    }
  }

  /// Whether a request of a term may have been built in a later one.
  package func mayBeMixed(term: Term, in group: GroupID) -> Bool {
    mixedRequests.keys.contains { $0.group == group && $0.term == term }
  }

  /// Whether a server may have an index as committed in a term only because of a request that was built in a later one.
  package func mayHaveMixedCommit(_ commit: LogIndex, term: Term, at server: ServerID, in group: GroupID)
    -> Bool
  {
    mixedRequests.contains {
      $0.key.group == group && $0.key.term == term && $0.key.source != server && commit > $0.value
    }
  }

  /// Gives a granted vote or an acknowledgement the term of its request, if it carries a lower one.
  ///
  /// - Returns: the failed requirement; nil if the response may be correct.
  mutating func correct(
    response: inout Message, to requests: [OpenRequest], _ event: TraceEvent
  ) -> Values? {
    guard let term = response.term.value, let first = requests.first, response.body.isConsent,
      requests.contains(where: { $0.term > term })
    else { return nil }
    let origin = Origin(group: event.group, source: event.server, term: term)
    let route = Route(origin: origin, destination: first.message.source, type: response.body.type)
    guard requests.allSatisfy({ $0.term > term }) else {
      // A server that has this defect may be answering the later request.
      if outdatedResponses.contains(where: { $0.origin.source == event.server }) {
        outdatedResponses.insert(route)
        response.term = .unknown
      }
      return nil
    }
    outdatedResponses.insert(route)
    response.term = requests.allSatisfy { $0.term == first.term } ? .known(first.term) : .unknown
    let lowest = requests.map(\.term).min() ?? first.term
    return Values.breaks(.responseOfRequestTerm, expected: .term(lowest), found: .term(term))
  }

  /// Removes the fields of a request that its sender may have read after the request's term.
  ///
  /// - Parameter showsEveryMessage: false if the sender may have learned anything from a message that has no line.
  /// - Returns: nil if a leader's request keeps all its fields.
  mutating func correct(
    request message: inout Message, of sender: inout Sender, _ event: TraceEvent, showsEveryMessage: Bool
  ) -> LateRequest? {
    guard let term = message.term.value else { return nil }
    let original = message
    defer {
      note(original, &sender)
      sender.campaignTerm = max(sender.campaignTerm ?? term, term)
    }
    if case .requestVoteRequest(let request) = message.body {
      // A request that is built after the election was won describes the leader's log, not the candidate's.
      if sender.campaignTerm == term, request.lastLogTerm.value ?? .zero >= term {
        message.body = .requestVoteRequest(RequestVoteRequest())
      }
      return nil
    }
    let commit = message.body.commit ?? .zero
    let current = max(
      sender.leaderTerm, sender.campaignTerm ?? term, event.observation.currentTerm.value ?? term)
    guard current > term else {
      sender.announce(commit, in: term)
      return nil
    }
    let trusted = sender.announced.last { $0.term == term }?.index ?? .zero
    let hasLaterCommit =
      commit > trusted && (!showsEveryMessage || sender.mayHaveLearned(commit, after: term))
    let hasLaterEntry = message.body.latestTerm > term
    guard hasLaterCommit || hasLaterEntry else { return nil }
    mixedRequests[Origin(group: event.group, source: event.server, term: term)] = trusted
    message.body.removeState(after: term, includingCommit: hasLaterCommit)
    let coversLaterEntry = sender.latestEntry.term > term && commit >= sender.latestEntry.index
    let miss = Values.breaks(.requestOfOneTerm, expected: .term(current), found: .term(term))
    return LateRequest(miss: miss, trusted: trusted, isMixed: hasLaterEntry || coversLaterEntry)
  }

  /// Removes the fields of a received message that its sender's lines have put in doubt.
  ///
  /// - Returns: whether the message changed.
  mutating func correct(received message: inout Message, by receiver: inout Sender, _ event: TraceEvent)
    -> Bool
  {
    guard let term = message.term.value else { return false }
    let origin = Origin(group: event.group, source: message.source, term: term)
    note(message, &receiver)
    if message.body.isReplication {
      guard !mixedRequests.isEmpty, let trusted = mixedRequests[origin] else { return false }
      message.body.removeState(after: term, includingCommit: message.body.commit ?? .zero > trusted)
      return true
    }
    guard term < receiver.highestTerm, message.body.isConsent else { return false }
    let route = Route(origin: origin, destination: event.server, type: message.body.type)
    guard outdatedResponses.contains(route) else {
      lateResponses.insert(route)
      return false
    }
    message.term = .unknown
    return true
  }

  private func note(_ message: Message, _ server: inout Sender) {
    guard let term = message.term.value, message.body.bindsReceiver else { return }
    server.highestTerm = max(server.highestTerm, term)
    guard message.body.isReplication else { return }
    server.leaderTerm = max(server.leaderTerm, term)
    server.leaderCommit = max(server.leaderCommit, message.body.commit ?? LogIndex(.max))
    guard term > server.latestEntry.term, let request = message.body.append else { return }
    let previous = request.prevLogTerm == .known(term) ? request.prevLogIndex.value : nil
    guard let first = previous ?? request.entries.entries.first(where: { $0.term == .known(term) })?.index
    else { return }
    server.latestEntry = LogPosition(term: term, index: first)
  }
}

extension MessageBody {
  /// The index that a leader's request shows to be committed.
  package var commit: LogIndex? {
    switch self {
    case .appendEntriesRequest(let request): request.leaderCommit.value
    case .installSnapshotRequest(let request): request.snapshot.lastIncludedIndex
    default: nil
    }
  }

  /// The term of the last entry that a leader's request names; 0 if it shows none.
  fileprivate var latestTerm: Term {
    switch self {
    case .appendEntriesRequest(let request):
      request.entries.entries.last?.term.value ?? request.prevLogTerm.value ?? .zero
    case .installSnapshotRequest(let request): request.snapshot.lastIncludedTerm.value ?? .zero
    default: .zero
    }
  }

  /// Removes the entries of an AppendEntries request if they reach a later term.
  ///
  /// The properties still compare those entries with other logs, without the request's term. None reads a request's snapshot as a commit.
  fileprivate mutating func removeState(after term: Term, includingCommit: Bool) {
    guard case .appendEntriesRequest(var request) = self else { return }
    if includingCommit { request.leaderCommit = .unknown }
    if latestTerm > term { request = AppendEntriesRequest(leaderCommit: request.leaderCommit) }
    self = .appendEntriesRequest(request)
  }
}
