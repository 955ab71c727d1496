/// Distinguishes the lines of a server's running process from those of a process that it has replaced.
///
/// A test may let the threads of a killed server run on. Their lines say nothing about the cluster.
struct ServerProcesses {
  private struct Member: Hashable {
    var group: GroupID
    var server: ServerID
    var file: FileID
  }

  /// The process of each server's latest start.
  private var running: [Member: PayloadHash] = [:]

  /// Records the last event with the digest of its `process`, and returns whether that process may be running.
  mutating func accepts(lastOf events: [TraceEvent], of process: PayloadHash?) -> Bool {
    guard process != nil || !running.isEmpty else { return true }
    let event = events[events.count - 1]
    let member = Member(group: event.group, server: event.server, file: event.position.file)
    if event.name == .start { running[member] = process }
    // An event is rejected only if both it and the server's latest start name a process, and the two differ.
    return process == nil || running[member].mayEqual(process)
  }
}
