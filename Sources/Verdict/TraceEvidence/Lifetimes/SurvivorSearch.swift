import TraceCore

/// Looks for the evidence that a cluster continued across one server's reset, so that the reset is a lost disk.
///
/// Each rule needs lines that connect the survivor with the time after the reset; a late timestamp is no evidence (law 3). Two
/// rules reject such lines unless durations fit them, each measured by one server's own clock from a common event.
///
/// These two rules are:
///
/// - The wiped server follows its earlier leader again without an election, and the survivor's log lasts that long.
/// - The wiped server fails to reach a member and then hears from it, and that member restarts with its state in between.
///   This rule is for programs whose followers log no election.
struct SurvivorSearch {
  let classes: EpochClasses
  let hasAllLogs: Bool

  private var epochs: [ServerEpoch] { classes.epochs }

  /// The line that shows a survivor of an epoch's reset, and the epoch of that line.
  func survivor(of reset: Int) -> (epoch: Int, line: ServerLine)? {
    guard let before = epochs[reset].previous, epochs[reset].reset?.isForced == false else { return nil }
    if let span = epochs[reset].spans.first(where: \.hasRun), let line = span.commitBeyondLog {
      return (reset, ServerLine(epochs[reset].server, span.position(of: line)))
    }
    // A server that configures a cluster without the other has founded its own.
    let later = classes.membership(of: reset)
    for other in candidates(before, reset)
    where !later.isConfiguration || later.servers.contains(epochs[other].server) {
      if let line = laterElection(in: other, before, reset) ?? secondVote(in: other, before, reset)
        ?? laterCandidacy(in: other, before, reset)
        ?? continuedLeadership(in: other, before, reset) ?? awaitedRestart(in: other, before, reset)
        ?? laterLine(in: other, reset)
      {
        return (other, line)
      }
    }
    return nil
  }

  /// The survivors whose lines fit both sides of a reset with one offset between the clocks, however large.
  ///
  /// A log of another lifetime may show the same leaders by chance, but hardly with the same votes at the same intervals.
  func links(of reset: Int) -> [Survivor] {
    guard let before = epochs[reset].previous else { return [] }
    return candidates(before, reset).compactMap { other in
      var line = awaitedRestart(in: other, before, reset)
      if line == nil, epochs[other].isLast, confirm([other], [before, reset]),
        confirm([before, reset], [other]),
        hasOneOffset(other, [before, reset])
      {
        line = laterElection(in: other, before, reset) ?? secondVote(in: other, before, reset)
      }
      return line.map { Survivor(restart: epochs[reset].beginning, line: $0) }
    }
  }

  /// Whether the epochs of one server show all the votes and wins that other epochs attribute to it.
  private func confirm(_ own: [Int], _ others: [Int]) -> Bool {
    others.flatMap { epochs[$0].elections.keys }.allSatisfy { election in
      election.term == nil || (election.voter ?? election.leader) != epochs[own[0]].server
        || own.contains { epochs[$0].elections[election] != nil }
    }
  }

  /// The nanoseconds by which the lines of two servers about one election may be out of order.
  private static let loggingDelay: Int64 = 100_000_000

  /// Whether the elections bound the offset between two servers' clocks from both sides, without a contradiction.
  private func hasOneOffset(_ other: Int, _ sides: [Int]) -> Bool {
    guard let lead = sides.compactMap({ Self.clockLead(of: epochs[other], over: epochs[$0]) }).min(),
      let lag = sides.compactMap({ Self.clockLead(of: epochs[$0], over: epochs[other]) }).min()
    else { return false }
    return lead &+ lag >= -Self.loggingDelay
  }

  /// The epochs of other servers that are not known to belong to a third lifetime.
  private func candidates(_ before: Int, _ reset: Int) -> [Int] {
    epochs.indices.filter { other in
      epochs[other].server != epochs[reset].server
        && (epochs[other].isLast || classes.areUnited(other, before) || classes.areUnited(other, reset))
    }
  }

  /// The line at which a server, after all elections that it shares with the time before the reset, shows one from after it.
  private func laterElection(in other: Int, _ before: Int, _ reset: Int) -> ServerLine? {
    // The log of an election's leader shows whether it occurs twice. Without all logs, only a consistent history counts.
    guard
      hasAllLogs
        || epochs[other].isLast && !classes.conflict(other, reset) && !classes.conflict(other, before)
    else { return nil }
    var lastBefore: Int? = nil
    var after: [ServerEpoch.Sighting] = []
    for (election, sighting) in epochs[other].elections where classes.isDistinctive(election) {
      let holders = (classes.holders[election] ?? []).filter { $0 != other }
      let isBefore = holders.contains { classes.areUnited($0, before) }
      let later = holders.filter { classes.areUnited($0, reset) && epochs[$0].reset?.isShown == true }
      if isBefore {
        if election.term != nil || lastBefore == nil { lastBefore = max(lastBefore ?? 0, sighting.order) }
      } else if election.voter == nil,
        later.contains(where: { election.term != nil || epochs[$0].server == election.leader })
      {
        after.append(sighting)
      }
    }
    guard let lastBefore, let first = after.min(by: { $0.order < $1.order }), first.order > lastBefore else {
      return nil
    }
    return first.line
  }

  /// The line at which a server that voted for a term's leader from before the reset votes for another one from after it.
  private func secondVote(in other: Int, _ before: Int, _ reset: Int) -> ServerLine? {
    let votes = epochs[other].elections.filter { $0.key.voter == epochs[other].server && !$0.key.isRefusal }
    func isWon(_ vote: Election, inClassOf epoch: Int) -> Bool {
      classes.holders[Election(term: vote.term, leader: vote.leader)]?.contains {
        classes.areUnited($0, epoch)
      } == true
    }
    return Dictionary(grouping: votes, by: \.key.term).values.filter { $0.count > 1 }.compactMap {
      own -> ServerEpoch.Sighting? in
      let ordered = own.sorted { $0.value.order < $1.value.order }
      guard isWon(ordered[0].key, inClassOf: before) else { return nil }
      return ordered.dropFirst().first { isWon($0.key, inClassOf: reset) }?.value
    }.min { $0.order < $1.order }?.line
  }

  /// The line at which a server of the earlier lifetime answers a candidacy that the wiped server had only after the reset.
  private func laterCandidacy(in other: Int, _ before: Int, _ reset: Int) -> ServerLine? {
    let wiped = epochs[reset]
    guard classes.areUnited(other, before), let first = wiped.spans.compactMap(\.firstCandidacy).min() else {
      return nil
    }
    let earlier = epochs[...before].filter { $0.server == wiped.server }
    return epochs[other].elections.filter { answer, _ in
      guard answer.voter == epochs[other].server, answer.leader == wiped.server, let term = answer.term,
        term >= first
      else { return false }
      // A candidate votes for itself (Raft §5.2).
      return earlier.allSatisfy { epoch in
        epoch.elections.keys.contains { $0.term == term && $0.voter == wiped.server && !$0.isRefusal }
      }
    }.values.min { $0.order < $1.order }?.line
  }

  /// Whether a server never lost its state, and the clocks can measure the time up to the reset.
  private func isTimed(_ other: Int, _ before: Int, _ reset: Int) -> Bool {
    epochs[other].isLast && epochs[other].hasSteadyClock && epochs[before].hasSteadyClock
      && epochs[before].lastSpan.precedes(epochs[reset].spans[0])
  }

  /// The last line of a server whose leader from before the reset the wiped server follows again, without an election.
  private func continuedLeadership(in other: Int, _ before: Int, _ reset: Int) -> ServerLine? {
    let survivor = epochs[other]
    let wiped = epochs[reset]
    guard classes.areUnited(other, before), let first = wiped.elections.values.map(\.order).min(),
      wiped.elections.allSatisfy({ election, sighting in
        sighting.order > first
          || election.voter == nil && election.leader != wiped.server && survivor.elections[election] != nil
      }),
      // A member that is stopped without further contact may just be the last one that an operator wipes.
      wiped.firstContact(with: survivor.server, classes.symbols) != nil || !survivor.lastSpan.hasStopped
    else { return nil }
    // If the log ends before the reset, the same server may have won the same term of a new lifetime.
    guard isTimed(other, before, reset), let lead = Self.clockLead(of: survivor, over: epochs[before]),
      let start = wiped.first.position.time, let end = survivor.last.position.time,
      end.nanoseconds &- lead > start.nanoseconds &+ start.uncertainty
    else { return nil }
    return survivor.last
  }

  /// The last line of a server that has lines before and after the reset, in a source that orders all its lines.
  private func laterLine(in other: Int, _ reset: Int) -> ServerLine? {
    let survivor = epochs[other]
    let start = epochs[reset].first.position
    guard survivor.isLast, survivor.lastSpan.dialect.isOrdered, survivor.first.position.file == start.file,
      survivor.first.position < start, start < survivor.last.position
    else { return nil }
    return survivor.last
  }

  /// The most by which a server's clock can be ahead of another's; nil if no election bounds it.
  ///
  /// A vote precedes the election that it helps to win, and a leader wins before its followers learn of it.
  static func clockLead(of server: ServerEpoch, over other: ServerEpoch) -> Int64? {
    other.elections.compactMap { election, cause -> Int64? in
      guard election.term != nil, !election.isRefusal, (election.voter ?? election.leader) == other.server,
        let effect = server.elections[election]
          ?? server.elections[Election(term: election.term, leader: election.leader)],
        let from = cause.line.position.time, let to = effect.line.position.time
      else { return nil }
      return to.nanoseconds &+ to.uncertainty &- from.nanoseconds
    }.min()
  }

  /// The restart, with its state, of a founder that a wiped founder first fails to reach and then hears from.
  ///
  /// Followers of some programs log no election, so both durations count from the servers' first starts. A server that logs
  /// elections must show one from after the reset instead.
  private func awaitedRestart(in epoch: Int, _ before: Int, _ reset: Int) -> ServerLine? {
    let survivor = epochs[epoch]
    let founder = epochs[before]
    guard survivor.previous == nil, founder.previous == nil, survivor.beginsEmpty, founder.beginsEmpty,
      survivor.elections.keys.allSatisfy({ $0.term == nil || $0.leader == survivor.server }),
      !classes.conflict(epoch, before), isTimed(epoch, before, reset),
      let failure = epochs[reset].firstFailure(toReach: survivor.server, classes.symbols)?.time,
      let contact = epochs[reset].firstContact(with: survivor.server, classes.symbols)?.time,
      let own = survivor.first.position.time?.nanoseconds,
      let other = founder.first.position.time?.nanoseconds
    else { return nil }
    return survivor.spans.dropFirst().first { span in
      span.hasStarted
        && span.first.time.map { failure < $0 &- own &+ other && $0 &- own &+ other <= contact } == true
    }.map { ServerLine(survivor.server, $0.position(of: $0.first)) }
  }

  /// Whether a member is taken to have kept its state, in a trace that shows the blank starts of all its servers.
  func assumesSurvivor(of reset: Int) -> Bool {
    guard let before = epochs[reset].previous, let kind = epochs[reset].reset, !kind.isForced else {
      return false
    }
    let withReset = Set(epochs.filter { $0.previous != nil || $0.reset != nil }.map(\.server))
    let withLines = Set(epochs.map(\.server))
    func peers(_ epoch: Int) -> Set<ServerID> {
      classes.peers(of: epoch).reduce(Set()) { $0.union(epochs[$1].peers(classes.symbols)) }.subtracting(
        withReset)
    }
    let earlier = peers(before)
    let later = peers(reset)
    let countsSilent = withLines.count > 1 && kind != .restored
    if earlier.intersection(later).contains(where: { countsSilent || withLines.contains($0) }) { return true }
    let hasOtherPeers = !earlier.isEmpty && !later.isEmpty && earlier.isDisjoint(with: later)
    if withReset.count == 1, !hasOtherPeers, withLines.count > 1 || kind == .lowerTerm { return true }
    let start = epochs[reset].first.position
    return epochs.contains { other in
      let hasEnded = other.last.position.file == start.file && other.last.position < start
      let isNew = later.contains(other.server) && !earlier.contains(other.server)
      return !withReset.contains(other.server) && !hasEnded && !isNew
    }
  }
}
