import TraceEvents

/// The state of one server's current incarnation that is needed to interpret its next line.
struct EtcdRaftServerView {
  /// The progress of the process's startup.
  enum Stage {
    /// The library may still show zeros instead of the term, the vote and the commit index that it has stored.
    case loading
    /// Loaded with an empty log; `Bootstrap` may still set a term and commit a first configuration outside of Raft.
    case blank
    case running
  }

  /// Begins as `loading`, because a server whose earlier lines are unknown may still be starting.
  private(set) var stage = Stage.loading
  private(set) var term: Observed<Term> = .unknown
  private(set) var role: Observed<Role> = .unknown
  private(set) var log: Observed<LogIndex> = .unknown
  private(set) var commit: Observed<LogIndex> = .unknown
  private(set) var configuration: Observed<ConfigurationID> = .unknown
  /// The last index of the snapshot that arrived in the previous line, if any.
  private var offered: LogIndex?

  /// Moves on to the stage that the line belongs to.
  mutating func enter(_ line: EtcdRaftLine, _ name: EtcdRaftEventName) {
    switch (stage, name) {
    case (_, .initState): self = EtcdRaftServerView()
    case (.loading, .applyConfChange), (.blank, .applyConfChange), (.blank, .becomeFollower): break
    case (.loading, .becomeFollower): stage = line.log.value.isKnownAbove(.zero) ? .running : .blank
    case (.loading, _), (.blank, _), (.running, _): stage = .running
    }
  }

  /// Remembers the line's state, unless the server is still starting.
  mutating func remember(_ line: EtcdRaftLine) {
    guard stage == .running else { return }
    term = line.term
    role = line.role
    log = line.log
    commit = line.commit
    configuration = line.configuration.or(configuration)
    offered = nil
    if line.name == .receive, let message = line.message, message.type == .msgSnap {
      offered = message.snapshotIndex
    }
  }

  /// The snapshot that arrived in the previous line, if this line shows that it replaced the log.
  func installation(in line: EtcdRaftLine) -> Snapshot? {
    guard let offered, line.snapshotIndex == .known(offered), line.log == .known(offered) else { return nil }
    return Snapshot(lastIncludedIndex: offered, lastIncludedTerm: line.snapshotTerm)
  }

  /// The first index and the number of the entries that a leader has appended in its term since its previous line.
  ///
  /// Raft §5.2, §5.3: within its term a leader adds only entries that it creates itself.
  func growth(in line: EtcdRaftLine) -> (first: LogIndex, count: UInt64)? {
    guard role == .known(.leader), line.role == role, term.isKnown, line.term == term,
      let old = log.value, let new = line.log.value, new > old
    else { return nil }
    return (old.next, new.rawValue - old.rawValue)
  }

  /// The line's configuration, if it differs from that of the earlier lines.
  func configurationChange(in line: EtcdRaftLine) -> ConfigurationID? {
    line.configuration == configuration ? nil : line.configuration.value
  }
}
