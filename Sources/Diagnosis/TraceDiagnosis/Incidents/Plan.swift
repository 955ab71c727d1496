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

    /// The text with its placeholders, after the condition of a destructive step; its details have none.
    var template: String {
      guard isDestructive, !advice.conditions.isEmpty else { return advice.text }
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
  var hosts = PartyHosts()
}

extension Incident {
  package func sentence(of step: Plan.Step, _ words: any Wording) -> String {
    // The steps are written for one server.
    let template =
      step.subjects.count > 1
      ? step.template.replacing("{subject}", with: "each of {subject}") : step.template
    return Cause.sentence(
      step.subjects.isEmpty ? template.replacing("{subject}", with: "the other server") : template,
      plan.hosts.naming(step.subjects, words), reporters: plan.hosts.naming(reporters, words),
      address: address, words
    )
    .asSentenceStart
  }

  /// The plan as paragraphs with their labels: how to confirm the cause, and how to repair it.
  ///
  /// - Parameter isBrief: whether a long procedure is only named. A part of one could do harm.
  package func advice(_ words: any Wording, isBrief: Bool = false) -> [(label: String, text: String)] {
    let confirmation = plan.steps.filter { $0.kind == .confirm }.map { sentence(of: $0, words) }
    var repair = plan.steps.filter { $0.kind != .confirm }.map { sentence(of: $0, words) }
    var numbered: [(String, [String])] = []
    if let procedure = plan.steps.first(where: { !$0.advice.details.isEmpty }) {
      if isBrief {
        repair = [sentence(of: procedure, words), "--details has the steps."]
      } else {
        numbered = zip(1..., repair).map { ("(\($0))", [$1]) }
        repair = ["Read all \(repair.count) steps before you begin."]
      }
    } else if repair.count > 1 {
      repair = zip(1..., repair).map { "(\($0)) \($1)" }
    }
    let source = plan.source.asList.filter { link in !plan.steps.contains { $0.advice.text.contains(link) } }
    let paragraphs: [(String, [String])] =
      [("To confirm it:", confirmation), ("To fix it:", repair)] + numbered + [
        ("See", source.map(words.escaped))
      ]
    return paragraphs.filter { !$0.1.isEmpty }.map { ($0, $1.joined(separator: " ")) }
  }

  /// All steps as one text; nil if there are none.
  package func action(_ words: any Wording) -> String? {
    plan.steps.isEmpty ? nil : plan.steps.map { sentence(of: $0, words) }.joined(separator: " ")
  }
}
