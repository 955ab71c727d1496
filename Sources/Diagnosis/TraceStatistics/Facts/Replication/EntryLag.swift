import TraceCore

/// How far a follower lagged behind the leader `server`, or that server's state machine behind its commit index.
struct EntryLag: ServerFact {
  var server: ServerID
  /// Nil for the state machine.
  var follower: ServerID?
  var lag: Lag
  var lines: [SourcePosition]

  var isNotable: Bool { false }

  func sentence(_ words: any Wording) -> String {
    let (name, largest, last) = (words.name(server), words.entries(lag.largest), words.grouped(lag.last))
    guard let follower else {
      return
        "\(name)'s apply lag peaked at \(largest) (commit index \(lag.target)) and was \(last) at the end of its log."
    }
    return
      "\(words.name(follower)) lagged behind \(name) by at most \(largest), and by \(last) at its last acknowledgement."
  }
}
