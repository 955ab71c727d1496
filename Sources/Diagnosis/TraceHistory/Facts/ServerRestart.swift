package import TraceCore
package import TraceEvidence

/// The start of a server's process that is not its first.
package struct ServerRestart: ServerFact {
  package var server: ServerID
  package var earlierTerm: Term?
  /// The term that it recovered.
  package var term: Term?
  package var lastIndex: LogIndex?
  /// How the previous process ended.
  package var earlierEnd: ClusterHistory.ProcessEnd.Manner?
  /// The time from the start until the server led or followed a leader.
  package var timeToRejoin: DurationBounds?
  package var lines: [SourcePosition] = []

  package var datingLines: [SourcePosition] { Array(lines.prefix(1)) }

  /// What it recovered, with a leading blank: " in term 2 with last index 308".
  package var recovered: String {
    let log = lastIndex.map { $0 == .zero ? " with an empty log" : " with last index \($0)" }
    return (term.map { " in term \($0)" } ?? "") + (log ?? "")
  }

  package func sentence(_ words: any Wording) -> String {
    let how =
      earlierEnd == .killed
      ? " It had logged no shutdown." : earlierEnd == .fatalError ? " It had panicked." : ""
    let back = timeToRejoin.flatMap { words.duration($0) }.map { " and rejoined \($0) later" } ?? ""
    return "\(words.name(server)) restarted\(recovered)\(back).\(how)"
  }
}
