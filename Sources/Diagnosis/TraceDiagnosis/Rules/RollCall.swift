import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server is absent while its own log shows that it takes no part, also if no peer complains.
  static let rollCall = DiagnosisRule(name: "RollCall") { seen, ledger in
    for seal in ledger.all(.suffers) where seal.rule?.name == DiagnosisRule.leftSealed.name {
      ledger.addAbsence(for: seal)
    }
    for end in ledger.all(.leadershipEnded) where seen.seesErrors && seen.hasTimestamps {
      guard let party = end.subject, let silence = seen.timeUnaware(after: end),
        !ledger.has(
          .down, .unreachable, .cutOff, .removed, .absent, .failing, about: party, during: silence.during),
        !ledger.isPaused(party, during: silence.during)
      else { continue }
      let cause = ledger.conclude(
        Proposition(party, suffers: .silentFormerLeader), during: silence.during,
        silence.isOver ? .ended : .open, from: [end] + ledger.log(of: party), assuming: .collectedTogether,
        lines: [silence.line], fact: ServerNote(party: party, kind: .lastLineAsLeader, lines: [silence.line]))
      ledger.addAbsence(for: cause)
    }
  }
}

extension Ledger {
  /// The claims that servers take no part when the logs end, by their own lines.
  var gone: [Claim] { current(.down, .absent) }

  func isPaused(_ party: Party, during period: Interval) -> Bool {
    all(.suffers, about: party, during: period).contains { $0.says.cause == Cause.paused }
  }

  fileprivate mutating func addAbsence(for cause: Claim) {
    let isOver = cause.extent == .ended
    guard isOver || !holds(.down, .removed, about: cause.subject) else { return }
    let says = Proposition(.absent, cause.says.subjects, duration: isOver ? cause.during.length : nil)
    let absence = conclude(
      says, during: cause.during, isOver ? .ended : .current, from: [cause], lines: cause.fact?.lines ?? [])
    explain(absence, by: cause)
  }
}

extension Observations {
  /// The members whose latest start, or loss of leadership, is newer than any sign that they take part.
  func unconfirmedServers(_ ledger: Ledger) -> [Party] {
    guard hasTimestamps, lineCount > 0 else { return [] }
    return coverage.writers.filter { party in
      guard !ledger.holds(.removed, .down, about: party), let record = record(of: party) else { return false }
      let successor = history.leaderships.last.flatMap { $0.leader == party.server ? nil : time($0.start) }
      let isUnaware =
        record.segments.last?.leads == true && successor.isAfter(coverage.logs[party]?.last.time ?? end)
      // A follower that finds no leader campaigns, so its later lines are a sign too.
      let lastStep = record.last.map { time($0, of: record.server) }
      let start = startTimes(of: party).last.flatMap {
        record.segments.last?.leader != nil
          || (coverage.logs[party]?.last.time).isAfter($0 + Thresholds.settling) ? nil : $0
      }
      let launch = errors.lastStart(of: party).flatMap { lastStep.isAtOrAfter($0.time) ? nil : $0.time }
      let changes = [start, launch, isUnaware ? successor : nil]
      guard let since = changes.compactMap(\.self).max() else { return false }
      // A connection shows nothing if the server has found no leader since.
      let isConnected = (errors.contacts(with: party).last?.time).isAtOrAfter(max(since, lastStep ?? since))
      return !errors.hadLeader(party, in: since...) && !isConnected
    }
  }

  /// The time from a successor's election in which the old leader's log shows no reaction, with its last line as leader.
  fileprivate func timeUnaware(after claim: Claim) -> (during: Interval, isOver: Bool, line: SourcePosition)?
  {
    guard let ending = claim.leadershipEnd, ending.reason == .silent,
      let successor = history.leaderships[detailedLeaderships].first(where: {
        $0.reference == ending.successor && time($0.start) >= claim.during.begin - Thresholds.reaction
      }),
      successor.leader != ending.server, case let party = Party.server(ending.server),
      let record = record(of: party), !record.isComplete, let log = coverage.logs[party], log.hasRoutineLines,
      !log.hasUnreadLines
    else { return nil }
    let elected = time(successor.start)
    guard
      let office = record.segments.suffix(Thresholds.detail).last(where: {
        time($0.begin, of: record.server) <= elected
      }), office.leads
    else { return nil }
    let silence = Interval(elected, end)
    // Any later line shows that it runs again.
    let lastLine = log.last.time > elected + Thresholds.reaction ? log.last.time : nil
    let contact = errors.contacts(with: party).first { $0.time > elected }?.time
    let signs = [office.end.map { time($0, of: record.server) }, contact, lastLine].compactMap(\.self)
    guard let back = signs.min() else { return (silence, false, log.last.line) }
    let isDated = office.end != nil || coverage.isNearEnd(time(office.lastAlive, of: record.server))
    guard isDated, lastLine != nil, back - elected >= Thresholds.settling else { return nil }
    return (Interval(elected, back), true, office.begin.position)
  }
}
