import TraceCore

/// The end of a process, which closes its own connections; that is not a host or network fault.
package struct ProcessBoundary {
  /// A process may take this long to stop, in nanoseconds.
  private static let duration: Int64 = 1_000_000_000

  /// The first line after the process.
  var next: SourcePosition
  /// The last line of the process.
  var last: Stamp

  /// Whether a problem began just before the end.
  fileprivate func closelyFollows(_ spell: TroubleSpell) -> Bool {
    spell.first.duration(to: last).value.map { $0 <= Self.duration } ?? false
  }
}

extension ServerRecord {
  /// In the order of the server's lines.
  package var processBoundaries: [ProcessBoundary] {
    segments.indices.dropFirst().compactMap { i in
      guard !segments[i].isUp || startsIncarnation(i) else { return nil }
      let (next, previous) = (segments[i].begin, segments[i - 1])
      guard segments[i].isUp else { return ProcessBoundary(next: next.position, last: next) }
      return ProcessBoundary(next: next.position, last: previous.lastAlive)
    }
  }
}

extension GroupRecord {
  /// Whether a server reported a lost peer as its own process ended, or closed the connection itself.
  package func isCausedByProcessEnd(_ spell: TroubleSpell, _ ends: [ProcessBoundary]) -> Bool {
    guard spell.trouble == .peerUnreachable || spell.trouble == .lateHeartbeat else { return false }
    if spell.symptom == .unknown { return true }
    let place = spell.first.position
    return ends.first { $0.next.file == place.file && $0.next > place }?.closelyFollows(spell) ?? false
  }
}
