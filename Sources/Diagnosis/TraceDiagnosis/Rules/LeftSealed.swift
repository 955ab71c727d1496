import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that starts sealed stays so until it logs the start of Raft.
  static let leftSealed = DiagnosisRule(name: "LeftSealed") { seen, ledger in
    guard !seen.isReplaced else { return }
    let reports = ledger.reports
    for party in seen.coverage.writers where seen.coverage.logs[party]?.startsSealed == true {
      ledger.addPastSeals(of: party, seen)
      guard let start = seen.errors.lastStart(of: party) else { continue }
      let last = seen.record(of: party)?.last.flatMap { seen.evidence.clock.time(of: $0.position) }
      let hasOwnError = (seen.errors.problems + seen.errors.otherErrors).contains {
        $0.reporter == party && $0.interval.end >= start.time && $0.speaksAgainstSeal
      }
      guard !last.isAtOrAfter(start.time), !hasOwnError,
        !seen.errors.hadLeader(party, in: (start.time + .nanoseconds(1))...)
      else {
        continue
      }
      let refusals = reports.refusals(of: party).filter { $0.current != nil && $0.during.end > start.time }
      let started = ledger.observeStart(of: party, at: start.time, line: start.line)
      ledger.conclude(
        Proposition(party, suffers: .sealed), during: Interval(start.time, seen.end),
        .open, from: [started] + refusals.support, assuming: refusals.isEmpty ? .notUnsealed : nil,
        fact: ServerNote(party: party, kind: .startedSealed, lines: [start.line]))
    }
  }
}

extension Ledger {
  /// Adds the times between the start of a restarted process and its start of Raft, unless it was unsealed at once.
  fileprivate mutating func addPastSeals(of party: Party, _ seen: Observations) {
    let unsealings = seen.attempts(of: party).dropFirst().suffix(Thresholds.detail).compactMap(\.start)
    for unsealing in unsealings {
      let end = seen.time(unsealing)
      guard let start = seen.errors.lastStart(of: party, before: end),
        end - start.time >= Thresholds.settling,
        !seen.startTimes(of: party).contains(where: { $0 >= start.time && $0 < end }),
        seen.record(of: party)?.milestones.contains(where: { $0.isEmptyStart && $0.stamp == unsealing.stamp })
          == false
      else { continue }
      let lines = [start.line, unsealing.stamp.position]
      conclude(
        Proposition(party, suffers: .sealed), during: Interval(start.time, end),
        from: [], lines: lines,
        fact: ServerNote(party: party, kind: .unsealedLater, lines: lines))
    }
  }
}

extension Problem {
  /// Whether it is an error or an empty state that the seal does not account for.
  fileprivate var speaksAgainstSeal: Bool {
    guard cause != Cause.peerSealed else { return false }
    return level > .warning || effect == .empty
  }
}
