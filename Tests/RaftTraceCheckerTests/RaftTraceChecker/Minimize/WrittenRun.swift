import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// A trace as a user's file gives it, with its check.
struct WrittenRun {
  enum Form: CaseIterable {
    case messages, messagesWithStates, changes, printedStates
  }

  let symbols = TraceSymbols()
  let trace: RecordedTrace
  let report: CheckReport

  init(_ text: String, name: String = "run.ndjson") throws {
    var input = try TraceInput(
      sources: [ByteSource(bytes: Array(text.utf8), name: name)], options: ReadingOptions(), symbols: symbols)
    trace = RecordedTrace.read(&input).whole
    report = trace.check(symbols: symbols)
  }

  init(_ steps: [ModelStep], of model: RaftModel, as form: Form) throws {
    try self.init(Self.text(of: steps, model, as: form))
  }

  /// The run as `simulate` writes it.
  init(completeTraceOf steps: [ModelStep], of model: RaftModel) throws {
    let symbols = TraceSymbols()
    var writer = BehaviorTrace(of: model, symbols: symbols)
    writer.begin(model.initialState)
    for step in steps { writer.record(step) }
    var trace = RecordedTrace(dialects: [BehaviorTrace.dialect])
    trace.lines = writer.events.map { RecordedTrace.Line($0) }
    try self.init(Self.text(of: trace, symbols))
  }

  var story: ViolationStory? { trace.story(in: report, symbols) }

  var wrongLines: [UInt32]? { story?.told.steps.filter { $0.part == .wrongStep }.map(\.position.line) }

  /// What `minimize` finds without options.
  func minimization() throws -> Minimization {
    let target = try #require(ViolationTarget.all(of: report).first)
    var minimizer = Minimizer(trace, symbols: symbols, target: target, report: report)
    minimizer.keepsDamage = true
    return try #require(minimizer.run())
  }

  /// The file that `minimize` writes.
  func minimized() throws -> String { Self.text(of: try minimization().result, symbols) }

  private static func text(of steps: [ModelStep], _ model: RaftModel, as form: Form) -> String {
    switch form {
    case .changes: return ChangeRecording(steps, of: model).text
    case .messages, .messagesWithStates:
      let recording = MessageRecording(steps, of: model, showsState: form != .messages, followsGuide: true)
      var trace = RecordedTrace(dialects: [recording.dialect])
      trace.lines = recording.events.map { RecordedTrace.Line($0) }
      return text(of: trace, recording.symbols)
    case .printedStates:
      let first = model.initialState.allServers.map { record(of: $0, model.initialState[$0], event: "step") }
      let later = steps.compactMap { step in
        step.action.server.map {
          record(of: $0, step.after[$0], event: step.action == .restart($0) ? "restart" : "step")
        }
      }
      return (first + later).joined()
    }
  }

  private static func record(of server: ServerID, _ state: ServerState, event: String) -> String {
    let indices = sequence(first: state.log.firstIndex, next: \.next).prefix(state.log.count)
    let log = indices.compactMap { index in
      state.log[index].map { #"{"index":\#(index),"term":\#($0.term)}"# }
    }
    let vote = state.votedFor.map { #""\#($0.modelName)""# } ?? "null"
    return
      #"{"event":"\#(event)","node":"\#(server.modelName)","term":\#(state.currentTerm),"role":"\#(state.role)","#
      + #""votedFor":\#(vote),"commitIndex":\#(state.commitIndex),"log":[\#(log.joined(separator: ","))],"#
      + #""snapshotIndex":\#(state.log.snapshot.position.index)}\#n"#
  }

  private static func text(of trace: RecordedTrace, _ symbols: TraceSymbols) -> String {
    var writer = NativeTraceWriter(symbols: symbols, dialect: trace.dialects[0])
    trace.write(to: &writer)
    return String(decoding: writer.takeBytes(), as: UTF8.self)
  }
}
