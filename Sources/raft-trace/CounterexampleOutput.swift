import RaftTraceChecker
import TraceFormat

/// The file to which `hunt` and `explore` write a counterexample.
struct CounterexampleOutput {
  let path: String
  let trace: CounterexampleTrace

  /// Where a command reports: on standard error if standard output is reserved for the trace.
  static func reportStream(beside path: String?) -> CInt {
    path == "-" ? Platform.standardError : Platform.standardOutput
  }

  func write(producer: String, protecting protected: ProtectedFiles) throws {
    var events = trace.events
    // Line 0 marks a generated event, for which the writer records no original position.
    for i in events.indices { events[i].position.line = 0 }
    var writer = NativeTraceWriter(symbols: trace.symbols, dialect: trace.dialect, producer: producer)
    writer.write(events)
    try OutputFile.write([(path, writer.takeBytes())], protecting: protected)
  }

  /// The commands to suggest; `check` only if it reports the fault.
  var nextCommands: [[String]] {
    guard path != "-" else { return [] }
    let render = ["raft-trace", "render", "-o", "counterexample.svg", path]
    return trace.isRejected || trace.hasDeviation ? [["raft-trace", "check", path], render] : [render]
  }
}
