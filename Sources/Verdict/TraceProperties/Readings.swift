import TraceCore

/// Checks a trace as written, and also as one that omits lines, because its last line can still show that it does.
struct Readings {
  var main: StateCheck
  /// Nil as long as both readings agree.
  private var cautious: StateCheck?

  init(_ catalogue: [PropertyKind]?) { main = StateCheck(catalogue) }

  mutating func consider(
    _ event: TraceEvent, vote: VoteTerms.Vote?, slot: Int, dialect: SourceDialect, symbols: TraceSymbols,
    observe: (EventContext) -> Void
  ) {
    if dialect.isReadAsWritten, cautious == nil, event.mayRestOnEarlierLines { cautious = main.cautious }
    main.consider(event, vote: vote, slot: slot, dialect: dialect, symbols: symbols, observe: observe)
    cautious?.consider(event, vote: vote, slot: slot, dialect: dialect, symbols: symbols)
  }

  mutating func considerClients(_ event: TraceEvent, _ context: EventContext, followsGap: Bool) {
    main.properties?.considerClients(event, context, followsGap: followsGap)
    cautious?.properties?.considerClients(event, context, followsGap: followsGap)
  }

  mutating func noteGap() {
    main.followsGap = true
    cautious?.followsGap = true
  }

  mutating func finish(_ names: ServerNames, _ replay: ReplayResult) -> (
    findings: [Findings], reading: WrittenReading
  ) {
    var findings = main.finish(names, replay)
    var reading = WrittenReading()
    reading.applies = cautious != nil
    reading.omission = main.omission
    reading.habits = main.habits
    if reading.omission == nil { reading.openViolation = findings.lazy.compactMap(\.openViolation).first }
    for proven in cautious?.finish(names, replay.cautious) ?? [] {
      guard let i = findings.firstIndex(where: { $0.property == proven.property }) else { continue }
      if reading.omission != nil, findings[i].violationCount > 0, proven.violationCount == 0 {
        reading.dependentProperties.insert(proven.property)
        let open = findings[i].violations.first { reading.habits[$0.group]?.explains($0) != true }
        reading.openViolation = reading.openViolation ?? open
      }
      // A proof that needs no assumption is the better one.
      if reading.omission != nil || proven.violationCount >= max(1, findings[i].violationCount) {
        findings[i] = proven
      } else {
        let clashes = Set(proven.violations.map(\.clash))
        reading.dependentViolations.formUnion(
          findings[i].violations.filter { !clashes.contains($0.clash) }.map(\.alone))
      }
    }
    return (findings, reading)
  }
}

extension TraceEvent {
  /// Whether a carried value can change what the event proves; a log is carried only from the first append on.
  fileprivate var mayRestOnEarlierLines: Bool {
    switch kind {
    case .entriesAppended, .logTruncated, .committed: true
    case .roleChanged(.leader): !observation.currentTerm.isKnown
    default: false
    }
  }
}
