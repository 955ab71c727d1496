/// Reads that a leader serves without a log entry.
///
/// Dissertation §6.4. Only a call that states its `readMethod` is tested, because other reads may be stale on purpose.
struct Reads: StepReader {
  /// Older reads have probably been abandoned.
  private static let openReadMaximum = 1024

  let step: ReplayedStep
  private var configurations: Configurations { Configurations(step: step) }

  func followReads() {
    if case .clientCalled(let operation) = event.kind, operation.readMethod.isKnown {
      return beginRead(operation)
    }
    guard !process.openReads.isEmpty else { return }
    switch event.kind {
    case .clientReturned(let operation):
      guard let i = process.openReads.firstIndex(where: { $0.isRequest(of: operation) }) else { return }
      let read = process.openReads.remove(at: i)
      if operation.outcome == .known(.succeeded) { check(read, answer: operation) }
    case .messageSent(let message):
      for i in process.openReads.indices {
        if let peer = message.destination.value {
          process.openReads[i].asked?.insert(peer)
        } else {
          process.openReads[i].asked = nil
        }
      }
    case .messageReceived(let message): noteConfirmation(message)
    default: break
    }
  }

  /// Whether the trace shows each confirmation at its step, and the configuration by which it counts.
  private var showsConfirmations: Bool {
    showsEveryCause && configurations.isCertain && implied.configuration != nil
  }

  private var readConfigurations: [ConfigurationID] {
    (showsConfirmations ? implied.configuration.map { [$0] } : nil) ?? configurations.possible
  }

  private func beginRead(_ operation: ClientOperation) {
    // A repeated call may be answered by the round of the first one.
    guard let k = LedTerms(step: step).leadership, lasting.campaigns[k].leads != nil,
      !process.openReads.contains(where: { $0.isRequest(of: operation) })
    else { return }
    let read = OpenRead(
      call: Cited(operation, by: event), term: lasting.campaigns[k].term,
      commitIndex: KnownCommits(step: step).atEvent,
      configurations: readConfigurations, asked: showsEveryCause ? [] : nil)
    if process.openReads.count == Self.openReadMaximum { process.openReads.removeFirst() }
    process.openReads.append(read)
    guard implied.role == .leader, let index = operation.index.value else { return }
    recorder.tested()
    recorder.refute(
      .clientCalled(operation), missOfReadIndex(index, read), because: process.lastLines.role,
      KnownCommits(step: step).line)
  }

  private func noteConfirmation(_ message: Message) {
    // A server that hears from a later leader may pass its reads on.
    if message.body.isReplication { process.openReads.removeAll { $0.term < message.term.value ?? .zero } }
    guard [.appendEntriesResponse, .installSnapshotResponse, .readIndexResponse].contains(message.body.type)
    else { return }
    let peer = message.source
    let requestLine = lasting.campaigns.find(message.term.value).flatMap {
      LedTerms(step: step).request(to: peer, $0)?.line
    }
    let used = readConfigurations
    for i in process.openReads.indices {
      let read = process.openReads[i]
      if read.configurations != used {
        process.openReads[i].configurations = (read.configurations + used).uniqued
      }
      // The answer to an earlier request does not show that the server still led when the read arrived.
      let isOutdated =
        message.body.type != .readIndexResponse && requestLine.map { $0 < read.call.position } == true
      let isUnasked =
        read.asked.map { !$0.contains(peer) || !message.term.agrees(with: .known(read.term)) } ?? false
      if !isOutdated, !isUnasked, read.supporters[peer] == nil {
        process.openReads[i].supporters.update(peer, at: event)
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
    recorder.tested()
    if !read.call.value.index.isKnown {
      recorder.refute(
        .clientAnswered(answer), missOfReadIndex(index, read), because: process.lastLines.role, call)
    }
    guard let applied = state.lastApplied.value, applied < index else { return }
    let miss = Values.breaks(.readWaitsForApply, expected: .index(index), found: .index(applied))
    recorder.refute(.clientAnswered(answer), miss, because: process.lastLines.role, call)
  }

  private func checkConfirmed(_ read: OpenRead, _ shown: Statement, _ call: Witness, isAtStep: Bool) {
    guard isAtStep || lasting.recording.hasEveryMessage && !configurations.ofServer.isAlone,
      let k = lasting.campaigns.find(read.term),
      lasting.campaigns.latestLeadership(since: k) == k
    else { return }
    let backing = configurations.backing(
      .read, in: read.term, by: read.supporters, under: (read.configurations + readConfigurations).uniqued)
    guard !backing.configurations.isEmpty else { return recorder.note(.unknownConfiguration) }
    recorder.tested()
    guard case .missed(let voters) = configurations.quorumCount(of: backing) else { return }
    let miss = Values.lacksMajority(for: .readNeedsQuorum, among: voters, agrees: backing.includes)
    if isAtStep { return recorder.refute(shown, miss, because: process.lastLines.role, call) }
    var found = recorder.finding(shown, miss, because: [configurations.line, call])
    found.shortfall = configurations.shortfall(of: backing, k)
    recorder.record(found)
  }

  private func missOfReadIndex(_ index: LogIndex, _ read: OpenRead) -> Values? {
    if let commit = read.commitIndex, index < commit {
      return Values.breaks(.readIndexCoversCommit, expected: .index(commit), found: .index(index))
    }
    guard let entry = process.ownLog.position(at: index),
      !RaftCondition.isOfCurrentTerm(entryTerm: entry.term, currentTerm: read.term)
    else { return nil }
    return Values.breaks(
      .readNeedsOwnCommit, expected: .term(read.term),
      found: index == .zero ? .index(index) : .position(entry))
  }
}
