/// Gives the events after each further header of a file the groups of a new run.
struct NativeRuns {
  private let number: Int
  private var firstServer: ServerID?
  /// Whether the run has lines of several servers.
  ///
  /// A header after one server's lines may come from its restart, or from the next server's file.
  private(set) var hasSeveralServers = false
  private var groups: [GroupID: GroupID] = [:]

  mutating func beginNext() { self = NativeRuns(number: number + 1) }

  init(number: Int = 1) { self.number = number }

  mutating func place(_ event: inout TraceEvent, _ symbols: TraceSymbols) {
    firstServer = firstServer ?? event.server
    if event.server != firstServer { hasSeveralServers = true }
    guard number > 1 else { return }
    let group = groups[event.group] ?? symbols.group("run \(number)", derivedFrom: event.group)
    groups[event.group] = group
    event.group = group
  }
}
