package import TraceEvents

/// What a collector recorded about a line besides its text.
package struct LineOrigin {
  /// The pod, host or container that printed the line.
  package var source: LineSource?
  /// When the collector received the line, in nanoseconds since 1970.
  package var time: Int64?
  /// Whether the wrapper delimits the text, so that it cannot have been truncated unnoticed.
  package var isDelimited = false

  package init() {}

  /// Fills in missing values from the enclosing wrapper.
  mutating func complete(with outer: LineOrigin) {
    if source == nil {
      source = outer.source
    } else if source?.name.isEmpty == true, let name = outer.source?.name {
      source?.name = name
    }
    if source?.scope.isEmpty == true, let scope = outer.source?.scope { source?.scope = scope }
    time = time ?? outer.time
    isDelimited = isDelimited || outer.isDelimited
  }
}

/// One record of a collector: a program's own text, and where it came from.
struct CollectedEntry {
  /// A reading error on the heap, which keeps entries small.
  final class Fault {
    let error: ReadingError

    init(_ error: ReadingError) { self.error = error }
  }

  /// May contain newlines.
  var text: [UInt8] = []
  /// The line of the file, or a number that `Unwrapping` maps to one.
  var number: Int
  var origin = LineOrigin()
  /// The number of the entry's Loki stream; each stream is sorted separately.
  var stream: Int32 = 0
  var isFromStandardError = false
  /// False if the input ended inside the text.
  var isTerminated = true
  /// Whether the next entry of the same source and output continues the text.
  var isPartial = false
  /// Whether the newlines of the text are newlines of the file, as in a quoted CSV field.
  var spansLines = false
  /// Why the record could not be read.
  var fault: Fault?
}

extension CollectedEntry {
  /// A record that could not be read; the records after it can.
  init(number: Int, fault: ReadingError) {
    self.init(number: number)
    self.fault = Fault(fault)
  }
}

/// Reads the entries of one kind of wrapper.
protocol EntryReader: AnyObject {
  /// Returns the next entry, or nil at the end.
  ///
  /// - Throws: only errors that end the input. A bad record is an entry with a fault.
  func next() throws(ReadingError) -> CollectedEntry?
}

/// The lines of a reader as entries, each optionally rewritten by a closure.
final class LineEntries: EntryReader {
  private let lines: LineReader
  private let unwrap: (inout CollectedEntry) -> Void

  init(_ lines: LineReader, unwrap: @escaping (inout CollectedEntry) -> Void = { _ in }) {
    self.lines = lines
    self.unwrap = unwrap
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    do throws(ReadingError) {
      guard let line = try lines.next() else { return nil }
      var entry = CollectedEntry(
        text: lines.withBytes(of: line) { $0.copied }, number: line.number, origin: lines.origin,
        isTerminated: line.isTerminated)
      unwrap(&entry)
      return entry
    } catch {
      guard error.linesBehindAreReadable, let number = error.line else { throw error }
      return CollectedEntry(number: number, fault: error)
    }
  }
}
