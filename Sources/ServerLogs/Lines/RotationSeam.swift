/// The end of a log's file that another one follows by its name, and whether the times of their lines agree with that.
///
/// Files that overlap are copies, or of two servers.
package struct RotationSeam {
  let next: LineReader
  /// Nil where the next file is empty, or has only what a process prints beside its log.
  private let nextTime: Int64?
  fileprivate var firstTime: Int64?
  fileprivate var lastTime = Int64.max

  /// Nil where the next file's times are not found at once, or its lines stand with the newest on top.
  package init?(before next: LineReader) {
    let prefix = next.prefix(LineReader.probeLength)
    let preview = next.preview()
    var time: Int64?
    while time == nil, let line = try? preview.next() {
      time = preview.withBytes(of: line) { Self.time(of: $0, preview.origin) }
    }
    // The events of an export are located by the file that they are read from.
    guard !next.unwrapping.isReversed, !next.unwrapping.renumbers else { return nil }
    guard time != nil || prefix.count < LineReader.probeLength, !LineOrder.isNewestFirst(prefix) else {
      return nil
    }
    (self.next, nextTime) = (next, time)
  }

  /// Whether one file continues another by the times of their lines; reads the older one to its end.
  package static func fits(between older: LineReader, and newer: LineReader) -> Bool {
    guard var seam = RotationSeam(before: newer), !older.unwrapping.renumbers else { return false }
    do throws(ReadingError) {
      while let line = try older.next() { older.withBytes(of: line) { seam.consider($0, older.origin) } }
    } catch {
      return false
    }
    return seam.fits
  }

  /// Takes note of a line of the earlier file.
  mutating func consider(_ line: Span<UInt8>, _ origin: LineOrigin) {
    guard let time = Self.time(of: line, origin) else { return }
    (firstTime, lastTime) = (firstTime ?? time, time)
  }

  /// Whether the next file begins behind all lines so far.
  var fits: Bool {
    guard let nextTime else { return firstTime != nil }
    // One program may write some times with their fraction, and others without.
    let last = nextTime % 1_000_000_000 == 0 ? lastTime - lastTime % 1_000_000_000 : lastTime
    return nextTime >= last && nextTime > firstTime ?? .max
  }

  private static func time(of line: Span<UInt8>, _ origin: LineOrigin) -> Int64? {
    origin.time ?? Timestamp.first(in: line).flatMap { $0.hasDate ? $0.nanoseconds : nil }
  }
}

extension TextLogReader {
  /// At the end of a file, the reader of the next one with all that this has learned; nil where it does not go on there.
  package func continued(upTo next: RotationSeam?) -> TextLogReader? {
    guard let seam, seam.fits, !lines.unwrapping.renumbers else { return nil }
    var reader = self
    (reader.lines, reader.seam, reader.tally) = (seam.next, next, ReadingTally())
    reader.seam?.firstTime = seam.firstTime
    reader.seam?.lastTime = seam.lastTime
    reader.lineOffset += max(tally.lines, latestLine)
    reader.skippedLinesOfOlderFile = dialect.coverage == .partial
    symbols.note(
      TraceSymbols.Sequel(file: symbols.file(seam.next.name), offset: UInt32(clamping: reader.lineOffset)),
      of: file)
    return reader
  }
}
