import TraceEvents
import TraceIO

/// The state of reading one file whose messages may be inside another logger's frame.
struct FrameReading {
  /// The search for frames ends after this many lines in the mapping's own formats, unless a framed message was found.
  private static let plainLineLimit = 20

  /// Nil while no frames are searched.
  private(set) var library: LibraryMessages?
  /// Whether JSON or logfmt lines have a time, group or server under keys that the mapping does not know.
  private(set) var hasForeignFields = false
  private var plainLines = 0
  private var framedLines = 0
  /// The frame of the latest line; nil if it is in one of the mapping's own formats.
  private(set) var frame: LineFrame?
  /// Nil as long as every framed line has named both its server and its group.
  private var owners: HiddenOwners?
  /// Nil unless the file has folded lines.
  private(set) var folds: FoldedLines?

  private var wereFound: Bool { framedLines > 0 }

  /// Whether all recognized lines so far were framed.
  private var areAllFramed: Bool { wereFound && plainLines == 0 }

  init() {}

  /// Decides from the first bytes of a file how its lines are read.
  init(_ mapping: LogMapping, prefix: [UInt8]) {
    guard mapping.library != nil else { return }
    var survey = FrameSurvey(mapping, of: prefix)
    if let folded = FoldedLines(prefix), case let joined = FrameSurvey(mapping, of: folded.text),
      joined.plainLines + joined.framedLines > survey.plainLines + survey.framedLines
    {
      folds = folded
      survey = joined
    }
    plainLines = survey.plainLines
    framedLines = survey.framedLines
    hasForeignFields = survey.hasForeignFields
    if framedLines > 0 || plainLines == 0 { library = mapping.library }
  }

  /// The library's message in a line that the mapping's own formats do not explain; the matcher is then left with that match.
  ///
  /// Otherwise the matcher is unchanged. In both cases `frame` is what the line's frame adds.
  mutating func match(
    _ line: Span<UInt8>, _ outcome: LineMatcher.Outcome, _ contents: Range<Int>, _ matcher: inout LineMatcher
  ) -> FramedMessage? {
    if frame != nil { frame = nil }
    if case .rule(let shape, _) = outcome {
      if hasForeignFields, matcher.mapping.shapes[shape].layout != .text {
        frame = LineFrame(fieldsOf: line.extracting(contents), matcher.mapping)
      }
      // A format without a time may have matched only the end of a longer frame.
      let isEndOfFrame = contents.lowerBound > 0 && !matcher.mapping.shapes[shape].hasTime
      if isEndOfFrame, matcher.mapping.library != nil {
        frame = LineFrame(timeIn: line.extracting(..<contents.lowerBound))
      }
      guard isEndOfFrame, wereFound else {
        notePlainLine()
        return nil
      }
    }
    guard let library, library.keywords.occurs(in: line) else { return nil }
    var trial = matcher
    guard let found = trial.matchInFrame(line, library), accepts(found) else { return nil }
    matcher = trial
    frame = found.frame
    if areAllFramed { matcher.endSearchForQuotations() }
    return found
  }

  /// The source that the frame of the latest line names.
  var source: LineSource? { frame?.server.map { LineSource(name: $0, kind: .word) } }

  /// Adds the time and the group of the latest line's frame to its facts, where the message has none.
  mutating func add(
    to facts: inout LineFacts, ofRule rule: Int, _ mapping: LogMapping, hasCollectorTime: Bool,
    _ symbols: TraceSymbols
  ) {
    guard let frame else { return }
    if let time = frame.time, facts.value(of: .time) == nil,
      !hasCollectorTime || time.hasYear && frame.mayHideOwner
    {
      facts.replaceTime(by: UInt64(bitPattern: symbols.calendar.nanoseconds(of: time)))
      facts.zone = time.zone
      if !time.hasZone { symbols.hasLocalTimes = true }
    }
    if let group = frame.group, facts.value(of: .event(.group)) == nil {
      facts.setGroup(symbols.group(group.span))
    }
    let namesBoth = facts.value(of: .event(.group)) != nil && facts.value(of: .event(.server)) != nil
    if frame.mayHideOwner, !namesBoth, owners == nil,
      mapping.rules[rule].events.contains(where: {
        $0.name == .roleChanged || $0.name == .voteGranted
      })
    {
      owners = HiddenOwners()
    }
  }

  /// What shows that the events mix groups or servers which the frames do not name.
  mutating func contradiction(in events: ArraySlice<TraceEvent>, _ symbols: TraceSymbols) -> String? {
    guard owners != nil else { return nil }
    for event in events {
      if let found = owners?.contradiction(in: event, symbols) { return found }
    }
    return nil
  }

  /// Counts a line in one of the mapping's own formats.
  private mutating func notePlainLine() {
    plainLines += 1
    if framedLines == 0, plainLines >= Self.plainLineLimit, library != nil { library = nil }
  }

  /// Whether to read a message; a generic one counts only in a file that consists mostly of framed messages.
  private mutating func accepts(_ message: FramedMessage) -> Bool {
    if message.evidence > 0 { framedLines += 1 }
    return message.evidence > 0 || framedLines > plainLines
  }
}
