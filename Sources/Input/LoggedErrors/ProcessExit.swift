package import TraceEvents

/// The end of a server's process, as systemd or the kernel logged it.
///
/// It is no event, so it can change a diagnosis but never a verdict.
///
/// The kernel's line must have the server's process ID. A unit must have the name of the tag or the program, as
/// `nats.service`, `nats-server.service` and `nats@1.service` do. In the journal of a single program, the unit that started
/// it counts too. A description, as in `Stopped A store.`, is learned from the line before it. Lines before the server's
/// first are not read, and neither are those of `journalctl -o cat`, which have no tag.
package struct ProcessExit: Hashable, Sendable {
  package enum Manner: String, CaseIterable, Sendable {
    /// It ended without a failure, or after it was asked to stop.
    case stopped
    /// It exited with a status of failure, or by a signal that a process raises itself.
    case failed
    case killed
    case outOfMemory
    /// systemd ended it, because it did not become ready in time.
    case timedOut
  }

  package var manner: Manner
  /// The message, without a prefix.
  package var text: String
  /// Its time is on the clock of the server's own lines.
  package var position: SourcePosition
  /// The end of the second that the line states, or its time if that is exact.
  package var latestTime: WallTime
  /// The first line of the process; nil if it logged none.
  package var firstLine: SourcePosition?
  /// Nil if no line had named the server.
  package var server: ServerID?
  /// The line at which the next process was started.
  package var restart: SourcePosition?
  /// systemd's restart counter.
  package var restartCount: Int?
  /// Whether systemd refused a further start, because the starts were too frequent.
  package var isGivenUp = false

  package init(_ manner: Manner, text: String, at position: SourcePosition, latestTime: WallTime) {
    self.manner = manner
    self.text = text
    self.position = position
    self.latestTime = latestTime
  }

  /// Whether something outside the process ended it, so that its own last errors did not.
  package var isKill: Bool { manner == .killed || manner == .outOfMemory }

  package func relocated(_ move: (SourcePosition) -> SourcePosition) -> ProcessExit {
    var moved = self
    moved.position = move(position)
    moved.firstLine = firstLine.map(move)
    moved.restart = restart.map(move)
    return moved
  }
}
