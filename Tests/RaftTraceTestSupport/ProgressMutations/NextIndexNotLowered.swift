import RaftModel

/// A leader ignores rejections of AppendEntries.
struct NextIndexNotLowered: ProgressMutation {
  let options: ModelOptions

  func concernsLeadership(_ response: Packet, in state: ClusterState) -> Bool {
    response.success && raft.concernsLeadership(response, in: state)
  }
}
