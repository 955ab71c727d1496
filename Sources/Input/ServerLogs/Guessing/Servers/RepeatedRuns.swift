import TraceEvents

/// Finds where a log of all servers begins another run, if no tester says so.
package struct RepeatedRuns {
  /// What a server's earlier lines show, without the parts that are costly to copy.
  struct Standing {
    var logsStarts = false
    var role: Role?
    var term: UInt64 = 0
    var ledTerm: UInt64 = 0
  }

  /// The servers whose latest term was back at the beginning.
  private var fallen: Set<ServerID> = []
  private(set) var count = 1
  private var highestTerm: UInt64?
  /// Whether the previous line was of a new server that is in the first term, long after the others.
  private var followsNewcomer = false
  /// Whether no line has shown a term since a heading.
  private var followsHeading = false
  /// Whether the latest line of a server precedes a test's result, or a heading with a name.
  private var followsTitle = false
  /// Whether such a line, or another heading, precedes the latest run.
  private(set) var isAnnounced = false

  /// Whether the starts of the servers cannot tell the runs apart.
  var hasUnevenStarts = false
  /// Whether the run has had a leader, and whether a server has started since.
  private var hasLeader = false
  private var followsStart = false

  mutating func consider(_ line: Span<UInt8>) {
    guard highestTerm != nil || hasLeader, let heading = RunHeading(line) else { return }
    followsHeading = true
    if heading.name != nil { followsTitle = true }
  }

  mutating func noteResult() {
    guard highestTerm != nil || hasLeader else { return }
    followsHeading = true
    followsTitle = true
  }

  /// Whether a line begins a run: its server campaigns for the first term again, or is the second that is back in it.
  mutating func isBegun(
    by event: LineEvent, _ line: LineContext, of server: ServerID, in state: Standing
  ) -> Bool {
    let sent =
      event.messageType == .requestVoteRequest && event.name == .messageSent ? event[.message(.term)] : nil
    let campaigns = event.name == .campaignStarted
    let stated = campaigns || event.name == .roleChanged ? line.highestTerm : event[.ownTerm] ?? sent
    if event.name == .start { followsStart = hasLeader }
    let leads = event.role(.event(.role)) == .leader
    defer {
      if leads { hasLeader = true }
      if leads { followsStart = false }
    }
    if followsTitle, event.name == .start, stated ?? 0 <= 1 { return begin() }
    defer { followsTitle = false }
    if hasUnevenStarts, followsStart, campaigns || leads, stated ?? .max <= 1 {
      return begin()
    }
    guard let stated, !state.logsStarts else { return false }
    let opensSection = followsHeading && (campaigns || event.name == .roleChanged)
    let hasCompany = followsNewcomer
    followsNewcomer = stated <= 1 && state.term <= 1 && highestTerm ?? 0 > 1
    highestTerm = max(highestTerm ?? 0, stated)
    defer { followsHeading = false }
    if opensSection, stated <= 1 { return begin() }
    guard !leads else { return false }
    guard stated <= 1, state.term > max(stated, 1) else {
      fallen.remove(server)
      return false
    }
    fallen.insert(server)
    guard
      fallen.count > 1 || hasCompany || campaigns && state.role != .candidate
        || sent != nil && state.ledTerm > 1
    else {
      return false
    }
    return begin()
  }

  private mutating func begin() -> Bool {
    isAnnounced = followsHeading
    followsHeading = false
    followsTitle = false
    hasLeader = false
    followsStart = false
    fallen = []
    highestTerm = 1
    followsNewcomer = false
    count += 1
    return true
  }
}

extension GuessedServer {
  var standing: RepeatedRuns.Standing {
    RepeatedRuns.Standing(logsStarts: logsStarts, role: role, term: term, ledTerm: ledTerm)
  }
}
