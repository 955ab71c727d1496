import RaftExploration
import TraceFormat

/// The trace of a rerun, with the lines that belong to each step.
struct RerunTrace {
  private(set) var trace: RecordedTrace
  /// The number of lines up to and including each step.
  private var ends: [Int] = []

  /// - Parameters:
  ///   - shape: the violation to show; the trace has volatile state only if this violation needs it.
  ///   - names: the servers' names and the order in which they start; by number if nil.
  init(
    _ executed: [Rerun.Executed], of rerun: Rerun, showing shape: RefutationShape?, symbols: TraceSymbols,
    accepting acceptance: Acceptance, names: CanonicalNames? = nil
  ) {
    var writer = BehaviorTrace(of: rerun.rules.model, symbols: symbols, names: names?.byNumber)
    writer.showsVolatileState = shape?.needsVolatileState ?? false
    writer.begin(rerun.initialState, servers: names?.order ?? rerun.servers)
    for step in executed {
      writer.record(step.step, sent: step.sent)
      ends.append(writer.events.count)
    }
    trace = RecordedTrace(dialects: [BehaviorTrace.dialect])
    trace.acceptance = acceptance
    trace.lines = writer.events.map { RecordedTrace.Line($0) }
  }

  /// The number of steps up to the one that wrote a line; lines are numbered from 2, as in a file with a header.
  func steps(upTo line: UInt32) -> Int {
    let place = Int(line) - 1
    return (ends.firstIndex { $0 >= place }).map { $0 + 1 } ?? ends.count
  }
}
