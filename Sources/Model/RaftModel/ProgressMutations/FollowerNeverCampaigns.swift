package import TraceCore

/// The election timer never fires again after the first term.
package struct FollowerNeverCampaigns: ProgressMutation {
  package let options: ModelOptions

  package init(options: ModelOptions) { self.options = options }

  package func mayCampaign(_ i: ServerID, in state: ClusterState) -> Bool { state[i].currentTerm == .zero }
}
