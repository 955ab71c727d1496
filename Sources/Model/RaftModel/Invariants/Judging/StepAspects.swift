import TraceEvents

/// A summary of a step: its action, the fields that changed at the acting server, and the kinds of messages sent.
///
/// An invariant names the aspects that can break it, and is evaluated only for steps that have one of them.
package struct StepAspects: OptionSet, Hashable, Sendable, BitwiseCopyable {
  package let rawValue: UInt64

  package init(rawValue: UInt64) { self.rawValue = rawValue }

  private init(bit: Int) { rawValue = 1 &<< UInt64(truncatingIfNeeded: bit) }

  /// Every step has it.
  package static let step = StepAspects(bit: 0)

  // The fields that changed at the acting server.
  package static let term = StepAspects(bit: 1)
  package static let vote = StepAspects(bit: 2)
  package static let role = StepAspects(bit: 3)
  /// The entries or the snapshot.
  package static let log = StepAspects(bit: 4)
  package static let snapshot = StepAspects(bit: 5)
  package static let commitIndex = StepAspects(bit: 6)
  /// `lastApplied` or the state machine.
  package static let applied = StepAspects(bit: 7)
  package static let votesGranted = StepAspects(bit: 8)
  package static let nextIndex = StepAspects(bit: 9)
  package static let matchIndex = StepAspects(bit: 10)
  package static let transferTarget = StepAspects(bit: 11)
  /// The pending read, the round of heartbeats, or the number of reads served.
  package static let read = StepAspects(bit: 12)

  // The action.
  package static let electionTimeout = StepAspects(bit: 16)
  package static let clientAppend = StepAspects(bit: 17)
  package static let sendAppendEntries = StepAspects(bit: 18)
  package static let lose = StepAspects(bit: 19)
  package static let restart = StepAspects(bit: 20)
  package static let stepDown = StepAspects(bit: 21)
  package static let apply = StepAspects(bit: 22)
  package static let takeSnapshot = StepAspects(bit: 23)
  package static let sendInstallSnapshot = StepAspects(bit: 24)
  package static let changeMembership = StepAspects(bit: 25)
  package static let leaveJointMembership = StepAspects(bit: 26)
  package static let transferLeadership = StepAspects(bit: 27)
  package static let abortTransfer = StepAspects(bit: 28)
  package static let requestRead = StepAspects(bit: 29)
  package static let sendHeartbeat = StepAspects(bit: 30)

  /// A message of this kind was handled.
  package static func received(_ kind: Packet.Kind) -> StepAspects {
    StepAspects(bit: 32 + Int(kind.rawValue))
  }

  /// A message of any kind was handled; the mask has one bit for each of the nine kinds.
  package static let receivedAny = StepAspects(rawValue: 0x1ff << 32)

  /// A message of this kind was sent that was not in flight before.
  package static func sent(_ kind: Packet.Kind) -> StepAspects { StepAspects(bit: 48 + Int(kind.rawValue)) }

  package static let sentAny = StepAspects(rawValue: 0x1ff << 48)
}

extension StepAspects {
  /// The aspect of an action.
  @inline(__always)
  init(_ action: Action) {
    switch action {
    case .electionTimeout: self = .electionTimeout
    case .clientAppend: self = .clientAppend
    case .sendAppendEntries: self = .sendAppendEntries
    case .receive(let packet, again: _): self = .received(packet.kind)
    case .sendHeartbeat: self = .sendHeartbeat
    case .lose: self = .lose
    case .restart: self = .restart
    case .stepDown: self = .stepDown
    case .apply: self = .apply
    case .takeSnapshot: self = .takeSnapshot
    case .sendInstallSnapshot: self = .sendInstallSnapshot
    case .changeMembership: self = .changeMembership
    case .leaveJointMembership: self = .leaveJointMembership
    case .transferLeadership: self = .transferLeadership
    case .abortTransfer: self = .abortTransfer
    case .requestRead: self = .requestRead
    }
  }

  /// The fields in which two states of a server differ.
  @inline(never)
  static func changes(of i: ServerID, from before: ClusterState, to after: ClusterState) -> StepAspects {
    var aspects: StepAspects = []
    if before[i].currentTerm != after[i].currentTerm { aspects.insert(.term) }
    if before[i].votedFor != after[i].votedFor { aspects.insert(.vote) }
    if before[i].role != after[i].role { aspects.insert(.role) }
    if before[i].log.snapshot != after[i].log.snapshot { aspects.insert([.snapshot, .log]) }
    if before[i].log != after[i].log { aspects.insert(.log) }
    if before[i].commitIndex != after[i].commitIndex { aspects.insert(.commitIndex) }
    if before[i].lastApplied != after[i].lastApplied || before[i].machine != after[i].machine {
      aspects.insert(.applied)
    }
    if before[i].votesGranted != after[i].votesGranted { aspects.insert(.votesGranted) }
    if before[i].nextIndex != after[i].nextIndex { aspects.insert(.nextIndex) }
    if before[i].matchIndex != after[i].matchIndex { aspects.insert(.matchIndex) }
    if before[i].transferTarget != after[i].transferTarget { aspects.insert(.transferTarget) }
    if before[i].read != after[i].read || before[i].heartbeatRound != after[i].heartbeatRound {
      aspects.insert(.read)
    }
    return aspects
  }
}
