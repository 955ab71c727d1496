package import TraceCore

/// A process that ended with a panic or a fatal error.
package struct ServerPanic: ServerFact {
  package var server: ServerID
  package var detail: NameID?
  /// The entries that it had acknowledged and no longer had, if the message shows them.
  package var missing: ClosedRange<LogIndex>?
  package var wereMissingAtStart = false
  package var lines: [SourcePosition] = []

  var missingCount: Int? {
    missing.map { Int(clamping: $0.upperBound.rawValue - $0.lowerBound.previous.rawValue) }
  }
  package var datingLines: [SourcePosition] { Array(lines.prefix(1)) }

  package func sentence(_ words: any Wording) -> String {
    guard let missing, let missingCount else {
      return "\(words.name(server)) panicked\(words.ending(with: detail))"
    }
    let why =
      wereMissingAtStart
      ? "They were already missing when it started, so its disk was probably wiped or restored."
      : "Either its disk lost them, or a leader without them made it truncate its log."
    return
      "\(words.name(server)) panicked: its log ends at index \(missing.lowerBound.previous) and lacks at least "
      + "\(words.entries(missingCount)) that it had acknowledged. \(why)"
  }
}
