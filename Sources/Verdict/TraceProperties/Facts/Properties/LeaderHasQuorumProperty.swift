import RaftModel
import TraceCore

extension PropertyKind {
  public static let leaderHasQuorum = PropertyKind(
    invariant: "LeaderHasQuorum", checkedBy: LeaderHasQuorumProperty.self,
    why: """
      Any two majorities share a server, and that server votes only once, so a term has at most one leader. A joint \
      configuration requires majorities of both the old and the new voters.
      """,
    needs: ["votes and members, in a trace of every step"])
}

/// A server becomes leader only with the votes of a quorum of its configuration.
///
/// Raft §5.2 and Figure 2 (Candidates) · §6 for joint configurations.
///
/// Checked only in a complete trace that shows the configuration, and the incarnation or the campaign from its beginning: a vote
/// that no line shows may still have been given. The leader's own vote needs no message.
struct LeaderHasQuorumProperty: FactProperty {
  private struct Candidate {
    var votes = ResponseTally()
    /// The lowest term that the incarnation showed.
    var lowestTerm: Term?
    /// The last term in which it was shown to have voted for itself.
    var ownVote: Term?
    /// Whether the trace shows the incarnation's start or the beginning of a campaign.
    var isShownFromBeginning = false
    /// The line that shows the campaign of a term.
    var campaign: (term: Term, witness: Witness)?

    /// Whether votes of a term may have been counted before the first line.
    func mayHaveEarlierVotes(in term: Term) -> Bool {
      !isShownFromBeginning && lowestTerm.map { $0 >= term } ?? true
    }
  }

  private var candidates = SlotArray<Candidate>(Candidate())
  private var violations = MessageViolations()

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard context.dialect.isComplete else { return }
    switch event.kind {
    case .start:
      candidates[context.slot] = Candidate()
      candidates[context.slot].isShownFromBeginning = true
    case .roleChanged(.candidate): candidates[context.slot].isShownFromBeginning = true
    default: break
    }
    if let term = event.observation.currentTerm.value { note(term, event, context) }
    switch event.kind {
    case .messageReceived(let message): note(message, event, context)
    case .roleChanged(.leader): evaluate(event, context)
    default: break
    }
  }

  private mutating func note(_ term: Term, _ event: TraceEvent, _ context: EventContext) {
    candidates[context.slot].votes.enter(term)
    candidates[context.slot].lowestTerm = min(candidates[context.slot].lowestTerm ?? term, term)
    if event.observation.votedFor == .known(event.server) { candidates[context.slot].ownVote = term }
    if event.shownRole == .candidate, candidates[context.slot].campaign?.term != term {
      candidates[context.slot].campaign = (term, event.witness(.becameCandidate(term)))
    }
  }

  private mutating func note(_ message: Message, _ event: TraceEvent, _ context: EventContext) {
    guard case .requestVoteResponse(let response) = message.body else { return }
    violations.noteMessage(in: event.group)
    guard response.voteGranted != .known(false) else { return }
    candidates[context.slot].votes.note(
      message.source, in: message.term, lineShowsTerm: event.observation.currentTerm.isKnown)
  }

  private mutating func evaluate(_ event: TraceEvent, _ context: EventContext) {
    let candidate = candidates[context.slot]
    // A repeated report of the leadership may show a later configuration.
    guard context.state.before.role != .leader, let term = event.termAfter,
      !candidate.mayHaveEarlierVotes(in: term),
      let configuration = context.configuration(of: event)
    else { return }
    violations.tested(in: event.group, by: configuration)
    // The leader's own vote needs no message, unless it voted for another server.
    let hasOwn =
      if case .known(let voted?) = event.observation.votedFor {
        voted == event.server || candidate.ownVote == term
      } else {
        true
      }
    let hasVoted = { (server: ServerID) in
      hasOwn && server == event.server || candidate.votes.mayAcknowledge(server)
    }
    guard let voters = Quorum.votersWithoutMajority(in: configuration.lists, by: hasVoted) else { return }
    let campaign = candidate.campaign.flatMap { $0.term == term ? $0.witness : nil }
    violations.hold(
      Violation(
        property: .leaderHasQuorum, group: event.group,
        clash: .electedWithoutQuorum(
          event.server, term, votes: voters.count(where: hasVoted), voters: voters.count),
        witnesses: [campaign, event.witness(.becameLeader(term))].compactMap { $0 },
        firstUnexplained: event.position), by: configuration)
  }

  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {
    violations.publish(&findings, names.quorums)
  }
}
