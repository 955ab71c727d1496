package import TraceEvents

/// What the order stage needs to know about the lines of an input, without their text.
struct TimedLines {
  struct Line {
    // The order of the stored properties avoids padding.
    /// Equal for copies of a line.
    var fingerprint: UInt64
    /// The number of the line's log, one per pod, host or file; only lines of the same log are compared.
    var log: Int32
    /// The number of the line's Loki stream; each stream is sorted separately.
    var stream: Int32
    /// Nil for a line without a stamp, which stays with the line before it.
    var time: Int64?
    /// Whether it is a banner such as `==> Vault server started`, which stays with the line after it.
    var isBanner: Bool
  }

  private(set) var lines: [Line] = []
  private(set) var clock: LineClock
  private(set) var sections = LogSections()
  /// The base name of each log whose lines are labeled with several rotated files, as `grep` labels them.
  private(set) var rotatedLogs: [Int32: [UInt8]] = [:]
  /// The steps of the collector's times from one line of a log to the next.
  private(set) var collectorSteps = TimeSteps()

  private var logOfSource: [LineSource?: Int32] = [:]
  /// The number of each log, by `LineSource.log`.
  private var numbers: [LineSource?: Int32] = [:]
  /// By log number, the name of its first source; `collectorTimes` has its latest collector time.
  private var firstNames: [[UInt8]?] = []
  private var collectorTimes: [Int64?] = []
  private var latest: (source: LineSource?, log: Int32)?

  /// - Parameter capacity: the most lines; reserved memory costs nothing until it is used.
  init(clock: LineClock, capacity: Int = 0) {
    self.clock = clock
    lines.reserveCapacity(capacity)
  }

  init(_ entries: [CollectedEntry], clock: LineClock) {
    self.init(clock: clock, capacity: entries.count)
    for entry in entries {
      let text = entry.text
      append(text.span, entry.origin, stream: entry.stream)
    }
  }

  var logCount: Int { firstNames.count }

  mutating func append(_ text: Span<UInt8>, _ origin: LineOrigin, stream: Int32 = 0) {
    sections.consider(text, at: lines.count)
    let time = clock.time(of: text, origin)
    let log = log(of: origin.source)
    lines.append(
      Line(
        fingerprint: clock.fingerprint(of: text, origin), log: log, stream: stream, time: time,
        isBanner: time == nil && text.matches("==> ")))
    guard let collected = origin.time else { return }
    collectorSteps.add(from: collectorTimes[Int(log)], to: collected)
    collectorTimes[Int(log)] = collected
  }

  private mutating func log(of source: LineSource?) -> Int32 {
    if let latest, latest.source == source { return latest.log }
    let log = logOfSource[source] ?? addSource(source)
    latest = (source, log)
    return log
  }

  private mutating func addSource(_ source: LineSource?) -> Int32 {
    let place = source?.log
    let log = numbers[place] ?? Int32(firstNames.count)
    if log == firstNames.count {
      numbers[place] = log
      firstNames.append(source?.name)
      collectorTimes.append(nil)
    } else if firstNames[Int(log)] != source?.name {
      rotatedLogs[log] = place?.name
    }
    logOfSource[source] = log
    return log
  }
}

/// How often a value rises, stays and falls from one line to the next.
package struct TimeSteps {
  var rises = 0
  var equals = 0
  var falls = 0

  package init() {}

  package mutating func add(from earlier: Int64?, to later: Int64?) {
    guard let earlier, let later else { return }
    if later > earlier { rises += 1 } else if later < earlier { falls += 1 } else { equals += 1 }
  }

  var hasDirection: Bool { rises + falls > 0 }
  /// Whether rises and falls are both frequent, so that neither direction dominates.
  var isMixed: Bool { min(rises, falls) >= 2 && min(rises, falls) * 3 > max(rises, falls) }
  /// Whether more steps go against the direction than a clock that is set back now and then explains.
  package var isUnsorted: Bool { min(rises, falls) >= 2 && min(rises, falls) * 10 > max(rises, falls) }
}

extension LineClock {
  /// A hash that is equal for two copies of a line, whichever collector wrapped them.
  func fingerprint(of text: Span<UInt8>, _ origin: LineOrigin) -> UInt64 {
    let time = isFromProgram ? 0 : UInt64(bitPattern: origin.time ?? 0)
    return text.withUnsafeBytes { bytes in
      var hash = time ^ UInt64(bytes.count)
      var offset = 0
      func word(at offset: Int) -> UInt64 { bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self) }
      // One multiplication mixes two words. The first constant is no valid UTF-8, so text cannot cancel it.
      while offset &+ 16 <= bytes.count {
        let product = (word(at: offset) ^ 0x9e37_79b9_7f4a_7cf5).multipliedFullWidth(
          by: word(at: offset &+ 8) ^ hash ^ 0xd6e8_feb8_6659_fd93)
        hash = product.high ^ product.low
        offset = offset &+ 16
      }
      if offset &+ 8 <= bytes.count {
        hash = (hash ^ word(at: offset)).mixed
        offset = offset &+ 8
      }
      var rest: UInt64 = 0
      for i in offset..<bytes.count { rest = rest << 8 | UInt64(bytes[i]) }
      return (hash.mixed ^ rest).mixed
    }
  }
}

extension LineSource {
  /// The source without its program, process and rotation suffix, which is equal for all files of one log.
  package var log: LineSource {
    var place = place
    guard name.contains(UInt8(ascii: ".")) || name.contains(UInt8(ascii: "-")) else { return place }
    place.name = Array(RotatedName(String(decoding: name, as: UTF8.self)).log.utf8)
    return place
  }
}
