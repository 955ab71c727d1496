/// Parses the directives `log`, `error`, `exit` and `version`.
///
/// They follow the events of a cluster, and `Documentation/trace-format.schema.json` lists their keys. A `log` has a file's
/// first and last line, and what its program always logs. The other three belong to the latest `log`:
///
/// - `error`: the lines with one wording, their cause, and the peer that they name. A burst is a series of such lines without
///   a long pause; its `longest` is the longest duration that a line states.
/// - `exit`: systemd or the kernel logged the end of a process.
/// - `version`: a process logged its version.
///
/// A line has either its own `time`, or that of an earlier line as `after`. Durations are in nanoseconds.
struct NativeLogParser {
  private static let directives = ["log", "error", "exit", "version"]
  private static let logKeys = LogKey.vocabulary
  private static let errorKeys = ErrorKey.vocabulary
  private static let burstKeys = BurstKey.vocabulary
  private static let exitKeys = ExitKey.vocabulary
  private static let versionKeys = VersionKey.vocabulary
  private static let lineKeys = LineKey.vocabulary
  private static let traits = NativeVocabulary<LogTrait>("a trait of a log", of: LogTrait.allCases)
  private static let sides = NativeVocabulary<CauseTable.Match.Side>(
    "a side", of: CauseTable.Match.Side.allCases)
  private static let manners = NativeVocabulary<ProcessExit.Manner>(
    "a manner", of: ProcessExit.Manner.allCases)
  private static let levels = NativeVocabulary(
    "a level", [LogLevel.routine, .warning, .error, .fatal].map { ("\($0)", $0) })

  private(set) var logs: [KeptLog] = []
  private var values: NativeEventParser

  /// - Parameter events: the parser that has read the events, and so knows how their files were joined.
  init(after events: NativeEventParser) { values = events }

  static func reads(_ line: Span<UInt8>) -> Bool {
    directives.contains(NativeTraceReader.text(of: "directive", line) ?? "")
  }

  /// Parses a line for which `reads` holds.
  ///
  /// - Throws: an error without file and line.
  mutating func read(_ line: Span<UInt8>) throws(ReadingError) {
    let directive = NativeTraceReader.text(of: "directive", line) ?? ""
    guard directive == "log" || !logs.isEmpty else {
      throw NativeScanner.malformed("\"\(directive)\"", expected: "the directive \"log\" before it")
    }
    values.scanner = NativeScanner()
    try values.scanner.enterObject(line)
    switch directive {
    case "log": try readLog(line)
    case "error": try readError(line)
    case "exit": try readExit(line)
    default: try readVersion(line)
    }
    try values.scanner.end(line)
  }

  private mutating func readLog(_ line: Span<UInt8>) throws(ReadingError) {
    let symbols = values.symbols
    var log = KeptLog(file: symbols.file(try required(NativeTraceReader.text(of: "file", line), LogKey.file)))
    var seen: KeySet<LogKey> = []
    while let key = try values.scanner.nextKey(Self.logKeys, seen: &seen, line) {
      switch key {
      case .directive, .file: try values.scanner.skipValue(line)
      case .mapping: log.mapping = try text(line)
      case .program: log.errors.program = Program.named(try text(line))
      case .host: log.errors.host = try text(line)
      case .mainLog: log.errors.mainLog = symbols.file(try text(line))
      case .first: log.errors.first = try place(line)
      case .last: log.errors.last = try place(line)
      case .errorLines: log.errors.lineCount = try count(line)
      case .droppedLines: log.errors.droppedCount = try count(line)
      case .retry: log.errors.habits.retry = min(try duration(line), .day)
      case .traits:
        try values.scanner.enterArray(line)
        while try values.scanner.nextElement(line) {
          try values.scanner.word(of: Self.traits, line).set(in: &log, symbols)
        }
      }
    }
    if let host = log.errors.host { Redaction.learn(peer: host) }
    logs.append(log)
  }

  private mutating func readError(_ line: Span<UInt8>) throws(ReadingError) {
    var texts: [ErrorKey: String] = [:]
    var server: ServerID?
    var level: LogLevel?
    var side = CauseTable.Match.Side.direct
    var endsProcess = false
    var fields: [String: String] = [:]
    var names: [String] = []
    var bursts: [ErrorGroup.Burst] = []
    var seen: KeySet<ErrorKey> = []
    while let key = try values.scanner.nextKey(Self.errorKeys, seen: &seen, line) {
      switch key {
      case .directive, .cause, .variant, .address: texts[key] = try text(line)
      case .text, .wholeText: texts[key] = SecretMask.masked(try text(line))
      case .server: server = try values.server(line)
      case .level: level = try values.scanner.word(of: Self.levels, line)
      case .side: side = try values.scanner.word(of: Self.sides, line)
      case .endsProcess: endsProcess = try values.scanner.boolean(line)
      case .values:
        try values.scanner.enterObject(line)
        while let name = try values.scanner.nextName(line) { fields[name.text(in: line)] = try text(line) }
      case .names:
        try values.scanner.enterArray(line)
        while try values.scanner.nextElement(line) { names.append(try text(line)) }
      case .bursts:
        try values.scanner.enterArray(line)
        while try values.scanner.nextElement(line) { bursts.append(try burst(line)) }
      }
    }
    let cause = texts[.cause].flatMap { self.cause(named: $0) }?.variant(
      named: texts[.variant], values: fields)
    var error = ErrorGroup(
      level: try required(level, ErrorKey.level),
      match: cause.map { CauseTable.Match($0, side: side, endsProcess: endsProcess) },
      server: server, text: try required(texts[.text], ErrorKey.text), names: names, address: texts[.address],
      line: try required(bursts.first, ErrorKey.bursts).first, duration: nil)
    error.bursts = bursts
    error.wholeText = texts[.wholeText]
    for host in error.hosts { Redaction.learn(peer: host) }
    logs[logs.count - 1].errors.groups.append(error)
  }

  private mutating func cause(named name: String) -> Cause? {
    let table = LogMappings.mapping(named: logs[logs.count - 1].mapping)?.causes ?? .builtIn
    if table[name] == nil { logs[logs.count - 1].lacksCauses = true }
    return table[name]
  }

  private mutating func burst(_ line: Span<UInt8>) throws(ReadingError) -> ErrorGroup.Burst {
    var places: [BurstKey: ErrorGroup.Line] = [:]
    var durations: [BurstKey: Duration] = [:]
    var lineCount = 1
    var seen: KeySet<BurstKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.burstKeys, seen: &seen, line) {
      switch key {
      case .first, .last: places[key] = try place(line)
      case .longest, .longestPause: durations[key] = try duration(line)
      case .count: lineCount = max(try count(line), 1)
      }
    }
    let first = try required(places[.first], BurstKey.first)
    var burst = ErrorGroup.Burst(first: first, last: places[.last] ?? first, longest: durations[.longest])
    burst.count = lineCount
    burst.longestPause = durations[.longestPause] ?? .zero
    return burst
  }

  private mutating func readExit(_ line: Span<UInt8>) throws(ReadingError) {
    let unknown = SourcePosition(file: logs[logs.count - 1].file, line: 0)
    var exit = ProcessExit(.stopped, text: "", at: unknown, latestTime: .distantPast)
    var seen: KeySet<ExitKey> = []
    while let key = try values.scanner.nextKey(Self.exitKeys, seen: &seen, line) {
      switch key {
      case .directive: try values.scanner.skipValue(line)
      case .server: exit.server = try values.server(line)
      case .manner: exit.manner = try values.scanner.word(of: Self.manners, line)
      case .text: exit.text = SecretMask.masked(try text(line))
      case .line: exit.position = try place(line).position
      case .latestTime: exit.latestTime = try values.time(line)
      case .first: exit.firstLine = try place(line).position
      case .restart: exit.restart = try place(line).position
      case .count: exit.restartCount = try count(line)
      case .isGivenUp: exit.isGivenUp = try values.scanner.boolean(line)
      }
    }
    let needed: KeySet<ExitKey> = [.manner, .text, .line, .latestTime]
    if let key = needed.first(notIn: seen) { throw Self.missing(key) }
    logs[logs.count - 1].errors.exits.append(exit)
  }

  private mutating func readVersion(_ line: Span<UInt8>) throws(ReadingError) {
    var numbers = ""
    var origin: ErrorGroup.Line?
    var seen: KeySet<VersionKey> = []
    while let key = try values.scanner.nextKey(Self.versionKeys, seen: &seen, line) {
      switch key {
      case .directive: try values.scanner.skipValue(line)
      case .text: numbers = try text(line)
      case .line: origin = try place(line)
      }
    }
    guard let version = LoggedVersion(in: numbers.utf8, at: try required(origin, VersionKey.line)) else {
      throw NativeScanner.malformed(ReadingError.quote(numbers), expected: "a version such as \"3.5.16\"")
    }
    logs[logs.count - 1].errors.versions.append(version)
  }

  private mutating func place(_ line: Span<UInt8>) throws(ReadingError) -> ErrorGroup.Line {
    var positions: [LineKey: SourcePosition] = [:]
    var times: [LineKey: WallTime] = [:]
    var seen: KeySet<LineKey> = []
    try values.scanner.enterObject(line)
    while let key = try values.scanner.nextKey(Self.lineKeys, seen: &seen, line) {
      switch key {
      case .at, .joinedAt: positions[key] = try values.position(line)
      case .time, .after: times[key] = try values.time(line)
      }
    }
    let place = try required(positions[.at], LineKey.at)
    var position = values.position(of: place, joinedAt: positions[.joinedAt])
    position.time = times[.time]
    return ErrorGroup.Line(position: position, time: times[.time] ?? times[.after])
  }

  private mutating func text(_ line: Span<UInt8>) throws(ReadingError) -> String {
    try values.scanner.string(line).text(in: line)
  }

  /// A log has no more lines than a position can number.
  private mutating func count(_ line: Span<UInt8>) throws(ReadingError) -> Int {
    Int(UInt32(clamping: try values.scanner.number(line)))
  }

  private mutating func duration(_ line: Span<UInt8>) throws(ReadingError) -> Duration {
    .nanoseconds(Int64(clamping: try values.scanner.number(line)))
  }

  private func required<Value>(_ value: Value?, _ key: some NativeKey) throws(ReadingError) -> Value {
    guard let value else { throw Self.missing(key) }
    return value
  }

  private static func missing(_ key: some NativeKey) -> ReadingError {
    NativeScanner.malformed("no value for \"\(key.name)\"", expected: "this key")
  }
}
