package import TraceCore

/// The median time from a server's vote requests to their replies, in nanoseconds.
package struct VoteRoundTrip: ServerFact {
  package var server: ServerID
  package var count: Int
  package var median: Int64
  /// The election timeout, if the replies are too slow for it.
  package var tooShortTimeout: Int64?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { tooShortTimeout != nil }

  package func sentence(_ words: any Wording) -> String {
    let time = words.measured(DurationBounds(exactly: .known(median), clock: server))
    let risk = tooShortTimeout.map {
      " That is more than a tenth of the election timeout of \(words.duration($0)) (Raft §5.6)."
    }
    return
      "\(words.name(server))'s vote requests were answered after \(time) (median of \(words.grouped(count))).\(risk ?? "")"
  }
}
