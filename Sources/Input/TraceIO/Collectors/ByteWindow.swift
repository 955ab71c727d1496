/// A window on an input whose records are not lines; it tracks the current line number.
struct ByteWindow {
  private let input: LineReader
  private var bytes: [UInt8] = []
  private var start = 0
  /// The line of the first unread byte, counted from 1.
  private(set) var line = 1

  init(_ input: LineReader) { self.input = input }

  var name: String { input.name }
  /// The size in bytes of the longest record that may be held.
  var recordLengthMaximum: Int { input.lineLengthMaximum }
  /// The number of unread bytes in the window.
  var count: Int { bytes.count - start }

  /// Adds bytes to the window; false at the end of the input.
  mutating func extend() throws(ReadingError) -> Bool {
    bytes.removeFirst(start)
    start = 0
    return try input.moveBytes(to: &bytes)
  }

  /// Extends the window to a length; false if the input ends before.
  mutating func reach(_ length: Int) throws(ReadingError) -> Bool {
    while count < length {
      guard try extend() else { return false }
    }
    return true
  }

  func withBytes<Result, Failure: Error>(_ body: (Span<UInt8>) throws(Failure) -> Result) throws(Failure)
    -> Result
  {
    try bytes.withUnsafeBufferPointer { (buffer) throws(Failure) in
      try body(Span(_unsafeElements: buffer).extracting(start..<buffer.count))
    }
  }

  /// The line of an unread byte.
  func line(at offset: Int) -> Int { line + withBytes { $0.extracting(first: offset).newlineCount } }

  mutating func advance(by length: Int) {
    line = line(at: length)
    start += length
  }

  /// Skips white space and returns the next byte without consuming it; nil at the end.
  mutating func peekAfterWhiteSpace() throws(ReadingError) -> UInt8? {
    while try reach(1) {
      guard bytes[start].isWhiteSpace else { return bytes[start] }
      if bytes[start] == 0x0a { line += 1 }
      start += 1
    }
    return nil
  }

  /// The length of the record at the start of the window; nil if the input ends inside it.
  ///
  /// - Parameter end: continues its search in the unread bytes at an offset, and returns the end of the record if it finds it.
  mutating func measure(_ end: (Span<UInt8>, _ from: Int) -> Int?) throws(ReadingError) -> Int? {
    var searched = 0
    repeat {
      if let length = withBytes({ end($0, searched) }) { return length }
      searched = count
      guard searched <= recordLengthMaximum else {
        throw failure("a record of more than \(recordLengthMaximum) bytes", expected: "its end")
      }
    } while try extend()
    return nil
  }

  /// An error that ends the input, because the start of the next record is unknown.
  func failure(_ found: String, expected: String) -> ReadingError {
    ReadingError(file: name, found: "\(found) in line \(line)", expected: expected)
  }
}
