/// Each server's state, carried from event to event; the members are those of the selected server.
///
/// Raft Figure 2 (State).  Nothing in it assumes that the server follows Raft. The queries are inlined, because
/// a call through a pointer would copy the whole state.
package struct CarriedState {

  /// The part that outlasts an event; a store of many groups keeps only this for each server.
  private struct Lasting {
    var incarnation = ServerIncarnation()
    @Indirect var log = CarriedLog()
    var requests = PendingRequests<SourcePosition>()
    var isWhole = false
  }

  /// The selected server, whose place in `others` is unused.
  private var slot = 0
  private var others = SlotArray(Lasting())

  package private(set) var before = ServerIncarnation()
  package private(set) var after = ServerIncarnation()
  package var log = CarriedLog()
  /// Whether each kind of change that the trace records has a line every time.
  package private(set) var isWhole = false
  /// What a finding takes for granted if it uses a value that only earlier lines show.
  package private(set) var premises: Needs = []
  /// Whether appends are such a kind.
  private var recordsAppends = false
  private var followersAppend = false
  /// The campaign that the event wins, if only an earlier line shows its term.
  package private(set) var wonCandidacy: Cited<Term>?
  package private(set) var requests = PendingRequests<SourcePosition>()
  /// The request that the event answers.
  package private(set) var answered: PendingRequests<SourcePosition>.Request?

  package init() {}

  package mutating func select(_ next: Int) {
    func exchange(with other: inout Lasting) {
      swap(&after, &other.incarnation)

      // Servers whose lines show no log go on sharing one.
      if !log.isBlank || !other.log.isBlank { swap(&log, &other.log) }
      swap(&requests, &other.requests)
      swap(&isWhole, &other.isWhole)
    }
    guard next != slot else { return }
    exchange(with: &others[slot])
    exchange(with: &others[next])
    slot = next
  }

  /// Sets what may be assumed about the time until the next event.
  package mutating func assume(isWhole: Bool, premises: Needs, recordsAppends: Bool, followersAppend: Bool) {
    if self.isWhole, !isWhole { log.forget() }
    self.isWhole = isWhole
    self.premises = premises
    self.recordsAppends = recordsAppends
    self.followersAppend = followersAppend
  }

  package mutating func follow(_ event: TraceEvent, dialect: SourceDialect) {
    before = after
    wonCandidacy = isWhole ? before.candidacy(wonBy: event) : nil
    after.advance(past: event, wonTerm: wonCandidacy?.value, dialect)
    followRequests(event)
    guard isWhole else { return }
    let showsEffect = !dialect.showsMessages && showsEffect(of: event)
    log.follow(event, dialect: dialect, isWhole: true, showsEffect: showsEffect)
    if !log.isUntouched, let term = ledTerm(after: event) { log.lastInOffice = (term, event.position) }
    if answered != nil, let request = acceptedRequest(by: event) {
      log.learn(fromAccepted: request.value, by: event)
    }
  }

  /// A trace of appends may still omit snapshots, but a server ignores any request of an earlier term.
  private func showsEffect(of event: TraceEvent) -> Bool {
    guard case .messageReceived(let message) = event.kind else { return false }
    let isStale = message.term.value ?? Term(.max) < before.term ?? .zero
    return isStale || followersAppend && message.body.type == .appendEntriesRequest
  }

  /// Ends the latest event, so that the state shows no change.
  package mutating func rest() {
    before = after
    wonCandidacy = nil
    answered = nil
    log.change = CarriedLog.Change()
  }

  private mutating func followRequests(_ event: TraceEvent) {
    if answered != nil { answered = nil }
    if event.isStart { requests = PendingRequests() }
    guard event.messageType != nil else { return }
    switch event.kind {
    case .messageReceived(let message) where message.body.replyType != nil:
      requests.add(message, rpc: event.rpc, event.position)
    case .messageSent(let message) where message.body.isResponse:
      answered = requests.answer(with: message, rpc: event.rpc)
    default: break
    }
  }

  /// Whether the log cannot have changed without a line.
  package var knowsLog: Bool { isWhole && recordsAppends }

  /// The last index, if the appends of every role have lines.
  package var writtenEnd: LogIndex? { knowsLog && followersAppend ? log.exactEnd : nil }

  /// The AppendEntries request that the event certainly accepts, with the line of its arrival.
  @inline(__always) package func acceptedRequest(by event: TraceEvent) -> Cited<AppendEntriesRequest>? {
    guard let answered, answered.isCertain, case .appendEntriesRequest(let request) = answered.message.body,
      event.message?.body.isPositive == true
    else { return nil }
    return Cited(request, at: answered.value, of: event.server)
  }

  /// The entry at an index after the event, as its line or earlier ones show it.
  @inline(__always) package func entry(at index: LogIndex, after event: TraceEvent) -> HeldEntry? {
    var stated: HeldEntry? { event.observation.moment == .after ? event.statedEntry(at: index) : nil }
    guard knowsLog, let carried = log.entry(at: index) else { return stated }
    return premises.isEmpty ? carried : carried.carried(beyond: stated)
  }

  /// The entry after which the event appends a batch.
  @inline(__always) package func predecessor(of batch: EntryBatch, _ event: TraceEvent) -> HeldEntry? {
    guard let index = batch.entries.first?.index.previous else { return nil }
    if event.observation.moment == .before, let stated = event.statedEntry(at: index) { return stated }
    guard batch.isWhole else { return nil }
    return premises.isEmpty ? log.change.predecessor : log.change.predecessor?.carried(beyond: nil)
  }

  /// The term in which the server takes its next event as leader.
  @inline(__always) package func ledTerm(at event: TraceEvent) -> Term? {
    guard event.shownRole ?? after.role == .leader else { return nil }
    if let shown = event.observation.currentTerm.value {
      return event.shownRole == .leader || after.office?.term == shown ? shown : nil
    }
    guard isWhole, event.observation.moment == .after, let office = after.office else { return nil }
    return office.isHeld && !event.mayLeave(office.term) ? office.term : nil
  }

  /// The term that the server has led and is still in after the event.
  @inline(__always) package func ledTerm(after event: TraceEvent) -> Term? {
    guard let term = after.office?.term, event.observation.moment == .after else { return nil }
    let isCarried = isWhole && after.office?.isHeld == true
    return event.termAfter == term || isCarried ? term : nil
  }
}
