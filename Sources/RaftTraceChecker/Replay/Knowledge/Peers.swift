/// Says what is known about any server of the group, by its slot.
struct Peers: StepReader {
  let step: ReplayedStep

  /// The slot of a server whose lines are in the same input, in the order of cause and effect.
  func slot(of peer: ServerID) -> Int? {
    guard dialect.isOrdered else { return nil }
    return group.slots[peer]?.first { server(in: $0).recording.key?.input == input }
  }

  /// Such a server as it is now; nil if its last line shows an earlier state.
  func peer(_ peer: ServerID) -> TrackedState? {
    guard let slot = slot(of: peer), step.run.processes[slot].previousStep.isUpToDate else { return nil }
    return server(in: slot).implied
  }

  /// The log of a term's leader, which supplies what a message does not show of its entries (Raft §5.3).
  func log(ofLeaderOf term: Term?) -> ShownLog? {
    guard let leader = shared.leaders.last(where: { $0.term == term }) else { return nil }
    let isInOffice = server(in: leader.slot).implied.lastTerm?.value == term
    return leader.log ?? (isInOffice ? step.run.processes[leader.slot].ownLog : ShownLog())
  }

  func server(in other: Int) -> ReplayedServer { step.run.servers[other] }

  func acceptedRequests(of other: Int) -> [(request: Cited<Message>, response: Witness)] {
    step.run.processes[other].appliedEntries.accepted
  }

}
