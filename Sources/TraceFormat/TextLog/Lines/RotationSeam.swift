/// The end of a log's file that another one follows by its name, and whether the times of their lines agree with that.
///
/// Files that overlap are copies, or of two servers.
struct RotationSeam {
  let next: LineReader
  private let nextTime: Int64
  private var firstTime: Int64?
  private var lastTime = Int64.max

  /// Nil where the next file's lines have no times, or stand with the newest on top.
  init?(before next: LineReader) {
    let prefix = next.prefix(FormatTable.prefixLength)
    let times = prefix.split(separator: UInt8(ascii: "\n")).lazy.compactMap { Self.time(of: $0.span) }
    guard let time = times.first, !LineOrder.isNewestFirst(prefix) else { return nil }
    (self.next, nextTime) = (next, time)
  }

  /// Takes note of a line of the earlier file.
  mutating func consider(_ line: Span<UInt8>) {
    guard let time = Self.time(of: line) else { return }
    (firstTime, lastTime) = (firstTime ?? time, time)
  }

  /// Whether the next file begins behind all lines so far.
  var fits: Bool {
    // One program may write some times with their fraction, and others without.
    let last = nextTime % 1_000_000_000 == 0 ? lastTime - lastTime % 1_000_000_000 : lastTime
    return nextTime >= last && nextTime > firstTime ?? .max
  }

  private static func time(of line: Span<UInt8>) -> Int64? {
    TimeText.first(in: line) ?? TimeText.syslogDate(in: line)
  }
}

extension TextLogReader {
  /// At the end of a file, the reader of the next one with all that this has learned; nil where it does not go on there.
  func continued() -> TextLogReader? {
    guard let seam, seam.fits else { return nil }
    var reader = self
    (reader.lines, reader.seam, reader.tally) = (seam.next, nil, ReadingTally())
    reader.lineOffset += tally.lines
    symbols.note(
      TraceSymbols.Sequel(file: symbols.file(seam.next.name), offset: UInt32(clamping: reader.lineOffset)),
      of: file)
    return reader
  }
}
