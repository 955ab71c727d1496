import TraceEvents

/// What became of the messages that one step of a specification removes from the network or adds to it.
///
/// The states show only how many copies are in flight, so the servers' changes and the action's name decide. Each list has the order of
/// the network. Messages that a server sends to itself are left out.
struct StepTraffic {
  private(set) var received: [Message] = []
  private(set) var sent: [Message] = []
  private(set) var lost: [Message] = []
  /// The duplicates that the network makes.
  private(set) var repeated: [Message] = []

  init(_ step: StepInterpreter) {
    let before = step.networkBefore
    let after = step.networkAfter
    let removals = before.order.filter { after.count($0) < before.count($0) }
    for key in after.order where after.count(key) > before.count(key) {
      guard let message = after.packets[key]?.messageToPeer else { continue }
      let copies = repeatElement(message, count: after.count(key) - before.count(key))
      let isRepeated = Self.isRepetition(key, in: step, removesNothing: removals.isEmpty)
      if isRepeated { repeated += copies } else { sent += copies }
    }
    for key in removals {
      guard let message = before.packets[key]?.messageToPeer else { continue }
      let copies = repeatElement(message, count: before.count(key) - after.count(key))
      if Self.isLoss(message, in: step, sent: sent) { lost += copies } else { received += copies }
    }
  }

  func delivers(to server: ServerID) -> Bool { received.contains { $0.destination == .known(server) } }

  /// Whether the network duplicated a message: nothing else happened, and the message was already in flight.
  private static func isRepetition(_ key: [UInt8], in step: StepInterpreter, removesNothing: Bool) -> Bool {
    if step.vocabulary.duplicates(step.action) { return true }
    guard let packet = step.networkBefore.packets[key] else { return false }
    if removesNothing, step.noServerChanges, !step.vocabulary.describesRaftStep(step.action) { return true }
    guard let message = packet.message, let destination = message.destination.value else { return false }
    // If only the destination changed, it handled the message and put back an extra copy.
    return step.isUnchanged(message.source) && !step.isUnchanged(destination)
  }

  /// Whether the network lost a message, because its removal had no effect on the destination.
  ///
  /// A response without effect may be stale, but a request without a response was lost. If the action's name describes a Raft
  /// step rather than a loss, the message was handled.
  static func isLoss(_ message: Message, in step: StepInterpreter, sent: [Message]) -> Bool {
    guard let destination = message.destination.value else { return true }
    let reacts = !step.isUnchanged(destination) || sent.contains { $0.source == destination }
    if reacts { return false }
    if step.vocabulary.loses(step.action) { return true }
    if step.vocabulary.describesRaftStep(step.action) { return false }
    if step.touchedServers.contains(step.symbols[destination]) { return false }
    guard message.body.isResponse else {
      return !mayHideResponse(from: destination, to: message.source, step)
    }
    guard let server = step.before[step.symbols[destination]] else { return false }
    return wouldChange(server, by: message, step)
  }

  /// A set hides a response that equals one in flight.
  private static func mayHideResponse(from sender: ServerID, to receiver: ServerID, _ step: StepInterpreter)
    -> Bool
  {
    guard step.networkBefore.hidesRepetitions else { return false }
    return step.networkAfter.packets.values.contains {
      $0.message?.source == sender && $0.message?.destination == .known(receiver)
    }
  }

  /// Whether a response would have changed its destination: a higher term, a new vote or a higher match index.
  private static func wouldChange(_ server: SpecServer, by message: Message, _ step: StepInterpreter) -> Bool
  {
    if let own = server.currentTerm.value, message.term.value.isKnownAbove(own) { return true }
    guard server.currentTerm == message.term else { return false }
    switch message.body {
    case .requestVoteResponse(let answer):
      guard server.role == .known(.candidate), answer.voteGranted == .known(true) else { return false }
      return !server.hasVote(of: step.symbols[message.source])
    case .appendEntriesResponse(let answer):
      guard server.role == .known(.leader), answer.success == .known(true) else { return false }
      guard let match = answer.matchIndex.value, let known = server.match(of: step.symbols[message.source])
      else { return false }
      return Int64(clamping: match.rawValue) - step.indexShift > known
    case .requestVoteRequest, .preVoteRequest, .preVoteResponse, .appendEntriesRequest,
      .installSnapshotRequest, .installSnapshotResponse, .timeoutNow, .readIndexRequest, .readIndexResponse:
      return false
    }
  }
}

extension SpecNetwork.Packet {
  fileprivate var messageToPeer: Message? { isAddressedToItself ? nil : message }
}
