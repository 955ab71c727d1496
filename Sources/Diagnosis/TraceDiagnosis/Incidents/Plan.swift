/// The steps that are advised for one incident, in order.
///
/// The first step is harmless. Only a cause that is certain and still going on gets more.
package struct Plan: Sendable {
  package struct Step: Sendable {
    package enum Kind: String, Sendable {
      case confirm
      case backup
      case repair
    }

    package let kind: Kind
    let advice: Advice.Step
    /// The servers that the step is about.
    var subjects: [Party]

    package var isDestructive: Bool { advice.isDestructive }

    /// The text with its placeholders, after the condition of a destructive step.
    var template: String {
      guard isDestructive else { return advice.text }
      let condition =
        advice.conditions.contains(.quorumLost)
        ? "a majority of the voters is gone for good" : "other voters run and have a quorum"
      return "Only if \(condition): \(advice.text)"
    }
  }

  /// The program whose tools the steps use; nil if they hold for any system.
  package var program: String?
  /// The page of that program's documentation.
  package var source: String?
  package var steps: [Step] = []
}

extension Incident {
  package func sentence(of step: Plan.Step, _ words: any Wording) -> String {
    // The steps are written for one server.
    let template =
      step.subjects.count > 1
      ? step.template.replacing("{subject}", with: "each of {subject}") : step.template
    return Cause.sentence(template, step.subjects, reporters: reporters, address: address, words)
      .asSentenceStart
  }

  /// The plan as paragraphs with their labels: how to confirm the cause, and how to repair it.
  package func advice(_ words: any Wording) -> [(label: String, text: String)] {
    let confirmation = plan.steps.filter { $0.kind == .confirm }.map { sentence(of: $0, words) }
    var repair = plan.steps.filter { $0.kind != .confirm }.map { sentence(of: $0, words) }
    if repair.count > 1 { repair = zip(1..., repair).map { "(\($0)) \($1)" } }
    return [
      ("To confirm it:", confirmation), ("To fix it:", repair),
      ("See", plan.source.map(words.escaped).asList),
    ]
    .filter { !$0.1.isEmpty }.map { ($0, $1.joined(separator: " ")) }
  }

  /// All steps as one text; nil if there are none.
  package func action(_ words: any Wording) -> String? {
    plan.steps.isEmpty ? nil : plan.steps.map { sentence(of: $0, words) }.joined(separator: " ")
  }
}
