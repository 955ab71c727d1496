import TraceCore

/// The reads that a leader serves by a read index, against the replies that it receives in the meantime.
///
/// Dissertation §6.4. Only the leader's own lines are compared, so the order of the servers' lines does not matter.
extension MessageReplay {
  struct Read {
    let operation: ClientOperation
    let call: SourcePosition
    let term: Term
    var supporters: [Supporter] = []
    /// Those that the leader may have been using at the call and at each reply.
    var configurations: [ConfigurationID]

    func isRequest(of other: ClientOperation) -> Bool {
      operation.client == other.client && operation.request == other.request
    }
  }

  /// Older reads have probably been abandoned.
  private static let openReadMaximum = 1024

  mutating func followReads(_ line: Line) {
    let s = line.slot
    switch line.event.kind {
    case .clientCalled(let operation) where operation.readMethod == .known(.readIndex):
      guard let k = leadership(line), servers[s].campaigns[k].leads != nil,
        !servers[s].reads.contains(where: { $0.isRequest(of: operation) })
      else { return }
      if servers[s].reads.count == Self.openReadMaximum { servers[s].reads.removeFirst() }
      servers[s].reads.append(
        Read(
          operation: operation, call: line.event.position, term: servers[s].campaigns[k].term,
          configurations: configurations(line)))
    case .clientReturned(let operation):
      guard let i = servers[s].reads.firstIndex(where: { $0.isRequest(of: operation) }) else { return }
      let read = servers[s].reads.remove(at: i)
      if operation.outcome == .known(.succeeded) { check(read, answer: operation, line) }
    case .messageReceived(let message) where !servers[s].reads.isEmpty: noteReply(message, line)
    default: break
    }
  }

  private mutating func noteReply(_ message: Message, _ line: Line) {
    let s = line.slot
    // A server that hears from a later leader may pass its reads on.
    if message.body.isReplication { servers[s].reads.removeAll { $0.term < message.term.value ?? .zero } }
    guard [.appendEntriesResponse, .installSnapshotResponse, .readIndexResponse].contains(message.body.type)
    else { return }
    let campaign = servers[s].campaigns.last { message.term == .known($0.term) }
    let request = line.event.rpc.flatMap { campaign?.requests[.init(peer: message.source, rpc: $0)]?.line }
    let current = configurations(line)
    for i in servers[s].reads.indices {
      let known = servers[s].reads[i].configurations
      if known != current { servers[s].reads[i].configurations = (known + current).uniqued }
      // The answer to an earlier request does not show that the server still led when the read arrived.
      let isOutdated =
        message.body.type != .readIndexResponse && request.map { $0 < servers[s].reads[i].call } == true
      let isCounted = servers[s].reads[i].supporters.contains { $0.server == message.source }
      guard !isOutdated, !isCounted else { continue }
      servers[s].reads[i].supporters.append(Supporter(server: message.source, position: line.event.position))
    }
  }

  private mutating func check(_ read: Read, answer: ClientOperation, _ line: Line) {
    guard let k = servers[line.slot].campaigns.lastIndex(where: { $0.term == read.term }),
      servers[line.slot].latestLeadership(since: k) == k,
      !quorums.servers[line.slot].isAlone
    else { return }
    let backing = backing(
      .read, in: read.term, by: read.supporters, under: (read.configurations + configurations(line)).uniqued,
      line)
    backings.add(backing)
    let count = QuorumCount(in: backing.configurations, symbols, by: backing.includes)
    guard count != .unknown else { return unusedEvidence.note(.unknownConfiguration, at: line.event) }
    tested(.readNeedsQuorum)
    guard case .missed(let voters) = count else { return }
    let call = Witness(
      position: read.call, server: line.event.server, statement: .clientCalled(read.operation))
    let miss = NearMiss(of: .readNeedsQuorum, voters: voters, agrees: backing.includes)
    var finding = finding(
      line, .clientAnswered(answer), miss, term: read.term, because: [configurationLine(line), call])
    finding.shortfall = shortfall(of: backing, k, line)
    record(finding, line)
  }
}
