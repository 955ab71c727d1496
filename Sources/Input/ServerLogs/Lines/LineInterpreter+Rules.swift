import TraceEvents
import TraceIO

/// Chooses the rule that applies to a matched line, and collects its values.
extension LineInterpreter {
  /// Creates the events of a matched line.
  mutating func addEvents(
    of bytes: Span<UInt8>, _ line: LineReader.Line, _ outcome: LineMatcher.Outcome,
    to events: inout [TraceEvent]
  ) throws(LineFault) {
    switch outcome {
    case .otherShape: reading = .otherShape
    case .noRule(let shape):
      reading = .noRule
      matcher.withMessage(shape, bytes) { count.noteIfExtended($0, line) }
      try considerOwner(ofShape: shape, bytes)
      builder.takeReleases(into: &events, &count)
    case .rule(let shape, let first):
      guard let pattern = try applicablePattern(first, shape, bytes) else {
        reading = .noRule
        try considerOwner(ofShape: shape, bytes)
        return builder.takeReleases(into: &events, &count)
      }
      if matcher.mapping.discardsAnyMessage(pattern) {
        matcher.withMessage(shape, bytes) { count.noteIfExtended($0, line) }
      }
      addEvents(ofRule: matcher.mapping.patterns[pattern].rule, count.offset + line.number, to: &events)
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
      if builder.conditionsHold(ofRule: mapping.patterns[pattern].rule) { return pattern }
      guard let next = matcher.pattern(after: pattern, shape, bytes) else { return nil }
      pattern = next
    }
  }

  /// Fills the builder's `facts` with the captures of the shape and the pattern, and settles the line's time.
  private mutating func takeFacts(ofPattern pattern: Int? = nil, _ shape: Int, _ bytes: Span<UInt8>)
    throws(LineFault)
  {
    let mapping = builder.mapping
    let symbols = builder.symbols
    let names = builder.owners.names
    builder.facts.clear()
    try builder.facts.add(ofShape: shape, bytes, matcher, names)
    if let pattern {
      try builder.facts.add(ofPattern: pattern, shape, bytes, matcher, names)
      frames.add(
        to: &builder.facts, ofRule: mapping.patterns[pattern].rule, mapping,
        hasCollectorTime: times.collectorTime != nil, symbols)
    }
    times.settle(
      &builder.facts, frameHasTime: frames.frame?.time != nil,
      mayContinue: pattern != nil && mapping.continuesLines && mapping.shapes[shape].isBare, symbols)
    writers.usesOwnTimes = times.usesCollector != true
  }

  private mutating func addEvents(ofRule number: Int, _ line: Int, to events: inout [TraceEvent]) {
    let mapping = builder.mapping
    evidence.isFailedStart = mapping.rules[number].isStart && mapping.rules[number].reportsPanic
    evidence.showsRaft = mapping.rules[number].showsRaft
    evidence.beginsProcess = mapping.rules[number].showsNewProcess
    evidence.isStop = !evidence.showsRaft && mapping.rules[number].events.contains { $0.name == .stop }
    evidence.mayPrecedeStart = mapping.rules[number].mayPrecedeStart
    record?.matchedRules.insert(number)
    reading = builder.addEvents(ofRule: number, line, to: &events, &count)
  }

  /// Passes the server and the process of a line that matches no rule to the owner stage.
  private mutating func considerOwner(ofShape number: Int, _ bytes: Span<UInt8>) throws(LineFault) {
    if builder.owners.sources.isUndecided { return }
    if matcher.mapping.shapes[number].hasProcessID {
      try takeFacts(number, bytes)
      if builder.facts.processID != nil { builder.owners.consider(other: builder.facts) }
      return
    }
    for i in matcher.mapping.shapes[number].serverKeys.indices {
      guard matcher.values.hasValue(matcher.mapping.shapes[number].serverKeys[i].slot) else { continue }
      builder.facts.clear()
      try builder.facts.add(
        matcher.mapping.shapes[number].serverKeys[i], of: bytes, matcher.values, builder.owners.names)
      builder.owners.consider(other: builder.facts)
      evidence.namesServer = builder.facts.server != nil
    }
  }
}
