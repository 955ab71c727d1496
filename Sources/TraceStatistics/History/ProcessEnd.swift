import TraceCore

/// Where a process of a server ended: whoever stops ends its own connections, which is no trouble of a host or network.
struct ProcessEnd {
  /// So long a process may take to stop, in nanoseconds.
  private static let duration: Int64 = 1_000_000_000
  /// What Go programs say of connections that they closed themselves.
  private static let ownWords = ["use of closed network connection", "context canceled"]

  /// The first line behind it.
  var next: SourcePosition
  /// The last line of the process.
  var last: Stamp

  /// Whether a trouble began right before it.
  fileprivate func isRightBehind(_ spell: TroubleSpell) -> Bool {
    spell.first.duration(to: last).value.map { $0 <= Self.duration } ?? false
  }

  fileprivate static func isToldBy(_ text: String) -> Bool { ownWords.contains { text.contains($0) } }
}

extension ServerRecord {
  /// In the order of the server's lines.
  var processEnds: [ProcessEnd] {
    segments.indices.dropFirst().compactMap { i in
      guard !segments[i].isUp || startsLife(i) else { return nil }
      let (next, life) = (segments[i].begin, segments[i - 1])
      guard segments[i].isUp else { return ProcessEnd(next: next.position, last: next) }
      return ProcessEnd(next: next.position, last: life.lastAlive)
    }
  }
}

extension GroupHistory {
  /// Whether a server told of a lost peer as its own process ended, or closed the connection itself.
  func isOfEnd(_ spell: TroubleSpell, _ ends: [ProcessEnd]) -> Bool {
    guard spell.trouble == .peerUnreachable || spell.trouble == .lateHeartbeat else { return false }
    if let detail = spell.detail, ProcessEnd.isToldBy(symbols[detail]) { return true }
    let place = spell.first.position
    return ends.first { $0.next.file == place.file && $0.next > place }?.isRightBehind(spell) ?? false
  }
}

extension ServerTrack {
  /// A leader of etcd waits seven seconds for a successor before it stops; in nanoseconds.
  private static let stoppingMaximum: Int64 = 10_000_000_000

  /// Whether the process was told to stop shortly before a line: one that goes on for longer hangs, or is the next one.
  func isStopping(at stamp: Stamp) -> Bool {
    stopRequest.map { $0.duration(to: stamp).value ?? 0 <= Self.stoppingMaximum } ?? false
  }
}
