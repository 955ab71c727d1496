import TraceEvents

/// Recognizes, while a file of any length is read, the lines that repeat earlier ones of the same source or of another file.
///
/// One equal line proves nothing: a program may log a line twice in one instant, and two servers may log the same. So the filter
/// looks ahead before it drops the first.
///
/// A copy has the same source, text and timestamp, and the lines after it are repeated too. A single line that a program
/// logs twice counts twice.
final class CopyFilter {
  /// A line without its text.
  struct Line {
    let fingerprint: UInt64
    let time: Int64?
    let length: Int
    /// Whether it is a banner such as `==> Vault server started`, with which a download may begin.
    let isBanner: Bool
  }

  /// The current line and the next ones of its source; the reader does not move.
  struct LookAhead: Sequence, IteratorProtocol {
    /// The most bytes that are buffered.
    private static let lengthMaximum = 1 << 20

    fileprivate let lines: LineReader
    fileprivate let place: LineSource?
    fileprivate var clock: LineClock
    fileprivate var cursor = LineReader.Cursor()

    mutating func next() -> Line? {
      var clock = clock
      defer { self.clock = clock }
      return next { Line($0, $1, &clock) }
    }

    /// The fingerprints of the first lines, which cost much less than their times.
    func fingerprints(count: Int) -> [UInt64] {
      var rest = self
      var fingerprints = [UInt64]()
      while fingerprints.count < count, let next = rest.next({ Line.fingerprint(of: $0, $1, clock) }) {
        fingerprints.append(next)
      }
      return fingerprints
    }

    private mutating func next<Value>(_ describe: (Span<UInt8>, LineOrigin) -> Value) -> Value? {
      var value: Value?
      let place = place
      while value == nil, cursor.length < Self.lengthMaximum,
        lines.peek(at: &cursor, { if $1.source?.place == place { value = describe($0, $1) } })
      {}
      return value
    }
  }

  private final class Log {
    var doubling = Doubling()
    var overlaps = Overlaps()
  }

  /// Further sources are not filtered.
  private static let logMaximum = 256
  /// The most lines of a banner.
  private static let bannerMaximum = 40

  private(set) var clock: LineClock
  /// Counts the copies; nil in a preview.
  let unwrapping: Unwrapping?
  /// The fingerprints of the lines with a time that count in another file.
  var ofOtherFiles: Set<UInt64> = []
  /// Whether the latest line with a time was one of those; a line without one goes with it.
  var followsOtherFile = false
  private var logs: [LineSource?: Log] = [:]
  private var source: LineSource?
  private var log: Log? = Log()

  init(clock: LineClock, unwrapping: Unwrapping? = nil) {
    self.clock = clock
    self.unwrapping = unwrapping
    logs[nil] = log
  }

  /// Whether the latest lines were copies, so that none may be skipped unseen.
  var needsEveryLine: Bool {
    !ofOtherFiles.isEmpty || log.map { $0.doubling.isActive || $0.overlaps.isActive } ?? false
  }

  /// Counts lines that the reader has no use for.
  func skip(_ count: Int) {
    log?.overlaps.skip(count)
    log?.doubling.skip(count)
  }

  /// Moves on to the next line of the file.
  private func enter(_ text: Span<UInt8>, _ origin: LineOrigin) -> Line {
    if origin.source != source {
      source = origin.source
      log = logs[source?.place]
      if log == nil, logs.count < Self.logMaximum { beginLog() }
    }
    let line = Line(text, origin, &clock)
    // A heading such as `==> n2.log <==` begins the log of another server.
    if line.isBanner, log != nil, text.matches(" <==", at: text.count - 4) { beginLog() }
    return line
  }

  /// Records the next line of a reader, and returns whether it is a copy; the reader does not move.
  func findsCopy(atStartOf lines: LineReader) -> Bool {
    var line: Line?
    var cursor = LineReader.Cursor()
    let hasLine = lines.peek(at: &cursor) { text, origin in
      line = enter(text, origin)
      guard !ofOtherFiles.isEmpty, line?.time != nil else { return }
      followsOtherFile = ofOtherFiles.contains(clock.fingerprint(of: text, origin))
    }
    if hasLine, followsOtherFile { return true }
    if !ofOtherFiles.isEmpty, hasLine, line?.time == nil, precedesOtherFile(lines, from: cursor) {
      return true
    }
    guard let line, let log else { return false }
    func lookAhead() -> LookAhead { LookAhead(lines: lines, place: source?.place, clock: clock) }
    // Equal times of day may be from different days or runs.
    let isInOverlap = clock.hasDates && log.overlaps.isCopy(line, lookAhead)
    return log.doubling.isCopy(line, lookAhead) || isInOverlap
  }

  /// Whether the next line with a time counts in another file, so that a banner before it does too.
  private func precedesOtherFile(_ lines: LineReader, from start: LineReader.Cursor) -> Bool {
    var cursor = start
    var count = 0
    var isCopy: Bool?
    while isCopy == nil, count < Self.bannerMaximum,
      lines.peek(
        at: &cursor,
        {
          if clock.stamp(of: $0, $1) != nil { isCopy = ofOtherFiles.contains(clock.fingerprint(of: $0, $1)) }
        })
    {
      count += 1
    }
    return isCopy == true
  }

  private func beginLog() {
    log = Log()
    logs[source?.place] = log
  }
}

extension CopyFilter.Line {
  fileprivate init(
    _ text: Span<UInt8>, _ origin: LineOrigin, _ clock: inout LineClock
  ) {
    let time = clock.time(of: text, origin)
    self.init(
      fingerprint: Self.fingerprint(of: text, origin, clock), time: time,
      length: text.count,
      isBanner: time == nil && text.matches("==> "))
  }

  fileprivate static func fingerprint(of text: Span<UInt8>, _ origin: LineOrigin, _ clock: LineClock)
    -> UInt64
  {
    let process = origin.source?.process.reduce(UInt64(0)) { $0 &* 257 &+ UInt64($1) } ?? 0
    return clock.fingerprint(of: text, origin) ^ process
  }
}
