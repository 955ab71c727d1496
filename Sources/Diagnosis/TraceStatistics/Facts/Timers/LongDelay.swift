package import TraceCore

/// A disk write, stall or late heartbeat that took longer than the election timeout.
package struct LongDelay: ServerFact {
  package var server: ServerID
  package var trouble: TroubleReport.Trouble
  /// In nanoseconds.
  package var length: Int64
  package var timeout: Int64
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let what =
      switch trouble {
      case .slowDisk: "took \(words.duration(length)) for a disk write"
      case .lateHeartbeat: "was \(words.duration(length)) late with a heartbeat"
      default: "stalled for \(words.duration(length))"
      }
    return
      "\(words.name(server)) \(what), longer than the election timeout of \(words.duration(timeout)), which is enough to trigger an election."
  }
}
