package import TraceCore

/// Whether a majority would accept a server's log in an election (Raft §5.4.1).
package struct Electability: ServerFact {
  package var server: ServerID
  package var lastIndex: LogIndex?
  package var lastTerm: Term?
  /// The voters that keep it from being elected, or none if it can be elected.
  package var betterLogs: [ServerID]
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let log = words.logEnd(lastIndex, lastTerm)
    return betterLogs.isEmpty
      ? "\(words.name(server)) can be elected (\(log))."
      : "\(words.name(server)) cannot be elected: its log (\(log)) is behind that of \(words.names(betterLogs))."
  }
}
