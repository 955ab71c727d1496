import RaftModel
import TraceEvents

/// The election timer never fires again after the first term.
struct FollowerNeverCampaigns: ProgressMutation {
  let options: ModelOptions

  func mayCampaign(_ i: ServerID, in state: ClusterState) -> Bool { state[i].currentTerm == .zero }
}
