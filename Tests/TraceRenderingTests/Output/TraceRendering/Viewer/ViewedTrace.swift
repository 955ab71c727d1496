import RaftTraceChecker
import RaftTraceTestSupport
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

/// A checked trace with its events, from which tests make the viewer's data.
struct ViewedTrace {
  let result: CheckResult
  private var batches: [(events: [TraceEvent], dialect: SourceDialect)] = []

  init(files: [(name: String, text: String)]) throws {
    func sources() -> [ByteSource] { files.map { ByteSource(bytes: Array($0.text.utf8), name: $0.name) } }
    let result = try TraceChecker.check(sources: sources())
    self.result = result
    var input = try TraceInput(sources: sources(), options: ReadingOptions(), symbols: result.symbols)
    var events: [TraceEvent] = []
    while let batch = input.read(into: &events) {
      batches.append((events, batch.dialect))
      events = []
    }
  }

  /// A native trace of these lines.
  init(_ lines: [String]) throws {
    let header = #"{"format":"raft-trace","version":1}"#
    try self.init(files: [("trace.ndjson", ([header] + lines).joined(separator: "\n") + "\n")])
  }

  init(paths: [String]) throws { try self.init(files: paths.map { ($0, try PackageFile.text($0)) }) }

  func recording(limit: Int = ViewerRecording.defaultLimit, filter: EventFilter = EventFilter())
    -> ViewerRecording
  {
    var recording = ViewerRecording(of: result, filter: filter, limit: limit)
    for batch in batches { recording.add(batch.events, dialect: batch.dialect) }
    return recording
  }
}
