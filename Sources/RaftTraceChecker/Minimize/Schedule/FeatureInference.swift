import RaftModel
import TraceFormat

/// Infers from the lines of a trace which optional parts of Raft the implementation has.
struct FeatureInference {
  /// The features seen so far.
  var options = ModelOptions()
  private var largestBatch = 0
  /// Whether a leader sent fewer entries than it had.
  private var cutsBatches = false

  /// The options after the last line.
  ///
  /// The size of a batch is limited only if the trace shows a limit.
  var finalOptions: ModelOptions {
    var options = options
    if cutsBatches, largestBatch > 0 { options.entriesPerMessageMaximum = UInt8(min(largestBatch, 4)) }
    return options
  }

  mutating func note(_ role: Role) {
    if role == .learner { options.hasLearners = true }
    if role == .preCandidate { options.hasPreVote = true }
  }

  /// Notes a configuration that a membership change leads to.
  mutating func note(_ membership: Membership) {
    if !membership.learners.isEmpty { options.hasLearners = true }
    if membership.isJoint {
      options.membershipChange = .joint
    } else if options.membershipChange == .none {
      options.membershipChange = .oneServer
    }
  }

  /// Notes how many entries a leader sends at once, and whether it sends them before earlier ones are acknowledged.
  mutating func note(request: Packet, from sender: ServerView) {
    let count = request.entries.count
    largestBatch = max(largestBatch, count)
    if count > 0, request.lastNewIndex < sender.log.lastIndex { cutsBatches = true }
    if sender.role == .leader, sender.log.isKnown,
      request.prevLog.index > sender.acknowledged[request.destination]
    {
      options.pipelinesEntries = true
    }
  }
}
