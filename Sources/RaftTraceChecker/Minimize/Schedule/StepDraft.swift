import RaftModel
import TraceFormat

/// A step while its lines are gathered.
struct StepDraft {
  var action: Action
  var server: ServerID
  var lines: Range<Int>
  var shown: ShownServer?
  var sent: [Packet] = []
  /// Whether it sent a message that the model cannot represent exactly.
  var sendsMore = false
  /// Whether the received request was answered.
  var isAnswered = false
  // These five record what the step's lines have shown, so that a later line can find its step.
  var hasCampaigned = false
  var hasOwnVote = false
  var hasWon = false
  var hasAppended = false
  var hasCommitted = false
  /// Whether a line has reported the decision on the received vote request.
  var isDecided = false
  /// The server's term before it, as far as lines show it.
  var termBefore = Term.zero
  /// The configuration that is proposed in it.
  var proposal: Membership?
  /// Whether it handles an inferred request, whose receipt has no line.
  var isImplied = false
  /// The roles that its lines report a change to.
  var roles: [Role] = []
  /// Whether a crash was logged and the restart not yet.
  var awaitsStart = false
  /// Whether it stands for a client's call whose entry has not been appended.
  var awaitsEntry = false

  var isProposal: Bool { proposal != nil }

  /// Whether it only sends a message.
  var isSending: Bool {
    switch action {
    case .sendAppendEntries, .sendHeartbeat, .sendInstallSnapshot, .transferLeadership: true
    case .electionTimeout, .clientAppend, .receive, .lose, .restart, .stepDown, .apply, .takeSnapshot,
      .changeMembership, .leaveJointMembership, .abortTransfer, .requestRead:
      false
    }
  }

  /// Whether a server may begin to campaign in it.
  var mayCampaign: Bool {
    switch action {
    case .electionTimeout: true
    case .receive(let packet, again: _): packet.kind == .timeoutNow || packet.kind == .preVoteResponse
    case .clientAppend, .sendAppendEntries, .sendHeartbeat, .lose, .restart, .stepDown, .apply, .takeSnapshot,
      .sendInstallSnapshot, .changeMembership, .leaveJointMembership, .transferLeadership, .abortTransfer,
      .requestRead:
      false
    }
  }

  mutating func add(line: Int) {
    lines = lines.isEmpty ? line..<line + 1 : min(lines.lowerBound, line)..<max(lines.upperBound, line + 1)
  }
}
