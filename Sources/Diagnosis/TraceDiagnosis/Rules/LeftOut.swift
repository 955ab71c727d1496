import TraceHistory

extension DiagnosisRule {
  /// A candidate whose voters have a leader is the one that is left out.
  static let leftOut = DiagnosisRule(name: "LeftOut") { _, ledger in
    for effect in ledger.current(.lacksLeader) where ledger.explanation(of: effect) == nil {
      if let move = ledger.sufferings(from: .addressChanged).last(where: { $0.subject == effect.subject }) {
        ledger.explain(effect, by: move)
        continue
      }
      let refusals = ledger.current(.hasLeader).filter { $0.fact?.subject == effect.subject?.server }
      guard !refusals.isEmpty else { continue }
      let errors = ledger.reports.filter(\.problem.isUnrecoveredLinkFailure).filter {
        $0.problem.culprit == effect.subject && $0.during.overlaps(effect.during)
      }
      let says = Proposition(
        .suffers, effect.says.subjects, others: refusals.compactMap(\.subject), cause: .leftOut)
      let cause =
        errors.isEmpty
        ? ledger.conclude(says, during: effect.during, .open, from: refusals)
        : ledger.concludeCause(of: errors.mostSpecific)
      ledger.explain(effect, by: cause, with: refusals, assuming: .sameFault)
    }
  }
}
