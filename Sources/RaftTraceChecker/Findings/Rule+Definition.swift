/// The parts of a rule's definition.
extension Rule {
  /// The usual sentence about a breach, from the name of the server and the expected and the found value.
  enum Cause {
    case terms((String, Term, Term) -> String)
    case indices((String, LogIndex, LogIndex) -> String)
    /// The found value is a server, and the sentence needs only its name.
    case server((String, String) -> String)
  }

  struct Definition {
    var step: RaftStep
    var sentence: String
    /// What a server that breaks it has done, as a headline without its subject.
    var deed: String
    var cause: Cause?
    var formula: String
    var reference: String
    var relation = ReplayRelation.equal
    var harm: String?
    var harmlessness: String?
    /// When a step that can break safety is only a warning.
    var tolerance: String?
    /// The dialect parameter that accepts the harmless form in a complete trace if it is true.
    var dialectParameter: String?
    /// The file in Rules that states it.
    var file: String
    /// The function that both the replay and the model call.
    var sharedCondition: String?
    var progressVariable: String?
    var needsVolatileState = false
  }

  /// The name in JSON, which `raft-trace explain` and the options accept.
  public var name: String { rawValue }

  /// The requirement in one sentence, lower case at the start and without a full stop.
  public var sentence: String { definition.sentence }

  /// What a server that breaks it has usually done, as a headline without its subject.
  package var deed: String { definition.deed }

  /// The sentence with the values of a breach; nil if they are not of the usual kind.
  package func usualCause(
    by server: String, expected: ReplayValue?, found: ReplayValue?, name: (ServerID) -> String
  ) -> String? {
    switch (definition.cause, expected, found) {
    case (.terms(let sentence)?, .term(let expected)?, .term(let found)?): sentence(server, expected, found)
    case (.indices(let sentence)?, .index(let expected)?, .index(let found)?):
      sentence(server, expected, found)
    case (.server(let sentence)?, _, .server(let other?)?): sentence(server, name(other))
    default: nil
    }
  }

  /// The requirement in the names of Figure 2: i is the server, j a follower, and ′ marks a value after the step.
  public var formula: String { definition.formula }

  /// The section of the paper or the dissertation, such as "Raft §5.2".
  public var reference: String { definition.reference }

  /// How the value in the trace must relate to the expected one.
  package var relation: ReplayRelation { definition.relation }

  /// The step of Raft that has this requirement.
  package var step: RaftStep { definition.step }

  /// How a run that breaks only this rule can break safety; nil if it cannot.
  public var harm: String? { definition.harm }

  /// Why one form of breaking this rule cannot break safety; nil if every form can.
  public var harmlessness: String? { definition.harmlessness }

  /// When a form that can break safety is only a warning.
  package var tolerance: String? { definition.tolerance }

  package var hasDeviations: Bool { harmlessness != nil || tolerance != nil }

  /// The dialect parameter that accepts a deviation from this rule in a complete trace.
  package var dialectParameter: String? { definition.dialectParameter }

  /// Whether a trace may need a leader's or candidate's volatile state to show that the rule is broken.
  package var needsVolatileState: Bool { definition.needsVolatileState }

  /// The leader's variable for a follower that the requirement constrains, if it is about replication progress.
  package var progressVariable: String? { definition.progressVariable }

  /// The file of the replay that states the requirement, from the package's root.
  package var sourceFile: String { "Sources/RaftTraceChecker/Rules/Messages/\(definition.file).swift" }

  /// The function that both the replay and the model call to evaluate the requirement, if there is one.
  package var sharedCondition: (function: String, file: String)? {
    guard let function = definition.sharedCondition else { return nil }
    let type = function == "majority" ? "Quorum" : "RaftCondition"
    return (function, "Sources/TraceFormat/Events/Vocabulary/\(type).swift")
  }
}
