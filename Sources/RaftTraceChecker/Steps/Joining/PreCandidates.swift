/// Recognizes a pre-candidate that a recording calls a candidate: it keeps its term, and asks for pre-votes.
///
/// Dissertation §9.6. The role may be shown before the requests, so such a line is held back until the server sends a message.
struct PreCandidates {
  private struct Server {
    /// The latest term that it has shown, and the latest in which it was a true candidate.
    var term: Term?
    var campaign: Term?
    /// The latest term in which its pre-vote requests may have been sent; nil once it has campaigned or followed.
    var pollingTerm: Term?
    var held: [SourceLine] = []
  }

  private static let heldMaximum = 64

  private var servers = SlotArray<Server>(Server())
  /// Whether the recording is known to call a pre-candidate a candidate.
  private var hasRenamed = false
  private var slotsWithHeldLines: Set<Int> = []

  /// The lines to check in place of this one; nil if that is the line itself.
  mutating func lines(for line: SourceLine, slot: Int) -> [SourceLine]? {
    guard line.dialect.showsMessages else { return nil }
    let event = line.event
    noteRequest(event, slot)
    let role = event.shownRole
    let term = event.observation.currentTerm.value
    let isInDoubt = role == .candidate && (term == nil || term != servers[slot].campaign)
    guard isInDoubt || !servers[slot].held.isEmpty else {
      note(role, term, slot)
      return nil
    }
    servers[slot].held.append(line)
    let keepsTerm = term == nil || term == servers[slot].term ?? term
    let keepsRole = role == nil || role == .candidate
    let mayPrecedeRequests =
      ![.messageSent, .start, .stop, .crash].contains(event.name) && servers[slot].pollingTerm == nil
    let showsTerm = servers[slot].held[0].event.observation.currentTerm.isKnown
    if showsTerm, keepsTerm, keepsRole, mayPrecedeRequests, servers[slot].held.count <= Self.heldMaximum {
      slotsWithHeldLines.insert(slot)
      return []
    }
    return release(slot)
  }

  mutating func releaseAll() -> [SourceLine] { slotsWithHeldLines.sorted().flatMap { release($0) } }

  private mutating func noteRequest(_ event: TraceEvent, _ slot: Int) {
    if event.isStart { servers[slot] = Server(held: servers[slot].held) }
    guard event.name == .messageSent else { return }
    if event.messageType == .preVoteRequest {
      // The request carries the next term, or in some implementations the current one.
      let before = Term(max(event.messageTerm?.rawValue ?? 0, 1) - 1)
      servers[slot].pollingTerm = max(before, servers[slot].term ?? .zero)
    } else if event.messageType == .requestVoteRequest {
      servers[slot].pollingTerm = nil
      servers[slot].campaign = event.messageTerm
    }
  }

  private mutating func note(_ role: Role?, _ term: Term?, _ slot: Int) {
    guard let term else { return }
    servers[slot].term = term
    guard let role else { return }
    servers[slot].campaign = role == .candidate ? term : nil
    if role == .follower || role == .leader { servers[slot].pollingTerm = nil }
  }

  mutating func release(_ slot: Int) -> [SourceLine] {
    var lines = servers[slot].held
    servers[slot].held = []
    slotsWithHeldLines.remove(slot)
    for i in lines.indices {
      let term = lines[i].event.observation.currentTerm.value
      // Its requests may never be sent, as when it crashes first.
      let keepsTerm = term == servers[slot].term && term != servers[slot].campaign
      let isPolling = term == servers[slot].pollingTerm || hasRenamed && keepsTerm
      if lines[i].event.shownRole == .candidate, term != nil, isPolling {
        hasRenamed = true
        if lines[i].event.kind == .roleChanged(.candidate) {
          lines[i].event.kind = .roleChanged(.preCandidate)
        }
        if lines[i].event.observation.role == .known(.candidate) {
          lines[i].event.observation.role = .known(.preCandidate)
        }
      }
      note(lines[i].event.shownRole, term, slot)
    }
    return lines
  }
}
