import TraceEvents

/// Finds why a leadership ended, and between which moments the leader stopped serving.
///
/// Raft §5.1, §5.2; dissertation §3.10, §4.2.3, §6.2. A reason precedes its effect: what the leader logs after its successor's
/// election is only how it learned of the change.
struct LeaderEndAnalysis {
  private let evidence: GroupEvidence
  let led: LeaderTerm
  private let next: LeaderTerm?
  /// The servers that campaigned in each term.
  private let candidates: [Term: Set<ServerID>]
  private let begin: Sighting
  private let election: Sighting?
  /// The successor's campaign, and the pre-vote round that led to it or else the campaign again.
  private let campaign: Campaign?
  private let firstAttempt: Campaign?
  private let losses: [FollowerLosses.Loss]
  /// The leader's process, if it ended before the successor's election.
  private var process: Attempt?
  /// The line that shows the leader's removal or demotion during its leadership.
  private var removal: Sighting?
  /// When too few followers were left for a quorum.
  private var majorityLoss: Sighting?

  /// Nil if the leadership has not ended.
  private(set) var reason: EndReason?
  /// Lines at which the leader still served, and lines by which it no longer did.
  private(set) var serving: [Sighting] = []
  private(set) var stopped: [Sighting] = []

  private var group: GroupRecord { evidence.group }
  private var clock: CommonClock { evidence.clock }
  private var succeedsItself: Bool { next?.leader == led.leader }

  init(_ led: LeaderTerm, next: LeaderTerm?, _ evidence: GroupEvidence, candidates: [Term: Set<ServerID>]) {
    self.led = led
    self.next = next
    self.evidence = evidence
    self.candidates = candidates
    begin = evidence.clock.sighting(led.begin, of: led.witness)
    election = next.map { evidence.clock.sighting($0.begin, of: $0.witness) }
    let place = next.flatMap(evidence.group.winningCampaign)
    campaign = place.map { evidence.group.campaigns[$0] }
    firstAttempt = place.map(evidence.group.firstAttempt)
    losses = evidence.followers.losses(of: led.leader, from: begin.time, until: election?.time)
    process = findProcessEnd()
    removal = findRemoval()
    majorityLoss = findMajorityLoss()
    reason = next.map(reason(replacedBy:)) ?? reasonOfLast
    guard let reason else { return }
    stopped = findStopped()
    serving = findServing(reason)
  }

  /// Nil if the leadership has not ended.
  var end: ClusterHistory.LeadershipEnd? {
    guard let reason else { return nil }
    var end = ClusterHistory.LeadershipEnd(
      leadership: led.reference, successor: next?.reference, reason: reason)
    end.moment = ClusterHistory.Moment(earliest: serving.latest, latest: (stopped + election.asList).earliest)
    if next == nil { end.rivals = group.rivals(of: led) }
    end.unshownTerms = unshownTerms
    end.isReportedByLeader = led.end != nil && !led.endsWithRestart
    if let process { end.isShownByPeers = process.isShownByPeers }
    var lines = [led.transfer?.at, led.end ?? stopped.earliest?.stamp]
    switch reason {
    case .higherTerm: end.disruptor = disruptor.flatMap { group.history(of: led.leader)?.disruptor($0) }
    case .transfer: end.transferee = led.transfer?.to
    case .steppedDown:
      end.isInOwnTerm = led.endsInOwnTerm
      end.isReelectionOfOnlyVoter =
        succeedsItself && evidence.membership.voters(at: election?.time) == [led.leader]
    case .silent, .stalled:
      if reason == .stalled { end.stall = led.standstill?.length }
      let timeout = firstTimeout
      end.firstCandidate = timeout.follower
      if next != nil { lines.insert(process?.ended?.stamp ?? timeout.line, at: 0) }
    default: break
    }
    end.lines =
      (lines + [firstAttempt?.begin]).compactMap { $0?.position }.filter { $0 != next?.begin.position }
      .uniqued
      + next.asList.map(\.begin.position)
    end.precursor = evidence.precursors.precursor(
      of: led, until: next, campaign: firstAttempt?.begin, for: reason)
    return end
  }

  /// The line that shows that a follower's election timer fired, and that follower unless the line is the successor's campaign.
  private var firstTimeout: (follower: ServerID?, line: Stamp?) {
    if firstAttempt == nil || succeedsItself, let other = firstCampaign { return (other.server, other.begin) }
    if let firstAttempt { return (nil, firstAttempt.begin) }
    return (losses.first?.at.server, losses.first?.at.stamp)
  }

  /// The terms between the two leaderships for which no line shows a candidate; nil for one or two.
  private var unshownTerms: Int? {
    guard let next, led.hasTerm, led.turn == next.turn, next.term > led.term,
      case let between = next.term.rawValue - led.term.rawValue - 1, between > 2
    else { return nil }
    let shown =
      between > candidates.count
      ? candidates.keys.count { $0 > led.term && $0 < next.term }
      : (1...between).count { candidates[Term(led.term.rawValue + $0)] != nil }
    let unshown = Int(clamping: between) - shown
    return unshown > 2 ? unshown : nil
  }

  /// The last moment at which followers are shown to follow the leader; nil if they did so to the end.
  var lastFollowed: Sighting? {
    let followed = losses.map { $0.lastSign ?? $0.at }.latest
    guard reason != nil else { return followed }
    return (stopped + (followed ?? election).asList).earliest
  }

  // MARK: - The reason

  private var reasonOfLast: EndReason? {
    if removal != nil { return .removed }
    if led.end != nil {
      if isRemovedByOwnLines { return .removed }
      if let own = led.endReason { return led.isLeadershipTransfer ? .transfer : own }
    }
    if let process { return Self.reason(for: process) }
    guard majorityLoss != nil else { return nil }
    return losses.isEmpty ? .quorumLost : .silent
  }

  private func reason(replacedBy next: LeaderTerm) -> EndReason {
    if wasTransferred(to: next.leader) { return .transfer }
    if removal != nil || isRemovedByOwnLines || isDropped(by: next.leader) { return .removed }
    if let process { return Self.reason(for: process) }
    if led.standstill != nil { return .stalled }
    if let own = led.endReason, [.steppedDown, .quorumLost].contains(own), !learnedLate { return own }
    if metHigherTermWhileServing(before: next) { return .higherTerm }
    return wasChallenged(before: next) || isUnaware ? .silent : .unknown
  }

  /// Whether the lines of the leader or of its successor show a leadership transfer.
  private func wasTransferred(to successor: ServerID) -> Bool {
    let wasToldToCampaign = [campaign, firstAttempt].contains { $0?.transferredBy == led.leader }
    return led.mayHaveSentTransfer(to: successor) || wasToldToCampaign || led.isLeadershipTransfer
  }

  /// Whether a higher term ended the leadership, and is not only how the leader learned that it had been replaced.
  private func metHigherTermWhileServing(before next: LeaderTerm) -> Bool {
    guard case .higherTerm(let sender, let isFromCandidate, _) = led.ending, !learnedLate, !hadLostMajority
    else { return false }
    // A leader does not time out, so one that succeeds itself has met the higher term of another server.
    if succeedsItself { return true }
    // A vote request reached the leader while it served. Entries from a new leader only show that it was replaced.
    if isFromCandidate { return true }
    return sender != nil && sender != next.leader
  }

  /// Whether a follower campaigned or missed the leader.
  private func wasChallenged(before next: LeaderTerm) -> Bool {
    // If the terms were reset, the new leader's campaign says nothing about the old leader.
    guard led.isInSameEra(as: next) else { return false }
    return firstAttempt != nil || firstCampaign != nil || losses.contains { !$0.isChangeOfLeader }
  }

  private static func reason(for process: Attempt) -> EndReason {
    switch process.manner {
    case .shutdown?: .shutdown
    case .fatalError?: .fatalError
    case .killed?: .killed
    default: .silent
    }
  }

  private func own(_ stamp: Stamp?) -> Sighting? { stamp.map { clock.sighting($0, of: led.leader) } }

  private var ownEnd: Sighting? { own(led.end) }

  /// Whether the leader's own line about its end came well after its successor's election.
  private var learnedLate: Bool {
    guard let ownEnd, let election, !succeedsItself, !led.endIsLate || !led.hasTerm else {
      return false
    }
    return isAfterElection(ownEnd, election)
  }

  /// Whether a line of the leader came well after its successor's election.
  ///
  /// If that election seems to precede the leader's own, their clocks differ and show no order.
  private func isAfterElection(_ line: Sighting, _ election: Sighting) -> Bool {
    clock.isLater(line, than: election, by: Thresholds.delivery)
      && !clock.isLater(begin, than: election, by: Thresholds.usualTimeout)
  }

  /// Whether the leader was still in office after it had been replaced, and noticed that only later.
  private var isUnaware: Bool {
    if learnedLate, !led.endsWithRestart, led.endReason != .shutdown { return true }
    guard !led.hasTerm, let election, let record = group.history(of: led.leader) else { return false }
    return record.signs.contains { spell in
      guard spell.trouble == .quorumMissing else { return false }
      let report = clock.sighting(spell.first, of: led.leader)
      return clock.isLater(report, than: begin)
        && !clock.isLater(report, than: election, by: Thresholds.longestTimeout)
    }
  }

  /// Whether the leader had lost its majority of followers well before it saw a higher term.
  private var hadLostMajority: Bool {
    guard let majorityLoss, let ownEnd, !led.endIsLate else { return false }
    return clock.isLater(ownEnd, than: majorityLoss, by: Thresholds.delivery)
  }

  /// The campaign of another server for the next term.
  private var firstCampaign: Campaign? {
    guard let next, led.hasTerm, led.turn == next.turn, led.term.rawValue < .max else { return nil }
    return group.elections(in: led.term.next).first { $0.server != led.leader && $0.transferredBy == nil }
  }

  /// The server whose message brought the higher term, or else the only one that campaigned for it.
  private var disruptor: ServerID? {
    guard case .higherTerm(let by, _, let term) = led.ending else { return nil }
    return by ?? term.flatMap { candidates[$0]?.subtracting([led.leader]).sole }
  }

  // MARK: - The evidence

  private func findProcessEnd() -> Attempt? {
    let limit = election?.time.map { $0 + Thresholds.usualTimeout }
    guard led.isShownByLeader else {
      guard group.history(of: led.leader) == nil, begin.time != nil,
        let end = evidence.peers.end(of: led.leader, after: begin, until: limit)
      else { return nil }
      return Attempt(manner: .unknown, serving: end.earliest, ended: end.latest, isShownByPeers: true)
    }
    switch led.ending {
    case .steppedDown, .higherTerm, .overtaken:
      // A server steps down as part of its shutdown.
      guard let process = evidence.process(of: led.leader, at: led.begin), process.manner == .shutdown,
        let request = process.serving?.stamp, let end = led.end, request.isBeforeInLog(end),
        !outlivesElection(process)
      else { return nil }
      return process
    case .notShown, .stopped, .died, .panicked:
      if let stop = evidence.process(of: led.leader, at: led.begin)?.raftStopped, stop.stamp == led.end {
        let member = Attempt(manner: .shutdown, serving: stop, ended: stop)
        return outlivesElection(member) ? nil : member
      }
      guard let process = evidence.process(of: led.leader, at: led.last ?? led.begin),
        process.manner != nil, !outlivesElection(process)
      else { return nil }
      // Unless the leader's lines show it, an end long after the election is not that of the leadership.
      let ended = process.ended?.time
      if led.end == nil, let limit, ended.isAfter(limit) { return nil }
      return process
    }
  }

  private func outlivesElection(_ process: Attempt) -> Bool {
    guard let next, let election, !succeedsItself, led.isInSameEra(as: next),
      let alive = process.serving
    else { return false }
    return isAfterElection(alive, election)
  }

  private func findRemoval() -> Sighting? {
    evidence.membership.changes.first { change, sighting in
      guard change.server == led.leader, change.kind == .removed || change.kind == .demoted,
        clock.isLater(sighting, than: begin)
      else { return false }
      // A leader that was removed after it had failed did not end for that reason.
      return ([election, process?.ended, ownEnd].compactMap { $0 }).allSatisfy {
        !clock.isLater(sighting, than: $0, by: Thresholds.delivery)
      }
    }?.at
  }

  /// Whether the leader's last configuration omits it, or it reports that it has no vote.
  ///
  /// Configurations from before its election are ignored, because only a voter can lead. All are ignored if the server is
  /// identified only by its file name.
  private var isRemovedByOwnLines: Bool {
    guard let record = group.history(of: led.leader) else { return false }
    if let id = lastConfiguration(of: record), !group.symbols.isNamedByFile(led.leader) {
      let voters = group.voters(of: id)
      if !voters.isEmpty { return !voters.contains(led.leader) }
    }
    return record.votelessReports.contains { $0.peer == nil && isInOffice(at: $0.first) }
  }

  /// Whether the leader logged a line during its leadership, and not well after its successor's election.
  private func isInOffice(at line: Stamp) -> Bool {
    guard led.begin.isAbove(line) else { return false }
    if let end = led.end, end.isAbove(line) { return false }
    guard let election else { return true }
    return !clock.isLater(clock.sighting(line, of: led.leader), than: election, by: Thresholds.delivery)
  }

  private func lastConfiguration(of record: ServerRecord) -> ConfigurationID? {
    guard let last = record.memberships.last(where: { !led.hasEnded(before: $0.stamp) }),
      !last.stamp.isAbove(led.begin)
    else { return nil }
    return last.configuration
  }

  /// Whether the successor reports before its campaign that its leader no longer has a vote.
  private func isDropped(by successor: ServerID) -> Bool {
    guard let record = group.history(of: successor),
      case let reports = record.votelessReports.filter({ $0.peer == led.leader }),
      !reports.isEmpty, let end = firstAttempt?.begin,
      let begin = record.segments.first(where: { $0.leader == led.leader && $0.term == led.term })?.begin
    else { return false }
    return reports.contains { begin.isAbove($0.first) && $0.first.isAbove(end) }
  }

  /// When the leader ended its leadership or was replaced, by the common clock.
  private var endOfOffice: WallTime? { [ownEnd?.time, election?.time].compactMap { $0 }.min() }

  /// The followers that had a vote when the leadership ended, and how many of them the leader could spare.
  private var electorate: (followers: [ServerID], spare: Int)? {
    guard begin.time != nil, let voters = evidence.membership.voters(at: endOfOffice),
      voters.count > 2, voters.contains(led.leader)
    else { return nil }
    return (voters.filter { $0 != led.leader }, voters.count - Quorum.majority(of: voters.count))
  }

  private func findMajorityLoss() -> Sighting? {
    guard let (followers, spare) = electorate else { return nil }
    let gone = followers.compactMap { follower -> Sighting? in
      let lost = losses.first { $0.at.server == follower }?.at
      return (lost.asList + (evidence.endedProcess(of: follower, at: endOfOffice)?.left).asList).earliest
    }
    guard gone.count > spare else { return nil }
    // The quorum is lost with the first follower beyond those that the leader can spare.
    let loss = gone.sorted(byTime: \.time)[spare]
    return clock.isLater(loss, than: begin) ? loss : nil
  }

  private func findStopped() -> [Sighting] {
    var stopped = [process?.ended, majorityLoss, own(led.standstill?.begin)].compactMap { $0 }
    if !led.endsWithRestart { stopped += ownEnd.asList }
    // A leader that is removed serves until the change is committed, and need not log that it steps down.
    if led.end == nil, process == nil, let removal { stopped.append(removal) }
    return stopped
  }

  private func findServing(_ reason: EndReason) -> [Sighting] {
    var serving = [lastHeardByQuorum(reason)]
    switch reason {
    case .transfer:
      serving.append(own([led.transfer?.at, led.lastSign].compactMap { $0 }.min { $0.isBefore($1) }))
      // The request to stop may have a more precise timestamp than the transfer that it caused.
      if let request = process?.serving, let transfer = led.transfer, transfer.at.delayMaximum > .zero,
        request.stamp.isBeforeInLog(transfer.at)
      {
        serving.append(request)
      }
    case .removed: serving += [removal?.earlier(by: Thresholds.delivery) ?? own(led.lastSign)]
    case .shutdown: serving.append(process?.serving ?? own(led.lastSign))
    case .killed, .fatalError: serving += [own(led.lastSign), process?.serving]
    case .quorumLost: serving += [own(led.last), lastQuorum]
    case .stalled:
      let allowance = led.standstill?.isLateHeartbeat == true ? heartbeatAllowance : .zero
      serving.append(own(led.standstill?.begin)?.earlier(by: allowance))
    case .higherTerm, .steppedDown: serving.append(own(led.lastSign))
    default:
      serving += [process?.serving, own(led.lastLed)]
      if hasTimelyQuorumCheck { serving.append(lastQuorum) }
    }
    if reason == .higherTerm, disruptor == next?.leader, let campaign {
      serving.append(clock.sighting(campaign.begin, of: campaign.server))
    }
    let limits = stopped + election.asList
    let valid = serving.compactMap { $0 }.filter { sighting in
      reason == .transfer || !limits.contains { clock.isLater(sighting, than: $0) }
    }
    if valid.isEmpty, led.isShownByLeader { return [begin] }
    return valid
  }

  /// The last moment at which the leader still reached enough followers for a quorum, by their election timers.
  private func lastHeardByQuorum(_ reason: EndReason) -> Sighting? {
    let heard = evidence.followers.lastHeard(before: losses)
    let needed = electorate.map { $0.followers.count - $0.spare } ?? 1
    if heard.count >= needed { return heard[needed - 1] }
    // Followers that were partitioned together with their leader hear from it until it steps down.
    return reason == .quorumLost || led.lostQuorum ? nil : heard.last
  }

  /// Whether the leader noticed its lost quorum in time; a stall or a late report suggests a pause, which voids its timers.
  private var hasTimelyQuorumCheck: Bool {
    guard led.lostQuorum, led.standstill == nil else { return false }
    guard let ownEnd, let election else { return true }
    return !clock.isLater(ownEnd, than: election, by: Thresholds.usualTimeout)
  }

  /// Two heartbeat intervals, which a report of a late heartbeat does not include in its delay.
  ///
  /// An interval is at most a fifth of the election timeout, which is taken as one second if unknown.
  private var heartbeatAllowance: Duration {
    (evidence.followers.timeoutMaximum ?? Thresholds.usualTimeout) / 5 * 2
  }

  /// The last moment at which the leader is shown to have had a quorum.
  private var lastQuorum: Sighting? {
    var candidates: [Sighting] = []
    // A leader checks its quorum once per election timeout, so noticing a loss can take two timeouts.
    if led.lostQuorum, let timeout = group.electionTimeout, let ownEnd {
      candidates.append(ownEnd.earlier(by: timeout * 2 + timeout / 5))
    }
    guard let (followers, spare) = electorate else { return candidates.latest }
    let until = ownEnd?.time ?? election?.time
    let contacts = followers.map { follower in
      evidence.peers.lastContact(of: led.leader, with: follower, from: begin.time, until: until)
        ?? evidence.endedProcess(of: follower, at: until)?.serving
    }
    candidates += contacts.sorted(byTime: { $0?.time })[spare].asList
    return candidates.latest
  }
}
