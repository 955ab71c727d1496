/// The rules by which one server's lines show that it kept its state while another server was reset.
///
/// Each rule needs lines that connect the survivor with the time after the reset; a late timestamp is no evidence (law 3). Two rules,
/// `continuedLeadership` and `awaitedRestart`, reject such lines unless durations fit them. Each duration must be measured by one
/// server's own clock, from a common event.
struct SurvivorEvidence {
  /// The nanoseconds by which the lines of two servers about one election may be out of order.
  private static let loggingDelay: Int64 = 100_000_000

  let classes: EpochClasses
  let hasAllLogs: Bool
  /// The index of the epoch that may have survived.
  let other: Int
  /// The index of the wiped server's epoch before the reset.
  let before: Int
  /// The index of the epoch that begins with the reset.
  let reset: Int

  private var epochs: [ServerEpoch] { classes.epochs }
  private var survivor: ServerEpoch { epochs[other] }
  private var unwiped: ServerEpoch { epochs[before] }
  private var wiped: ServerEpoch { epochs[reset] }

  /// The survivor's line, by the first rule that finds one.
  var line: ServerLine? {
    if let line = laterElection { return line }
    if let line = secondVote { return line }
    if let line = laterCandidacy { return line }
    if let line = continuedLeadership { return line }
    if let line = awaitedRestart { return line }
    return laterLine
  }

  /// The survivor's line, if its lines fit both sides of the reset with one offset between the clocks.
  ///
  /// A log of another lifetime may show the same leaders by chance, but hardly with the same votes at the same intervals.
  var link: ServerLine? {
    if let line = awaitedRestart { return line }
    guard survivor.isLast, confirmEachOther, hasOneOffset else { return nil }
    return laterElection ?? secondVote
  }

  // MARK: - Elections

  /// The line at which a server, after all elections that it shares with the time before the reset, shows one from after it.
  private var laterElection: ServerLine? {
    // The log of an election's leader shows whether it occurs twice. Without all logs, only a consistent history counts.
    guard hasAllLogs || hasConsistentHistory else { return nil }
    var lastBefore: Int? = nil
    var after: [ServerEpoch.Sighting] = []
    for (election, sighting) in survivor.elections where classes.isDistinctive(election) {
      let holders = (classes.holders[election] ?? []).filter { $0 != other }
      let isBefore = holders.contains { classes.areUnited($0, before) }
      if isBefore {
        lastBefore = max(lastBefore ?? 0, sighting.order)
      } else if election.voter == nil, holders.contains(where: { showsAfterReset(election, in: $0) }) {
        after.append(sighting)
      }
    }
    guard let lastBefore, let first = after.min(by: { $0.order < $1.order }) else { return nil }
    return first.order > lastBefore ? first.line : nil
  }

  private var hasConsistentHistory: Bool {
    survivor.isLast && !classes.conflict(other, reset) && !classes.conflict(other, before)
  }

  /// Whether an epoch places an election after the reset; only its leader can if it has no term.
  private func showsAfterReset(_ election: Election, in holder: Int) -> Bool {
    guard classes.areUnited(holder, reset), epochs[holder].reset?.isShown == true else { return false }
    return election.term != nil || epochs[holder].server == election.leader
  }

  /// The line at which a server that voted for a term's leader from before the reset votes for another one from after it.
  private var secondVote: ServerLine? {
    let voter = survivor.server
    let votes = survivor.elections.filter { $0.key.voter == voter && !$0.key.isRefusal }
    let repeated = Dictionary(grouping: votes, by: \.key.term).values.filter { $0.count > 1 }
    let secondVotes = repeated.compactMap { inTerm -> ServerEpoch.Sighting? in
      let ordered = inTerm.sorted { $0.value.order < $1.value.order }
      guard isWon(ordered[0].key, inClassOf: before) else { return nil }
      return ordered.dropFirst().first { isWon($0.key, inClassOf: reset) }?.value
    }
    return secondVotes.min { $0.order < $1.order }?.line
  }

  private func isWon(_ vote: Election, inClassOf epoch: Int) -> Bool {
    let holders = classes.holders[Election(term: vote.term, leader: vote.leader)] ?? []
    return holders.contains { classes.areUnited($0, epoch) }
  }

  /// The line at which a server of the earlier lifetime answers a candidacy that the wiped server had only after the reset.
  private var laterCandidacy: ServerLine? {
    guard classes.areUnited(other, before) else { return nil }
    guard let firstTerm = wiped.spans.compactMap(\.firstCandidacy).min() else { return nil }
    let voter = survivor.server
    let candidate = wiped.server
    let earlier = epochs[...before].filter { $0.server == candidate }
    let answers = survivor.elections.filter { answer, _ in
      guard answer.voter == voter, answer.leader == candidate else { return false }
      guard let term = answer.term, term >= firstTerm else { return false }
      // A candidate votes for itself (Raft §5.2).
      return earlier.allSatisfy { epoch in
        epoch.elections.keys.contains { $0.term == term && $0.voter == candidate && !$0.isRefusal }
      }
    }
    return answers.values.min { $0.order < $1.order }?.line
  }

  private var confirmEachOther: Bool {
    confirm([other], [before, reset]) && confirm([before, reset], [other])
  }

  /// Whether the epochs of one server show all the votes and wins that other epochs attribute to it.
  private func confirm(_ own: [Int], _ others: [Int]) -> Bool {
    let server = epochs[own[0]].server
    return others.flatMap { epochs[$0].elections.keys }.allSatisfy { election in
      guard election.term != nil, election.author == server else { return true }
      return own.contains { epochs[$0].elections[election] != nil }
    }
  }

  // MARK: - The order of lines

  /// The last line of a server that has lines before and after the reset, in a source that orders all its lines.
  private var laterLine: ServerLine? {
    let survivor = survivor
    let start = wiped.first.position
    let isOrdered = survivor.lastSpan.dialect.isOrdered && survivor.first.position.file == start.file
    guard survivor.isLast, isOrdered else { return nil }
    let spansReset = survivor.first.position < start && start < survivor.last.position
    return spansReset ? survivor.last : nil
  }

  // MARK: - Durations

  /// Whether the survivor never lost its state, and the clocks can measure the time up to the reset.
  private var isTimed: Bool {
    guard survivor.isLast, survivor.hasSteadyClock, unwiped.hasSteadyClock else { return false }
    return unwiped.lastSpan.precedes(wiped.spans[0])
  }

  /// The last line of a server whose leader from before the reset the wiped server follows again, without an election.
  private var continuedLeadership: ServerLine? {
    guard classes.areUnited(other, before), followsKnownLeaderFirst else { return nil }
    let survivor = survivor
    // A member that is stopped without further contact may just be the last one that an operator wipes.
    if survivor.lastSpan.hasStopped, wiped.firstContact(with: survivor.server, classes.symbols) == nil {
      return nil
    }
    // If the log ends before the reset, the same server may have won the same term of a new lifetime.
    guard isTimed, let lead = Self.clockLead(of: survivor, over: unwiped) else { return nil }
    guard let start = wiped.first.position.time, let end = survivor.last.position.time else { return nil }
    let outlastsReset = end.nanoseconds &- lead > start.nanoseconds &+ start.uncertainty
    return outlastsReset ? survivor.last : nil
  }

  /// Whether the wiped server's first line about an election names another leader, which the survivor also shows.
  private var followsKnownLeaderFirst: Bool {
    guard let first = wiped.elections.values.map(\.order).min() else { return false }
    return wiped.elections.allSatisfy { election, sighting in
      guard sighting.order == first else { return true }
      return election.voter == nil && election.leader != wiped.server && survivor.elections[election] != nil
    }
  }

  /// The restart, with its state, of a founder that a wiped founder first fails to reach and then hears from.
  ///
  /// Followers of some programs log no election, so both durations count from the servers' first starts. A server that logs
  /// elections must show one from after the reset instead.
  private var awaitedRestart: ServerLine? {
    guard areFounders, logsOnlyOwnElections, !classes.conflict(other, before), isTimed else { return nil }
    let survivor = survivor
    guard let failure = wiped.firstFailure(toReach: survivor.server, classes.symbols)?.time,
      let contact = wiped.firstContact(with: survivor.server, classes.symbols)?.time,
      let survivorsStart = survivor.first.position.time?.nanoseconds,
      let wipedServersStart = unwiped.first.position.time?.nanoseconds
    else { return nil }
    let restart = survivor.spans.dropFirst().first { span in
      guard span.hasStarted, let time = span.first.time else { return false }
      let onWipedServersClock = time &- survivorsStart &+ wipedServersStart
      return failure < onWipedServersClock && onWipedServersClock <= contact
    }
    return restart.map { ServerLine(survivor.server, $0.position(of: $0.first)) }
  }

  private var areFounders: Bool {
    [other, before].allSatisfy { epochs[$0].previous == nil && epochs[$0].beginsEmpty }
  }

  private var logsOnlyOwnElections: Bool {
    let server = survivor.server
    return survivor.elections.keys.allSatisfy { $0.term == nil || $0.leader == server }
  }

  /// Whether the elections bound the offset between the two servers' clocks from both sides, without a contradiction.
  private var hasOneOffset: Bool {
    let sides = [unwiped, wiped]
    guard let lead = sides.compactMap({ Self.clockLead(of: survivor, over: $0) }).min(),
      let lag = sides.compactMap({ Self.clockLead(of: $0, over: survivor) }).min()
    else { return false }
    return lead &+ lag >= -Self.loggingDelay
  }

  /// The most by which a server's clock can be ahead of another's; nil if no election bounds it.
  ///
  /// A vote precedes the election that it helps to win, and a leader wins before its followers learn of it.
  private static func clockLead(of server: ServerEpoch, over other: ServerEpoch) -> Int64? {
    let bounds = other.elections.compactMap { election, cause -> Int64? in
      guard election.term != nil, !election.isRefusal, election.author == other.server else { return nil }
      let win = Election(term: election.term, leader: election.leader)
      guard let effect = server.elections[election] ?? server.elections[win] else { return nil }
      guard let from = cause.line.position.time, let to = effect.line.position.time else { return nil }
      return to.nanoseconds &+ to.uncertainty &- from.nanoseconds
    }
    return bounds.min()
  }
}

extension Election {
  /// The server that has voted, or else the one that has won.
  fileprivate var author: ServerID { voter ?? leader }
}
