import TraceCore

extension PropertyKind {
  public static let prevLogConform = PropertyKind(
    invariant: "PrevLogConform", checkedBy: PrevLogConformProperty.self,
    why: """
      An acknowledgement means that the follower's log matches the leader's up to that index. If a follower accepts entries \
      after a gap or after an entry from a different term, the logs do not match. The leader may then commit an entry that \
      no majority stores.
      """,
    needs: ["a request, its response and the follower's log, in a trace of every step"])
}

/// A follower acknowledges entries only if it holds the entry before them.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, rule 2).
///
/// Checked only in a complete trace. An acknowledgement gives an index, but not the request that it answers. It is a violation
/// only if every request of the term that ends at that index had to be rejected, and the index is beyond the commit index, which
/// is a legal reply to a stale request.
struct PrevLogConformProperty: FactProperty {
  /// A request of the current term, by the index that accepting it would acknowledge.
  private struct Request {
    var reaches: LogIndex
    var rpc: UInt64?
    var mismatch: Mismatch?
  }

  /// Why a request has to be refused.
  private struct Mismatch {
    var previous: LogPosition
    /// The term of the follower's own entry there; nil where it has none.
    var own: Term?
    var witness: Witness
  }

  private struct Follower {
    var term: Term?
    var requests: [Request] = []
    /// Whether the term has a request that `requests` lacks: an incomplete one, a snapshot or an evicted one.
    var hasVagueRequest = false
    /// A stale request may be answered with the commit index, which is not beyond the end of the log.
    var log = LongestLog()
  }

  /// An upper bound on a server's last log index.
  private struct LongestLog {
    /// Nil if there is no bound.
    private(set) var end: LogIndex?

    /// Notes that the log may have grown.
    mutating func mayEnd(at index: LogIndex?) {
      guard let known = end, let index else {
        end = nil
        return
      }
      end = max(known, index)
    }

    /// Takes in what an event shows of the log, or does to it, apart from requests.
    mutating func consider(_ event: TraceEvent) {
      if event.observation.moment == .before { end = event.observation.lastHeldIndex ?? end }
      switch event.kind {
      case .start: end = nil
      case .entriesAppended(let batch): end = batch.isWhole ? batch.entries.last?.index ?? end : nil
      case .logTruncated(let index): end = index.previous
      case .snapshotInstalled(let snapshot): mayEnd(at: snapshot.lastIncludedIndex)
      default: break
      }
      if event.observation.moment == .after { end = event.observation.lastHeldIndex ?? end }
      if let commit = event.shownCommit { mayEnd(at: commit) }
    }
  }

  private static let requestMaximum = 64

  private var followers = SlotArray<Follower>(Follower())

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard context.dialect.isComplete, !context.dialect.divergences.contains(.acknowledgesLastIndex) else {
      return
    }
    if event.isStart { followers[context.slot] = Follower() }
    followers[context.slot].log.consider(event)
    switch event.kind {
    case .messageReceived(let message):
      if case .appendEntriesRequest(let request) = message.body { note(request, message, event, context) }
      if case .installSnapshotRequest(let request) = message.body {
        followers[context.slot].hasVagueRequest = true
        followers[context.slot].log.mayEnd(at: request.snapshot.lastIncludedIndex)
      }
    case .messageSent(let message):
      if case .appendEntriesResponse(let response) = message.body, response.success == .known(true) {
        evaluate(response, message, event, context, &findings)
      }
    default: break
    }
  }

  private mutating func note(
    _ request: AppendEntriesRequest, _ message: Message, _ event: TraceEvent, _ context: EventContext
  ) {
    if let term = message.term.value, term != followers[context.slot].term {
      followers[context.slot].term = term
      followers[context.slot].requests = []
      followers[context.slot].hasVagueRequest = false
    }
    guard let reach = request.reach, message.term.isKnown else {
      followers[context.slot].hasVagueRequest = true
      followers[context.slot].log.mayEnd(at: request.reach)
      return
    }
    let mismatch = mismatch(request, event, context)
    if mismatch == nil { followers[context.slot].log.mayEnd(at: reach) }
    followers[context.slot].requests.append(Request(reaches: reach, rpc: event.rpc, mismatch: mismatch))
    if followers[context.slot].requests.count > Self.requestMaximum {
      followers[context.slot].requests.removeFirst()
      followers[context.slot].hasVagueRequest = true
    }
  }

  private func mismatch(
    _ request: AppendEntriesRequest, _ event: TraceEvent, _ context: EventContext
  ) -> Mismatch? {
    guard let previous = request.prevLog.value, previous.index > .zero else { return nil }
    var witness: Witness { event.witness(.askedToAppend(after: previous)) }
    if let own = context.state.log.change.predecessor?.entry.term.value {
      return own == previous.term ? nil : Mismatch(previous: previous, own: own, witness: witness)
    }
    guard event.observation.moment == .before, let last = event.observation.lastHeldIndex,
      last < previous.index
    else { return nil }
    return Mismatch(previous: previous, own: nil, witness: witness)
  }

  private func evaluate(
    _ response: AppendEntriesResponse, _ message: Message, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    let follower = followers[context.slot]
    guard let index = response.matchIndex.value, message.source == event.server,
      message.destination != .known(event.server),
      message.term == Observed(follower.term), !follower.hasVagueRequest
    else { return }
    guard let latest = follower.requests.last(where: { $0.reaches == index && $0.rpc == event.rpc ?? $0.rpc })
    else { return }
    findings.tested()
    guard let mismatch = latest.mismatch,
      follower.requests.allSatisfy({ $0.reaches != index || $0.mismatch != nil }),
      let highestCommit = event.observation.commitIndex.value ?? follower.log.end, index > highestCommit
    else { return }
    findings.violate(
      .acknowledgedBehindOther(event.server, index, previous: mismatch.previous, own: mismatch.own),
      at: event, witnesses: [mismatch.witness, event.witness(.acknowledged(index))])
  }
}
