import RaftModel
import TraceCore

extension PropertyKind {
  public static let commitQuorum = PropertyKind(
    invariant: "CommitQuorum", checkedBy: CommitQuorumProperty.self,
    why: """
      An entry is safe when a majority stores it, because every later leader needs a vote from that majority. A leader that \
      commits earlier acknowledges writes that the next leader may not have.
      """,
    needs: ["acknowledgements and members, in a trace of every step"])
}

/// A leader commits an index only once a quorum of its configuration has acknowledged it.
///
/// Raft §5.3, §5.4.2 and Figure 2 (Leaders: a majority of matchIndex[i] ≥ N).
///
/// Checked only in a complete trace that shows the configuration: an acknowledgement that no line shows may still have
/// arrived. The leader counts itself without a message. A server whose own lines show that the entry is not on its disk
/// does not count: see `UnwrittenCommits`.
struct CommitQuorumProperty: FactProperty {
  private struct Leadership {
    /// The term, and the line that shows the election in it; the first line need not show it.
    var elected: (term: Term, witness: Witness)?
    var commit: LogIndex?
    /// Whether the trace shows the server before its election, and therefore every acknowledgement of the term.
    var isShownFromElection = false
  }

  private var leaderships = SlotArray<Leadership?>(nil)
  /// An upper bound on each server's commit index: what it recovered at its start, and what it has shown since.
  private var commitBounds = SlotArray<LogIndex?>(nil)
  private var acknowledgements = SlotArray<ResponseTally>(ResponseTally())
  private var violations = MessageViolations()
  private var unwritten = UnwrittenCommits()

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard context.dialect.isComplete else { return }
    unwritten.consider(event, context)
    if event.isStart { acknowledgements[context.slot] = ResponseTally() }
    if let term = event.observation.currentTerm.value { acknowledgements[context.slot].enter(term) }
    switch event.kind {
    case .start: leaderships[context.slot] = nil
    case .roleChanged(.leader): begin(event, context)
    case .roleChanged: leaderships[context.slot] = nil
    case .messageReceived(let message): note(message, event, context)
    case .committed(let commit): evaluate(commit, event, context)
    default: break
    }
    boundCommit(event, context)
  }

  private mutating func boundCommit(_ event: TraceEvent, _ context: EventContext) {
    if event.isStart { commitBounds[context.slot] = event.shownCommit ?? event.observation.lastHeldIndex }
    guard var bound = commitBounds[context.slot] else { return }
    bound = max(bound, event.observation.commitIndex.value ?? .zero)
    commitBounds[context.slot] = bound
    if case .snapshotInstalled(let snapshot) = event.kind {
      commitBounds[context.slot] = max(bound, snapshot.lastIncludedIndex)
    } else if case .committed(let commit) = event.kind {
      commitBounds[context.slot] = max(bound, commit.index)
    }
  }

  private mutating func begin(_ event: TraceEvent, _ context: EventContext) {
    let elected = event.termAfter.map { ($0, event.witness(.becameLeader($0))) }
    if let term = elected?.0, let known = leaderships[context.slot]?.elected?.term, term != known {
      leaderships[context.slot] = nil
    }
    // A source may report the same election again, with more fields.
    var leadership =
      leaderships[context.slot]
      ?? Leadership(
        isShownFromElection: context.state.before.role == .candidate
          || context.state.before.incarnation > 0)
    if leadership.elected == nil { leadership.elected = elected }
    if leadership.commit == nil { leadership.commit = event.observation.commitIndex.value }
    leaderships[context.slot] = leadership
  }

  private mutating func note(_ message: Message, _ event: TraceEvent, _ context: EventContext) {
    // If every message has a line and receipts do appear, a trace without any acknowledgement proves that none arrived.
    if context.dialect.showsMessages { violations.noteMessage(in: event.group) }
    let index: LogIndex
    switch message.body {
    case .appendEntriesResponse(let response):
      violations.noteMessage(in: event.group)
      if response.success == .known(false) { return }
      // A response without an index may acknowledge any entry.
      index = response.matchIndex.value ?? LogIndex(.max)
    case .installSnapshotResponse(let response): index = response.matchIndex.value ?? LogIndex(.max)
    default: return
    }
    acknowledgements[context.slot].note(
      message.source, in: message.term, through: index,
      lineShowsTerm: event.observation.currentTerm.isKnown)
  }

  /// The term in which a leader commits: the one on the line, or else its own if the entry is from that term.
  private mutating func term(
    of commit: CommitAdvance, _ leadership: Leadership, _ event: TraceEvent, _ context: EventContext
  ) -> Term? {
    if let term = event.termAfter { return term == leadership.elected?.term ?? term ? term : nil }
    guard !event.observation.currentTerm.isKnown, let term = leadership.elected?.term,
      context.state.before.term == term, commit.entryTerm == .known(term)
    else { return nil }
    acknowledgements[context.slot].enter(term)
    return term
  }

  /// Whether the leader itself advanced its commit index, rather than reporting one that it had at its election.
  private func isAdvance(
    _ commit: CommitAdvance, in term: Term, _ leadership: Leadership, _ context: EventContext
  ) -> Bool {
    if let known = leadership.commit { return commit.index > known }
    guard leadership.isShownFromElection else { return false }
    return commit.entryTerm == .known(term) || commitBounds[context.slot].map { commit.index > $0 } ?? false
  }

  private mutating func evaluate(_ commit: CommitAdvance, _ event: TraceEvent, _ context: EventContext) {
    guard let leadership = leaderships[context.slot], let term = term(of: commit, leadership, event, context)
    else { return }
    let index = commit.index
    leaderships[context.slot]?.commit = index
    guard isAdvance(commit, in: term, leadership, context),
      let configuration = context.configuration(of: event)
    else { return }
    let acknowledged = acknowledgements[context.slot]
    violations.tested(in: event.group, by: configuration)
    let holds = { (server: ServerID) in
      server == event.server || acknowledged.mayAcknowledge(server, through: index)
    }
    let line = event.witness(ofCommit: index)
    let lists = configuration.lists
    guard let voters = Quorum.votersWithoutMajority(in: lists, by: holds) else {
      let members = lists.voters + lists.outgoingVoters.filter { !lists.voters.contains($0) }
      return unwritten.note(
        UnwrittenCommits.Commit(
          line: line, group: event.group, index: index, term: term, election: leadership.elected?.witness,
          configuration: configuration, counted: members.filter(holds)), event, context)
    }
    violations.hold(
      Violation(
        property: .commitQuorum, group: event.group,
        clash: .committedWithoutQuorum(
          event.server, index, term, acknowledgements: voters.count(where: holds),
          voters: voters.count),
        witnesses: [leadership.elected?.witness, line].compactMap { $0 },
        firstUnexplained: event.position), by: configuration)
  }

  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {
    for (violation, configuration, isPresumed) in unwritten.finish() {
      // A missing write needs no message as evidence, so it counts in a cluster of one server too.
      if configuration.isLasting {
        violations.hold(violation, by: configuration)
      } else {
        findings.violate(violation, unless: isPresumed ? .writesAreNotLogged : nil)
      }
    }
    violations.publish(&findings, names.quorums)
  }
}
