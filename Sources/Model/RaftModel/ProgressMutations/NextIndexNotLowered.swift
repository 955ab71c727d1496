/// A leader ignores rejections of AppendEntries.
package struct NextIndexNotLowered: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func concernsLeadership(_ response: Packet, in state: ClusterState) -> Bool {
    response.success && raft.concernsLeadership(response, in: state)
  }
}
