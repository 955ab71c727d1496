import TraceEvents
import TraceIO
import TraceReading

/// The records and the tester's lines after the reader's line; the reader does not move.
struct LinesAhead {
  enum Item {
    case boundary(TesterOutput.Boundary, test: String)
    case state(PrintedRun.Standing, of: PrintedRun.Member, isStart: Bool)
  }

  private static let lengthMaximum = 4 * LineReader.probeLength

  private let lines: LineReader
  private let find: (PrintedValue, LineOrigin) -> [StateRecord]
  private var tests: TesterOutput
  private var cursor = LineReader.Cursor()
  private var pending: ArraySlice<Item>

  /// - Parameter records: those of the reader's line that come first.
  init(
    _ records: ArraySlice<StateRecord>, _ lines: LineReader, _ tests: TesterOutput,
    find: @escaping (PrintedValue, LineOrigin) -> [StateRecord]
  ) {
    self.lines = lines
    self.tests = tests
    self.find = find
    pending = records.compactMap(Self.item)[...]
  }

  /// Whether the lines so far end a suite without failures, whose runner prints nothing between its tests.
  var showsPassedSuite: Bool { tests.hidesBoundaries && tests.failedCount == 0 }

  /// Nil at the end of the input, or of what may be held.
  mutating func next() -> Item? {
    while pending.isEmpty, cursor.length < Self.lengthMaximum {
      var line: (bytes: [UInt8], origin: LineOrigin) = ([], LineOrigin())
      guard lines.peek(at: &cursor, { line = ($0.copied, $1) }) else { return nil }
      let text = PrintedValue(line.bytes[...])
      tests.consider(text.bytes.span, line: 0, wasIndented: text.bytes.startIndex > 0)
      let boundary = tests.latestBoundary.map { Item.boundary($0, test: tests.currentName) }
      let records = find(PrintedValue(text.bytes.dropFirst(tests.programStart)), line.origin)
      pending = (boundary.asList + records.compactMap(Self.item))[...]
    }
    return pending.popFirst()
  }

  private static func item(_ record: StateRecord) -> Item? {
    guard record.server != nil, !record.isTorn, let state = PrintedRun.Standing(record) else { return nil }
    return .state(state, of: PrintedRun.Member(record), isStart: record.namesRestart)
  }
}
