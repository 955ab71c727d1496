/// The changes of membership that a process's next state must confirm.
struct OpenChanges {
  struct Change {
    let configuration: ConfigurationID
    var index: LogIndex?
    let witness: Witness
  }

  /// A leader's new configuration.
  struct Proposal {
    let term: Term
    var change: Change
    let changesVoters: Bool
    /// The entries that must be committed before it; a finding has a shortfall if no quorum had acknowledged its entry.
    var preconditions: [(index: LogIndex, finding: PendingRefutation)] = []
    /// The failed requirement if it changes too many voters, and the line of the configuration that it replaces.
    var leap: [PendingRefutation] = []
    /// Whether the leader is known to have appended it here; a line may also report a change when it is applied.
    var isConfirmed = false
  }

  var proposal: Proposal?
  /// The latest change that it proposed as the sole voter, in a term that no line has shown yet.
  var soleChange: Change?
  var removed: RemovedConfiguration?
  /// Whether the current line belongs to a handler that has changed the log, and may have yet to update the configuration.
  var isChangingLog = false
}
