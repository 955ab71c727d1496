/// Reads that a leader serves without a log entry.
///
/// Dissertation §6.4. Only a call that states its `readMethod` is tested, because other reads may be stale on purpose.
final class Reads: EventReader {
  /// Older reads have probably been abandoned.
  private static let openReadMaximum = 1024

  let current: CurrentEvent
  private let recorder: Recorder
  private let configurations: Configurations
  private let knownCommits: KnownCommits
  private let ledTerms: LedTerms
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly private var campaigns: RecentCampaigns
  @ReadOnly private var lastLines: LastLines
  @ReadOnly @Indirect private var ownLog: ShownLog
  @Writable private var openReads: [OpenRead]

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    configurations = wiring.configurations
    knownCommits = wiring.knownCommits
    ledTerms = wiring.ledTerms
    _implied = ReadOnly(wiring.state.implied)
    _recording = ReadOnly(wiring.state.server.recording)
    _campaigns = ReadOnly(wiring.state.server.campaigns)
    _lastLines = ReadOnly(wiring.state.process.lastLines)
    _ownLog = ReadOnly(wiring.state.process.ownLog)
    _openReads = Writable(wiring.state.process.openReads)
  }

  func followReads() {
    if case .clientCalled(let operation) = event.kind, operation.readMethod.isKnown {
      return beginRead(operation)
    }
    guard !openReads.isEmpty else { return }
    switch event.kind {
    case .clientReturned(let operation):
      guard let i = openReads.firstIndex(where: { $0.isRequest(of: operation) }) else { return }
      let read = openReads.remove(at: i)
      if operation.outcome == .known(.succeeded) { check(read, answer: operation) }
    case .messageSent(let message):
      for i in openReads.indices {
        if let peer = message.destination.value {
          openReads[i].asked?.insert(peer)
        } else {
          openReads[i].asked = nil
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
    guard let k = ledTerms.leadership, campaigns[k].leads != nil,
      !openReads.contains(where: { $0.isRequest(of: operation) })
    else { return }
    let read = OpenRead(
      call: Cited(operation, by: event), term: campaigns[k].term, commitIndex: knownCommits.atEvent,
      configurations: readConfigurations, asked: showsEveryCause ? [] : nil)
    if openReads.count == Self.openReadMaximum { openReads.removeFirst() }
    openReads.append(read)
    guard implied.role == .leader, let index = operation.index.value else { return }
    recorder.tested()
    recorder.refute(
      .clientCalled(operation), missOfReadIndex(index, read), because: lastLines.role, knownCommits.line)
  }

  private func noteConfirmation(_ message: Message) {
    // A server that hears from a later leader may pass its reads on.
    if message.body.isReplication { openReads.removeAll { $0.term < message.term.value ?? .zero } }
    guard [.appendEntriesResponse, .installSnapshotResponse, .readIndexResponse].contains(message.body.type)
    else { return }
    let peer = message.source
    let requestLine = campaigns.find(message.term.value).flatMap { ledTerms.request(to: peer, $0)?.line }
    let used = readConfigurations
    for i in openReads.indices {
      let read = openReads[i]
      if read.configurations != used {
        openReads[i].configurations = (read.configurations + used).uniqued
      }
      // The answer to an earlier request does not show that the server still led when the read arrived.
      let isOutdated =
        message.body.type != .readIndexResponse && requestLine.map { $0 < read.call.position } == true
      let isUnasked =
        read.asked.map { !$0.contains(peer) || !message.term.agrees(with: .known(read.term)) } ?? false
      if !isOutdated, !isUnasked, read.supporters[peer] == nil {
        openReads[i].supporters.update(peer, at: event)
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
      recorder.refute(.clientAnswered(answer), missOfReadIndex(index, read), because: lastLines.role, call)
    }
    guard let applied = state.lastApplied.value, applied < index else { return }
    let miss = NearMiss(of: .readWaitsForApply, expected: .index(index), found: .index(applied))
    recorder.refute(.clientAnswered(answer), miss, because: lastLines.role, call)
  }

  private func checkConfirmed(_ read: OpenRead, _ shown: Statement, _ call: Witness, isAtStep: Bool) {
    guard isAtStep || recording.hasEveryMessage && !configurations.ofServer.isAlone,
      let k = campaigns.find(read.term),
      campaigns.latestLeadership(since: k) == k
    else { return }
    let backing = configurations.backing(
      .read, in: read.term, by: read.supporters, under: (read.configurations + readConfigurations).uniqued)
    guard !backing.configurations.isEmpty else { return recorder.note(.unknownConfiguration) }
    recorder.tested()
    guard case .missed(let voters) = configurations.quorumCount(of: backing) else { return }
    let miss = NearMiss(of: .readNeedsQuorum, voters: voters, agrees: backing.includes)
    if isAtStep { return recorder.refute(shown, miss, because: lastLines.role, call) }
    var found = recorder.finding(shown, miss, because: [configurations.line, call])
    found.shortfall = configurations.shortfall(of: backing, k)
    recorder.record(found)
  }

  private func missOfReadIndex(_ index: LogIndex, _ read: OpenRead) -> NearMiss? {
    if let commit = read.commitIndex, index < commit {
      return NearMiss(of: .readIndexCoversCommit, expected: .index(commit), found: .index(index))
    }
    guard let entry = ownLog.position(at: index),
      !RaftCondition.isOfCurrentTerm(entryTerm: entry.term, currentTerm: read.term)
    else { return nil }
    return NearMiss(
      of: .readNeedsOwnCommit, expected: .term(read.term),
      found: index == .zero ? .index(index) : .position(entry))
  }
}
