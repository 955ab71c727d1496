import TraceCore

extension PropertyKind {
  public static let commitCurrentTerm = PropertyKind(
    invariant: "CommitCurrentTerm", checkedBy: CommitCurrentTermProperty.self,
    why: """
      An entry of an older term may be on a majority and still be overwritten by a later leader that never saw it \
      (Figure 8). It is committed only when a later entry from the leader's current term is committed.
      """,
    needs: ["the term of an entry that a leader commits"])
}

/// A leader advances its commit index only to an entry of its own term.
///
/// Raft §5.4.2, Figure 8 and Figure 2 (Leaders) · CCF: never commit entries of previous terms.
///
/// Followers may commit older entries, because the leader's own entry covers them. What the server committed before it led is not
/// an advance. For a commit event in a complete trace, the baseline is the incarnation's highest commit index. Otherwise it is
/// the first one shown as leader, which may be repeated or late.
struct CommitCurrentTermProperty: FactProperty {
  private struct Leadership {
    var term: Term
    /// The leader's last index at its election, if the campaign showed it.
    var lastOlder: LogIndex?
    var campaign: Witness?
    var leads: Witness?
    /// The highest commit index that predates this leadership or was already checked.
    var baseline: LogIndex?
  }

  private var leaderships = SlotArray<Leadership?>(nil)
  /// The highest commit index of the incarnation, in any role.
  private var highest = SlotArray<LogIndex?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart {
      leaderships[context.slot] = nil
      highest[context.slot] = nil
    }
    noteCampaign(event, context)
    considerLeader(event, context, &findings)
    if let commit = event.shownCommit { highest[context.slot] = max(highest[context.slot] ?? .zero, commit) }
  }

  private mutating func considerLeader(
    _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    // Where no line is missing, a term that is not shown is that of the line before.
    let shown = event.observation.currentTerm.value
    guard let term = shown ?? (context.dialect.isComplete ? context.incarnationState.term : nil),
      event.shownRole == .leader
        || event.shownRole == nil && context.incarnationState.role == .leader
          && context.incarnationState.term == term
    else { return }
    if leaderships[context.slot]?.term != term {
      leaderships[context.slot] = Leadership(term: term)
    }
    if leaderships[context.slot]?.leads == nil {
      leaderships[context.slot]?.leads = event.witness(.leads(term))
    }
    // What an event does may happen in a later term than the state before it.
    let commit = event.observation.moment == .after ? event.shownCommit : event.observation.commitIndex.value
    if let commit { evaluate(commit, event, context, &findings) }
  }

  private mutating func noteCampaign(_ event: TraceEvent, _ context: EventContext) {
    guard let log = event.candidateLog, log.candidate == event.server, let last = log.end.index.value else {
      return
    }
    if leaderships[context.slot]?.term != log.term { leaderships[context.slot] = Leadership(term: log.term) }
    guard leaderships[context.slot]?.lastOlder.map({ last < $0 }) ?? true else { return }
    leaderships[context.slot]?.lastOlder = last
    leaderships[context.slot]?.campaign = event.witness(
      .candidateLog(candidate: event.server, log.term, log.end))
  }

  private mutating func evaluate(
    _ commit: LogIndex, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    guard let leadership = leaderships[context.slot] else { return }
    var entryTerm: Observed<Term> = .unknown
    var isCommit = false
    if case .committed(let advance) = event.kind, event.observation.moment == .after {
      entryTerm = advance.entryTerm
      isCommit = true
    }
    // A complete trace has an event for every commit, but a state may show one from before the leadership.
    let showsEach = isCommit && context.dialect.isComplete
    let baseline = showsEach ? highest[context.slot] : leadership.baseline
    let isAdvance = baseline.map { commit > $0 } ?? showsEach
    leaderships[context.slot]?.baseline = max(leadership.baseline ?? .zero, commit)
    guard isAdvance, entryTerm.isKnown || leadership.lastOlder != nil else { return }
    findings.tested()
    let isOld =
      entryTerm.value.map { $0 < leadership.term } ?? (leadership.lastOlder.map { commit <= $0 } ?? false)
    guard isOld else { return }
    findings.violate(
      .commitsOldTerm(leader: event.server, leadership.term, commit, entryTerm: entryTerm), at: event,
      witnesses: [leadership.campaign, leadership.leads].compactMap { $0 }
        + [event.witness(.committed(commit, entryTerm: entryTerm))])
  }
}
