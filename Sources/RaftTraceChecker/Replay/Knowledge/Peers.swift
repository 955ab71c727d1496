/// Says what is known about any server of the group, by its slot.
final class Peers: EventReader {
  let current: CurrentEvent
  @ReadOnly private var carried: CarriedState
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly private var promises: Promises
  @ReadOnly @Indirect private var following: Following
  @ReadOnly private var previousStep: PreviousStep
  @ReadOnly @Indirect private var ownLog: ShownLog
  @ReadOnly @Indirect private var appliedEntries: AppliedEntries
  @ReadOnly private var group: GroupTerms
  @ReadOnly private var leaders: [RecentLeader]
  @ReadOnly private var otherServers: ReplayedServers

  init(_ wiring: Wiring) {
    current = wiring.state.current
    _carried = ReadOnly(wiring.state.carried)
    _implied = ReadOnly(wiring.state.implied)
    _recording = ReadOnly(wiring.state.server.recording)
    _promises = ReadOnly(wiring.state.server.promises)
    _following = ReadOnly(wiring.state.server.following)
    _previousStep = ReadOnly(wiring.state.process.previousStep)
    _ownLog = ReadOnly(wiring.state.process.ownLog)
    _appliedEntries = ReadOnly(wiring.state.process.appliedEntries)
    _group = ReadOnly(wiring.state.group.record)
    _leaders = ReadOnly(wiring.state.group.leaders)
    _otherServers = ReadOnly(wiring.state.otherServers)
  }

  /// The slot of a server whose lines are in the same input, in the order of cause and effect.
  func slot(of peer: ServerID) -> Int? {
    guard dialect.isOrdered else { return nil }
    return group.slots[peer]?.first { withRecording(of: $0, { $0.key?.input }) == input }
  }

  /// Such a server as it is now; nil if its last line shows an earlier state.
  func peer(_ peer: ServerID) -> TrackedState? {
    guard let slot = slot(of: peer), isUpToDate(slot) else { return nil }
    return impliedState(of: slot)
  }

  /// The log of a term's leader, which supplies what a message does not show of its entries (Raft §5.3).
  func log(ofLeaderOf term: Term?) -> ShownLog? {
    guard let leader = leaders.last(where: { $0.term == term }) else { return nil }
    let isInOffice = impliedState(of: leader.slot).lastTerm?.value == term
    return leader.log ?? (isInOffice ? log(of: leader.slot) : ShownLog())
  }

  func withRecording<Value>(of other: Int, _ read: (ServerRecording) -> Value) -> Value {
    other == slot ? read(recording) : read(otherServers.lasting[other].recording)
  }

  func withPromises<Value>(of other: Int, _ read: (Promises) -> Value) -> Value {
    other == slot ? read(promises) : read(otherServers.lasting[other].promises)
  }

  func withFollowing<Value>(of other: Int, _ read: (Following) -> Value) -> Value {
    other == slot ? read(following) : read(otherServers.lasting[other].following)
  }

  func acceptedRequests(of other: Int) -> [(request: Cited<Message>, response: Witness)] {
    other == slot ? appliedEntries.accepted : otherServers.processes[other].appliedEntries.accepted
  }

  private func isUpToDate(_ other: Int) -> Bool {
    other == slot ? previousStep.isUpToDate : otherServers.processes[other].previousStep.isUpToDate
  }

  private func impliedState(of other: Int) -> TrackedState {
    other == slot ? implied : carried.implied(inSlot: other)
  }

  func log(of other: Int) -> ShownLog { other == slot ? ownLog : otherServers.processes[other].ownLog }
}
