/// A requirement that the replay tests, with its description.
public struct ReplayRule: Hashable, Sendable {
  package let entry: RuleTable

  /// Every requirement that the replay tests.
  public static let all = RuleTable.allCases.map { ReplayRule(entry: $0) }

  /// The name in JSON, which `raft-trace explain` and the options accept.
  public var name: String { entry.rawValue }

  /// The requirement in one sentence, lower case at the start and without a full stop.
  public var sentence: String { entry.row.sentence }

  /// The requirement in the names of Figure 2: i is the server, j a follower, and ′ marks a value after the step.
  public var formula: String { entry.row.formula }

  /// The section of the paper or the dissertation, such as "Raft §5.2".
  public var reference: String { entry.row.reference }

  /// How the value in the trace must relate to the expected one.
  package var relation: ReplayRelation { entry.row.relation }

  /// The step of Raft that has this requirement.
  package var step: RaftStep { entry.row.step }

  /// How a run that breaks only this rule can break safety; nil if it cannot.
  public var harm: String? { entry.row.harm }

  /// Why one form of breaking this rule cannot break safety; nil if every form can.
  public var harmlessness: String? { entry.row.harmlessness }

  /// When a form that can break safety is only a warning.
  package var tolerance: String? { entry.row.tolerance }

  package var hasDeviations: Bool { harmlessness != nil || tolerance != nil }

  /// The dialect parameter that accepts a deviation from this rule in a complete trace.
  package var dialectParameter: String? { entry.row.dialectParameter }

  /// Whether a trace may need a leader's or candidate's volatile state to show that the rule is broken.
  package var needsVolatileState: Bool { entry.row.needsVolatileState }

  /// The leader's variable for a follower that the requirement constrains, if it is about replication progress.
  package var progressVariable: String? { entry.row.progressVariable }

  /// The file of the replay that states the requirement, from the package's root.
  package var sourceFile: String { "Sources/RaftTraceChecker/Rules/Messages/\(entry.row.file).swift" }

  /// The function that both the replay and the model call to evaluate the requirement, if there is one.
  package var sharedCondition: (function: String, file: String)? {
    guard let function = entry.row.sharedCondition else { return nil }
    let type = function == "majority" ? "Quorum" : "RaftCondition"
    return (function, "Sources/TraceFormat/Events/Vocabulary/\(type).swift")
  }
}

extension ReplayRule {
  package init(of entry: RuleTable) { self.init(entry: entry) }
}
