import RaftTraceChecker
import TraceFormat

/// The trace that a run leaves, with the step that produced each event.
struct RunTrace {
  /// The name under which the trace is saved, and whose lines reports cite.
  static let fileName = "whiteboard.ndjson"

  let symbols = TraceSymbols()
  let dialect: SourceDialect
  private(set) var events: [TraceEvent] = []
  /// The step that produced each line, by line number; 0 for the initial state.
  ///
  /// Line 1 is the header.
  private(set) var lineSteps = [0, 0]

  init<Model>(_ run: ModelRun<Model>) {
    dialect = run.model.dialect
    let file = symbols.file(Self.fileName)
    for (step, produced) in run.model.events(of: run.steps, symbols: symbols).enumerated() {
      for var event in produced {
        event.position = SourcePosition(file: file, line: UInt32(lineSteps.count))
        events.append(event)
        lineSteps.append(step)
      }
    }
  }

  func step(at position: SourcePosition) -> Int? {
    lineSteps.indices.contains(Int(position.line)) ? lineSteps[Int(position.line)] : nil
  }

  /// What `check` says of the trace.
  func check(layers: Set<CheckLayer> = Set(CheckLayer.allCases)) -> CheckReport {
    var recorded = RecordedTrace(dialects: [dialect])
    recorded.lines = events.map { RecordedTrace.Line($0) }
    return recorded.check(symbols: symbols, layers: layers)
  }

  /// The trace in the native format.
  var native: [UInt8] {
    var writer = NativeTraceWriter(symbols: symbols, dialect: dialect, producer: "raft-trace explore")
    for var event in events {
      event.position.line = 0
      writer.write(event)
    }
    return writer.takeBytes()
  }
}
