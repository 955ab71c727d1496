package import TraceEvents
import TraceHistory

/// A process that ended with a panic or a fatal error.
package struct ServerPanic: ServerFact {
  package var server: ServerID
  package var detail: NameID?
  /// The entries that it had acknowledged and no longer had, if the message shows them.
  package var missing: ClosedRange<LogIndex>?
  package var wereMissingAtStart = false
  package var lines: [SourcePosition] = []

  package init(server: ServerID, detail: NameID?, lines: [SourcePosition]) {
    self.server = server
    self.detail = detail
    self.lines = lines
  }

  package var missingCount: Int? {
    missing.map { Int(clamping: $0.upperBound.rawValue - $0.lowerBound.previous.rawValue) }
  }
  package var datingLines: [SourcePosition] { Array(lines.prefix(1)) }
}
