/// Joins the lines of a handler that logs after each assignment.
///
/// Raft Figure 2: the term, the role and the vote change in one step. A line that shows only a part of such a change is held
/// back. If the server's next lines complete the change, the line is given the final state; otherwise it is passed on as it is.
struct AssignmentJoiner {
  private struct State: Equatable {
    var term: Term
    var role: Observed<Role>
    var vote: Observed<ServerID?>

    init?(_ event: TraceEvent) {
      guard let term = event.observation.currentTerm.value else { return nil }
      self.term = term
      role = Observed(event.shownRole)
      vote = event.observation.votedFor
    }
  }

  private struct Server {
    /// The state before the lines that are held back.
    var state: State?
    /// The term of the message that the server is handling.
    var receivedTerm: Term?
    var held: [SourceLine] = []
  }

  /// A step assigns the term, the role and the vote, so at most two lines precede its last one.
  private static let heldMaximum = 2

  private var servers = SlotArray<Server>(Server())
  private(set) var slotsWithHeldLines: Set<Int> = []

  /// Takes in the next event of a server.
  ///
  /// - Parameter released: gets the lines that must be checked before the event.
  /// - Returns: whether the event is held back.
  mutating func holds(_ line: SourceLine, slot: Int, released: inout [SourceLine]) -> Bool {
    let event = line.event
    let shown = State(event)
    if let shown, event.messageType == nil, isPartial(event, shown, slot, line.dialect),
      servers[slot].held.count < Self.heldMaximum,
      servers[slot].held.last.map({ State($0.event) != shown }) ?? true
    {
      servers[slot].held.append(line)
      slotsWithHeldLines.insert(slot)
      return true
    }
    if !servers[slot].held.isEmpty {
      let completes = shown.map { self.completes(event, $0, slot) } ?? false
      let lines = release(slot)
      released += completes ? lines.compactMap { Self.completed($0, by: event) } : lines
    }
    servers[slot].state = shown
    servers[slot].receivedTerm = event.name == .messageReceived ? event.messageTerm : nil
    return false
  }

  /// Passes on the lines that are still held back.
  mutating func release(_ slot: Int) -> [SourceLine] {
    defer { servers[slot].held = [] }
    slotsWithHeldLines.remove(slot)
    return servers[slot].held
  }

  /// Whether a line that only reports state shows a combination that no step of Raft leads to.
  private func isPartial(_ event: TraceEvent, _ shown: State, _ slot: Int, _ dialect: SourceDialect) -> Bool {
    switch event.kind {
    case .observed, .roleChanged(.follower), .roleChanged(.candidate), .campaignStarted: break
    default: return false
    }
    guard event.observation.moment == .after, let before = servers[slot].state, shown != before else {
      return false
    }
    let received = servers[slot].receivedTerm ?? .zero
    let keepsVote = shown.vote == before.vote && shown.vote.value.flatMap { $0 } != nil
    if received > before.term {
      if shown.term == before.term { return dialect.isComplete }
      guard shown.term == received else { return false }
      let keepsRole = shown.role == before.role && [.leader, .candidate].contains(shown.role.value)
      return event.name == .observed && keepsRole || dialect.isComplete && keepsVote
    }
    // Where lines may be missing, they can explain any other combination.
    guard dialect.isComplete else { return false }
    if shown.term == before.term {
      return shown.role == .known(.candidate) && before.role.isKnown && before.role != shown.role
        || shown.vote == .known(event.server) && before.vote.isKnown && before.vote != shown.vote
    }
    guard shown.term == before.term.next, event.newRole != .follower else { return false }
    return shown.role == .known(.follower) && dialect.showsMessages
      || shown.role == .known(.candidate) && keepsVote && shown.vote != .known(event.server)
  }

  /// Whether a line shows the final state of the step that the held lines began.
  private func completes(_ event: TraceEvent, _ shown: State, _ slot: Int) -> Bool {
    guard event.observation.moment == .after, let before = servers[slot].state,
      let last = servers[slot].held.last.flatMap({ State($0.event) }), shown != last
    else { return false }
    switch event.kind {
    case .start, .stop, .crash, .messageReceived, .roleChanged(.leader): return false
    default: break
    }
    let received = servers[slot].receivedTerm ?? .zero
    if received > before.term { return shown.term == received && shown.role != .known(.leader) }
    return shown.term == before.term.next && shown.role == .known(.candidate)
  }

  /// The line with the state after the whole step; nil if it then says nothing new.
  private static func completed(_ line: SourceLine, by last: TraceEvent) -> SourceLine? {
    if case .roleChanged(let role) = line.event.kind, role != last.shownRole { return nil }
    guard line.event.name != .observed else { return nil }
    var line = line
    line.event.observation.currentTerm = last.observation.currentTerm
    line.event.observation.role = Observed(last.shownRole)
    // The vote for another server is a later part of the handler.
    let vote = last.observation.votedFor
    line.event.observation.votedFor = vote.isKnown && vote != .known(last.server) ? .known(nil) : vote
    return line
  }
}
