public import TraceEvents

extension RaftRules {
  /// Leader `i` appends a new configuration to its log and uses it immediately.
  ///
  /// Dissertation §4.1 (one server at a time) · Raft §6 and dissertation §4.3 (joint consensus).
  public func changeMembership(
    _ i: ServerID, to target: Membership, in state: inout ClusterState
  ) throws(DisabledAction) {
    let membership = membershipInUse(by: i, in: state)
    try mayChangeMembership(i, in: state)
    try checkTarget(target, from: membership)
    try require(
      isOneStep(from: membership, to: target), "at most one added or removed voter",
      found: .servers(membership.votersChanged(to: target)))

    let next = transition(from: membership, to: target)
    state[i].log.append(.membership(term: state[i].currentTerm, next))
    advanceCommitIndex(i, in: &state)
  }

  /// Whether the change is allowed: joint consensus allows any, otherwise at most one voter may change.
  ///
  /// Dissertation §4.1: if two configurations differ by one voter, their majorities overlap.
  public func isOneStep(from membership: Membership, to target: Membership) -> Bool {
    options.membershipChange == .joint
      || RaftCondition.isSingleServerChange(from: membership.voters, to: target.voters)
  }

  /// The configuration that a change begins with: C_old,new where voters change by joint consensus, otherwise the target.
  ///
  /// Raft §6 · dissertation §4.3.
  public func transition(from membership: Membership, to target: Membership) -> Membership {
    var next = target
    if options.membershipChange == .joint, !membership.votersChanged(to: target).isEmpty {
      next.outgoingVoters = membership.voters
    }
    return next
  }

  /// Checks that the target is new, has a voter, is not joint, and has no server as both voter and learner.
  private func checkTarget(_ target: Membership, from membership: Membership) throws(DisabledAction) {
    try require(target != membership, "a target other than configuration(i)", found: .membership(target))
    try require(!target.voters.isEmpty, "a target with a voter", found: .membership(target))
    try require(!target.isJoint, "a target that is not joint", found: .membership(target))
    let both = target.voters.intersection(target.learners)
    try require(both.isEmpty, "a target in which no server is both voter and learner", found: .servers(both))
    try require(options.hasLearners || target.learners.isEmpty, "the option hasLearners", found: .off)
  }

  /// Checks that leader `i` may begin a change: none is under way, and it has committed in its own term.
  ///
  /// Dissertation §4.1 · the correction of 2015 (raft-dev, "bug in single-server membership changes"); joint consensus does
  /// not need it.
  public func mayChangeMembership(_ i: ServerID, in state: ClusterState) throws(DisabledAction) {
    try require(options.membershipChange != .none, "the option membershipChange", found: .off)
    try require(state[i].role == .leader, "role(i) = leader", found: .role(state[i].role))
    try require(
      state[i].transferTarget == nil, "transferTarget(i) = none", found: .server(state[i].transferTarget))
    try require(
      !membershipInUse(by: i, in: state).isJoint, "a configuration(i) that is not joint",
      found: .membership(membershipInUse(by: i, in: state)))
    try require(
      hasCommittedMembership(i, in: state), "index of configuration(i) ≤ commitIndex(i)",
      found: .index(state[i].log.membershipIndex))
    try require(
      options.membershipChange == .joint || hasCommittedInOwnTerm(i, in: state),
      "term of log(i) at commitIndex(i) = currentTerm(i)",
      found: .term(state[i].log.term(at: state[i].commitIndex) ?? .zero))
    try require(!state[i].log.isFull, "length of log(i) < 16", found: .count(state[i].log.count))
  }

  /// Whether the latest configuration of leader `i` is committed.
  ///
  /// Dissertation §4.1 · Raft §6: both the next change and the end of joint consensus wait for this.
  public func hasCommittedMembership(_ i: ServerID, in state: ClusterState) -> Bool {
    state[i].log.membershipIndex <= state[i].commitIndex
  }
}
