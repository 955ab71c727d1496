import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server runs until its last line.
  static let signOfLife = DiagnosisRule(name: "SignOfLife") { seen, ledger in
    let leads = ledger.current(.leads).first
    let suspects = Set(
      ledger.reports.filter(\.problem.isUnrecoveredLinkFailure)
        .filter { report in
          // A server that is cut off fails to reach peers that are sound.
          !ledger.holds(.cutOff, .unreachable, about: report.problem.reporter)
        }.compactMap(\.problem.culprit))
    for claim in ledger.all(.logShows) {
      guard let party = claim.subject, let record = seen.record(of: party), !record.isFromDisk,
        let log = seen.coverage.logs[party], !ledger.holds(.down, .absent, about: party),
        seen.attempts(of: party).suffix(1).allSatisfy(\.mayStillRun)
      else { continue }
      let says = Proposition(.runs, [party])
      let period = Interval(log.last.time, seen.end)
      if log.isComplete || seen.seesAllLogs && seen.coverage.isNearEnd(log.last.time) {
        ledger.conclude(says, during: period, .current, from: [claim] + ledger.clocksAtEnd(of: party, seen))
        continue
      }
      let election =
        leads.flatMap { $0.subject == party ? nil : $0.during.begin }
        ?? ledger.current(.lacksLeader).map(\.during.begin).min()
      let wouldLogElection =
        record.segments.last?.leader != nil && record.segments.last?.leader != leads?.subject?.server
      let missedElection = wouldLogElection && election.isAfter(log.last.time)
      guard leads?.subject == party || seen.coverage.isNearEnd(log.last.time, within: Thresholds.silence),
        !missedElection, !suspects.contains(party),
        seen.wouldShowRoutineEvents(log),
        !ledger.holds(.unreachable, .cutOff, .removed, about: party)
      else { continue }
      let watcher = leads?.subject.flatMap { seen.coverage.logs[$0] }
      ledger.conclude(
        says, during: period, .current, from: [claim] + leads.asList,
        assuming: watcher?.habits.logsLostFollowers == true ? .leaderWouldComplain : .quietIsNormal)
    }
  }
}

extension Problem {
  /// Whether a link fails, and no line shows a recovery.
  var isUnrecoveredLinkFailure: Bool { isFailedLink && !hasEnded }
}
