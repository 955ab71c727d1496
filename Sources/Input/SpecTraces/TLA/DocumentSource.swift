import TraceEvents
import TraceIO
import TraceReading

/// Finds the states in a JSON document of one format.
protocol StateScanner {
  /// Positions the scanner before the first state.
  init(_ bytes: Span<UInt8>, file: FileID) throws(JSONError)

  static var firstNumber: Int { get }

  var outcome: CheckerOutcome { get }

  /// The next states of the behavior; nil at its end.
  mutating func nextStates(_ document: StateDocument) throws(JSONError) -> [SpecState]?
}

/// Holds a JSON document for its scanner, and gives each error its line and column.
struct DocumentSource<Scanner: StateScanner>: StateSource {
  private let document: StateDocument
  private var scanner: Scanner

  static var firstNumber: Int? { Scanner.firstNumber }

  var outcome: CheckerOutcome { scanner.outcome }

  init(_ lines: LineReader, file: FileID, _: SpecMapping, _ tally: inout ReadingTally) throws(ReadingError) {
    let document = try StateDocument(lines, tally: &tally)
    do {
      scanner = try Scanner(document.bytes.span, file: file)
    } catch {
      throw document.reading(error)
    }
    self.document = document
  }

  mutating func nextStates(_: inout ReadingTally) throws(ReadingError) -> [SpecState]? {
    do {
      return try scanner.nextStates(document)
    } catch {
      throw document.reading(error)
    }
  }
}
