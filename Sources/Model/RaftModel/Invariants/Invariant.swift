public import TraceEvents

/// A property of Raft that is checked at every step of a model, on the complete states before and after it.
///
/// An invariant sees only one step. It reads facts about earlier steps from the history variables.
package protocol Invariant: Sendable {
  /// The property in one sentence, lower case at the start and without a full stop.
  static var sentence: String { get }
  /// Section and figure: "Raft §5.2, Figure 3".
  static var reference: String { get }
  static var layer: InvariantLayer { get }
  /// The aspects of a step that can violate it; it is checked only at steps that have at least one of them.
  static var concerns: StepAspects { get }

  static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement
}

/// The kind of fault that an invariant detects.
package enum InvariantLayer: String, CaseIterable, Sendable {
  /// The rules for votes, acknowledgements, durability and configurations, on which Figure 3 depends.
  case accounting
  /// The safety properties of Figure 3 and their direct consequences.
  case harm
  /// A server omits a required action: no data is lost, but the cluster may stall.
  case progress
}

/// The result of checking one property at one step.
public enum Judgement: Equatable, Sendable {
  /// The step could not have broken it.
  case notConcerned
  /// The step could have broken it, and did not.
  case held
  /// Why it is broken, in a sentence without a full stop: "n1 and n3 both won term 4".
  case violated(String)

  /// Held or violated; the reason is evaluated only for a violation.
  public init(_ holds: Bool, otherwise reason: @autoclosure () -> String) {
    self = holds ? .held : .violated(reason())
  }
}

extension Invariant {
  /// The name in reports: that of the type and of its file.
  package static var name: String {
    // `String(describing:)` gives the same text, after searching the whole executable for conformances.
    _typeName(Self.self, qualified: false)
  }
}

extension ServerID {
  /// The name of a server of a model: n1, n2 and so on.
  public var modelName: String { "n\(rawValue + 1)" }
}
