import TraceFormat

extension ClusterWarning {
  /// The warning under which `--fail-on` and JSON know a violation among guessed events; nil if it has none.
  init?(suspecting violation: Finding) {
    var fact = Contradiction(violation.witnesses)
    let kind: WarningKind
    switch violation.values {
    case .twoLeaders(let first, let second, let term):
      kind = .suspectedTwoLeaders
      fact.leaders = [first, second]
      fact.term = term
    case .votesTwice:
      kind = .suspectedSecondVote
      fact.subject = violation.culprit
      fact.term = violation.term
    case .differentEntriesCommitted: kind = .suspectedDivergence
    default: return nil
    }
    self.init(kind, group: violation.group, facts: [fact])
  }

  /// Whether it says nothing that the report's violations do not.
  package var repeatsViolation: Bool { facts.allSatisfy { $0 is Contradiction } }
}
