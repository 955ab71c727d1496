import TraceCore

/// Reads that a leader serves without a log entry.
///
/// Dissertation §6.4 (ReadIndex), §6.4.1 (leases).
///
/// Only a call that states its `readMethod` is tested, because other reads may be stale on purpose.
extension Replay {
  mutating func followReads(_ line: ReplayLine) {
    let s = line.slot
    switch line.event.kind {
    case .clientCalled(let operation): beginRead(operation, line)
    case .clientReturned(let operation): endRead(operation, line)
    case .messageSent(let message):
      for k in servers[s].leadership.reads.indices { servers[s].leadership.reads[k].noteSent(message) }
    case .messageReceived(let message):
      guard !servers[s].leadership.reads.isEmpty, message.term.agrees(with: Observed(servers[s].term)) else {
        return
      }
      for k in servers[s].leadership.reads.indices { servers[s].leadership.reads[k].noteReceived(message) }
    default: break
    }
  }

  private mutating func beginRead(_ operation: ClientOperation, _ line: ReplayLine) {
    let s = line.slot
    guard operation.readMethod.isKnown else { return }
    // A repeated call may be answered by the round of the first one.
    guard !servers[s].leadership.reads.contains(where: { $0.isSameRequest(as: operation) }) else { return }
    let read = ReplayedRead(
      operation: operation, call: line.witness(.clientCalled(operation)), commitIndex: commitIndex(at: line),
      configuration: line.showsConfiguration ? servers[s].configuration : nil)
    servers[s].leadership.reads.append(read)
    if servers[s].leadership.reads.count > ReplayedRead.pendingMaximum {
      servers[s].leadership.reads.removeFirst()
    }
    guard let index = operation.index.value else { return }
    findings.tested()
    let misses = missesOfReadIndex(index, read, line)
    guard !misses.isEmpty else { return }
    findings.refute(
      line, .clientCalled(operation), misses, because: [servers[s].lines.role, servers[s].lines.commit])
  }

  private mutating func endRead(_ operation: ClientOperation, _ line: ReplayLine) {
    let s = line.slot
    guard let place = servers[s].leadership.reads.firstIndex(where: { $0.isSameRequest(as: operation) })
    else {
      return
    }
    let read = servers[s].leadership.reads.remove(at: place)
    guard operation.outcome == .known(.succeeded) else { return }
    findings.tested()
    var misses = missesOfConfirmation(read, line)
    if let index = read.operation.index.value ?? operation.index.value {
      if !read.operation.index.isKnown { misses += missesOfReadIndex(index, read, line) }
      if let applied = line.event.observation.lastApplied.value, applied < index {
        misses.append(NearMiss(of: .readWaitsForApply, expected: .index(index), found: .index(applied)))
      }
    }
    guard !misses.isEmpty else { return }
    findings.refute(line, .clientAnswered(operation), misses, because: [servers[s].lines.role, read.call])
  }

  private func missesOfReadIndex(_ index: LogIndex, _ read: ReplayedRead, _ line: ReplayLine) -> [NearMiss] {
    let s = line.slot
    if let commit = read.commitIndex, index < commit {
      return [NearMiss(of: .readIndexCoversCommit, expected: .index(commit), found: .index(index))]
    }
    guard let term = servers[s].term,
      let entryTerm = index == .zero ? Term.zero : servers[s].log.term(at: index),
      !RaftCondition.isOfCurrentTerm(entryTerm: entryTerm, currentTerm: term)
    else { return [] }
    let found: ReplayValue =
      index == .zero ? .index(index) : .position(LogPosition(term: entryTerm, index: index))
    return [NearMiss(of: .readNeedsOwnCommit, expected: .term(term), found: found)]
  }

  /// A quorum of the configuration at the call or at the return is enough.
  private func missesOfConfirmation(_ read: ReplayedRead, _ line: ReplayLine) -> [NearMiss] {
    guard read.operation.readMethod == .known(.readIndex), line.showsEveryCause, line.showsConfiguration,
      let earlier = read.configuration, let current = servers[line.slot].configuration
    else { return [] }
    let confirms = { (server: ServerID) in server == line.event.server || read.confirmedBy.contains(server) }
    guard !Quorum.isReached(in: symbols[earlier], by: confirms),
      let voters = Quorum.votersWithoutMajority(in: symbols[current], by: confirms)
    else { return [] }
    return [NearMiss(of: .readNeedsQuorum, voters: voters, agrees: confirms)]
  }
}

/// A read that a leader has accepted and not answered yet.
struct ReplayedRead {
  /// The most reads of one leader that are tracked at a time.
  static let pendingMaximum = 64

  let operation: ClientOperation
  let call: Witness
  /// The leader's commit index and configuration at the call.
  let commitIndex: LogIndex?
  let configuration: ConfigurationID?
  /// The servers that may have answered a request that was sent after the call.
  private(set) var confirmedBy: Set<ServerID> = []
  private var asked: Set<ServerID> = []
  private var mayHaveAskedAll = false

  init(operation: ClientOperation, call: Witness, commitIndex: LogIndex?, configuration: ConfigurationID?) {
    self.operation = operation
    self.call = call
    self.commitIndex = commitIndex
    self.configuration = configuration
  }

  func isSameRequest(as other: ClientOperation) -> Bool {
    operation.client == other.client && operation.request == other.request
  }

  mutating func noteSent(_ message: Message) {
    if let destination = message.destination.value {
      asked.insert(destination)
    } else {
      mayHaveAskedAll = true
    }
  }

  /// Messages carry no round number, so any message after a request may be the answer to it.
  mutating func noteReceived(_ message: Message) {
    if mayHaveAskedAll || asked.contains(message.source) { confirmedBy.insert(message.source) }
  }
}
