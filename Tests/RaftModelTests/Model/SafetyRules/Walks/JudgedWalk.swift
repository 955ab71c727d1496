import RaftModel
import RaftTraceTestSupport
import SafetyRules
import TraceEvents

/// A seeded run of a model with the answers of the six rules, up to the first contradicted step.
struct JudgedWalk {
  /// A step that Figure 2 alone does not have, or that lowers a value.
  enum Situation: CaseIterable {
    case snapshotInstalled
    case jointCommit
    case commitBesideLearner
    case campaignAfterPreVote
    case commitLostInRestart

    fileprivate func occurs(in step: WalkStep) -> Bool {
      let decidesCommit = step.isLeaders && step.after.commitIndex > step.before.commitIndex
      return switch self {
      case .snapshotInstalled: step.after.log.snapshot.position.index > step.before.log.lastIndex
      case .jointCommit: decidesCommit && step.after.membership.isJoint
      case .commitBesideLearner: decidesCommit && !step.after.membership.learners.isEmpty
      case .campaignAfterPreVote: step.before.role == .preCandidate && step.newVote == step.server
      case .commitLostInRestart: step.after.commitIndex < step.before.commitIndex
      }
    }
  }

  private static let stepMaximum = 600

  private var clausesByAnswer: [Support: Set<Clause>] = [:]
  private(set) var situations: Set<Situation> = []

  init(_ model: RaftModel, seed: UInt64, snapshots: WalkHistory.Snapshots = .expanded) {
    var walk = WeightedWalk(model, seed: seed)
    var judge = WalkJudge(snapshots: snapshots)
    for _ in 0..<Self.stepMaximum where clauses(.contradicted).isEmpty {
      guard let step = walk.next().flatMap(WalkStep.init) else { continue }
      for answer in judge.judge(step) { clausesByAnswer[answer.support, default: []].insert(answer.clause) }
      situations.formUnion(Situation.allCases.filter { $0.occurs(in: step) })
    }
  }

  /// The clauses that gave this answer about some step.
  func clauses(_ support: Support) -> Set<Clause> { clausesByAnswer[support, default: []] }
}
