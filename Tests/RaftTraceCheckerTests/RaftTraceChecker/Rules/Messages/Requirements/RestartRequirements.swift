import RaftTraceChecker
import TraceFormat

/// Raft Figure 2: what is on disk.
extension RequirementPair {
  static let restarts = [
    RequirementPair(.restartKeepsTerm) {
      $0.start("n1") { $0.term = 2 }
      $0.start("n1") { $0.term = 1 }
    } conforming: {
      $0.start("n1") { $0.term = 2 }
      $0.start("n1")
    },
    RequirementPair(.restartKeepsVote) {
      $0.start("n1") {
        $0.term = 1
        $0.vote = "n2"
      }
      $0.start("n1") { $0.vote = nil }
    } conforming: {
      $0.start("n1") {
        $0.term = 1
        $0.vote = "n2"
      }
      $0.start("n1")
    },
    RequirementPair(.restartKeepsLog) {
      $0.leadAlone("n1")
      $0.append("n1", [$0.entry(1, 1)])
      $0.start("n1") {
        $0.role = .follower
        $0.last = (0, 0)
      }
    } conforming: {
      $0.leadAlone("n1")
      $0.append("n1", [$0.entry(1, 1)])
      $0.start("n1") { $0.role = .follower }
    },
  ]
}
