/// Finds the periods in which every line of one log occurs several times, as when two agents ship it.
///
/// Of each line it keeps one in so many, so a line that the program did log twice still counts twice.
struct Doubling {
  /// The most lines between a line and its copy.
  private static let reach = 128
  /// This many different lines in a row must be repeated.
  private static let sampleCount = 16
  /// A program that retries may log a few messages twice each time, so lines of this many lengths must be repeated.
  private static let varietyMinimum = 4

  /// The latest lines that were kept, with the number of copies that each has had.
  private var recent: [(line: CopyFilter.Line, copies: Int)] = []
  /// How often each line occurs.
  private var multiplicity = 1
  private var latestTime = Int64.min
  /// The number of lines that were kept, and that number at the latest copy and at the end of the latest search.
  private var count = 0
  private var countAtCopy = 0
  private var searched = 0

  var isActive: Bool { multiplicity > 1 }

  mutating func skip(_ count: Int) { self.count += count }

  mutating func isCopy(_ line: CopyFilter.Line, _ lookAhead: () -> CopyFilter.LookAhead) -> Bool {
    if line.length > 0, !isActive, count >= searched, line.time ?? .min <= latestTime,
      let original = recent.suffix(Self.reach).lastIndex(where: { $0.line.fingerprint == line.fingerprint })
    {
      let isAtStart = count == recent.count && recent[..<original].allSatisfy { $0.line.time == nil }
      multiplicity = Self.multiplicity(of: recent[original...].map(\.line), lookAhead(), isAtStart: isAtStart)
      if !isActive { searched = count + 2 * Self.reach }
    }
    if isActive,
      let original = recent.lastIndex(where: {
        $0.line.fingerprint == line.fingerprint && $0.copies + 1 < multiplicity
      })
    {
      recent[original].copies += 1
      countAtCopy = count
      return true
    }
    if recent.count == 2 * Self.reach { recent.removeFirst(Self.reach) }
    recent.append((line, 0))
    latestTime = max(latestTime, line.time ?? .min)
    count += 1
    if count > countAtCopy + Self.reach { multiplicity = 1 }
    return false
  }

  /// How often the rarest of the first different lines with a time occurs; 1 if they are too few to tell.
  private static func multiplicity(
    of earlier: [CopyFilter.Line], _ later: CopyFilter.LookAhead, isAtStart: Bool
  ) -> Int {
    let fingerprints = earlier.map(\.fingerprint) + later.fingerprints(count: 2 * reach)
    let changes = zip(fingerprints, fingerprints.dropFirst()).count { $0 != $1 }
    guard changes + 1 >= varietyMinimum else { return 1 }
    var lines = (earlier: earlier.makeIterator(), later: later.prefix(2 * reach).makeIterator())
    var sample: [CopyFilter.Line] = []
    var rarest = Int.max
    while sample.count < sampleCount, let line = lines.earlier.next() ?? lines.later.next() {
      guard line.time != nil, !sample.contains(where: { $0.fingerprint == line.fingerprint }) else {
        continue
      }
      rarest = min(rarest, fingerprints.count { $0 == line.fingerprint })
      if rarest == 1 { return 1 }
      sample.append(line)
    }
    let isVaried = Set(sample.map(\.length)).count >= varietyMinimum
    let isEnough = isVaried || isAtStart && sample.count >= varietyMinimum
    // A process that starts twice in one second repeats a block of lines, but not each line at once.
    let isBlock =
      fingerprints[0] != fingerprints[1] && sample.allSatisfy { $0.time == sample[0].time }
    return isEnough && !isBlock ? rarest : 1
  }
}
