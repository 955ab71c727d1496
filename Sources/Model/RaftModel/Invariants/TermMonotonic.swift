/// A server's term never decreases, even across restarts.
///
/// Raft §5.1 and Figure 2 (Persistent state).
public enum TermMonotonic: Invariant {
  public static let sentence = "a server's term never decreases, even across restarts"
  public static let reference = "Raft §5.1, Figure 2"
  public static let layer = InvariantLayer.accounting
  public static let concerns: StepAspects = [.term]

  public static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    let old = before[i].currentTerm
    let new = after[i].currentTerm
    guard new != old else { return .notConcerned }
    return Judgement(new > old, otherwise: "the term of \(i.modelName) decreases from \(old) to \(new)")
  }
}
