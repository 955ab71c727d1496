import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// Events that two servers log relate their clocks.
  static let sharedEvents = DiagnosisRule(name: "SharedEvents") { seen, ledger in
    let writers = seen.coverage.writers
    guard writers.count > 1 else { return }
    for (writer, log) in zip(writers, ledger.all(.logShows)) {
      guard let server = writer.server, let clock = seen.group.clocks[server], clock.reference != server
      else { continue }
      let says =
        clock.shift == .zero
        ? Proposition(.clocksAgree, [writer, .server(clock.reference)])
        : Proposition(
          .clockOffset, [writer], others: [.server(clock.reference)], duration: -clock.shift)
      // Two clocks may be related through a third.
      let files = seen.history.server(clock.reference)?.files ?? []
      let isDirect = clock.lines.contains { files.contains($0.file) }
      ledger.conclude(
        says, during: log.during, from: [], assuming: clock.isGuess ? .sameEvent : nil,
        lines: clock.lines + (isDirect ? [] : seen.group.clocks[clock.reference]?.lines ?? []))
    }
    let strangers = Dictionary(grouping: writers, by: seen.clock).values.map { $0[0] }
    guard strangers.count > 1 else { return }
    ledger.conclude(
      Proposition(.clocksAgree, writers.filter(strangers.contains)), during: Interval(at: seen.end),
      from: [],
      assuming: .clocksAgree)
  }
}

extension Observations {
  /// The party whose clock a log can be compared with; nil for the one clock of a complete trace.
  fileprivate func clock(of writer: Party) -> Party? {
    if coverage.logs[writer]?.isComplete == true || !hasTimestamps { return nil }
    return writer.server.flatMap { group.clocks[$0] }.map { .server($0.reference) } ?? writer
  }

  /// Whether the timestamps of the parties that have logs can be compared.
  func areClocksRelated(_ parties: [Party]) -> Bool {
    let writers = Set(parties.filter { coverage.logs[$0] != nil })
    guard writers.count > 1 else { return true }
    let isGuess = writers.compactMap(\.server).contains { group.clocks[$0]?.isGuess == true }
    return !isGuess && Set(writers.map(clock)).count == 1
  }
}

extension Ledger {
  /// The premises of a claim that compares the timestamps of some parties.
  func clocks(of parties: [Party], _ seen: Observations) -> [Claim] {
    let writers = parties.filter { seen.coverage.logs[$0] != nil }.uniqued
    guard writers.count > 1 else { return [] }
    let claims = all(.clocksAgree, .clockOffset)
    guard Set(writers.map(seen.clock)).count == 1 else {
      return claims.filter { $0.assumption == .clocksAgree }
    }
    return claims.filter { $0.assumption != .clocksAgree && $0.subject.map(writers.contains) == true }
  }

  /// The premises of a claim that a line of a party was written when the logs end.
  func clocksAtEnd(of party: Party, besides ignored: [Party] = [], _ seen: Observations) -> [Claim] {
    clocks(of: [party] + seen.coverage.writers.filter { !ignored.contains($0) }, seen)
  }
}
