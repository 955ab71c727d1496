import TraceEvents
import TraceHistory

/// Finds whether the servers that restarted without their state can have changed the data of the others.
///
/// Dissertation §3.8. Such a server does harm by a vote, which it may have given before or would have refused, or by following a
/// leader that it knew to be deposed. A majority without it has every committed entry.
struct ForgetfulServers {
  /// The time from a server's loss of state until it is removed or has caught up.
  private struct Lapse {
    let server: ServerID
    /// The server's lines in that time; not empty.
    var segments: [Segment]
    /// The highest term that the server may have known before.
    let term: Term
    /// On the common clock; it ends in the distant future if the server is still without its state.
    var during: Interval
  }

  private let evidence: GroupEvidence
  private let history: ClusterHistory
  private var lapses: [Lapse] = []
  /// Whether a server that has followed one leader for some time is taken to have its log, which no line proves.
  private let presumesCatchingUp: Bool

  private var group: GroupRecord { evidence.group }

  init(_ evidence: GroupEvidence, _ history: ClusterHistory, presumesCatchingUp: Bool = true) {
    self.presumesCatchingUp = presumesCatchingUp
    self.evidence = evidence
    self.history = history
    let losses = history.restarts.filter { $0 is TermLoss || ($0 as? LogLoss)?.isSignificant == true }
    let starts = Set(losses.compactMap(\.datingLines.first))
    lapses = group.servers.flatMap { lapses(of: $0, from: starts.union(startsBeforeMissingEntries(of: $0))) }
  }

  /// When each server first lost its state, by its own clock; empty unless the logs show that none of them did harm.
  var harmlessLosses: [ServerID: WallTime] {
    guard !lapses.isEmpty, lapses.allSatisfy(isHarmless) else { return [:] }
    let times = lapses.compactMap { lapse in lapse.segments[0].begin.time.value.map { (lapse.server, $0) } }
    return Dictionary(times, uniquingKeysWith: min)
  }

  /// The servers whose losses are harmless only if they have caught up.
  var presumedCaughtUp: [ServerID] {
    guard !harmlessLosses.isEmpty else { return [] }
    let cautious = ForgetfulServers(evidence, history, presumesCatchingUp: false)
    guard cautious.harmlessLosses.isEmpty else { return [] }
    let presumed = lapses.filter { $0.during.end < removal(of: $0.server, after: $0.during.begin) }
    return Set(presumed.map(\.server)).sorted()
  }

  // MARK: - The lapses

  /// The first lines of the processes that panicked because they lacked entries; the log may begin after the loss.
  private func startsBeforeMissingEntries(of record: ServerRecord) -> [SourcePosition] {
    record.signs.filter { $0.trouble == .panic && $0.index != nil }.compactMap { panic in
      let start = record.milestones.last { $0.isStart && $0.stamp.isBeforeInLog(panic.first) }
      return (start?.stamp ?? record.segments.first?.begin)?.position
    }
  }

  private func lapses(of record: ServerRecord, from starts: Set<SourcePosition>) -> [Lapse] {
    guard !starts.isEmpty else { return [] }
    var found: [Lapse] = []
    var highest = Term.zero
    for (place, segment) in record.segments.enumerated() {
      let begin = time(segment.begin.position)
      let isInLapse = found.last.map { begin <= $0.during.end } == true
      if isInLapse {
        found[found.count - 1].segments.append(segment)
      } else if starts.contains(segment.begin.position) {
        let elected = history.leaderships.filter { time($0.start) < begin }.compactMap(\.term)
        let during = Interval(begin, removal(of: record.server, after: begin))
        found.append(
          Lapse(
            server: record.server, segments: [segment], term: elected.reduce(highest, max), during: during))
      }
      if let last = found.indices.last, let caughtUp = catchingUp(in: place, of: record) {
        found[last].during.end = min(found[last].during.end, caughtUp)
      }
      highest = max(highest, segment.term ?? .zero)
    }
    return found
  }

  private func removal(of server: ServerID, after begin: WallTime) -> WallTime {
    let removals = history.membershipChanges.filter { $0.server == server && $0.kind == .removed }
    return removals.compactMap { evidence.clock.time(of: $0.lines.first) }.first { $0 > begin }
      ?? .distantFuture
  }

  /// The time by which a server has followed one leader long enough to have its log; nil if it stopped following before.
  private func catchingUp(in place: Int, of record: ServerRecord) -> WallTime? {
    let segment = record.segments[place]
    guard presumesCatchingUp, segment.isUp, !segment.leads, segment.leader != nil else { return nil }
    // A process that was killed may have ended at any time before the next start.
    let isKilled = place + 1 < record.segments.count && record.startsIncarnation(place + 1)
    let lastLine = isKilled ? segment.lastAlive : segment.end
    let caughtUp = time(segment.begin.position) + Thresholds.catchingUp
    let end = lastLine.map { time($0.position) } ?? evidence.lastLines.values.compactMap(\.time).max()
    return end.isAtOrAfter(caughtUp) ? caughtUp : nil
  }

  // MARK: - Their harm

  private func isHarmless(_ lapse: Lapse) -> Bool {
    let isDated = lapse.segments.allSatisfy { $0.begin.time.value != nil }
    let isMinority = forgetful(at: lapse.during.begin).count < majority
    let isOver = lapse.during.end < .distantFuture
    guard isDated, isMinority, isOver || hasSoundLeader else { return false }
    return !followsDeposedLeader(in: lapse) && !mayHaveDecidedElection(in: lapse)
  }

  /// Whether the logs end with a leader that has its state, and show more than the forgetful servers' view of it.
  private var hasSoundLeader: Bool {
    let state = history.finalState
    let absent = forgetful(at: .distantFuture)
    guard state.hasLeader == true, state.toleratedFailures.mayBeAtLeast(0) else { return false }
    return !absent.contains { $0 == state.leader?.leader } && group.servers.count > absent.count
  }

  private func followsDeposedLeader(in lapse: Lapse) -> Bool {
    lapse.segments.contains { segment in
      guard let leader = segment.leader else { return false }
      let lastTerm = history.leaderships.last { $0.leader == leader }?.term
      return (segment.leaderTermIsShown ? segment.term : lastTerm).isKnownBelow(lapse.term)
    }
  }

  /// Whether the server led, or a leader may owe its election to it; some programs log no votes.
  private func mayHaveDecidedElection(in lapse: Lapse) -> Bool {
    if lapse.segments.contains(where: \.leads) { return true }
    let ownVotes = votes(of: lapse.server).filter { lapse.during.contains($0.time) }
    if ownVotes.contains(where: { !hasSoundMajority($0.candidate, in: $0.term, at: $0.time) }) { return true }
    return history.leaderships.contains { leadership in
      let elected = time(leadership.start)
      guard lapse.during.contains(elected), lapse.segments.contains(where: { runs($0, at: elected) }) else {
        return false
      }
      return !hasSoundMajority(leadership.leader, in: leadership.term, at: elected)
    }
  }

  /// Whether the logged votes of the servers that had their state were enough to elect a candidate.
  private func hasSoundMajority(_ candidate: ServerID, in term: Term?, at time: WallTime) -> Bool {
    let voters = group.servers.map(\.server).filter { server in
      votes(of: server).contains { $0.candidate == candidate && $0.term == term }
    }
    return Set(voters + [candidate]).subtracting(forgetful(at: time)).count >= majority
  }

  private func runs(_ segment: Segment, at moment: WallTime) -> Bool {
    let end = segment.end.map { time($0.position) + Thresholds.reaction }
    return segment.isUp && time(segment.begin.position) <= moment && !end.isBefore(moment)
  }

  private func votes(of server: ServerID) -> [(candidate: ServerID, term: Term, time: WallTime)] {
    (group.history(of: server)?.startsAndVotes ?? []).compactMap { line in
      guard case .voted(let candidate, let term) = line.statement else { return nil }
      return (candidate, term, time(line.position))
    }
  }

  private func forgetful(at moment: WallTime) -> Set<ServerID> {
    Set(lapses.filter { $0.during.begin <= moment && moment <= $0.during.end }.map(\.server))
  }

  /// That of the larger of the first and the last configuration.
  private var majority: Int {
    let sizes = [history.initialMembers?.count, history.finalState.voters?.count].compactMap(\.self)
    return Quorum.majority(of: sizes.max() ?? max(history.servers.count, Thresholds.usualVoters))
  }

  private func time(_ line: SourcePosition) -> WallTime {
    evidence.clock.time(of: line) ?? Interval.withoutClock.begin
  }
}
