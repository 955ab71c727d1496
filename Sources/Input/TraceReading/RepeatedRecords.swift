package import TraceCore

/// The latest records of each server that only repeat its state.
///
/// They are no events, because no rule learns anything from them. But they show that a server keeps taking steps.
package struct RepeatedRecords: Hashable, Sendable {
  /// At least half as many are kept of each server.
  private static let maximum = 128

  /// In order, with their times.
  package private(set) var lines: [GroupID: [ServerID: [SourcePosition]]] = [:]

  /// Notes the line of an event that is left out.
  package mutating func add(_ event: TraceEvent) {
    var line = event.position
    line.time = event.time.value
    Self.append(line, to: &lines[event.group, default: [:]][event.server, default: []])
  }

  private static func append(_ line: SourcePosition, to kept: inout [SourcePosition]) {
    if kept.count == maximum { kept.removeFirst(maximum / 2) }
    kept.append(line)
  }
}
