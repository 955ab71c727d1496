/// Reading messages inside a logger's frame that the mapping does not describe.
extension TextLogReader {
  /// The library's message in a line that the mapping's own formats do not explain; the matcher is then left with that match.
  ///
  /// Otherwise the matcher is unchanged. In both cases `frames.frame` is what the line's frame adds.
  mutating func matchFrame(
    _ line: Span<UInt8>, _ outcome: LineMatcher.Outcome, _ contents: Range<Int>
  ) -> FramedMessage? {
    if frames.frame != nil { frames.frame = nil }
    if case .rule(let shape, _) = outcome {
      if frames.hasForeignFields, matcher.mapping.shapes[shape].layout != .text {
        frames.frame = LineFrame(fieldsOf: line.extracting(contents), matcher.mapping)
      }
      // A format without a time may have matched only the end of a longer frame.
      let isEndOfFrame = contents.lowerBound > 0 && !matcher.mapping.shapes[shape].hasTime
      if isEndOfFrame, matcher.mapping.library != nil {
        frames.frame = LineFrame(timeIn: line.extracting(..<contents.lowerBound))
      }
      guard isEndOfFrame, frames.wereFound else {
        frames.notePlainLine()
        return nil
      }
    }
    guard let library = frames.library, library.keywords.occurs(in: line) else { return nil }
    var trial = matcher
    guard let found = trial.matchInFrame(line, library), frames.accepts(found) else { return nil }
    (matcher, frames.frame) = (trial, found.frame)
    if frames.areAllFramed { matcher.endSearchForQuotations() }
    return found
  }

  /// The source that the frame of the latest line names.
  var sourceOfFrame: LineSource? { frames.frame?.server.map { LineSource(name: $0, kind: .word) } }

  /// Adds the time and the group of the latest line's frame to its facts, where the message has none.
  mutating func addFrame(rule: Int) {
    guard let frame = frames.frame else { return }
    if let time = frame.time, facts.value(of: .time) == nil,
      collectorTime == nil || time.hasYear && frame.mayHideOwner
    {
      facts.replaceTime(by: UInt64(bitPattern: symbols.calendar.nanoseconds(of: time)))
      if !time.hasZone { symbols.hasLocalTimes = true }
    }
    if let group = frame.group, facts.value(of: .event(.group)) == nil {
      facts.setGroup(symbols.group(group.span))
    }
    let namesBoth = facts.value(of: .event(.group)) != nil && facts.value(of: .event(.server)) != nil
    if frame.mayHideOwner, !namesBoth, frames.owners == nil,
      matcher.mapping.rules[rule].events.contains(where: {
        $0.name == .roleChanged || $0.name == .voteGranted
      })
    {
      frames.owners = HiddenOwners()
    }
  }

  /// Withdraws the latest events and throws if they appear to mix groups or servers that the frames do not name.
  mutating func refuseHiddenOwners(in events: inout [TraceEvent], from start: Int) throws(ReadingError) {
    guard frames.owners != nil else { return }
    for i in start..<events.count {
      guard let found = frames.owners?.contradiction(in: events[i], symbols) else { continue }
      release(into: &events)
      tally.events = max(0, tally.events - (events.count - start))
      events.removeSubrange(start...)
      throw ReadingError(
        file: symbols.path(of: file), found: found,
        expected:
          "one Raft group and one server per file. The lines may be from several, and this logger's format "
          + "does not say which. Split the file, or add a field such as group=ID or node_id=ID to each line")
    }
  }
}
