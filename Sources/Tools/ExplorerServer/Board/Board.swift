import RaftModel
import RaftTraceChecker
import TraceRendering

/// What the page shows for an address, independent of the kind of model.
struct Board {
  struct Step {
    let name: String
    let sentence: String
    /// How the step differs from Raft's, for a mutant.
    let departure: String?
  }

  /// One side of a violation, and the step after which it was true.
  struct Fact: Equatable {
    let step: Int
    let text: String
  }

  let address: BoardAddress
  let title: String
  let summary: String
  /// All steps, including those after the position.
  let steps: [Step]
  let position: Int
  /// The explanations of the latest *move*: the steps of one user action, such as "Deliver all".
  let accounts: [StepAccount]
  /// The net changes of a move of several steps; empty for a single step.
  let changes: [String]
  let faults: Faults
  /// The step that the page's Play button takes next; nil if there is none.
  let automaticStep: String?
  let servers: [ServerSummary]
  let controls: Controls
  let properties: [(status: InvariantStatus, facts: [Fact])]
  let trace: RunTrace
  /// The proofs of the violations that the trace shows.
  let report: CheckReport
  /// Whether a property is violated although `check` finds no violation in the trace.
  let escapesCheck: Bool

  /// The maximum number of steps of a move that are explained; a longer move keeps its last ones.
  private static let accountMaximum = 100

  /// - Parameter origin: the position at which the latest move began; by default it is one step.
  init(_ address: BoardAddress, origin: Int? = nil) throws(WhiteboardError) {
    try self.init(address, address.setup.model, origin: origin)
  }

  private init(_ address: BoardAddress, _ model: some SteppableModel, origin: Int?) throws(WhiteboardError) {
    let whole = try ModelRun(model, steps: address.steps)
    let run = try whole.prefix(address.position)
    self.address = address
    title = model.title
    summary = model.summary
    steps = whole.steps.enumerated().map { k, step in
      let before = whole.state(after: k)
      return Step(
        name: whole.names[k], sentence: whole.sentence(ofStep: k + 1),
        departure: step.action.flatMap { model.departure(of: $0, from: before, to: step.after) })
    }
    position = run.steps.count
    let origin = max(min(origin ?? .max, position - 1), 0)
    accounts = (origin..<position).suffix(Self.accountMaximum).map { run.account(ofStep: $0 + 1) }
    changes = accounts.count > 1 ? run.changes(since: origin) : []
    faults = run.faults
    automaticStep = run.automaticStep
    servers = model.servers(in: run.lastState)
    controls = model.controls(in: run.lastState, run.faults)
    let trace = RunTrace(run)
    let statuses = run.statuses
    // The trace checker only supplies proofs, so it is not run while all properties hold.
    let isViolated = statuses.contains { $0.violation != nil }
    let report =
      isViolated
      ? trace.check(layers: [.facts]) : RecordedTrace().check(symbols: trace.symbols)
    self.trace = trace
    self.report = report
    // The replay can find what the property checks missed, so `escapesCheck` needs all layers.
    let replayed = isViolated && report.verdict != .violates ? trace.check() : nil
    escapesCheck = replayed.map { $0.verdict != .violates && $0.deviations.isEmpty } ?? false
    properties = statuses.map { status in
      guard let step = status.violation?.step else { return (status, []) }
      let name = status.summary.name
      return (status, Self.proof(of: name, at: step, trace, report) ?? run.facts(of: name, at: step))
    }
  }

  /// The events with which the trace checker proves the same violation; nil if it has no such proof.
  private static func proof(of property: String, at step: Int, _ trace: RunTrace, _ report: CheckReport)
    -> [Fact]?
  {
    let sentences = Sentences(symbols: trace.symbols)
    return report.violations.lazy.filter { $0.name == property }.map { violation in
      violation.witnesses.compactMap { witness in
        trace.step(at: witness.position).map { Fact(step: $0, text: sentences.sentence(witness)) }
      }
    }.first { $0.count >= 2 && $0.map(\.step).max() == step }
  }
}
