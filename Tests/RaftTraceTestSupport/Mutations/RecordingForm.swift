import RaftModel
import RaftTraceChecker
import TraceFormat

/// A way to record a run; the raw value is its heading in the manual.
enum RecordingForm: String, CaseIterable {
  case etcdLogs = "etcd's logs"
  case printedStates = "printed states"
  case changes
  case messages
  case messagesAndState = "messages and state"
  case everyStep = "every step"

  /// What the report on a faulty run achieves.
  enum Detection: Comparable {
    case nothing
    case violation
    /// The report also marks a step that Raft cannot take.
    case wrongStep
  }

  /// Records the run in this form, and checks it.
  func detection(in steps: [ModelStep], of model: RaftModel) throws -> Detection {
    let result = try check(steps, of: model)
    guard result.verdict == .violates else { return .nothing }
    let marked = result.diagnosis.story?.told.steps.first { $0.part == .wrongStep }
    guard let marked, let number = stepNumber(of: marked.position, result.symbols, steps, model), number > 0
    else { return .violation }
    let step = steps[number - 1]
    let deviation = Conformance(options: model.rules.options)
      .deviation(before: step.before, step.action, after: step.after)
    return deviation == nil ? .violation : .wrongStep
  }

  private func check(_ steps: [ModelStep], of model: RaftModel) throws -> CheckResult {
    switch self {
    case .etcdLogs:
      return try EtcdLogs(steps, of: model).check(isWhole: false)
    case .printedStates:
      return try StateRecording(steps, of: model).check()
    case .changes:
      let recording = ChangeRecording(steps, of: model)
      return CheckResult(recording.check(isDeclared: true), symbols: recording.symbols)
    case .messages, .messagesAndState:
      let recording = messageRecording(steps, of: model)
      return CheckResult(recording.check(), symbols: recording.symbols)
    case .everyStep:
      let symbols = TraceSymbols()
      let events = Self.allEvents(steps, of: model, symbols)
      return CheckResult(TraceBuilder.check(events, BehaviorTrace.dialect, symbols), symbols: symbols)
    }
  }

  /// The number, from 1, of the step that wrote a line; 0 for the lines before the first step.
  private func stepNumber(
    of position: SourcePosition, _ symbols: TraceSymbols, _ steps: [ModelStep], _ model: RaftModel
  ) -> Int? {
    func firstStep(reaching lastLine: ([ModelStep]) -> Int) -> Int? {
      (0...steps.count).first { lastLine(Array(steps.prefix($0))) >= Int(position.line) }
    }
    switch self {
    case .etcdLogs:
      return EtcdLogs(steps, of: model).step(at: symbols.describe(position))
    case .printedStates:
      return firstStep { StateRecording($0, of: model).lines.count }
    case .changes:
      return firstStep { ChangeRecording($0, of: model).events.count }
    case .messages, .messagesAndState:
      return messageRecording(steps, of: model).ends.firstIndex { $0 >= Int(position.line) }
    case .everyStep:
      return firstStep { Int(Self.allEvents($0, of: model, TraceSymbols()).last?.position.line ?? 0) }
    }
  }

  private func messageRecording(_ steps: [ModelStep], of model: RaftModel) -> MessageRecording {
    MessageRecording(steps, of: model, showsState: self == .messagesAndState, followsGuide: true)
  }

  private static func allEvents(_ steps: [ModelStep], of model: RaftModel, _ symbols: TraceSymbols)
    -> [TraceEvent]
  {
    var trace = BehaviorTrace(of: model, symbols: symbols)
    trace.begin(model.initialState)
    for step in steps { trace.record(step) }
    return trace.events
  }
}
