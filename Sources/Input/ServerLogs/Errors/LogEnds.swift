import LoggedErrors
import TraceEvents
import TraceIO

/// The starts of the first and the last of some lines, whose timestamps are read only when the log has ended.
struct LogEnds {
  private static let length = 192

  private var first: (bytes: [UInt8], number: Int)?
  /// It is overwritten for almost every line, and so keeps its length.
  private var last = [UInt8](repeating: 0, count: length)
  private var lastCount = 0
  private var lastNumber = 0

  mutating func add(_ line: Span<UInt8>, number: Int) {
    lastCount = min(line.count, Self.length)
    lastNumber = number
    if first == nil { first = (line.extracting(first: lastCount).copied, number) }
    line.extracting(first: lastCount).withUnsafeBytes { start in
      last.withUnsafeMutableBytes { $0.copyMemory(from: start) }
    }
  }

  /// Both lines; empty if none was added.
  ///
  /// - Parameter time: the time of a line in nanoseconds, given its start.
  func lines(of file: FileID, time: (Span<UInt8>) -> Int64?) -> [ErrorGroup.Line] {
    func line(_ start: [UInt8], _ number: Int) -> ErrorGroup.Line {
      let time = time(start.span)
      var position = SourcePosition(file: file, line: UInt32(clamping: number))
      position.time = time.map { WallTime(nanoseconds: $0) }
      return ErrorGroup.Line(position: position, time: position.time)
    }
    guard let first else { return [] }
    return [line(first.bytes, first.number), line(Array(last.prefix(lastCount)), lastNumber)]
  }
}
