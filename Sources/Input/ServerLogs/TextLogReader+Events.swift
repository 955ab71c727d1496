extension TextLogReader {
  /// Creates the events of a matched line.
  mutating func read(
    _ bytes: Span<UInt8>, _ line: Int, _ outcome: LineMatcher.Outcome, into events: inout [TraceEvent]
  ) throws(LineFault) {
    switch outcome {
    case .otherShape: lastReading = .otherShape
    case .noRule(let shape):
      lastReading = .noRule
      noteExtendedMessage(bytes, shape: shape, line: line)
      try considerOwner(ofShape: shape, bytes)
      takeReleases(into: &events)
    case .rule(let shape, let first):
      guard let pattern = try applicablePattern(first, shape, bytes) else {
        lastReading = .noRule
        try considerOwner(ofShape: shape, bytes)
        return takeReleases(into: &events)
      }
      if matcher.mapping.discardsAnyMessage(pattern) { noteExtendedMessage(bytes, shape: shape, line: line) }
      try addEvents(ofRule: matcher.mapping.patterns[pattern].rule, line, to: &events)
    }
  }

  /// The first matching pattern whose rule's conditions hold; on return, `facts` holds its captures.
  private mutating func applicablePattern(
    _ first: Int, _ shape: Int, _ bytes: Span<UInt8>
  ) throws(LineFault) -> Int? {
    var pattern = first
    let mapping = matcher.mapping
    while true {
      try takeFacts(ofPattern: pattern, shape, bytes)
      guard mapping.patterns[pattern].isConditional else { return pattern }
      if conditionsHold(ofRule: mapping.patterns[pattern].rule) { return pattern }
      guard let next = matcher.pattern(after: pattern, shape, bytes) else { return nil }
      pattern = next
    }
  }

  /// Fills `facts` with the captures of the shape and the pattern, and settles the line's time.
  mutating func takeFacts(ofPattern pattern: Int? = nil, _ shape: Int, _ bytes: Span<UInt8>) throws(LineFault)
  {
    facts.clear()
    try facts.add(ofShape: shape, bytes, matcher, owners.names)
    if let pattern { try facts.add(ofPattern: pattern, shape, bytes, matcher, owners.names) }
    if let pattern { addFrame(rule: matcher.mapping.patterns[pattern].rule) }
    if hasCollectorTimes == nil, facts.value(of: .time) != nil || collectorTime != nil {
      hasCollectorTimes = facts.value(of: .time) == nil
      writers.usesOwnTimes = hasCollectorTimes == false
    }
    if hasCollectorTimes == true, collectorTime != nil || frames.frame?.time == nil {
      facts.replaceTime(
        by: collectorTime.map { UInt64(bitPattern: symbols.calendar.placing(Int64(bitPattern: $0))) })
    }
    // A line without a prefix continues the one before it.
    if let time = facts.value(of: .time) {
      latestOwnTime = time
    } else if pattern != nil, matcher.mapping.shapes[shape].isBare, matcher.mapping.continuesLines {
      facts.replaceTime(by: latestOwnTime)
    }
    // After the file's first time, alignment is needed only if the input has times without a year.
    if years.first == nil || symbols.calendar.firstTimeWithoutYear != nil, let time = facts.value(of: .time),
      case let aligned = UInt64(bitPattern: years.aligned(Int64(bitPattern: time))), aligned != time
    {
      facts.replaceTime(by: aligned)
    }
  }

  private mutating func addEvents(
    ofRule number: Int, _ line: Int, to events: inout [TraceEvent]
  ) throws(LineFault) {
    lastReading = .rule(line: matcher.mapping.rules[number].line)
    isFailedStart = matcher.mapping.rules[number].isStart && matcher.mapping.rules[number].reportsPanic
    evidence.showsRaft = matcher.mapping.rules[number].showsRaft
    evidence.beginsProcess = matcher.mapping.rules[number].showsNewProcess
    rulesByLine?[line] = matcher.mapping.rules[number].line
    if recordsEvents { matchedRules.insert(number) }
    if matcher.mapping.rules[number].beginsCluster {
      return tally.tests.currentGroup = owners.beginCluster(facts)
    }
    let answer = owners.assign(facts, rule: number, line: line)
    takeReleases(into: &events)
    switch answer {
    case .server(let server): addEvents(ofRule: number, of: server, line, to: &events)
    case .waiting: lastReading = .waiting
    case .nobody:
      if matcher.mapping.rules[number].events.isEmpty { return }
      lastReading = .noServer
      dropLine(line, rule: number)
    }
  }

  /// Passes the server and the process of a line that matches no rule to the owner stage.
  private mutating func considerOwner(ofShape number: Int, _ bytes: Span<UInt8>) throws(LineFault) {
    if owners.sources.isUndecided { return }
    if matcher.mapping.shapes[number].hasProcessID {
      try takeFacts(number, bytes)
      if facts.processID != nil { owners.consider(other: facts) }
      return
    }
    for i in matcher.mapping.shapes[number].serverKeys.indices {
      guard matcher.values.hasValue(matcher.mapping.shapes[number].serverKeys[i].slot) else { continue }
      facts.clear()
      try facts.add(matcher.mapping.shapes[number].serverKeys[i], of: bytes, matcher.values, owners.names)
      owners.consider(other: facts)
      evidence.namesServer = facts.server != nil
    }
  }

  /// Creates the events of the lines whose owner has become known.
  @inline(__always)
  mutating func takeReleases(into events: inout [TraceEvent]) {
    if !owners.releases.isEmpty { act(on: owners.releases, into: &events) }
  }

  private mutating func act(on releases: [LineOwnership.Release], into events: inout [TraceEvent]) {
    let latest = facts
    defer { facts = latest }
    owners.releases = []
    for release in releases {
      switch release {
      case .line(let line, let server):
        facts = line.facts
        addEvents(ofRule: line.rule, of: server, line.number, to: &events)
      case .start(let line, let server):
        facts = line.facts
        addStart(of: owners.owner(server, facts, rule: line.rule), line.number, to: &events)
      case .dropped(let line): dropLine(line.number, rule: line.rule)
      case .unknownStart: owners.processes.incarnations.noteUnknownStart()
      case .newProcess(let server): held.release(of: server, to: &events)
      case .identified(let server, let name): held.rename(server, to: name)
      }
    }
  }

  private mutating func addEvents(
    ofRule number: Int, of server: ServerID, _ line: Int, to events: inout [TraceEvent]
  ) {
    if let cluster = facts.cluster { owners.names.put(server, into: cluster) }
    let owner = owners.owner(server, facts, rule: number)
    takeOver(as: owner)
    if owners.processes.incarnations.isFromEarlierProcess(facts.ownerProcessID, of: owner.server) { return }
    for variable in unsettledVariables { carried.set(variable, to: nil, of: owner, at: line) }
    carryCaptures(of: owner, line)
    let progress = progress(of: owner, number)
    let time = facts.value(of: .time).map { Int64(bitPattern: $0) }
    if time != nil { writers.errorLog.latestTime = time }
    let place = order.place(UInt32(clamping: line), of: owner, at: time, progress, symbols)
    file = place.file
    if place.isBreak { carried.removeAll(of: owner) }
    if owners.processes.incarnations.isFirst(facts.ownerProcessID, of: owner),
      !matcher.mapping.rules[number].isStart
    {
      addStart(of: owner, line, to: &events)
    }
    if !matcher.mapping.rules[number].mayPrecedeStart, owners.processes.impliesRestart(progress, of: owner) {
      if tally.assumedStarts.count < ReadingTally.assumedStartMaximum {
        tally.assumedStarts.append(max(line - lineOffset, 1))
      }
      addStart(of: owner, line, to: &events)
    }
    if matcher.mapping.rules[number].isStart { carried.removeAll(of: owner) }
    owners.declareAliases(facts, of: owner.server, rule: number)
    if let part = matcher.mapping.rules[number].membership { blocks.add(part, facts.members, of: owner) }
    // Store the captures again, because a restart or a break in the order may have cleared them.
    carryCaptures(of: owner, line)
    for event in matcher.mapping.rules[number].events.indices {
      if facts.members.peers.isEmpty || matcher.mapping.rules[number].events[event].name != .troubleReported {
        add(event, ofRule: number, owner, line, to: &events)
        continue
      }
      for peer in facts.members.peers {
        facts.setPeer(peer)
        add(event, ofRule: number, owner, line, to: &events)
      }
    }
    addMembers(of: owner, line, isStart: matcher.mapping.rules[number].isStart, to: &events)
    keepAndForget(by: number, of: owner, line)
  }

  /// Adds a start event for a restart that was inferred.
  mutating func addStart(of owner: LineOwner, _ line: Int, to events: inout [TraceEvent]) {
    carried.removeAll(of: owner)
    var start = event(.start, of: owner, line)
    start.time = Observed(facts.value(of: .time).map { WallTime(nanoseconds: Int64(bitPattern: $0)) })
    tally.events += 1
    if recordsEvents {
      lastEvents.append(
        FilledEvent(name: .start, server: owner.server, assignments: [], configuration: nil))
    }
    held.addAfterAll(start, to: &events)
  }

  /// Adds the membership that the mapping declares for all servers, once for each process.
  private mutating func addMembers(
    of owner: LineOwner, _ line: Int, isStart: Bool, to events: inout [TraceEvent]
  ) {
    let voters = matcher.mapping.voters
    guard !voters.isEmpty, withMembers.insert(owner).inserted || isStart else { return }
    let members = Configuration(voters: voters.map { symbols.canonical(owners.names.server($0)) })
    let change = ConfigurationChange(configuration: symbols.configuration(members), index: .unknown)
    tally.events += 1
    let made = event(.configurationInUse(change), of: owner, line)
    held.add(made, rule: -1, mayPrecedeStart: false, to: &events)
  }

  /// An event that no rule describes.
  private func event(_ kind: EventKind, of owner: LineOwner, _ line: Int) -> TraceEvent {
    let position = SourcePosition(file: file, line: UInt32(clamping: line))
    return TraceEvent(group: owner.group, server: owner.server, position: position, kind: kind)
  }

  /// Adds one event of a rule, unless a required value is missing.
  private mutating func add(
    _ event: Int, ofRule number: Int, _ owner: LineOwner, _ line: Int, to events: inout [TraceEvent]
  ) {
    let rule = matcher.mapping.rules[number].events[event]
    var draft = EventDraft()
    draft.name = rule.name
    for assignment in facts.assignments { draft.set(assignment.field, to: assignment.value) }
    var position = SourcePosition(file: file, line: UInt32(clamping: line))
    for setting in rule.settings {
      guard let value = carried.value(of: setting.source, for: owner) else { continue }
      carried.addLines(of: setting.source, for: owner, except: line, to: &position.context)
      draft.set(setting.field, to: value)
    }
    draft.server = .known(owner.server)
    draft.group = owner.group
    if matcher.mapping.rules[number].membership == .ends, case let members = blocks.members(of: owner),
      !members.isEmpty
    {
      draft.configuration = .known(symbols.configuration(members.configuration))
    } else if !facts.members.isEmpty {
      draft.configuration = .known(symbols.configuration(facts.members.configuration))
    }
    draft.completeMessage()
    draft.settleMoment()
    if matcher.mapping.rules[number].showsStateBefore { draft.observation.moment = .before }
    draft.completeVote()
    guard var made = try? draft.finish(at: position) else { return }
    made.alwaysLogs = matcher.mapping.rules[number].alwaysLogs
    guard owners.accepts(made) else { return }
    if case .serverNamed(let name) = made.kind {
      made.kind = .serverNamed(owners.names.qualified(name))
      symbols.setDisplayName(owners.names.qualified(name), of: owner.server)
    }
    tally.events += 1
    if recordsEvents { lastEvents.append(filledEvent(rule, owner, draft)) }
    held.add(
      made, rule: number, mayPrecedeStart: matcher.mapping.rules[number].mayPrecedeStart, to: &events)
  }

  private func filledEvent(
    _ rule: EventRule, _ owner: LineOwner, _ draft: EventDraft
  ) -> FilledEvent {
    var assignments = facts.assignments.filter { rule.takes($0.field) && $0.field != .event(.server) }
    for setting in rule.settings {
      guard let value = carried.value(of: setting.source, for: owner) else { continue }
      assignments.append(LineFacts.Assignment(field: setting.field, value: value))
    }
    return FilledEvent(
      name: rule.name, server: owner.server, assignments: assignments,
      configuration: draft.configuration.value, showsStateBefore: draft.observation.moment == .before)
  }
}
