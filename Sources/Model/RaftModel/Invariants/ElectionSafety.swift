import TraceEvents

/// At most one leader is elected in a given term.
///
/// Raft §5.2 and Figure 3 · dissertation Lemma 2.
///
/// It is checked against the history of elections, because the first winner of a term may have stepped down
/// before the second one wins.
package enum ElectionSafety: Invariant {
  package static let sentence = "at most one leader is elected in a given term"
  package static let reference = "Raft §5.2, Figure 3"
  package static let layer = InvariantLayer.harm
  package static let concerns: StepAspects = [.role, .term]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after[i].role == .leader else { return .notConcerned }
    let term = after[i].currentTerm
    guard before[i].role != .leader || before[i].currentTerm != term else { return .notConcerned }
    guard let other = before.history.leader(of: term), other != i else { return .held }
    return .violated("\(other.modelName) and \(i.modelName) both won term \(term)")
  }
}
