/// Gives the events after each further header of a file the groups of a new run.
struct NativeRuns {
  private var number = 1
  private var firstServer: ServerID?
  /// Whether the run has lines of several servers.
  ///
  /// A header after one server's lines may come from its restart, or from the next server's file.
  private(set) var hasSeveralServers = false
  private var groups: [GroupID: GroupID] = [:]
  private var started: Set<ServerID> = []
  /// The servers that had a start in the previous run, and have none in this one yet.
  private var unstarted: Set<ServerID> = []

  mutating func beginNext() {
    number += 1
    firstServer = nil
    hasSeveralServers = false
    groups = [:]
    unstarted = started
    started = []
  }

  /// Returns false if the event's server goes on from the previous run, so that the header has not begun one.
  mutating func place(_ event: inout TraceEvent, _ symbols: TraceSymbols) -> Bool {
    firstServer = firstServer ?? event.server
    if event.server != firstServer { hasSeveralServers = true }
    let isStart = event.name == .start
    if isStart { started.insert(event.server) }
    guard number > 1 else { return true }
    let group = groups[event.group] ?? group(succeeding: event.group, symbols)
    groups[event.group] = group
    event.group = group
    return event.name == .serverNamed || unstarted.remove(event.server) == nil || isStart
  }

  private func group(succeeding first: GroupID, _ symbols: TraceSymbols) -> GroupID {
    let prefix = first == TraceSymbols.defaultGroup ? "" : symbols[first] + " "
    return symbols.group("\(prefix)run \(number)")
  }
}
