public import TraceEvents

extension RaftRules {
  /// Leader `i` records an acknowledgement and commits if it can, or lowers `nextIndex` after a rejection.
  ///
  /// Raft §5.3 and Figure 2 (Leaders) · raft.tla `HandleAppendEntriesResponse`.
  public func handleAppendEntriesResponse(_ response: Packet, in state: inout ClusterState)
    throws(DisabledAction)
  {
    let i = response.destination
    let j = response.source
    guard concernsLeadership(response, in: state) else { return }

    if response.success {
      recordMatch(i, of: j, upTo: response.matchIndex, in: &state)
      advanceCommitIndex(i, in: &state)
    } else {
      // In a rejection, `matchIndex` carries the rejected `prevLogIndex`.
      let refused = min(state[i].nextIndex[j].previous, response.matchIndex)
      state[i].nextIndex[j] = max(state[i].matchIndex[j].next, refused)
    }
    if state[i].read.isPending, confirmsRead(response, in: state) {
      state[i].read.acknowledgedBy.insert(j)
      serveRead(i, in: &state)
    }
  }

  /// Whether the receiver of a response is leader and the response is of its current term.
  ///
  /// Raft §5.1 · raft.tla drops answers of earlier terms (`DropStaleResponse`).
  public func concernsLeadership(_ response: Packet, in state: ClusterState) -> Bool {
    let i = response.destination
    return state[i].role == .leader && response.term == state[i].currentTerm
  }

  /// Leader `i` records that the log of member `j` matches its own up to an index.
  ///
  /// Raft Figure 2 (Leaders; `matchIndex` increases monotonically). Responses can be reordered, hence `max`.
  public func recordMatch(_ i: ServerID, of j: ServerID, upTo index: LogIndex, in state: inout ClusterState) {
    state[i].matchIndex[j] = max(state[i].matchIndex[j], index)
    state[i].nextIndex[j] = max(state[i].nextIndex[j], index.next)
  }
}
