package import LoggedErrors
import TraceEvents
import TraceIO

/// A reader of server logs, which keeps their warnings and errors beside the events.
package protocol ErrorKeepingReader {
  var loggedErrors: FileErrors { get }
}

/// Groups the warnings and errors of one file by their wording, whether or not a rule reads them.
///
/// A line below level warning is kept only if it has words of the table of causes. Memory is bounded: when there are too many
/// groups, the rarest of those without a cause are dropped and counted.
struct ErrorLog {
  /// A line that may be worth keeping.
  struct Candidate {
    fileprivate let level: LogLevel
    fileprivate let headerEnd: Int
    /// Whether it states no level, and so may be an error or the continuation of one.
    fileprivate let hasNoLevel: Bool
    fileprivate let continuesFatalError: Bool

    /// The stated level, or fatal if the line says that its process ends, or gives the reason of a line that does.
    fileprivate func level(for match: CauseTable.Match?) -> LogLevel {
      guard let match else { return level }
      let isReason = continuesFatalError && match.cause.role == .reason && match.cause.effect == .stops
      // A logger's line may only quote another program.
      let hasNoLogger = hasNoLevel || headerEnd == 0
      let saysSo = match.isAlwaysFatal && hasNoLogger || match.endsProcess && level > .routine
      return isReason || saysSo ? .fatal : level
    }
  }

  private struct Key: Hashable {
    var words: ErrorWords.Fingerprint
    var server: ServerID?
    var logger: Int
  }

  static let groupMaximum = 512
  static let sampleLineCount = 60
  /// Beyond this many peers per wording, lines share one group without names, which often are those of clients or requests.
  private static let peerMaximum = 16
  /// The first lines bypass the keyword filter, because a short paste may use any case or contain only a short phrase.
  private static let thoroughLineCount = 200

  private static let continuationMaximum = 8
  private static let versionMaximum = 16

  private var errors = FileErrors()
  let filter: CauseFilter
  private var signs: ProgramSigns
  /// The index in `errors.groups` for each key; nil for lines that are not worth keeping.
  private var places: [Key: Int?] = [:]
  /// The number of entries in `places` for each wording.
  private var peerCounts: [UInt64: Int] = [:]
  private var recent = RecentFingerprints()
  private var linesSeen = 0
  /// The number of lines without a level that may still continue the last error.
  private var continuationsLeft = 0
  private var isLastErrorFatal = false
  /// The number of lines in which a process that follows a stop may still say, without its logger, why it cannot start.
  private var linesLeftAfterStop = 0
  /// Whether a unit, a container or the like shows that one program wrote all lines.
  private let isTagged: Bool
  private var loggers = Loggers()
  /// The logger of each of `errors.groups`.
  private var groupLoggers: [Int] = []
  /// The line of the latest step of Raft; plain text before it did not end the process, unless a start came between them.
  private var latestStep = 0
  /// The time of the latest line that had one, in nanoseconds since 1970.
  var latestTime: Int64?

  init(_ known: ErrorKnowledge = ErrorKnowledge(), isTagged: Bool) {
    self.isTagged = isTagged
    filter = known.causes ?? .builtIn
    signs = ProgramSigns(among: known.programs ?? Program.all)
    errors.habits = known.habits
    errors.advice = known.advice
  }

  /// The errors so far, with the first and the last line of the file.
  ///
  /// - Parameter time: the time of a line in nanoseconds, given its start.
  func errors(of file: FileID, time: (Span<UInt8>) -> Int64?) -> FileErrors {
    // An unknown program may have another logger than its Raft library.
    // A few lines may lack the signs of a program that embeds this one, as k3s does etcd.
    let hasOneLogger =
      linesSeen > Self.sampleLineCount && signs.program?.parts.contains { Program.named($0) != nil } == false
    let isOwn = loggers.all.indices.map {
      signs.program == nil || loggers.isOwn($0, hasOneLogger: hasOneLogger)
    }
    var errors = errors
    var lines: [ErrorGroup.Line] = []
    for (i, logger) in loggers.all.enumerated() where isOwn[i] || i == Loggers.plain {
      lines += logger.endsWithLevel.lines(of: file, time: time)
      lines += logger.endsWithoutLevel.lines(of: file, time: time).filter { $0.time != nil }
      for (server, rates) in logger.rates { errors.rates[server, default: ErrorRates()].add(rates) }
    }
    // The time of the program around a library counts, although its errors may be those of any other.
    for (i, logger) in loggers.all.enumerated() where logger.surroundsRaft && !isOwn[i] {
      lines += logger.endsWithLevel.lines(of: file, time: time).filter { $0.time != nil }
    }
    for i in groupLoggers.indices.reversed() where !isOwn[groupLoggers[i]] && !mayEndProcess(i) {
      let foreign = errors.groups.remove(at: i)
      errors.lineCount -= foreign.count
    }
    errors.program = signs.program
    errors.first = lines.min { $0.position < $1.position }
    errors.last = lines.max { $0.position < $1.position }
    return errors
  }

  /// Whether the latest line must be matched to know whether it is the server's.
  var isInDoubt: Bool { loggers.isInDoubt }

  /// Records that the mapping knows the latest line.
  mutating func recognize(line: Int, showsRaft: Bool, beginsProcess: Bool, mayPrecedeStart: Bool) {
    if latestStep == 0, beginsProcess || mayPrecedeStart { loggers.noteBeginningOfRaft() }
    loggers.recognize(showsRaft: showsRaft)
    if beginsProcess {
      for i in groupLoggers.indices where mayEndProcess(i) { groupLoggers[i] = Loggers.server }
    }
    if showsRaft {
      latestStep = line
      linesLeftAfterStop = 0
    }
  }

  /// Records that the latest line is a stop.
  mutating func noteStop() { linesLeftAfterStop = Self.thoroughLineCount }

  private func mayEndProcess(_ group: Int) -> Bool {
    groupLoggers[group] == Loggers.plain && errors.groups[group].last.position.line > latestStep
  }

  /// A quick filter for every line; nil if the line is irrelevant.
  ///
  /// - Parameters:
  ///   - hit: what the scan of a long file has found in the line.
  ///   - tag: the name of the program according to a collector.
  mutating func candidate(
    _ line: Span<UInt8>, number: Int, hit: BlockScan.Hit? = nil, tag: @autoclosure () -> [UInt8]? = nil
  ) -> Candidate? {
    linesSeen += 1
    let stated = if let hit { hit.header } else { LineHeader(line) }
    if !isTagged { loggers.enter(line, stated) }
    if linesSeen <= Self.thoroughLineCount {
      if signs.read(line) { loggers.recognize(hasSign: true) }
      if let tag = tag() { signs.read(tag: tag) }
      if let program = signs.program, program.isOlder(line) {
        errors.olderVersions = program.olderFormat?.versions
      }
    }
    let logger = loggers.current
    if stated == nil {
      loggers.all[logger].endsWithoutLevel.add(line, number: number)
    } else {
      loggers.all[logger].endsWithLevel.add(line, number: number)
    }
    if stated?.level == .routine { errors.hasRoutineLines = true }
    let level = stated.map { Self.continuesReport(line, after: $0.end) ? .routine : $0.level } ?? .routine
    let isContinuation = stated == nil && continuationsLeft > 0
    // The reason of a Java exception follows any number of frames.
    if isContinuation, Self.isStackFrame(line) { return nil }
    continuationsLeft =
      level > .routine ? Self.continuationMaximum : isContinuation ? continuationsLeft - 1 : 0
    if level > .routine { isLastErrorFatal = level == .fatal }
    if linesLeftAfterStop > 0 {
      linesLeftAfterStop -= 1
      if stated == nil, !isContinuation, PlainFailure.isStated(in: line) {
        noteStop()
        return Candidate(level: .error, headerEnd: 0, hasNoLevel: true, continuesFatalError: false)
      }
    }
    guard
      level > .routine || isContinuation || linesSeen <= Self.thoroughLineCount
        || hit?.hasCauseWord ?? filter.routineWords.occurs(in: line)
    else {
      return nil
    }
    return Candidate(
      level: level, headerEnd: stated?.end ?? 0, hasNoLevel: stated == nil,
      continuesFatalError: isContinuation && isLastErrorFatal)
  }

  /// The candidate for a line that the mapping reads as a failed start, which is fatal whatever level it states.
  mutating func failedStart(_ candidate: Candidate?) -> Candidate {
    continuationsLeft = Self.continuationMaximum
    isLastErrorFatal = true
    return Candidate(
      level: .fatal, headerEnd: candidate?.headerEnd ?? 0, hasNoLevel: false, continuesFatalError: false)
  }

  /// Whether the next line is irrelevant if it is below level warning and has none of the routine keywords.
  var ignoresRoutineLines: Bool {
    continuationsLeft == 0 && linesLeftAfterStop == 0 && linesSeen > Self.thoroughLineCount
      && errors.hasRoutineLines
  }

  /// Takes the last of some irrelevant lines that state a level.
  mutating func skip(through line: Span<UInt8>, number: Int) {
    loggers.all[Loggers.server].endsWithLevel.add(line, number: number)
  }

  private static func isStackFrame(_ line: Span<UInt8>) -> Bool {
    let start = line.skipping(from: 0) { $0 <= UInt8(ascii: " ") }
    return start > 0 && line.matches("at ", at: start)
  }

  /// Erlang's logger repeats the header on each line of a crash report, and indents or decorates the text.
  private static func continuesReport(_ line: Span<UInt8>, after levelEnd: Int) -> Bool {
    guard line.matches("] <", at: levelEnd),
      let end = line.firstIndex(of: UInt8(ascii: ">"), before: levelEnd + 24)
    else { return false }
    return end + 2 >= line.count || " *=".utf8.contains(line[end + 2])
  }

  /// Adds a line; its position has a time if the line has a timestamp.
  ///
  /// - Parameters:
  ///   - peer: the other server that the line is about, if a rule of the mapping has read it.
  ///   - host: the pod or host of a line whose server is not known yet.
  mutating func add(
    _ bytes: Span<UInt8>, _ candidate: Candidate, at position: SourcePosition, of server: ServerID?,
    about peer: String? = nil, on host: LineSource? = nil
  ) {
    latestTime = position.time?.nanoseconds ?? latestTime
    let text = bytes.extracting(first: ErrorMessage.lengthMaximum).extracting(
      droppingFirst: candidate.headerEnd)
    // A logger that sorts its keys may write the error before the level.
    let isObject = bytes.firstByteAfterBlanks.is("{")
    var key = Key(
      words: recent.fingerprint(
        of: isObject ? bytes.extracting(first: ErrorMessage.lengthMaximum) : text),
      server: server, logger: loggers.current)
    // Lines of different levels form separate groups.
    key.words.form &+= UInt64(candidate.level.rawValue) + (candidate.continuesFatalError ? 8 : 0)
    key.words.peers = peer?.utf8.reduce(key.words.peers) { $0 &* 31 &+ UInt64($1) } ?? key.words.peers
    key.words.form = host?.name.reduce(key.words.form) { $0 &* 31 &+ UInt64($1) } ?? key.words.form
    var known = places[key]
    let namesPeers = known != nil || peerCounts[key.words.form, default: 0] < Self.peerMaximum
    if !namesPeers {
      key.words.peers = 0
      known = places[key]
    }
    let line = ErrorGroup.Line(position: position, time: latestTime.map(WallTime.init(nanoseconds:)))
    if let known {
      guard let place = known else { return }
      let duration = Self.duration(in: text, errors.groups[place].match)
      errors.groups[place].add(line, duration: duration)
      return count(place, line, duration: duration)
    }
    if places.count >= 4 * Self.groupMaximum || errors.groups.count >= Self.groupMaximum { freeCapacity() }
    peerCounts[key.words.form, default: 0] += 1
    let message = ErrorMessage(bytes, headerEnd: candidate.headerEnd)
    if linesSeen > Self.thoroughLineCount, signs.read(bytes) { loggers.recognize(hasSign: true) }
    var match = filter.match(
      message.searchable, level: candidate.hasNoLevel ? .warning : candidate.level, of: signs.program)
    if match?.cause.effect == .version {
      match = nil
      // Every version has the same wording, so such a line must not be remembered as irrelevant.
      if candidate.level == .routine, let version = LoggedVersion(in: text.copied, at: line) {
        return note(version)
      }
    }
    let isAboutLink = match?.cause.effect.isAboutLink == true
    if match?.cause.effect == .stops || isAboutLink,
      candidate.level(for: match) < .fatal, signs.isAboutWorkload(bytes)
    {
      match = nil
    }
    guard candidate.level > .routine || match != nil && match?.cause.effect != .harmless,
      !message.text.isEmpty
    else {
      places[key] = .some(nil)
      return
    }
    let whole = message.whole
    match?.narrow(by: SecretMask.masked(whole))
    var (names, address) = namesPeers ? ErrorWords.names(in: SecretMask.masked(whole)) : ([], nil)
    // A list of members gives each address after the ID of its owner.
    let owner = names.firstIndex { $0 == address }.flatMap { names[..<$0].last }
    if let peer, let owner, owner != peer, (owner + peer).allSatisfy(\.isNumber) {
      names = [peer]
      address = "server \(peer)"
    } else if namesPeers, let peer, isAboutLink, match != nil {
      let label = peer.allSatisfy(\.isNumber) ? "server \(peer)" : peer
      // The quoted request may also have the sender's address.
      (names, address) = peer.contains(":") ? ([peer], peer) : (([peer] + names).uniqued, address ?? label)
    }
    let duration = Self.duration(in: text, match)
    places[key] = errors.groups.count
    groupLoggers.append(loggers.current)
    errors.groups.append(
      ErrorGroup(
        level: candidate.level(for: match), match: match, server: server,
        text: message.quotation(around: match),
        names: names, address: address, line: line, duration: duration))
    errors.groups[errors.groups.count - 1].place = host
    for name in errors.groups[errors.groups.count - 1].hosts { Redaction.learn(peer: name) }
    if linesSeen <= Self.thoroughLineCount {
      errors.groups[errors.groups.count - 1].wholeText = message.fullQuotation(around: match)
    }
    count(errors.groups.count - 1, line, duration: duration)
  }

  /// The lines of an unknown program may give the version of anything.
  private mutating func note(_ version: LoggedVersion) {
    guard signs.program != nil, version.numbers != errors.versions.last?.numbers else { return }
    errors.versions = errors.versions.suffix(Self.versionMaximum - 1) + [version]
  }

  private static func duration(in text: Span<UInt8>, _ match: CauseTable.Match?) -> Duration? {
    match?.cause.effect == .slows ? ErrorWords.duration(in: text).map(Duration.nanoseconds) : nil
  }

  private mutating func count(_ place: Int, _ line: ErrorGroup.Line, duration: Duration?) {
    errors.lineCount += 1
    let level = errors.groups[place].level
    let cause = errors.groups[place].match?.cause
    let server = errors.groups[place].server
    guard let time = line.time, cause?.isProblem ?? true, level > .routine || cause?.measure != nil else {
      return
    }
    loggers.all[groupLoggers[place]].rates[server, default: ErrorRates()].add(
      level, cause?.measure, duration: duration, at: time.nanoseconds)
  }

  /// Keeps half of the groups: the first of each cause, then fatal errors, then the frequent ones, then the recent ones.
  private mutating func freeCapacity() {
    let groups = errors.groups
    var seen: Set<Cause> = []
    let weights = groups.map { group in
      (
        group.match.map { seen.insert($0.cause).inserted ? 3 : 1 } ?? (group.level == .fatal ? 2 : 0),
        group.count,
        group.last.position.line
      )
    }
    let kept = groups.indices.sorted { weights[$0] > weights[$1] }.prefix(Self.groupMaximum / 2).sorted()
    let newPlaces = Dictionary(uniqueKeysWithValues: zip(kept, 0...))
    errors.droppedCount += groups.indices.reduce(0) { $0 + (newPlaces[$1] == nil ? weights[$1].1 : 0) }
    errors.groups = kept.map { groups[$0] }
    groupLoggers = kept.map { groupLoggers[$0] }
    places = places.compactMapValues { place in place.flatMap { newPlaces[$0] }.map { .some($0) } }
    peerCounts = Dictionary(places.keys.map { ($0.words.form, 1) }, uniquingKeysWith: +)
  }
}
