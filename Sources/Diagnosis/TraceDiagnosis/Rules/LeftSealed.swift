import TraceCore

extension Rule {
  static let leftSealed = Rule(
    name: "LeftSealed", summary: "a server that starts sealed stays so until it logs the start of Raft",
    meaning: """
      Vault starts Raft only when it is unsealed. A server is sealed if its log shows the start of a process, and after that \
      neither the start of Raft, nor an error about its own state, nor that it is not initialized. That is a guess unless \
      its peers are refused until the logs end, because a sealed server logs nothing.
      """
  ) { seen, ledger in
    let reports = ledger.reports
    for party in seen.coverage.writers
    where seen.coverage.logs[party]?.startsSealed == true && !seen.isReplaced {
      guard let start = seen.errors.lastStart(of: party) else { continue }
      let last = seen.record(of: party)?.last.flatMap { seen.evidence.clock.time(of: $0.position) }
      let hasOwnError = (seen.errors.problems + seen.errors.otherErrors).contains {
        $0.reporter == party && $0.interval.end >= start.time && $0.cause != Cause.peerSealed
          && ($0.level > .warning || $0.effect == .empty)
      }
      guard last ?? .min < start.time, !hasOwnError, !seen.errors.hadLeader(party, in: (start.time &+ 1)...)
      else {
        continue
      }
      let refusals = reports.refusals(of: party).filter { $0.current != nil && $0.during.end > start.time }
      let moment = Interval(start.time, start.time)
      let started = ledger.observe(Proposition(.started, [party]), during: moment, lines: [start.line])
      ledger.conclude(
        Proposition(.suffers, [party], others: [party], cause: .sealed),
        during: Interval(start.time, seen.end),
        .open, from: [started] + refusals.support, assuming: refusals.isEmpty ? .notUnsealed : nil,
        fact: ServerNote(
          party: party, predicate: "started, and no later line shows that it was unsealed",
          lines: [start.line]))
    }
  }
}

extension Assumption {
  static let notUnsealed = Assumption(
    "it was not unsealed after its log ends", confirm: "Ask the server for the status of its seal.")
}
