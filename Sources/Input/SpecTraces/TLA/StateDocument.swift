import TraceEvents
import TraceIO
import TraceReading

/// A document with a behavior, held in memory with its line offsets.
///
/// TLC, Apalache and Quint write one document, on one line or many, so it cannot be read line by line.
struct StateDocument {
  /// The longest document in bytes that is read: 256 MiB.
  static let lengthMaximum = 256 << 20

  private(set) var bytes: [UInt8] = []
  /// Offsets at which lines begin.
  private var lineStarts: [Int] = []
  /// Names the input in messages.
  let name: String

  init(_ lines: LineReader, tally: inout ReadingTally) throws(ReadingError) {
    name = lines.name
    while let line = try lines.next() {
      tally.lines += 1
      lineStarts.append(bytes.count)
      lines.withBytes(of: line) { span in
        span.withUnsafeBufferPointer { bytes.append(contentsOf: $0) }
      }
      bytes.append(UInt8(ascii: "\n"))
      guard bytes.count <= Self.lengthMaximum else {
        throw ReadingError(file: lines.name, kind: .inputTooLong(maximum: Self.lengthMaximum))
      }
    }
  }

  /// The number of the line that an offset lies in.
  func line(at offset: Int) -> Int {
    max(lineStarts.partitioningIndex { $0 > offset }, 1)
  }

  /// The offsets after a text, in the lines that begin with it.
  func offsets(after text: StaticString) -> [Int] {
    lineStarts.filter { bytes.span.matches(text, at: $0) }.map { $0 + text.utf8CodeUnitCount }
  }

  /// The text from an offset to the end of its line.
  func text(from offset: Int) -> String {
    String(decoding: bytes[offset...].prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
  }

  func reading(_ error: TLASyntaxError) -> ReadingError {
    ReadingError(file: name, line: line(at: error.offset), kind: error.kind)
  }

  /// Converts a JSON error to a `ReadingError` with its line and column.
  func reading(_ error: JSONError) -> ReadingError {
    let line = line(at: error.offset)
    var result = error.reading(file: name, line: line)
    let start = lineStarts.isEmpty ? 0 : lineStarts[line - 1]
    result.column = error.offset - start + 1
    return result
  }
}
