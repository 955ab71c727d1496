public import TraceFormat

/// Checks a trace: takes events one by one and ends with a report.
///
/// To check files, call `check(paths:options:)`. Events of one server must come in the order of its lines; events of different servers may come in any order. Memory grows
/// with servers, groups and terms, not with the length of the trace.
public struct TraceChecker {
  private let symbols: TraceSymbols
  /// nil where the layer is not asked for, as below.
  private var properties: PropertySet?
  private var replay: Replay?
  private var acquaintances = Acquaintances()
  private var foundations = Foundations()
  private var removedServers = RemovedServers()
  private var reusedGroups = ReusedGroups()
  private var troubles = ToldTroubles()
  private var abandonments = Abandonments()
  private var nameless = NamelessServers()
  private var clients = ClientEvents()
  private var voteTerms = VoteTerms()
  private var setbacks = Setbacks()
  private var claims = LeadershipClaims()
  private var slots: [SlotKey: Int] = [:]
  private var lastSlot: (key: SlotKey, slot: Int)?
  private var lives = SlotArray<ServerLife>(ServerLife())
  private var servers: Set<ServerID> = []
  private var groups: Set<GroupID> = []
  private var events = 0
  private var hasAssumedStarts = false

  /// Lines of one server in two files are not ordered, so each file's are a history of their own.
  private struct SlotKey: Hashable {
    var input: Int
    var group: GroupID
    var server: ServerID
    var file: FileID
  }

  /// Begins a check, by these layers, of events whose numbers these symbols resolve.
  public init(symbols: TraceSymbols, layers: Set<CheckLayer> = Set(CheckLayer.allCases)) {
    self.symbols = symbols
    properties = layers.contains(.facts) ? PropertySet() : nil
    replay = layers.contains(.conformance) ? Replay(symbols: symbols) : nil
  }

  /// What every property says of itself, in the order of `PropertyName`.
  public static var descriptions: [PropertyDescription] { PropertySet.descriptions }

  /// What a property says of itself.
  public static func description(of name: PropertyName) -> PropertyDescription {
    PropertySet.description(of: name)
  }

  /// Takes in the events of a batch, with its gaps and assumed restarts.
  public mutating func consider(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    for event in events { consider(event, dialect: batch.dialect, input: batch.source) }
    for (source, note) in batch.notes {
      switch note {
      case .gap: noteGap(dialect: batch.dialect, input: source)
      case .assumedStart: hasAssumedStarts = true
      case .unread: break
      }
    }
    if properties?.hasViolationWithPayloads == true { symbols.payloadTexts.forgetsOldCommands = false }
  }

  /// Takes in the next event of a source with this dialect.
  ///
  /// - Parameter input: distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  public mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int = 0) {
    events += 1
    let kind = event.kind
    removedServers.consider(event)
    reusedGroups.consider(event)
    troubles.consider(event)
    guard var event = Self.judged(event) else { return }
    if clients.accepts(&event, dialect: dialect, symbols) { takeClients(event, dialect, input) }
    abandonments.consider(event)
    // Clients are not servers, and nothing about a server follows from their lines.
    if event.clientOperation != nil, symbols.areClients(event.server) { return }
    take(event, dialect, input)
    // A line on a trouble may come while a message is being handled.
    if case .troubleReported = kind { event.kind = kind }
    replay?.consider(event, dialect: dialect, input: input)
  }

  /// What a verdict may rest on: of a line that tells of a trouble, no more than the server's state that it shows besides.
  private static func judged(_ event: TraceEvent) -> TraceEvent? {
    guard case .troubleReported = event.kind else { return event }
    guard !event.observation.isEmpty else { return nil }
    var event = event
    event.kind = .observed
    return event
  }

  private mutating func takeClients(_ event: TraceEvent, _ dialect: SourceDialect, _ input: Int) {
    let context = EventContext(
      slot: 0, life: ServerLife(), dialect: dialect, group: Int(event.group.rawValue), symbols: symbols)
    properties?.considerClients(event, context, followsGap: clients.hasGap(input: input))
  }

  private mutating func take(_ event: TraceEvent, _ dialect: SourceDialect, _ input: Int) {
    let slot = slot(of: event, input)
    // Whoever goes on behind its end has started again, whether a line says so or not.
    if lives[slot].hasEnded, !event.isStart {
      take(
        TraceEvent(group: event.group, server: event.server, position: event.position, kind: .start), dialect,
        input)
    }
    let context = EventContext(
      slot: slot, life: lives[slot], dialect: dialect, group: Int(event.group.rawValue), symbols: symbols)
    acquaintances.consider(event, context)
    foundations.consider(event, context)
    nameless.consider(event, symbols)
    setbacks.consider(event, context)
    claims.consider(event, context)
    if let vote = voteTerms.confirmed(by: event, slot) { properties?.consider(vote, context) }
    properties?.consider(event, context)
    lives[slot].advance(past: event)
  }

  /// Takes in that a line of an input could not be read: whatever its servers were doing, they may have restarted there.
  ///
  /// What was proven before stays proven; what would have to be the same life is no longer compared.
  public mutating func noteGap(dialect: SourceDialect, input: Int = 0) {
    clients.noteGap(input: input)
    let keys = slots.keys.filter { $0.input == input }
    for key in keys.sorted(by: { ($0.group, $0.server, $0.file) < ($1.group, $1.server, $1.file) }) {
      let unseenStart = TraceEvent(
        group: key.group, server: key.server, position: SourcePosition(file: key.file, line: 0), kind: .start)
      take(unseenStart, dialect, input)
    }
    replay?.noteGap(dialect: dialect, input: input)
  }

  /// Ends the check and draws the conclusions.
  public mutating func finish() -> CheckReport {
    acquaintances.settle(symbols)
    foundations.settle(symbols, removed: removedServers)
    let names = ServerNames(
      symbols: symbols, acquaintances: acquaintances, foundations: foundations, nameless: nameless,
      reusedGroups: reusedGroups.groups)
    let findings = properties?.finish(names) ?? []
    let rivals = properties == nil ? [] : claims.rivals(untoldBy: findings.flatMap { $1.violations }, symbols)
    let results = findings.map { claims.completing(PropertyResult($0, $1), symbols) }
    let conformance = replay?.finish()
    var report = CheckReport(
      verdict: Verdict(results, conformance), events: events,
      servers: ordered(Set(servers.map(symbols.canonical))),
      groups: groups.count, properties: results, violations: findings.flatMap { $1.violations },
      conformance: conformance)
    if replay?.isInOrder == false { report.leadWithLowestTerm() }
    if conformance?.refutations.isEmpty ?? true { report.leadWithLoss() }
    report.doubtfulServers = ordered(Set(servers.map(symbols.canonical).filter(symbols.isDoubtful)))
    report.serversInSeveralFiles = ordered(serversInSeveral { symbols[$0] })
    report.serversInParts = ordered(serversInSeveral { $0 }.subtracting(report.serversInSeveralFiles))
    report.rivals = rivals
    report.troubles = troubles
    if properties != nil, report.verdict != .violates {
      report.possibleLosses = abandonments.all(symbols) { claims.hasLed($1, $2, of: $0, symbols) }.filter(
        \.seemAcknowledged)
    }
    report.setbacks = setbacks.untold(by: report.violations, foundations).sorted { a, b in
      let (first, second) = (name(of: a.server), name(of: b.server))
      return first == second ? a.position < b.position : first < second
    }
    report.leaveDoubtsOpen()
    for name in [PropertyName.termMonotonic, .commitMonotonic] where hasAssumedStarts {
      report.leaveOpen(name, forWantOf: "whether a server that counts anew has restarted")
    }
    return report
  }

  /// The servers whose lines stand in more than one of what is made of their files.
  private func serversInSeveral<Part: Hashable>(_ part: (FileID) -> Part) -> Set<ServerID> {
    var parts: [ServerID: Set<Part>] = [:]
    for key in slots.keys { parts[key.server, default: []].insert(part(key.file)) }
    return Set(parts.filter { $0.value.count > 1 }.keys)
  }

  private func ordered(_ servers: Set<ServerID>) -> [ServerID] {
    servers.sorted { name(of: $0) < name(of: $1) }
  }

  /// By name, so that the order of the files does not show.
  private func name(of server: ServerID) -> (String, String) {
    (symbols.displayName(server), symbols[server])
  }

  private mutating func slot(of event: TraceEvent, _ input: Int) -> Int {
    let key = SlotKey(
      input: input, group: event.group, server: event.server, file: event.position.file)
    if let lastSlot, lastSlot.key == key { return lastSlot.slot }
    let slot = slots[key] ?? slotOfNamesake(key) ?? slots.count
    slots[key] = slot
    servers.insert(event.server)
    // A process tells its name whatever groups it has.
    if case .serverNamed = event.kind { return slot }
    groups.insert(event.group)
    lastSlot = (key, slot)
    return slot
  }
}

extension TraceChecker {
  /// The slot of a server that was known by another name before a line told who it is.
  private func slotOfNamesake(_ key: SlotKey) -> Int? {
    for other in symbols.namesakes(of: key.server) {
      var known = key
      known.server = other
      if let slot = slots[known] { return slot }
    }
    return nil
  }
}

extension PropertyResult {
  fileprivate init(_ description: PropertyDescription, _ findings: Findings) {
    let status: PropertyStatus =
      findings.violationCount > 0 ? .violated : findings.facts > 0 ? .held : .notObservable
    self.init(
      name: description.name, status: status, facts: findings.facts, violationCount: findings.violationCount,
      missing: status != .notObservable
        ? [] : findings.lacking.isEmpty ? description.needs : findings.lacking)
    if status == .notObservable { gaveUp = findings.abandonment }
  }
}
