/// Lines that contradict Raft unless something happened that the input does not show.
package struct Doubt: Sendable {
  package enum Subject: Sendable {
    case violation(Violation)
    case step(Refutation)
  }

  package let subject: Subject
  /// What would decide, as a phrase that follows "no event shows".
  package let need: String
  /// Whether the check is inconclusive because of it; other doubts are only cited.
  let withholdsVerdict: Bool
  /// Nil unless one of the six rules has raised it.
  package private(set) var suspicion: SuspectedStep?

  init(_ violation: Violation, need: String) {
    subject = .violation(violation.alone)
    self.need = need
    withholdsVerdict = Damage(violation) != nil
  }

  init(_ doubted: DoubtedStep, withholdsVerdict: Bool) {
    subject = .step(doubted.step)
    need = doubted.reason.rawValue
    self.withholdsVerdict = withholdsVerdict
  }

  init(_ suspicion: SuspectedStep) {
    subject = .step(suspicion.faulty.refutation)
    need =
      suspicion.deciding == nil ? "each server's messages and writes" : "that no step of a voter is missing"
    withholdsVerdict = suspicion.isContradicted
    self.suspicion = suspicion
  }

  var group: GroupID {
    switch subject {
    case .violation(let violation): violation.group
    case .step(let step): step.group
    }
  }

  var property: PropertyKind? {
    if case .violation(let violation) = subject {
      violation.kind
    } else {
      suspicion?.faulty.clash?.repeatedProperty
    }
  }

  package var witnesses: [Witness] {
    switch subject {
    case .violation(let violation): violation.witnesses
    case .step(let step): step.causes + [step.witness]
    }
  }
}
