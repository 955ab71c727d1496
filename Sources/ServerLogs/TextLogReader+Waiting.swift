/// Whose the lines are that a process prints before it says who it is.
extension TextLogReader {
  /// Lets a line wait for the one that names its server, where such lines wait.
  mutating func waits(_ number: Int, _ line: Int, isTold: Bool, isOfOther: Bool) -> Bool {
    guard isTold || isOfOther || whose.waiting.isWaiting, !whose.subject.isSeveral else { return false }
    lastReading = .waiting
    if isTold || isOfOther { (whose.hasNewProcess, whose.unnamedProcess) = (whose.serverOfFile != nil, nil) }
    let dropped = whose.waiting.add(
      WaitingLines.Line(facts: facts, rule: number, number: line),
      begins: isTold ? .told : isOfOther ? .untold : nil)
    drop(dropped)
    return true
  }

  /// The server of a line that others have waited for.
  ///
  /// Processes between two of one server are its too. Others may be of a log that stands before its own in the file.
  mutating func serverOfLine(releasingInto events: inout [TraceEvent]) -> ServerID? {
    let before = whose.subject.server.map(symbols.canonical)
    guard let server = serverOfLine() else { return nil }
    if whose.waiting.isBroken { lives.noteUnknownStart() }
    for process in whose.waiting.takeEarlier() {
      if before == symbols.canonical(server) {
        release(process, to: server, &events)
      } else {
        releaseEnded(process, &events)
      }
    }
    release(whose.waiting.take(), to: server, &events)
    return server
  }

  /// Ends the wait for a name, as far as the lines can do without one.
  mutating func releaseUnnamed(into events: inout [TraceEvent]) {
    let earlier = whose.waiting.takeEarlier()
    for process in earlier { releaseEnded(process, &events) }
    guard matcher.mapping.fileIsOfOneServer, !whose.waiting.lines.isEmpty else { return }
    if whose.subject.isUnknown, !mayHaveNewIdentity, let server = ownerOfNamelessLine() {
      release(whose.waiting.take(), to: server, &events)
    } else if let server = server(ofUnnamed: whose.waiting.lines) {
      whose.unnamedProcess = server
      release(whose.waiting.take(), to: server, &events)
    }
  }

  /// Gives the file's server what no violation can rest on: that a process began, its timeouts and its troubles.
  ///
  /// So a server that fails as it starts is shown with its last words.
  mutating func releaseHarmless(_ lines: [WaitingLines.Line], _ events: inout [TraceEvent]) {
    let latest = facts
    defer { facts = latest }
    for line in lines {
      let rule = matcher.mapping.rules[line.rule]
      let isHarmless = showsNoState(line)
      guard !rule.events.isEmpty else { continue }
      guard rule.isStart || isHarmless, let server = ownerOfNamelessLine() else {
        if rule.isStart { lives.noteUnknownStart() }
        dropLine(line.number, rule: line.rule)
        continue
      }
      facts = line.facts
      if isHarmless {
        addEvents(ofRule: line.rule, of: server, line.number, to: &events)
      } else {
        addStart(of: owner(server, rule: line.rule), line.number, to: &events)
      }
    }
  }

  private func showsNoState(_ line: WaitingLines.Line) -> Bool {
    let events = matcher.mapping.rules[line.rule].events
    let fields = line.facts.assignments.map(\.field) + events.flatMap { $0.settings.map(\.field) }
    return line.facts.aliases.isEmpty
      && events.allSatisfy { [.troubleReported, .campaignStarted, .crash, .stop].contains($0.name) }
      && !fields.contains { if case .state = $0 { true } else { false } }
  }

  private mutating func releaseEnded(_ process: [WaitingLines.Line], _ events: inout [TraceEvent]) {
    guard let server = server(ofUnnamed: process) else { return releaseHarmless(process, &events) }
    release(process, to: server, &events)
  }

  /// A server for a process alone, where its lines' rising numbers show that they are of one, and it has taken part.
  private func server(ofUnnamed lines: [WaitingLines.Line]) -> ServerID? {
    guard !whose.subject.isSeveral,
      lines.contains(where: { !LineNumbering.mayBegin($0.facts.sequence) && !showsNoState($0) })
    else { return nil }
    return names.serverOfProcess(
      fileName, from: SourcePosition(file: file, line: UInt32(clamping: lines[0].number)))
  }

  private mutating func release(
    _ process: [WaitingLines.Line], to server: ServerID, _ events: inout [TraceEvent]
  ) {
    held.release(of: server, to: &events)
    let latest = facts
    for line in process {
      facts = line.facts
      addEvents(ofRule: line.rule, of: server, line.number, to: &events)
    }
    facts = latest
  }
}
