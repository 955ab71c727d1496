extension Rule {
  static let leftOut = Rule(
    name: "LeftOut", summary: "a candidate whose voters have a leader is the one that is left out",
    meaning: """
      Its requests arrive, so the voters run, and the fault is on the way from the leader to it. An error about a connection to \
      it is the probable cause. Without one, the leader cannot reach it or does not count it as a member.
      """
  ) { _, ledger in
    for effect in ledger.current(.lacksLeader) where ledger.explanation(of: effect) == nil {
      let refusals = ledger.current(.hasLeader).filter { $0.fact?.subject == effect.subject?.server }
      guard !refusals.isEmpty else { continue }
      let errors = ledger.reports.filter {
        $0.problem.culprit == effect.subject && $0.problem.effect.isAboutLink && $0.problem.effect != .closed
          && $0.problem.status != .ended && $0.during.overlaps(effect.during)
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
