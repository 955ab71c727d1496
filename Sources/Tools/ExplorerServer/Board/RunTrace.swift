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
    for (step, produced) in Self.events(of: run, symbols).enumerated() {
      for var event in produced {
        event.position = SourcePosition(file: file, line: UInt32(lineSteps.count))
        events.append(event)
        lineSteps.append(step)
      }
    }
  }

  /// The events of the initial state and of each step.
  ///
  /// The model restarts a server in the step in which it crashes. If it stays down, its start is held back until it is resumed.
  private static func events<Model>(of run: ModelRun<Model>, _ symbols: TraceSymbols) -> [[TraceEvent]] {
    let taken = run.steps.compactMap { step in step.action.map { (action: $0, after: step.after) } }
    var produced = run.model.events(of: taken, symbols: symbols)[...]
    var starts: [ServerID: [TraceEvent]] = [:]
    return [produced.removeFirst()]
      + run.steps.map { step in
        let events = step.action == nil ? [] : produced.removeFirst()
        switch step.change {
        case .stop(let i)?:
          starts[i] = Array(events.drop { $0.kind != .start })
          return Array(events.prefix { $0.kind != .start })
        case .resume(let i)?: return starts.removeValue(forKey: i) ?? []
        default:
          // The loss of a message is an event of its sender, which has no state while it is down.
          return events.map { event in
            var event = event
            if starts[event.server] != nil { event.observation = Observation() }
            return event
          }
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
