import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// The last leader still leads if the logs would show a successor.
  ///
  /// The history collects every line that shows a leader. Besides elections, this rule and others use these:
  ///
  /// - a vote is refused because the voter has a leader: That is the last known leader. After three refusals it probably
  ///   leads, and the candidate is left out.
  /// - a vote request in term 518 with a last entry of term 12: The candidate has had no working leader for about 506 terms.
  /// - a step-down, or either end of a transfer: The server led until then, and why it stopped.
  /// - a step-down after several followers fell silent at once, and briefly: The leader or its network probably stalled.
  /// - a reply to entries with a higher term: The receiver probably led, and the sender deposed it.
  static let leaderInOffice = DiagnosisRule(name: "LeaderInOffice") { seen, ledger in
    if let incumbent = seen.incumbent, let elected = ledger.all(.elected).last {
      let office = Office(server: incumbent.leader, term: incumbent.term, seen: seen, ledger: ledger)
      guard !office.isVacated else { return }
      let leader = office.leader
      let isWatched = office.isWatched
      let logs = ledger.all(.logShows).filter { isWatched || $0.subject == leader }
      let clocks = isWatched && incumbent.term != nil ? [] : ledger.clocksAtEnd(of: leader, seen)
      ledger.conclude(
        Proposition(.leads, [leader], term: incumbent.term), during: Interval(elected.during.begin, seen.end),
        .current, from: [elected] + logs + clocks, assuming: office.isProven ? nil : .noLaterElection)
    } else if let last = seen.lastNamedLeader, let server = last.leader,
      !Office(server: server, term: nil, seen: seen, ledger: ledger).isVacated
    {
      let refusals = ledger.current(.hasLeader).filter { $0.says.others == [.server(server)] }
      ledger.conclude(
        Proposition(.leads, [.server(server)]),
        during: refusals.first?.during ?? seen.moment(last.stamp.position),
        refusals.isEmpty ? .open : .current, from: refusals, assuming: .noLaterElection,
        lines: [last.stamp.position])
    }
  }
}

/// What speaks for and against the last known leader being in office when the logs end.
private struct Office {
  let server: ServerID
  let term: Term?
  let seen: Observations
  let ledger: Ledger

  var leader: Party { .server(server) }
  private var own: Segment? { seen.record(of: leader)?.segments.last }
  private var lastStates: [Segment] { seen.group.servers.compactMap(\.segments.last) }
  private var lastLine: WallTime { seen.coverage.logs[leader]?.last.time ?? .distantPast }
  private var voters: [Party] {
    ledger.current(.voters).first?.says.subjects ?? seen.group.participants.map(Party.server)
  }

  /// Whether its own log ends with it as the leader.
  private var isClaimed: Bool { own?.leads == true }

  /// Whether it claims the office, the logs would show a change, and nothing speaks against it.
  var isProven: Bool {
    guard isClaimed, hasQuorum, !isMissed, !isOvertaken else { return false }
    return isLoggedToEnd || isWatched
  }

  /// Whether it is gone, has another role, or has been given up.
  var isVacated: Bool {
    let hasOtherRole = own?.role != nil && !isClaimed
    return hasOtherRole || isAbandoned || hasAnnouncedSuccessor
      || ledger.holds(.down, .absent, .unreachable, .removed, about: leader)
  }

  /// Whether another server was announced as the leader after its own log had ended.
  private var hasAnnouncedSuccessor: Bool {
    guard isClaimed, let announced = seen.errors.announcedLeader, let successor = announced.server else {
      return false
    }
    return successor != server && announced.time > lastLine + Thresholds.reaction
  }

  /// Whether the other servers have given it up.
  private var isAbandoned: Bool {
    guard lastStates.contains(where: { $0.leader == server }) else { return true }
    // A leader does not step down at once when a majority is gone, but the majority's candidates have replaced it.
    return !hasQuorum && ledger.holds(.lacksLeader)
  }

  /// Whether a peer fails to reach it after its last line.
  private var isMissed: Bool {
    ledger.reports.contains { $0.problem.stillMisses(leader) && $0.during.end >= lastLine }
  }

  /// Whether a server that does not campaign is in a later term.
  private var isOvertaken: Bool {
    guard let term else { return false }
    return lastStates.filter { !$0.isCampaigning }.compactMap(\.term).contains { $0 > term }
  }

  /// Whether its own log would show a step-down, which some programs report only as an error.
  private var isLoggedToEnd: Bool {
    guard seen.seesErrors, let log = seen.coverage.logs[leader] else { return false }
    return log.isComplete || seen.coverage.isNearEnd(log.last.time)
  }

  /// Whether the other logs would show a successor after its own has ended.
  var isWatched: Bool {
    guard seen.seesErrors, seen.evidence.hasAllLogs,
      voters.allSatisfy({ seen.coverage.logs[$0]?.hasRoutineLines == true })
    else { return false }
    // After a later campaign it may lead another term, which not every program's followers log.
    let isChallenged = seen.group.servers.contains { record in
      record.segments.last(where: \.isCampaigning).map { seen.time($0.begin, of: record.server) > lastLine }
        == true
    }
    // A leader that was left without a majority may have stepped down.
    let keptQuorum = hasMajority(without: ledger.all(.down).filter { $0.during.end > lastLine })
    return !isChallenged && keptQuorum
  }

  private var hasQuorum: Bool { hasMajority(without: ledger.current(.lacksLeader) + ledger.gone) }

  private func hasMajority(without absent: [Claim]) -> Bool {
    Set(voters).subtracting(absent.compactMap(\.subject)).count >= Quorum.majority(of: voters.count)
  }
}

extension Observations {
  /// Whether the witness has the role, the term and the leader of a sighting until its log ends.
  func stands(_ sighting: LeaderSighting) -> Bool {
    guard let last = group.history(of: sighting.witness)?.segments.last else { return true }
    guard last.isUp, !last.isCampaigning else { return false }
    if let leader = sighting.leader, leader != last.leader { return false }
    return last.begin.position.file == sighting.stamp.position.file && !sighting.stamp.isAbove(last.begin)
  }

  /// The latest sighting without a term, if it shows a leader in office after all leaderships of the history.
  fileprivate var lastNamedLeader: LeaderSighting? {
    func order(_ one: LeaderSighting) -> (WallTime, SourcePosition) {
      (time(one.stamp, of: one.witness), one.stamp.position)
    }
    let known = history.leaderships.last.map { $0.end?.moment.commonLatest ?? time($0.start) }
    guard let last = group.looseSightings.filter({ $0.leader != nil }).max(by: { order($0) < order($1) }),
      order(last).0 > known ?? .distantPast, stands(last)
    else { return nil }
    switch last.kind {
    case .leading, .followed, .refusal, .heard: return last
    case .leaving, .lost, .handedOver, .answered: return nil
    }
  }
}
