import TraceCore

/// A read that a leader has accepted and not answered yet.
struct OpenRead {
  let call: Cited<ClientOperation>
  let term: Term
  /// The leader's commit index at the call.
  let commitIndex: LogIndex?
  /// Those that the leader may have been using at the call and at each reply.
  var configurations: [ConfigurationID]
  /// The servers that were sent a message since the call; nil if any may have been.
  var asked: Set<ServerID>?
  var supporters: [Supporter] = []

  func isRequest(of other: ClientOperation) -> Bool {
    call.value.client == other.client && call.value.request == other.request
  }
}

/// Reads that a leader serves without a log entry.
///
/// Dissertation §6.4. Only a call that states its `readMethod` is tested, because other reads may be stale on purpose.
extension Step {
  /// Older reads have probably been abandoned.
  private static let openReadMaximum = 1024

  func followReads() {
    if case .clientCalled(let operation) = event.kind, operation.readMethod.isKnown {
      return beginRead(operation)
    }
    guard !process.reads.isEmpty else { return }
    switch event.kind {
    case .clientReturned(let operation):
      guard let i = process.reads.firstIndex(where: { $0.isRequest(of: operation) }) else { return }
      let read = process.reads.remove(at: i)
      if operation.outcome == .known(.succeeded) { check(read, answer: operation) }
    case .messageSent(let message):
      for i in process.reads.indices {
        if let peer = message.destination.value {
          process.reads[i].asked?.insert(peer)
        } else {
          process.reads[i].asked = nil
        }
      }
    case .messageReceived(let message): noteConfirmation(message)
    default: break
    }
  }

  /// Whether the trace shows each confirmation at its step, and the configuration by which it counts.
  private var showsConfirmations: Bool {
    showsEveryCause && showsConfiguration && implied.configuration != nil
  }

  private var readConfigurations: [ConfigurationID] {
    (showsConfirmations ? implied.configuration.map { [$0] } : nil) ?? possibleConfigurations
  }

  private func beginRead(_ operation: ClientOperation) {
    // A repeated call may be answered by the round of the first one.
    guard let k = leadership, server.campaigns[k].leads != nil,
      !process.reads.contains(where: { $0.isRequest(of: operation) })
    else { return }
    let read = OpenRead(
      call: Cited(operation, by: event), term: server.campaigns[k].term, commitIndex: currentCommit,
      configurations: readConfigurations, asked: showsEveryCause ? [] : nil)
    if process.reads.count == Self.openReadMaximum { process.reads.removeFirst() }
    process.reads.append(read)
    guard implied.role == .leader, let index = operation.index.value else { return }
    tested()
    refute(.clientCalled(operation), missOfReadIndex(index, read), because: process.lines.role, commitLine)
  }

  private func noteConfirmation(_ message: Message) {
    // A server that hears from a later leader may pass its reads on.
    if message.body.isReplication { process.reads.removeAll { $0.term < message.term.value ?? .zero } }
    guard [.appendEntriesResponse, .installSnapshotResponse, .readIndexResponse].contains(message.body.type)
    else { return }
    let peer = message.source
    let request = server.knownCampaign(message.term.value).flatMap { self.request(to: peer, $0)?.line }
    let current = readConfigurations
    for i in process.reads.indices {
      let read = process.reads[i]
      if read.configurations != current {
        process.reads[i].configurations = (read.configurations + current).uniqued
      }
      // The answer to an earlier request does not show that the server still led when the read arrived.
      let isOutdated =
        message.body.type != .readIndexResponse && request.map { $0 < read.call.position } == true
      let isUnasked =
        read.asked.map { !$0.contains(peer) || !message.term.agrees(with: .known(read.term)) } ?? false
      if !isOutdated, !isUnasked, read.supporters[peer] == nil {
        process.reads[i].supporters.update(peer, at: event)
      }
    }
  }

  private func check(_ read: OpenRead, answer: ClientOperation) {
    let call = read.call.witness(.clientCalled(read.call.value))
    let isLeading = implied.role == .leader && implied.term == read.term
    if read.call.value.readMethod == .known(.readIndex) {
      checkConfirmed(read, .clientAnswered(answer), call, isAtStep: isLeading && showsConfirmations)
    }
    guard isLeading, let index = read.call.value.index.value ?? answer.index.value else { return }
    tested()
    if !read.call.value.index.isKnown {
      refute(.clientAnswered(answer), missOfReadIndex(index, read), because: process.lines.role, call)
    }
    guard let applied = state.lastApplied.value, applied < index else { return }
    let miss = NearMiss(of: .readWaitsForApply, expected: .index(index), found: .index(applied))
    refute(.clientAnswered(answer), miss, because: process.lines.role, call)
  }

  private func checkConfirmed(_ read: OpenRead, _ shown: Statement, _ call: Witness, isAtStep: Bool) {
    guard isAtStep || server.hasEveryMessage && !membership.isAlone, let k = server.knownCampaign(read.term),
      server.latestLeadership(since: k) == k
    else { return }
    let backing = backing(
      .read, in: read.term, by: read.supporters, under: (read.configurations + readConfigurations).uniqued)
    guard !backing.configurations.isEmpty else { return note(.unknownConfiguration) }
    tested()
    guard case .missed(let voters) = count(backing) else { return }
    let miss = NearMiss(of: .readNeedsQuorum, voters: voters, agrees: backing.includes)
    if isAtStep { return refute(shown, miss, because: process.lines.role, call) }
    var found = finding(shown, miss, because: [configurationLine, call])
    found.shortfall = shortfall(of: backing, k)
    record(found)
  }

  private func missOfReadIndex(_ index: LogIndex, _ read: OpenRead) -> NearMiss? {
    if let commit = read.commitIndex, index < commit {
      return NearMiss(of: .readIndexCoversCommit, expected: .index(commit), found: .index(index))
    }
    guard let entry = process.log.position(at: index),
      !RaftCondition.isOfCurrentTerm(entryTerm: entry.term, currentTerm: read.term)
    else { return nil }
    return NearMiss(
      of: .readNeedsOwnCommit, expected: .term(read.term),
      found: index == .zero ? .index(index) : .position(entry))
  }
}
