import TraceEvents
import TraceIO

/// Decides which process of its server a line comes from.
struct ProcessTracker {
  /// The processes that the lines identify by their IDs.
  var incarnations = ProcessIncarnations()

  private var unloggedRestarts: UnloggedRestarts?
  /// Nil if no line begins a cluster, or if lines name their process.
  private var killed: KilledServers?

  init(_ mapping: LogMapping) {
    unloggedRestarts = UnloggedRestarts(mapping)
    if mapping.rules.contains(where: \.beginsCluster), !mapping.shapes.contains(where: \.hasProcessID) {
      killed = KilledServers()
    }
  }

  mutating func beginCluster() { killed?.beginCluster() }

  /// Records an event and returns whether its term shows that it comes from a server of the previous test.
  mutating func isFromKilledServer(_ event: TraceEvent) -> Bool { killed?.areShown(by: event) ?? false }

  /// Records a line and returns whether its term or commit index was reset, as happens only in a restart.
  mutating func impliesRestart(_ progress: OrderWatch.Progress, of owner: LineOwner) -> Bool {
    unloggedRestarts?.isFirst(progress, of: owner) == true
  }
}
