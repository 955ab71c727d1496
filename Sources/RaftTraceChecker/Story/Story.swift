// This folder takes a `CheckReport` and hands on a `Story`: the few steps that explain the run. Reports list it,
// pictures draw it, and `minimize` keeps it. Start with that type. `ViolationStory` finds the cause, and
// `StateTracker` gives the servers' states that are shown beside the steps.

/// The few steps that explain a run, in causal order.
///
/// It is chosen once, before any wording. Reports list it, diagrams draw its states and messages, and the viewer steps through
/// it. An output with too little room leaves out the steps of the last ranks.
package struct Story: Sendable {
  package enum Part: String, Sendable {
    /// Where one of the facts came from.
    case origin
    case wrongStep
    case damage
  }

  /// What the story says of its wrong step.
  package enum Blame: Sendable {
    case wrong
    case probablyWrong
    /// State was lost, which need not be the fault of the server.
    case cause
    case probableCause
    /// The step deviates from the paper, and is not proven unsafe.
    case deviation
    /// The cause is unknown, or nothing is wrong.
    case nobody
  }

  /// One line of a trace, or one state of a model.
  package struct Step: Sendable {
    package var position: SourcePosition
    /// What the line shows; empty for a state.
    package var facts: [ViolationStory.Step] = []
    /// The model checker's number.
    package var state: Int?
    package var part = Part.origin
    /// The most important step has the lowest.
    package var rank: Int
    /// Whether the story is proven without this step.
    package var isContext = false
    /// The violation that shows at this step.
    package var harm: Finding?
  }

  package let group: GroupID
  package internal(set) var steps: [Step]
  package let blame: Blame
  /// The line that completes the proof.
  package internal(set) var end: SourcePosition?
  /// The numbers of a model's states that prove the story, with the wrong one and the last one, in ascending order.
  package internal(set) var keyStates: [Int] = []
  /// The same for all steps on which the model's failure depends; they include `keyStates`.
  package internal(set) var dependencies: [Int] = []

  /// The steps, the most important first; of equals, the later.
  package var ranked: [Step] { steps.reversed().sorted { $0.rank < $1.rank } }
}

extension Story {
  /// A step that is no violation: a deviation, or the suspect of a failed test.
  package init(of refutation: Finding, as blame: Blame, _ report: CheckReport) {
    let lines =
      refutation.causes.map { ViolationStory.Step($0, .proof) } + [
        ViolationStory.Step(refutation.step, .cause)
      ]
    self = StoryBuilder(refutation, lines: lines, report, StepOrder(report)).story(blame: blame)
  }
}

extension ViolationStory.Step {
  init(_ witness: Witness, _ part: Part) {
    self.init(
      position: witness.position, server: witness.server, content: .statement(witness.statement), part: part)
  }

  /// Nil for an operator's action, and for a loss of state that no start shows.
  package var statement: Statement? {
    switch content {
    case .statement(let statement): statement
    case .restart(let recovered): .started(recovered)
    case .fact: nil
    }
  }
}
