import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import TraceFormat

/// A run of the model, recorded in one form, with the step behind each line.
struct RecordedRun {
  enum Form: CaseIterable {
    case everyStep
    case messagesAndStates
    case messages
    case states
  }

  let steps: [ModelStep]
  let symbols: TraceSymbols
  private var trace: RecordedTrace
  /// The last line of the starts, and then of each step.
  private var ends: [Int]

  init(_ steps: [ModelStep], of model: RaftModel, as form: Form) {
    self.steps = steps
    guard form != .everyStep else {
      symbols = TraceSymbols()
      var writer = BehaviorTrace(of: model, symbols: symbols)
      writer.begin(model.initialState)
      ends = [writer.events.count + 1]
      for step in steps {
        writer.record(step)
        ends.append(writer.events.count + 1)
      }
      trace = RecordedTrace(dialects: [BehaviorTrace.dialect])
      trace.lines = writer.events.map { RecordedTrace.Line($0) }
      return
    }
    let recording = MessageRecording(steps, of: model, showsState: form != .messages, followsGuide: true)
    symbols = recording.symbols
    ends = recording.ends
    trace = RecordedTrace(dialects: [recording.dialect])
    trace.lines = recording.events.map { RecordedTrace.Line($0) }
    if form == .states {
      trace.dialects[0].showsMessages = false
      trace.lines.removeAll { $0.event.message != nil }
    }
  }

  /// The case that `minimize` prints; nil if there is no violation, and `.some(nil)` if it has no case.
  var failingCase: FailingCase?? {
    let report = trace.check(symbols: symbols)
    guard report.findsViolation, let target = ViolationTarget.all(of: report).first else { return nil }
    return .some(trace.failingCase(of: target, in: report, symbols))
  }

  /// The place in `steps` of the step that wrote a line.
  func place(of line: SourcePosition) -> Int { (ends.firstIndex { $0 >= Int(line.line) } ?? 0) - 1 }

  /// The model's number of a server, which the trace calls n1, n2 and so on.
  func number(of server: ServerID) -> ServerID { ServerID((UInt32(symbols[server].dropFirst()) ?? 1) - 1) }
}
