// TraceIO takes paths and pipes, and hands the readers numbered lines of clean text. `InputTree` lists
// folders and archives, `ByteSource` decompresses a file, and `LineReader` splits it into lines; start here.
// The folder Collectors removes the wrappers of log collectors, and Order arranges a log's lines. The target
// also has `JSONScanner`, `TimestampScanner`, and `OutputFile`, through which files are written.

package import TraceEvents

/// The lines of a source, numbered from 1, in bounded memory.
///
/// A line ends with `\n` or `\r\n`; what follows the last of them is a line too. The source's text is cleaned first: byte
/// order marks, colour codes, and the fences and prompts of a paste are removed without changing any line's number.
package final class LineReader {
  /// A range of the reader's buffer, valid until the next line is requested.
  package struct Line: Equatable, Sendable {
    /// Counted from 1; lines that are too long count too.
    package let number: Int
    /// False if the input ends without a newline, so that the line may be truncated.
    package let isTerminated: Bool
    fileprivate let range: Range<Int>

    /// The length in bytes, without the newline.
    package var count: Int { range.count }
  }

  /// The default limit on the length of a line: 16 MiB.
  package static let lineLengthMaximumDefault = 16 << 20

  /// Names the input in messages, as the user gave it.
  package var name: String { source.name }

  /// The number of bytes that are examined to detect a format: enough to get past a server's messages at start-up.
  package static let probeLength = 256 << 10

  /// The bytes of one read are searched several times, so they should stay in the processor's cache.
  static let readLengthMaximum = 128 << 10

  /// The length in bytes of the buffer, which grows with the longest line.
  package var bufferLength: Int { buffer.count }

  /// Where the latest line came from, if a collector's wrapper was removed from it.
  package private(set) var origin = LineOrigin()
  /// What is removed from the lines, and what that has revealed.
  package let unwrapping: Unwrapping
  /// False once the search for wrappers has run.
  var mayUnwrap = true
  /// If set, `next` leaves out the lines that repeat earlier ones.
  var copies: CopyFilter?
  /// Set between `beginExamination` and `restoreOrder`.
  var examination: OrderExamination?
  private var survey: SecretSurvey?

  let lineLengthMaximum: Int
  private let source: ByteSource
  /// If set, this reader takes its lines from a stage that unwraps or reorders them, not from the source.
  private var stage: (any EntryReader)?
  /// With a stage, the number and the origin of each unread line in the buffer.
  private var marks: ArraySlice<Mark> = []
  private var buffer: [UInt8]
  /// The length to which the buffer grows as more is read; a small file never needs it.
  private let readLength: Int
  /// The bytes of the buffer that belong to no line yet.
  private var unread = 0..<0
  private var number = 0
  /// Where the latest line is in the buffer.
  private var latest = 0..<0
  private var sourceHasEnded = false
  private var failure: ReadingError?

  /// A number of unread lines and their bytes.
  package struct Cursor {
    fileprivate(set) var count = 0
    package fileprivate(set) var length = 0

    package init() {}
  }

  private struct Mark {
    var number: Int
    var origin: LineOrigin
    var isTerminated: Bool
    var fault: CollectedEntry.Fault?
  }

  /// Reads at most `bufferLength` bytes at a time; the buffer grows up to twice the longest line.
  package init(
    _ source: ByteSource, lineLengthMaximum: Int = lineLengthMaximumDefault, bufferLength: Int = 1 << 20
  ) {
    precondition(lineLengthMaximum >= 0 && bufferLength > 0, "lengths are positive")
    self.source = source
    self.lineLengthMaximum = lineLengthMaximum
    readLength = bufferLength
    buffer = [UInt8](repeating: 0, count: min(bufferLength, 8 << 10))
    unwrapping = Unwrapping()
    unwrapping.removesColours = source.cleaning == .full
    source.startCleaning()
  }

  /// Reads text that is already clean.
  convenience init(text: [UInt8]) {
    self.init(ByteSource(bytes: []), bufferLength: 1)
    buffer = text
    unread = text.indices
    sourceHasEnded = true
  }

  /// Continues at another reader's position; that reader must not be used again.
  private init(continuing other: LineReader) {
    source = other.source
    stage = other.stage
    marks = other.marks
    unwrapping = other.unwrapping
    lineLengthMaximum = other.lineLengthMaximum
    readLength = other.readLength
    buffer = other.buffer
    unread = other.unread
    number = other.number
    sourceHasEnded = other.sourceHasEnded
    failure = other.failure
    mayUnwrap = false
  }

  /// Moves to the next line; nil at the end.
  ///
  /// Reading can continue after `lineTooLong`. An error of the source is thrown once, after the last readable byte, and is
  /// followed by nil.
  package func next() throws(ReadingError) -> Line? {
    while let copies, copies.findsCopy(atStartOf: self) {
      _ = try nextLine()
      copies.unwrapping?.filteredCopyCount += 1
    }
    let line = try nextLine()
    if line == nil { copies = nil }
    return line
  }

  /// Passes on the unread line at a cursor, and moves only the cursor; false at the end, or if the line is too long.
  package func peek(at cursor: inout Cursor, _ body: (Span<UInt8>, LineOrigin) -> Void) -> Bool {
    var end = newline(after: cursor.length)
    while end == nil {
      let searched = unread.count
      guard searched - cursor.length <= lineLengthMaximum else { return false }
      end = fill() ? newline(after: searched) : unread.upperBound
    }
    guard let end, cursor.length < unread.count else { return false }
    let range = unread.lowerBound + cursor.length..<end
    let origin = cursor.count < marks.count ? marks[marks.startIndex + cursor.count].origin : origin
    buffer.withUnsafeBufferPointer { body(Span(_unsafeElements: $0).extracting(range), origin) }
    cursor.count += 1
    cursor.length = min(cursor.length + range.count + 1, unread.count)
    return true
  }

  @inline(__always)
  private func nextLine() throws(ReadingError) -> Line? {
    var searched = 0
    while true {
      if let newline = newline(after: searched) { return try line(upTo: newline) }
      searched = unread.count
      if searched > lineLengthMaximum + 1 { throw skipLine() }
      if !fill() { return try lastLine() }
    }
  }

  /// Moves to the next line as `next` does, but skips the lines after which reading can continue despite an error.
  package func nextReadable() throws(ReadingError) -> Line? {
    while true {
      do { return try next() } catch { guard error.linesBehindAreReadable else { throw error } }
    }
  }

  /// Skips whole lines at the start of the buffered bytes, unless a stage delivers the lines.
  ///
  /// - Parameter choose: gets the bytes and the number of the latest line, and says how many lines and bytes to skip.
  @inline(__always)
  package func skipLines(_ choose: (Span<UInt8>, Int) -> (count: Int, length: Int)) {
    guard stage == nil, unread.count <= lineLengthMaximum, copies?.needsEveryLine != true else { return }
    let skipped = buffer.withUnsafeBufferPointer {
      choose(Span(_unsafeElements: $0).extracting(unread), number)
    }
    var (count, length) = skipped
    if let copies, skipped.count > 0 {
      // The last of these lines shows whether the time has gone back among them.
      let end = unread.lowerBound + length
      let last = buffer[unread.lowerBound..<end - 1].lastIndex(of: 0x0a).map { $0 + 1 } ?? unread.lowerBound
      unread = last..<unread.upperBound
      length = end - last
      number = number + count - 1
      count = 1
      copies.skip(skipped.count - 1)
      _ = copies.findsCopy(atStartOf: self)
    }
    number += count
    unread = unread.lowerBound + length..<unread.upperBound
  }

  /// Searches the unread bytes for secrets, before any of their lines is passed on.
  package func surveySecrets() {
    survey = SecretSurvey()
    addToSurvey(unread)
  }

  private func addToSurvey(_ range: Range<Int>) {
    buffer.withUnsafeBufferPointer { survey?.add(Span(_unsafeElements: $0).extracting(range)) }
  }

  /// The error that ends the source after the latest line, if any; it may have truncated that line.
  package var faultBehind: ReadingError? { failure }

  /// Calls `body` with the bytes of the latest line, without its newline.
  package func withBytes<Result, Failure: Error>(
    of line: Line, _ body: (Span<UInt8>) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    precondition(line.number == number, "line \(line.number) is gone, the reader is at \(number)")
    return try buffer.withUnsafeBufferPointer { (buffer) throws(Failure) in
      try body(Span(_unsafeElements: buffer).extracting(line.range))
    }
  }

  /// Adds the latest line to `unread` if it is about an election; `line` is its number in the file.
  package func considerLatestLine(_ line: Int, in unread: inout UnreadElectionLines) {
    let text = Array(buffer[latest])
    unread.consider(text.span, .unparsed, line: line)
  }

  /// Returns up to `count` of the next bytes without consuming them, for format detection; fewer only if the input ends.
  package func prefix(_ count: Int) -> [UInt8] {
    while unread.count < count, fill() {}
    return Array(buffer[unread].prefix(count))
  }

  /// A reader of the first lines with their origins, by default those that format detection examines; this reader does not move.
  package func preview(length: Int = probeLength) -> LineReader {
    let text = prefix(length)
    let copy = LineReader(continuing: self)
    copy.buffer = text
    copy.unread = text.indices
    copy.sourceHasEnded = true
    copy.failure = nil
    copy.copies = copies.map { CopyFilter(clock: $0.clock) }
    copy.copies?.ofOtherFiles = copies?.ofOtherFiles ?? []
    return copy
  }

  /// Skips the leading zeros of a file that was truncated while open for writing; a few zeros may belong to a binary format.
  package func skipHole() {
    let holeMinimum = 64
    guard stage == nil, prefix(1) == [0], prefix(holeMinimum).count(where: { $0 == 0 }) == holeMinimum else {
      return
    }
    repeat {
      // A file of only zeros keeps some, for the error message.
      let end =
        buffer[unread].withUnsafeBytes(Platform.isAllZero) ? nil : buffer[unread].firstIndex { $0 != 0 }
      unread = (end ?? unread.upperBound - holeMinimum)..<unread.upperBound
    } while buffer[unread.lowerBound] == 0 && fill()
  }

  /// Returns all bytes that are left, newlines too, for formats that have no lines.
  ///
  /// Throws `inputTooLong` past a maximum, and what the source throws.
  package func readToEnd(lengthMaximum: Int) throws(ReadingError) -> [UInt8] {
    var bytes: [UInt8] = []
    repeat {
      bytes += buffer[unread]
      unread = unread.upperBound..<unread.upperBound
      guard bytes.count <= lengthMaximum else {
        throw ReadingError(file: name, kind: .inputTooLong(maximum: lengthMaximum))
      }
    } while fill()
    if let failure { throw failure }
    return bytes
  }

  /// Reverses the order of the lines, which keep their numbers; call it before reading any.
  ///
  /// All lines are held in memory. Throws `inputTooLong` past a maximum, and any error of the source.
  package func turnRound(lengthMaximum: Int) throws(ReadingError) {
    precondition(number == 0, "the lines are reversed before they are read")
    if let refusal = insertOrder(.reverse(lengthMaximum: lengthMaximum), isFromOneServer: { _ in false }) {
      throw refusal
    }
  }

  /// Makes the entries of a stage the lines of this reader; the stage reads what this reader would have read.
  func insertStage(_ makeStage: (LineReader) -> any EntryReader) {
    let input = LineReader(continuing: self)
    input.copies = copies.take()
    buffer = []
    unread = 0..<0
    marks = []
    sourceHasEnded = false
    failure = nil
    stage = makeStage(input)
  }

  /// Appends the next bytes, newlines included, to an array; false at the end.
  func moveBytes(to bytes: inout [UInt8]) throws(ReadingError) -> Bool {
    guard !unread.isEmpty || fill() else {
      guard let failure = failure.take() else { return false }
      throw failure
    }
    bytes += buffer[unread]
    unread = unread.upperBound..<unread.upperBound
    return true
  }

  /// The buffer offset of the next newline, skipping the first `searched` unread bytes.
  private func newline(after searched: Int) -> Int? {
    let start = unread.lowerBound + searched
    return buffer.withUnsafeBytes { bytes in
      Platform.firstOffset(of: 0x0a, in: UnsafeRawBufferPointer(rebasing: bytes[start..<unread.upperBound]))
        .map { start + $0 }
    }
  }

  private func line(upTo newline: Int) throws(ReadingError) -> Line {
    number += 1
    let start = unread.lowerBound
    let end = newline > start && buffer[newline - 1] == 0x0d ? newline - 1 : newline
    unread = newline + 1..<unread.upperBound
    latest = start..<end
    let isTerminated = stage == nil ? true : try takeMark()
    guard end - start <= lineLengthMaximum else { throw tooLong(end - start) }
    return Line(number: number, isTerminated: isTerminated, range: start..<end)
  }

  /// Takes the number and the origin of the next line of a stage, and returns whether it is terminated.
  private func takeMark() throws(ReadingError) -> Bool {
    guard let mark = marks.popFirst() else { return true }
    number = mark.number
    origin = mark.origin
    if let fault = mark.fault { throw ReadingError(file: name, line: number, kind: fault.error.kind) }
    return mark.isTerminated
  }

  /// Returns the text after the last newline, then the source's error, then nil.
  private func lastLine() throws(ReadingError) -> Line? {
    guard unread.isEmpty else {
      number += 1
      let range = unread
      latest = range
      unread = range.upperBound..<range.upperBound
      guard range.count <= lineLengthMaximum else { throw tooLong(range.count) }
      return Line(number: number, isTerminated: false, range: range)
    }
    guard let failure else { return nil }
    self.failure = nil
    throw failure
  }

  /// Consumes a line without keeping it.
  private func skipLine() -> ReadingError {
    number += 1
    var length = 0
    var last: UInt8 = 0
    while true {
      if let newline = newline(after: 0) {
        if newline > unread.lowerBound { last = buffer[newline - 1] }
        length += newline - unread.lowerBound - (last == 0x0d ? 1 : 0)
        unread = newline + 1..<unread.upperBound
        return tooLong(length)
      }
      length += unread.count
      if !unread.isEmpty { last = buffer[unread.upperBound - 1] }
      unread = unread.upperBound..<unread.upperBound
      if !fill() { return tooLong(length) }
    }
  }

  private func tooLong(_ length: Int) -> ReadingError {
    ReadingError(file: name, line: number, kind: .lineTooLong(length: length, maximum: lineLengthMaximum))
  }

  /// Appends bytes to the unread ones; false if the source has ended or failed.
  private func fill() -> Bool {
    if sourceHasEnded { return false }
    latest = 0..<0
    do throws(ReadingError) {
      if let stage {
        guard let entry = try stage.next() else {
          sourceHasEnded = !isGrowing
          return false
        }
        append(entry)
        return true
      }
      freeCapacity()
      let end = unread.upperBound
      let room = end..<min(buffer.count, end + Self.readLengthMaximum)
      let count = try buffer.withUnsafeMutableBufferPointer { (buffer) throws(ReadingError) in
        try source.read(
          into: UnsafeMutableRawBufferPointer(UnsafeMutableBufferPointer(rebasing: buffer[room])))
      }
      unread = unread.lowerBound..<end + count
      sourceHasEnded = count == 0
      addToSurvey(end..<end + count)
    } catch {
      failure = error
      sourceHasEnded = true
    }
    return !sourceHasEnded
  }

  /// Adds the lines of an entry, without colour codes, after the unread bytes.
  private func append(_ entry: CollectedEntry) {
    if unread.isEmpty {
      buffer.removeAll(keepingCapacity: true)
      unread = 0..<0
      marks = []
    } else if unread.lowerBound > unread.count {
      buffer.removeFirst(unread.lowerBound)
      unread = buffer.indices
      marks = Array(marks)[...]
    }
    var text = entry.fault == nil ? entry.text : []
    if unwrapping.removesColours, text.span.offset(of: "\u{1b}") != nil {
      let length = text.withUnsafeMutableBytes { ControlSequences.remove(from: $0) }
      text.removeLast(text.count - length)
    }
    while text.last == 0x0a || text.last == 0x0d { text.removeLast() }
    survey?.add(record: text.span)
    var mark = Mark(number: entry.number, origin: entry.origin, isTerminated: true, fault: entry.fault)
    var start = 0
    while let newline = text.span.offset(of: "\n", from: start) {
      marks.append(mark)
      if entry.spansLines { mark.number += 1 }
      start = newline + 1
    }
    mark.isTerminated = entry.isTerminated
    marks.append(mark)
    buffer += text
    buffer.append(0x0a)
    unread = unread.lowerBound..<buffer.count
  }

  /// Moves the unread bytes to the front, and doubles the buffer if they fill more than half of it.
  private func freeCapacity() {
    let count = unread.count
    // Until the buffer reaches `readLength`, consumed bytes count too, so that it grows as the file is read.
    let used = buffer.count < readLength ? unread.upperBound : count
    if unread.lowerBound > 0 {
      buffer.withUnsafeMutableBytes { bytes in
        guard let base = bytes.baseAddress else { return }
        base.copyMemory(from: base + unread.lowerBound, byteCount: count)
      }
      unread = 0..<count
    }
    if used > buffer.count / 2 { buffer += [UInt8](repeating: 0, count: buffer.count) }
  }
}
