import TraceEvents

/// The latest applied index, snapshot and configuration of a server, which no `ComparedColumn` has.
struct ReachedValues {
  private(set) var lastApplied = LogIndex.zero
  private(set) var snapshotIndex = LogIndex.zero
  private(set) var configuration: ConfigurationID?

  mutating func take(_ event: TraceEvent) {
    if event.observation.moment == .before { take(event.observation) }
    switch event.kind {
    case .applied(let entry): lastApplied = entry.index
    case .snapshotTaken(let snapshot): snapshotIndex = snapshot.lastIncludedIndex
    case .snapshotInstalled(let snapshot):
      snapshotIndex = snapshot.lastIncludedIndex
      lastApplied = snapshot.lastIncludedIndex
      configuration = snapshot.configuration.value ?? configuration
    case .configurationInUse(let change): configuration = change.configuration
    default: break
    }
    if event.observation.moment == .after { take(event.observation) }
  }

  private mutating func take(_ state: Observation) {
    lastApplied = state.lastApplied.value ?? lastApplied
    snapshotIndex = state.snapshotIndex.value ?? snapshotIndex
    configuration = state.configuration.value ?? configuration
  }
}
