package import TraceCore

/// The median time between a leader's heartbeats, in nanoseconds.
package struct HeartbeatInterval: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Int64
  /// The election timeout, if the heartbeats are too rare for it.
  package var tooShortTimeout: Int64?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { tooShortTimeout != nil }

  package func sentence(_ words: any Wording) -> String {
    let interval = words.measured(DurationBounds(exactly: .known(median), clock: server))
    let risk = tooShortTimeout.map {
      " With the election timeout of \(words.duration($0)), one lost heartbeat can trigger an election."
    }
    return
      "\(words.name(server)) sent a heartbeat every \(interval) (median of \(words.grouped(count))).\(risk ?? "")"
  }
}
