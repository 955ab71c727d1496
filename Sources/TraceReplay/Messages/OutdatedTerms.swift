package import TraceCore

/// Finds messages whose term is older than the state from which they were built.
///
/// Raft §5.1 and Figure 2 (All Servers).
///
/// Two defects are common. A handler fills in the term of its response before it adopts the term of the request, and a former
/// leader sends a request of its old term with its current log or commit index. Read literally, such a message shows a second
/// vote or a commit that never happened. The checks therefore see it without the misleading fields.
package struct OutdatedTerms {
  /// What a server's own messages show about its terms.
  struct Sender {
    var highestTerm = Term.zero
    /// The latest term of which it has sent or received a leader's request, and the highest commit index in those.
    var leaderTerm = Term.zero
    var leaderCommit = LogIndex.zero
    /// The first entry of the latest term in such a request.
    var latestEntry = LogPosition.zero
    /// The last term that it led, and the highest commit index that it announced in that term.
    var announced = LogPosition.zero
    var campaignTerm: Term?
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

  /// Whether the commit index of a request may have been learned in a later term than the request's.
  package func hasDoubtfulCommit(_ message: Message, in group: GroupID) -> Bool {
    guard !mixedRequests.isEmpty, case .appendEntriesRequest(let request) = message.body,
      let term = message.term.value, let commit = request.leaderCommit.value,
      let trusted = mixedRequests[Origin(group: group, source: message.source, term: term)]
    else { return false }
    return commit > trusted
  }

  /// Gives a granted vote or an acknowledgement the term of its request, if it carries a lower one.
  ///
  /// - Returns: the failed requirement; nil if the response may be correct.
  mutating func correct(
    response: inout Message, to requests: ArraySlice<OpenRequest>, _ event: TraceEvent
  ) -> NearMiss? {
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
    return NearMiss(of: .responseOfRequestTerm, expected: .term(lowest), found: .term(term))
  }

  /// Removes the fields of a request that its sender may have read after the request's term.
  ///
  /// - Returns: the failed requirement; nil if the request may only have been delayed.
  mutating func correct(request message: inout Message, of sender: inout Sender, _ event: TraceEvent)
    -> NearMiss?
  {
    guard let term = message.term.value else { return nil }
    defer { note(message, &sender) }
    switch message.body {
    case .requestVoteRequest(let request):
      // A request that is built after the election was won describes the leader's log, not the candidate's.
      if sender.campaignTerm == term, request.lastLogTerm.value ?? .zero >= term {
        message.body = .requestVoteRequest(RequestVoteRequest())
      }
      sender.campaignTerm = max(sender.campaignTerm ?? term, term)
      return nil
    case .appendEntriesRequest(var request) where sender.leaderTerm > term:
      let trusted = sender.announced.term == term ? sender.announced.index : .zero
      let commit = request.leaderCommit.value ?? .zero
      let hasLaterCommit = commit > trusted && commit <= sender.leaderCommit
      let latest = request.latestTerm
      guard hasLaterCommit || latest > term else { return nil }
      mixedRequests[Origin(group: event.group, source: event.server, term: term)] = trusted
      if hasLaterCommit { request.leaderCommit = .unknown }
      if latest > term { request = AppendEntriesRequest(leaderCommit: request.leaderCommit) }
      message.body = .appendEntriesRequest(request)
      let coversLaterEntry = sender.latestEntry.term > term && commit >= sender.latestEntry.index
      guard latest > term || coversLaterEntry else { return nil }
      return NearMiss(of: .requestOfOneTerm, expected: .term(sender.leaderTerm), found: .term(term))
    case .appendEntriesRequest(let request):
      let announced = LogPosition(term: term, index: request.leaderCommit.value ?? .zero)
      sender.announced = max(sender.announced, announced)
      return nil
    default: return nil
    }
  }

  /// Removes the fields of a received message that its sender's lines have put in doubt.
  ///
  /// - Returns: whether the message changed.
  mutating func correct(received message: inout Message, by receiver: inout Sender, _ event: TraceEvent)
    -> Bool
  {
    guard let term = message.term.value else { return false }
    let origin = Origin(group: event.group, source: message.source, term: term)
    defer { note(message, &receiver) }
    if case .appendEntriesRequest(var request) = message.body {
      guard !mixedRequests.isEmpty, mixedRequests[origin] != nil else { return false }
      if hasDoubtfulCommit(message, in: event.group) { request.leaderCommit = .unknown }
      if request.latestTerm > term { request = AppendEntriesRequest(leaderCommit: request.leaderCommit) }
      message.body = .appendEntriesRequest(request)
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
    guard case .appendEntriesRequest(let request) = message.body else { return }
    server.leaderTerm = max(server.leaderTerm, term)
    server.leaderCommit = max(server.leaderCommit, request.leaderCommit.value ?? .zero)
    guard term > server.latestEntry.term,
      let first = request.entries.entries.first(where: { $0.term == .known(term) })
    else { return }
    server.latestEntry = LogPosition(term: term, index: first.index)
  }
}

extension AppendEntriesRequest {
  /// The term of the last entry that the request names; 0 if it shows none.
  fileprivate var latestTerm: Term { entries.entries.last?.term.value ?? prevLogTerm.value ?? .zero }
}
