/// Checks a trace as written, and also as one that omits lines, because its last line can still show that it does.
struct Readings {
  var main: StateCheck
  /// Nil as long as both readings agree.
  private var cautious: StateCheck?

  init(_ catalogue: [PropertyKind]?) { main = StateCheck(catalogue) }

  mutating func consider(
    _ event: TraceEvent, in step: Step, _ symbols: TraceSymbols, observe: (EventContext) -> Void
  ) {
    if cautious == nil, event.mayRestOnEarlierLines, step.line.dialect.needs[.everyChange] == .suggested {
      cautious = main.cautious
    }
    main.consider(event, in: step, symbols, observe: observe)
    cautious?.consider(event, in: step, symbols)
  }

  mutating func considerEntries(
    of event: TraceEvent, slot: Int, dialect: SourceDialect, symbols: TraceSymbols
  ) {
    main.considerEntries(of: event, slot: slot, dialect: dialect, symbols: symbols)
    cautious?.considerEntries(of: event, slot: slot, dialect: dialect, symbols: symbols)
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
    reading.openViolation = findings.compactMap(\.openViolation).first { !reading.putsInDoubt($0) }
    for proven in cautious?.finish(names, replay.cautious) ?? [] {
      guard let i = findings.firstIndex(where: { $0.property == proven.property }) else { continue }
      findings[i] = reading.reconcile(findings[i], with: proven)
    }
    return (findings, reading)
  }
}

extension WrittenReading {
  /// The findings of one property: those that need no assumption, and those as written that no omission puts in doubt.
  fileprivate mutating func reconcile(_ written: Findings, with proven: Findings) -> Findings {
    // A proof that needs no assumption is the better one.
    if proven.violationCount >= max(1, written.violationCount) { return proven }
    let clashes = Set(proven.violations.map(\.clash))
    let dependent = written.violations.filter { !clashes.contains($0.clash) }
    let standing = dependent.filter { !putsInDoubt($0) }
    guard omission != nil else { return written.assuming(.everyChange, where: Set(standing).contains) }

    var findings = proven
    for violation in standing { findings.violate(violation.alone.assuming(.everyChange)) }
    if let doubt = written.doubt, !putsInDoubt(doubt) {
      findings.doubt(doubt, needing: doubt.needs)
    }
    if findings.violationCount == 0, !dependent.isEmpty {
      dependentProperties.insert(proven.property)
      openViolation = openViolation ?? dependent.first { habits[$0.group]?.explains($0) != true }
    }
    return findings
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
