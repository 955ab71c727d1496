/// Follows the commit index of a request that mixes two terms to the follower that accepts it.
///
/// Raft §5.4.3 protects an entry only from the leaders after the term in which it was committed. Such a follower commits while it is
/// in an earlier term, so it still obeys the leaders in between, who may lack the entry. Most runs survive this, so the request is
/// a violation only once it has done harm.
///
/// A follower's lines may be read before those of the sender, so the two sides are joined when the trace ends.
struct MixedCommits {
  /// A request whose commit index its sender may have read after the request's term.
  struct Request {
    let step: Finding
    let rpc: UInt64?
    /// The highest commit index that the sender announced during the request's term.
    let trusted: LogIndex
    /// False if the request's own term may have committed that index.
    let isCertain: Bool
  }

  /// A request that a follower has accepted, and by which it may commit up to an index.
  struct Acceptance {
    let request: Cited<Message>
    let rpc: UInt64?
    let commit: LogIndex
  }

  /// The lines in which a follower accepts another entry at an index that it had learned to be committed.
  private struct Replacement {
    let learned: Acceptance
    let index: LogIndex
    let lines: [Witness]
  }

  private struct Route: Hashable {
    let group: GroupID
    let leader: ServerID
    let follower: ServerID
    let term: Term
  }

  private static let requestMaximum = 64
  private static let acceptanceMaximum = 16

  private var requests: [Route: [Request]] = [:]
  /// The acceptance with the highest commit index.
  private var acceptances: [Route: Acceptance] = [:]
  private var replacements: [Route: Replacement] = [:]

  mutating func note(_ request: Request, to follower: ServerID, in term: Term) {
    let route = Route(group: request.step.group, leader: request.step.server, follower: follower, term: term)
    requests[route] = requests[route, default: []].suffix(Self.requestMaximum - 1) + [request]
  }

  /// Takes in a follower's response to a leader's request.
  ///
  /// - Parameter recent: the latest acceptances of the follower's process that raised its commit index.
  mutating func note(
    _ response: Message, to request: OpenRequest, after recent: inout [Acceptance], _ event: TraceEvent
  ) {
    // etcd answers a deposed leader with an acknowledgement of nothing.
    guard response.body.isConsent, response.term.value.mayBeAtMost(request.term) else { return }
    let committed = recent.last?.commit ?? .zero
    for entry in request.append?.entries.entries.prefix(while: { $0.index <= committed }) ?? [] {
      guard let learned = recent.first(where: { $0.conflicts(with: entry) }) else { continue }
      let route = Self.route(of: learned, in: event.group)
      let lines = [request.line.receipt, event.witness(.sent(response))]
      replacements[route] =
        replacements[route] ?? Replacement(learned: learned, index: entry.index, lines: lines)
    }
    guard let commit = request.message.body.verifiedCommit, commit > committed else { return }
    let acceptance = Acceptance(request: request.line, rpc: request.rpc, commit: commit)
    if recent.count == Self.acceptanceMaximum { recent.removeFirst() }
    recent.append(acceptance)
    acceptances[Self.route(of: acceptance, in: event.group)] = acceptance
  }

  private static func route(of acceptance: Acceptance, in group: GroupID) -> Route {
    let message = acceptance.request.value
    return Route(
      group: group, leader: message.source, follower: acceptance.request.server,
      term: message.term.value ?? .zero)
  }

  /// The mixed requests that a follower has accepted, in the order of their lines.
  ///
  /// - Parameter hasOtherFault: whether another wrong step may explain the loss of an entry that the request's term committed.
  func riskySteps(hasOtherFault: Bool) -> [RiskyStep] {
    let steps = requests.compactMap { route, sent -> RiskyStep? in
      let replacement = replacements[route]
      guard let learned = replacement?.learned ?? acceptances[route],
        let request = sent.last(where: learned.isOf), request.isCertain || !hasOtherFault,
        request.trusted < learned.commit
      else { return nil }
      let indices = request.trusted.next...learned.commit
      var step = request.step
      step.values = .breaks(
        .requestOfOneTerm, expected: step.expected, found: step.found, follower: route.follower)
      step.causes.append(learned.request.receipt)
      let replaced = replacement.flatMap { indices.contains($0.index) ? $0.lines : nil }
      let harm = replaced ?? rival(of: learned, at: indices, in: route.group).map { [$0.request.receipt] }
      return RiskyStep(step: step, risk: .commit(indices, at: route.follower, in: route.term), harm: harm)
    }
    return steps.sorted { $0.step.position < $1.step.position }
  }

  /// The first acceptance by which a follower commits another entry at one of the indices.
  private func rival(of learned: Acceptance, at indices: ClosedRange<LogIndex>, in group: GroupID)
    -> Acceptance?
  {
    let entries =
      learned.request.value.body.append?.entries.entries.filter { indices.contains($0.index) } ?? []
    let rivals = acceptances.filter { $0.key.group == group && entries.contains(where: $0.value.conflicts) }
    return rivals.values.min { $0.request.position < $1.request.position }
  }
}

extension MixedCommits.Acceptance {
  fileprivate func isOf(_ sent: MixedCommits.Request) -> Bool {
    guard case .sent(let message) = sent.step.shown, message.body == request.value.body else { return false }
    return sent.rpc.agrees(with: rpc)
  }

  /// Whether the request shows that another entry is committed at the index of this one.
  fileprivate func conflicts(with entry: LogEntry) -> Bool {
    guard entry.index <= commit, let term = entry.term.value, let append = request.value.body.append else {
      return false
    }
    if let listed = append.entry(at: entry.index) { return !listed.term.agrees(with: entry.term) }
    // Some leaders send term 0 for an entry that they have compacted.
    guard let previous = append.prevLog.value, previous.term > .zero else { return false }
    if entry.index == previous.index { return term != previous.term }
    return entry.index < previous.index && term > previous.term
  }
}

extension MessageBody {
  /// The index up to which a follower commits if it accepts the request.
  fileprivate var verifiedCommit: LogIndex? {
    guard let append, let commit else { return commit }
    return append.reach.map { min($0, commit) }
  }
}
