package import RaftModel
public import TraceFormat

/// A reduced trace, with the violation that it still shows and its size before and after.
public struct Minimization {
  /// How the result was made.
  public enum Method: Sendable {
    /// The trace's schedule was re-executed in the model with steps removed, so the result is a new run.
    case rerun(RerunDescription)
    /// Lines were removed from the trace, and the rest proves the violation.
    case evidence
    /// The trace was re-executed and no step can be removed, so the result is the trace itself.
    case untouched
  }

  /// The rules under which a schedule was executed again.
  public struct RerunDescription: Sendable {
    /// The mutation that explains the trace, by its name in the catalogue; nil for Raft.
    public var mutation: String?
    /// Other mutations that explain the trace as well, by their names.
    public var alternatives: [String]
    /// The number of steps that are kept as traced because the rules do not explain them.
    public var deviationCount: Int
    /// The trace's servers that are n1, n2, … in the result.
    public var servers: [ServerID]
    /// The steps of the result; empty if they are not reported.
    package var steps: [RerunStep]
    /// The result's name for each server, by the model's number; if empty, they are n1, n2, … in order.
    public var names: [String]

    package init(
      mutation: String?, alternatives: [String] = [], deviationCount: Int, servers: [ServerID],
      steps: [RerunStep] = [], names: [String] = []
    ) {
      self.mutation = mutation
      self.alternatives = alternatives
      self.deviationCount = deviationCount
      self.servers = servers
      self.steps = steps
      self.names = names
    }
  }

  /// A step of the result.
  package struct RerunStep: Equatable, Sendable {
    package var action: Action
    /// Whether it is kept as traced although the rules prescribe another outcome.
    package var isDeviation: Bool

    package init(_ action: Action, isDeviation: Bool = false) {
      self.action = action
      self.isDeviation = isDeviation
    }
  }

  public var target: ViolationTarget
  public var method: Method
  package var before: TraceSize
  package var after: TraceSize
  /// The smallest trace found that shows the target.
  public var result: RecordedTrace
  /// The check of the result.
  public var report: CheckReport
  /// The number of candidates that were tested.
  public var oracleCalls: Int
  /// Whether no single step can go without losing the failure, its story, or the support of another step.
  ///
  /// False if one can go, or if the search was ended before all were tried.
  public var isOneMinimal: Bool
  /// The damage that the result shows besides the target.
  package var damage: ViolationTarget?
  /// The number of steps without which the violation remains but no longer arises as it does in the original trace.
  package var conditionStepCount = 0
  /// The result as a model's states; nil for other inputs.
  @Indirect package var counterexample: Counterexample?
  /// The behaviors of the trace that was minimized.
  package var originalBehaviors: [GroupID: CheckedBehavior] = [:]
  /// The states that an excerpt keeps for its check, although the failure does not depend on their steps.
  package var contextStates: Set<Int> = []
  /// The wrong step with the values of the original trace; nil unless that is an implementation's.
  @Indirect package var failingCase: FailingCase?

  /// Whether the check of the result as it was written shows the target, and nothing that the result in memory does not.
  package func isConfirmed(by written: CheckReport) -> Bool {
    target.isShown(by: written) && damage?.isShown(by: written) ?? true
      && KeptRules(report).areKept(in: written)
  }
}

/// The size of a trace in events, steps, servers and terms.
package struct TraceSize: Hashable, Sendable {
  /// The number of events, which is the number of event lines in the native format.
  package var events: Int
  /// The model's actions, such as timeouts and handled messages; nil if no schedule was derived.
  package var steps: Int?
  package var servers: Int
  /// The number of distinct terms of servers and messages.
  package var terms: Int

  package init(events: Int, steps: Int?, servers: Int, terms: Int) {
    self.events = events
    self.steps = steps
    self.servers = servers
    self.terms = terms
  }

  /// Whether the trace has fewer steps, or as many steps and fewer events.
  func isLess(than other: TraceSize) -> Bool {
    (steps ?? .max, events) < (other.steps ?? .max, other.events)
  }
}

extension TraceSize {
  package init(of trace: RecordedTrace, _ symbols: TraceSymbols, steps: Int? = nil) {
    var servers: Set<ServerID> = []
    var terms: Set<Term> = []
    for line in trace.lines {
      servers.insert(symbols.canonical(line.event.server))
      if case .known(let term) = line.event.observation.currentTerm { terms.insert(term) }
      if case .known(let term)? = line.event.kind.message?.term { terms.insert(term) }
    }
    self.init(events: trace.lines.count, steps: steps, servers: servers.count, terms: terms.count)
  }
}

extension Minimization.RerunDescription {
  /// The trace's server for a name in the result, such as n1.
  func server(called name: String) -> ServerID? {
    guard let number = Int(name.dropFirst()), servers.indices.contains(number - 1) else { return nil }
    return servers[number - 1]
  }
}
