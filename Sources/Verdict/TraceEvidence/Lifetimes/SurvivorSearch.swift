import TraceCore

/// Looks for the evidence that a cluster continued across one server's reset, so that the reset is a lost disk.
///
/// No rule compares the timestamps of two servers. Two rules compare durations that each server's own clock measures from a
/// common event, so a shifted clock changes nothing.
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
        ?? laterLine(in: other, before, reset)
      {
        return (other, line)
      }
    }
    return nil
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
    var (lastBefore, after): (Int?, [ServerEpoch.Sighting]) = (nil, [])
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

  /// A line of a server that never lost its state, which is shown to come after the reset.
  private func laterLine(in other: Int, _ before: Int, _ reset: Int) -> ServerLine? {
    let survivor = epochs[other]
    guard survivor.isLast, survivor.hasSteadyClock, epochs[before].hasSteadyClock,
      let resetTime = epochs[reset].first.position.time.map({ $0.nanoseconds &+ $0.uncertainty }),
      epochs[before].lastSpan.precedes(epochs[reset].spans[0])
    else { return isLaterInOrder(survivor, before, reset) ? survivor.last : nil }
    let contact = epochs[reset].firstContact(with: survivor.server, classes.symbols)
    // A member that is stopped without further contact may just be the last one that an operator wipes.
    guard contact != nil || !survivor.lastSpan.hasStopped else { return nil }
    if classes.areUnited(other, before), let lead = Self.clockLead(of: survivor, over: epochs[before]),
      let end = survivor.last.position.time?.nanoseconds, end &- lead > resetTime
    {
      return survivor.last
    }
    if let contactTime = contact ?? nil, !classes.conflict(other, before),
      let restart = restart(of: survivor, between: resetTime, and: contactTime, epochs[before])
    {
      return restart
    }
    return isLaterInOrder(survivor, before, reset) ? survivor.last : nil
  }

  /// Whether a source that orders all its lines has lines of the server both before and after the reset.
  private func isLaterInOrder(_ survivor: ServerEpoch, _ before: Int, _ reset: Int) -> Bool {
    let start = epochs[reset].first.position
    return survivor.isLast && survivor.lastSpan.dialect.isOrdered
      && survivor.first.position.file == start.file
      && survivor.first.position < start && start < survivor.last.position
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

  /// The restart, with its state, of a founder that a wiped founder reached only afterwards.
  ///
  /// Followers of some programs log no election, so both durations count from the servers' first starts.
  private func restart(
    of survivor: ServerEpoch, between resetTime: Int64, and contactTime: Int64, _ before: ServerEpoch
  ) -> ServerLine? {
    guard survivor.previous == nil, before.previous == nil, survivor.beginsEmpty, before.beginsEmpty,
      let own = survivor.first.position.time?.nanoseconds, let other = before.first.position.time?.nanoseconds
    else { return nil }
    return survivor.spans.dropFirst().first { span in
      span.hasStarted
        && span.first.time.map { resetTime < $0 &- own &+ other && $0 &- own &+ other <= contactTime } == true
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
    let (earlier, later) = (peers(before), peers(reset))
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
