import TraceEvents
import TraceIO

/// Infers unlogged restarts from a term that drops to 0 or a commit index that drops to 0 or 1.
///
/// Raft Figure 2. A server that loses these values while running logs the same lines, so the lines prove no violation.
struct UnloggedRestarts {
  /// The latest term and the highest committed or applied index of each server's current incarnation.
  private var reached: [LineOwner: (term: UInt64, index: UInt64)] = [:]

  /// Nil if inference is unnecessary: the mapping is built in, its logs are complete, or its lines have process IDs.
  init?(_ mapping: LogMapping) {
    if mapping.isFromKnownSystem || mapping.dialect.isComplete
      || mapping.shapes.contains(where: \.hasProcessID)
    {
      return nil
    }
  }

  /// Records a line and returns whether it implies a restart without being a start line.
  mutating func isFirst(_ progress: OrderWatch.Progress, of owner: LineOwner) -> Bool {
    var known = reached[owner] ?? (0, 0)
    let hasFallen = progress.term == 0 && known.term > 0 || progress.commitIndex ?? .max < min(known.index, 2)
    if hasFallen || progress.isStart { known = (0, 0) }
    // A line that shows both indexes is checked by itself, so its applied index is not carried forward.
    let applied = progress.commitIndex == nil ? progress.appliedIndex ?? 0 : 0
    reached[owner] = (progress.term ?? known.term, max(known.index, progress.commitIndex ?? 0, applied))
    return hasFallen && !progress.isStart
  }
}
