import TraceEvents

/// Tracks the lines of a `FileSequence` to decide whether each file continues the earlier ones.
///
/// The `CopyFilter` of a file that overlaps them drops the lines that it repeats.
package struct FileSeams {
  /// How a file continues the log.
  package enum Seam {
    /// It is the next rotated file, or it overlaps the log so far.
    case certain
    /// Only timestamps place it next; `mayLackLines` unless the names show that no file is missing between.
    case byTime(mayLackLines: Bool)
  }

  /// What a line is, compared with the earlier files.
  package enum Novelty {
    case new
    /// It is from a part of an overlap that is too long to be compared.
    case copy
    /// It is from a period that an earlier file covers, and that file does not have it.
    case onlyInCopy
  }

  /// The most lines that are remembered; if an overlap matches this far, its later lines are treated as copies.
  private static let seenMaximum = 1 << 18
  private static let logMaximum = 1000
  /// Threads log slightly out of order, so a file may begin this many nanoseconds before the end of the previous one.
  private static let jitterMaximum: Int64 = 50_000_000

  private let sequence: FileSequence
  private var current: Int
  /// The timestamp of the first line of the log so far.
  private var first: Timestamp?
  private var latest: (stamp: Timestamp, fingerprint: UInt64)?
  /// The time of each source's latest line.
  private var ends: [LineSource?: Timestamp] = [:]
  /// The latest line's source, and its cached `log`.
  private var source: (source: LineSource?, log: LineSource?) = (nil, nil)
  /// The fingerprints of the lines that the next file may repeat: those from a second before its start on.
  private var seen: Set<UInt64> = []
  /// The time at which `seen` was full.
  private var endOfSeen: Timestamp?
  /// The state at the end of the earlier files, while the current file overlaps them; otherwise nil.
  private var overlap: (ends: [LineSource?: Timestamp], end: Timestamp, endOfSeen: Timestamp?)?
  private var novelty = Novelty.new

  /// Starts at one file of a sequence, ignoring the earlier ones.
  package init(_ sequence: FileSequence, from file: Int) {
    self.sequence = sequence
    current = file
  }

  /// The file that may continue the current one.
  package var next: LineReader? { upcoming?.lines }

  private var upcoming: LogFile? { current + 1 < sequence.files.count ? sequence.files[current + 1] : nil }

  /// Whether the current file overlaps an earlier one or has a successor, so that `consider` needs its lines.
  package var needsLines: Bool { overlap != nil || current + 1 < sequence.files.count }

  /// Classifies and records the next line of the current file.
  package mutating func consider(_ text: Span<UInt8>, _ origin: LineOrigin) -> Novelty {
    guard needsLines else { return .new }
    let clock = sequence.files[current].examined.clock
    // A line without a stamp goes with the one before it.
    guard let stamp = clock.stamp(of: text, origin) else { return novelty == .new ? .new : .copy }
    if origin.source != source.source { source = (origin.source, origin.source?.log) }
    let fingerprint = clock.fingerprint(of: text, origin)
    novelty = compare(stamp)
    if novelty == .new { remember(stamp, fingerprint) }
    return novelty
  }

  private mutating func compare(_ stamp: Timestamp) -> Novelty {
    guard let overlap else { return .new }
    // The sources of an export may follow each other, so only a single log ends the overlap for good.
    if overlap.ends.count == 1, overlap.end.stepBack(from: stamp) ?? 0 > .second { self.overlap = nil }
    guard let end = overlap.ends[source.log], let step = stamp.stepBack(from: end), step >= 0 else {
      return .new
    }
    if let full = overlap.endOfSeen, full.stepBack(from: stamp) ?? -1 >= 0 { return .copy }
    // Threads log slightly out of order, so the last second of the earlier file may be incomplete.
    return step > .second ? .onlyInCopy : .new
  }

  private mutating func remember(_ stamp: Timestamp, _ fingerprint: UInt64) {
    first = first ?? stamp
    latest = (stamp, fingerprint)
    if ends.count < Self.logMaximum { ends[source.log] = stamp }
    guard current + 1 < sequence.files.count, let start = sequence.files[current + 1].start,
      stamp.stepBack(from: start) ?? .max <= .second
    else { return }
    if seen.count < Self.seenMaximum { seen.insert(fingerprint) } else { endOfSeen = endOfSeen ?? stamp }
  }

  /// How the next file continues the lines so far; nil if it does not, or if there is none.
  package var seam: Seam? {
    guard let file = upcoming, let first else { return nil }
    let link = sequence.links[current]
    if isOverlapped(by: file) { return .certain }
    if let start = file.start {
      // The next file must begin after the log began and, apart from jitter, after each source's last line.
      guard let lead = first.stepBack(from: start), lead > 0 else { return nil }
      let jitter = lead > .second ? Self.jitterMaximum : 0
      let samples = ends.count == 1 ? file.firstLines.prefix(1) : file.firstLines[...]
      guard samples.allSatisfy({ stepBack(of: $0) ?? (ends.count == 1 ? .max : 0) <= jitter }) else {
        return nil
      }
    } else {
      guard file.isBlank else { return nil }
    }
    switch link {
    case .rotation(let isUsual): return isUsual ? .certain : .byTime(mayLackLines: false)
    case .download: return .byTime(mayLackLines: true)
    case .copy: return nil
    }
  }

  /// Moves on to the next file, which `seam` has shown to continue the log.
  package mutating func advance() {
    overlap = nil
    if let file = upcoming, let latest, isOverlapped(by: file) {
      overlap = (ends, latest.stamp, endOfSeen)
      file.lines.dropCopies(of: seen, by: file.examined.clock)
      file.lines.copies?.followsOtherFile = true
    }
    novelty = .new
    if overlap == nil {
      seen = []
      endOfSeen = nil
    }
    current += 1
  }

  /// How far a line lies before the end of its source in the files so far.
  private func stepBack(of sample: LogFile.Sample) -> Int64? {
    (ends[sample.log] ?? (ends.count == 1 ? latest?.stamp : nil)).flatMap(sample.stamp.stepBack(from:))
  }

  /// Whether a file repeats the lines so far from its start on.
  func isOverlapped(by file: LogFile) -> Bool {
    // Two collectors keep different lines of other programs, so those about Raft decide if there are any.
    for samples in [file.raftLines, file.firstLines] {
      // At least three quarters of the samples from the covered period must be copies.
      let covered = samples.filter { stepBack(of: $0).isKnownAbove(0) }
      if !covered.isEmpty { return covered.count { seen.contains($0.fingerprint) } * 4 >= covered.count * 3 }
    }
    // The overlap lies within one instant.
    return file.firstLines.contains { $0.fingerprint == latest?.fingerprint }
      && seen.contains(file.firstLines[0].fingerprint)
      || ends.count > 1 && file.firstLines.contains { seen.contains($0.fingerprint) }
  }
}
