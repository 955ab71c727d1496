package import TraceEvents
package import TraceHistory

/// How far a follower lagged behind the leader `server`, or that server's state machine behind its commit index.
package struct EntryLag: ServerFact {
  package var server: ServerID
  /// Nil for the state machine.
  package var follower: ServerID?
  package var lag: Lag
  package var lines: [SourcePosition]

  package var isNotable: Bool { false }
}
