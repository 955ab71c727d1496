import TraceEvents

/// How a file of a server log begins, which decides whether it continues another file.
package struct LogFile {
  /// A line near the start of the file.
  struct Sample {
    let stamp: Timestamp
    let fingerprint: UInt64
    let log: LineSource?
  }

  private static let sampleCount = 32

  package let lines: LineReader
  /// The number of the file in the input.
  package let number: Int
  /// The name of the format; files of different formats never belong to one log.
  let format: String
  /// Whether a known system wrote it; the logs of separate test runs of other programs are often named like rotated files.
  let isFromKnownSystem: Bool
  let name: RotatedName
  /// The only logging server that the first lines name; nil if a collector names their sources.
  private(set) var server: String?
  var examined: ExaminedLines
  /// The first lines with a timestamp, and the first of those that are about Raft.
  private(set) var firstLines: [Sample] = []
  private(set) var raftLines: [Sample] = []
  /// The pods, hosts or containers that a collector names for lines about Raft.
  private(set) var sources: Set<LineSource> = []
  /// Whether all lines were seen, and none has a timestamp.
  let isBlank: Bool

  /// - Parameter lines: the file, after `restoreOrder` has returned `examined`.
  package init(
    _ lines: LineReader, number: Int, examined: ExaminedLines, format: String, isFromKnownSystem: Bool,
    isAboutRaft: (Span<UInt8>) -> Bool, server: () -> String?
  ) {
    self.lines = lines
    self.number = number
    self.examined = examined
    self.format = format
    self.isFromKnownSystem = isFromKnownSystem
    name = RotatedName(lines.name)
    var first: [Sample] = []
    var raft: [Sample] = []
    var sources: Set<LineSource> = []
    lines.preview().forEachLine { text, origin in
      guard let stamp = examined.clock.stamp(of: text, origin) else { return true }
      let sample = Sample(
        stamp: stamp, fingerprint: examined.clock.fingerprint(of: text, origin), log: origin.source?.log)
      if first.count < Self.sampleCount { first.append(sample) }
      guard isAboutRaft(text) else { return true }
      if raft.count < Self.sampleCount { raft.append(sample) }
      if let source = origin.source, !source.name.isEmpty { sources.insert(source.log) }
      return raft.count < Self.sampleCount || !sources.isEmpty
    }
    if raft.isEmpty { sources = Set(first.compactMap(\.log).filter { !$0.name.isEmpty }) }
    firstLines = first
    raftLines = raft
    self.sources = sources
    if sources.isEmpty, isFromKnownSystem, !first.isEmpty { self.server = server() }
    isBlank = first.isEmpty && lines.prefix(LineReader.probeLength).count < LineReader.probeLength
  }

  var folder: [Substring] { lines.name.split(separator: "/").dropLast() }

  /// The first timestamp; nil if there is none, or if the timestamps have no date.
  var start: Timestamp? { examined.clock.hasDates ? firstLines.first?.stamp : nil }

  /// Whether the file begins with lines of another, and matches it as far as that file reaches.
  ///
  /// - Parameter seen: the fingerprints of the other file's examined lines.
  func beginsWithin(_ other: LogFile, seen: Set<UInt64>) -> Bool {
    let shared = firstLines.prefix { seen.contains($0.fingerprint) }
    guard let last = shared.last,
      shared.count == firstLines.count || last.fingerprint == other.examined.newest
    else { return false }
    // Two servers can log the same lines within the same seconds, but hardly with the same fractions.
    return shared.count >= 8 || shared.contains { $0.stamp.nanoseconds % .second != 0 }
  }
}

extension Timestamp {
  /// How many nanoseconds this stamp lies before another, as `Int64.stepBack` counts them; nil if they cannot be compared.
  func stepBack(from other: Timestamp) -> Int64? {
    distance(to: other).map { nanoseconds.stepBack(from: nanoseconds &+ $0) }
  }
}
