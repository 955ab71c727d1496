package import TraceEvents
package import TraceHistory

/// One statement of the diagnosis, with the reason to believe it.
///
/// Only a `Ledger` creates claims.
package struct Claim: Sendable {
  package enum Basis: Sendable {
    /// The claim's lines say it.
    case observed
    /// It holds in every run with these premises.
    case inferred(DiagnosisRule, from: [Int])
    case guessed(DiagnosisRule, from: [Int], assuming: Assumption)
  }

  /// What is known about the time after the claim's period.
  package enum Extent: Comparable, Sendable {
    /// A line shows that it no longer held, or it is about one moment.
    case ended
    /// Nothing shows whether it still holds.
    case open
    /// It holds when the logs end.
    case current
  }

  /// The claim's position in its ledger.
  ///
  /// Premises have lower positions.
  package let id: Int
  package let says: Proposition
  package let basis: Basis
  /// On the group's common clock.
  package let during: Interval
  package let extent: Extent
  package var lines: [SourcePosition]
  /// The part of the history or the error that the claim is about.
  package var fact: (any Fact)?

  package var kind: Proposition.Kind { says.kind }
  package var subject: Party? { says.subjects.first }
  package var isCurrent: Bool { extent == .current }
  package var isGuess: Bool { assumption != nil }
  var leadershipEnd: ClusterHistory.LeadershipEnd? { fact as? ClusterHistory.LeadershipEnd }

  package var assumption: Assumption? {
    if case .guessed(_, _, let assumption) = basis { assumption } else { nil }
  }

  package var rule: DiagnosisRule? {
    switch basis {
    case .observed: nil
    case .inferred(let rule, _), .guessed(let rule, _, _): rule
    }
  }

  package var premises: [Int] {
    switch basis {
    case .observed: []
    case .inferred(_, let premises), .guessed(_, let premises, _): premises
    }
  }

  /// The claim as an announcement words it once it has ended, with the other parties of all that it stands for.
  package func tense(isCurrent: Bool, others: [Party]) -> Claim {
    var says = says
    says.others = others
    return Claim(
      id: id, says: says, basis: basis, during: during, extent: isCurrent ? extent : .ended, lines: lines,
      fact: fact)
  }

  /// The claim as it would have been worded while it held.
  package var inPresentTense: Claim {
    Claim(id: id, says: says, basis: basis, during: during, extent: .current, lines: lines, fact: fact)
  }

  mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    lines = lines.map(move)
    fact?.relocate(move)
  }

  /// "observed", "inferred" or "guessed".
  package var basisName: String {
    switch basis {
    case .observed: "observed"
    case .inferred: "inferred"
    case .guessed: "guessed"
    }
  }
}
