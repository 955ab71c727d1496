extension TextLogReader {
  /// Makes the events of a line whose rule is found.
  mutating func read(
    _ bytes: Span<UInt8>, _ line: Int, _ outcome: LineMatcher.Outcome, into events: inout [TraceEvent]
  ) throws(LineFault) {
    switch outcome {
    case .otherShape: lastReading = .otherShape
    case .noRule(let shape):
      lastReading = .noRule
      noteExtendedMessage(bytes, shape: shape, line: line)
      try showServer(ofShape: shape, bytes)
    case .rule(let shape, let first):
      guard let pattern = try followedPattern(first, shape, bytes) else {
        lastReading = .noRule
        return try showServer(ofShape: shape, bytes)
      }
      if matcher.mapping.discardsAnyMessage(pattern) { noteExtendedMessage(bytes, shape: shape, line: line) }
      try addEvents(ofRule: matcher.mapping.patterns[pattern].rule, line, to: &events)
    }
  }

  /// The first of the patterns that the line matches whose rule's conditions hold; its facts are those of the line then.
  private mutating func followedPattern(
    _ first: Int, _ shape: Int, _ bytes: Span<UInt8>
  ) throws(LineFault) -> Int? {
    var pattern = first
    let mapping = matcher.mapping
    while true {
      try takeFacts(ofPattern: pattern, shape, bytes)
      guard mapping.patterns[pattern].isConditional else { return pattern }
      if conditionsHold(ofRule: mapping.patterns[pattern].rule) { return pattern }
      guard let next = matcher.pattern(behind: pattern, shape, bytes) else { return nil }
      pattern = next
    }
  }

  /// Takes what a line of the shape tells, and what the pattern's holes took, for the facts of the latest line.
  mutating func takeFacts(ofPattern pattern: Int? = nil, _ shape: Int, _ bytes: Span<UInt8>) throws(LineFault)
  {
    facts.clear()
    try facts.add(ofShape: shape, bytes, matcher, names)
    if let pattern { try facts.add(ofPattern: pattern, shape, bytes, matcher, names) }
    if let pattern { addFrame(rule: matcher.mapping.patterns[pattern].rule) }
    if hasCollectorTimes == nil, facts.value(of: .time) != nil || collectorTime != nil {
      hasCollectorTimes = facts.value(of: .time) == nil
    }
    if hasCollectorTimes == true, collectorTime != nil || frames.frame?.time == nil {
      facts.replaceTime(
        by: collectorTime.map { UInt64(bitPattern: symbols.calendar.placing(Int64(bitPattern: $0))) })
    }
  }

  private mutating func addEvents(
    ofRule number: Int, _ line: Int, to events: inout [TraceEvent]
  ) throws(LineFault) {
    lastReading = .rule(line: matcher.mapping.rules[number].line)
    if recordsEvents { followedRules.insert(number) }
    if matcher.mapping.rules[number].beginsCluster {
      killed?.beginCluster()
      return clusters.begin(facts.cluster, symbols)
    }
    if matcher.mapping.rules[number].beginsProcess { whose.subject.noteBeginning() }
    let isTold = matcher.mapping.rules[number].ownerFollows && whose.numbering.mayBeFirst(facts.sequence)
    let isOfOther = whose.numbering.isOfOtherProcess(facts, at: line, begins: isTold)
    if matcher.mapping.rules[number].isStart, whose.serverOfFile != nil { whose.hasNewProcess = true }
    if facts.value(of: .event(.server)) == nil, !facts.isOfUnnamedServer,
      waits(number, line, isTold: isTold, isOfOther: isOfOther)
    {
      if whose.waiting.isFull, whose.waiting.lines.last?.number == line { releaseUnnamed(into: &events) }
      return
    }
    if isOfOther {
      // The name is not that of the process before.
      whose.hasNewProcess = whose.serverOfFile != nil
      whose.waiting.endProcess()
    }
    let server = whose.waiting.isWaiting ? serverOfLine(releasingInto: &events) : serverOfLine()
    guard let server else {
      if matcher.mapping.rules[number].isStart { lives.noteUnknownStart() }
      if matcher.mapping.rules[number].events.isEmpty { return }
      lastReading = .noServer
      dropLine(line, rule: number)
      return
    }
    if refusesItself(server, number) {
      // The line names another server than the one that the file has shown: it is a third's.
      whose.subject.showSeveral()
      lastReading = .noServer
      dropLine(line, rule: number)
      return
    }
    addEvents(ofRule: number, of: server, line, to: &events)
  }

  /// Whether a line that names no server would be of the very one whose vote it refuses.
  @inline(__always)
  private func refusesItself(_ server: ServerID, _ rule: Int) -> Bool {
    guard facts.value(of: .event(.server)) == nil, let candidate = facts.value(of: .event(.candidate)),
      matcher.mapping.rules[rule].events.contains(where: {
        $0.name == .voteRefused || $0.name == .preVoteRefused
      })
    else { return false }
    return symbols.canonical(ServerID(UInt32(truncatingIfNeeded: candidate))) == symbols.canonical(server)
  }

  mutating func addEvents(
    ofRule number: Int, of server: ServerID, _ line: Int, to events: inout [TraceEvent]
  ) {
    takeCluster(server)
    let owner = owner(server, rule: number)
    takeOver(as: owner)
    if lives.isOfEarlierProcess(facts.lifeOfOwner, of: owner.server) { return }
    carryHoles(of: owner, line)
    let (before, progress) = (file, progress(of: owner, number))
    file = parts.part(of: owner, at: facts.value(of: .time).map { Int64(bitPattern: $0) }, progress, symbols)
    if file != before { carried.removeAll(of: owner) }
    if lives.isFirst(facts.lifeOfOwner, of: owner), !matcher.mapping.rules[number].isStart {
      addStart(of: owner, line, to: &events)
    }
    if !matcher.mapping.rules[number].mayPrecedeStart, unloggedRestarts?.isFirst(progress, of: owner) == true
    {
      if tally.assumedStarts.count < ReadingTally.assumedStartMaximum {
        tally.assumedStarts.append(max(line - lineOffset, 1))
      }
      addStart(of: owner, line, to: &events)
    }
    if matcher.mapping.rules[number].isStart { carried.removeAll(of: owner) }
    declareAliases(owner.server, rule: number)
    if let part = matcher.mapping.rules[number].membership { blocks.add(part, facts.members, of: owner) }
    carryHoles(of: owner, line)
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

  /// Adds the start that a new process shows by being another one.
  mutating func addStart(of owner: LineOwner, _ line: Int, to events: inout [TraceEvent]) {
    carried.removeAll(of: owner)
    var draft = EventDraft()
    draft.name = .start
    draft.server = .known(owner.server)
    draft.group = owner.group
    if let time = facts.value(of: .time) { draft.set(.time, to: time) }
    guard let start = try? draft.finish(at: SourcePosition(file: file, line: UInt32(clamping: line))) else {
      return
    }
    tally.events += 1
    if recordsEvents {
      lastEvents.append(
        FilledEvent(name: .start, server: owner.server, assignments: [], configuration: nil))
    }
    held.addBehindAll(start, to: &events)
  }

  /// Adds one event of a rule, unless it needs a value that the log has not told.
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
    if killed?.areShown(by: made) ?? false { return }
    whose.subject.consider(made, symbols)
    if case .serverNamed(let name) = made.kind { symbols.setDisplayName(name, of: owner.server) }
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
