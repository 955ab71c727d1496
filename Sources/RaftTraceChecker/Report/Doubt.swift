/// Lines that contradict Raft unless something happened that the input does not show.
package struct Doubt: Sendable {
  package let finding: Finding
  /// What would decide, as a phrase that follows "no event shows".
  package let need: String
  /// Whether the check is inconclusive because of it; other doubts are only cited.
  let withholdsVerdict: Bool
  /// Nil unless one of the six rules has raised it.
  package private(set) var suspicion: SuspectedStep?

  init(_ violation: Finding, need: String) {
    finding = violation.alone
    self.need = need
    withholdsVerdict = Damage(violation) != nil
  }

  init(_ doubted: DoubtedStep, withholdsVerdict: Bool) {
    finding = doubted.step
    need = doubted.reason.rawValue
    self.withholdsVerdict = withholdsVerdict
  }

  init(_ suspicion: SuspectedStep) {
    finding = suspicion.faulty.refutation
    need =
      suspicion.deciding == nil ? "each server's messages and writes" : "that no step of a voter is missing"
    withholdsVerdict = suspicion.isContradicted
    self.suspicion = suspicion
  }

  var group: GroupID { finding.group }

  var property: PropertyKind? { finding.property ?? suspicion?.faulty.clash?.repeatedProperty }

  package var witnesses: [Witness] { finding.witnesses }
}
