package import RaftTraceChecker
package import TraceFormat

/// All events of a trace in memory, so that a test can change them and check them again.
package struct TestTrace {
  /// An event and where it came from.
  package struct Line {
    package var event: TraceEvent
    package var dialect: SourceDialect
    /// The number of the file.
    package var input: Int

    package init(event: TraceEvent, dialect: SourceDialect, input: Int) {
      self.event = event
      self.dialect = dialect
      self.input = input
    }
  }

  package let symbols: TraceSymbols
  package var lines: [Line] = []
  /// What the reader has said about the kind of its sources.
  package private(set) var items: [TraceItem] = []

  /// No events yet.
  package init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Reads files as one trace; throws the first error in any of them.
  package init(paths: [String]) throws(ReadingError) {
    try self.init(sources: paths.map { (path) throws(ReadingError) in try ByteSource(path: path) })
  }

  /// - Parameter symbols: may hold names already; those keep their numbers.
  package init(sources: [ByteSource], symbols: TraceSymbols = TraceSymbols()) throws(ReadingError) {
    self.symbols = symbols
    var input = try TraceInput(sources: sources, table: FormatTable(), symbols: symbols)
    input.forEachBatch { events, batch in
      lines += events.map { Line(event: $0, dialect: batch.dialect, input: batch.source) }
      items += batch.items.filter { $0 == .note(.serverLogs) }
    }
    for file in input.files { if let error = file.errors.first { throw error } }
  }

  /// Checks the lines in their order, together with the states if they are a model's.
  package func check() -> CheckReport {
    var checker = TraceChecker(symbols: symbols)
    checker.consider(items: items)
    for line in lines { checker.consider(line.event, dialect: line.dialect, input: line.input) }
    return checker.finish()
  }

  /// The lines of each server of each file, in their order.
  package var histories: [[Line]] {
    var numbers: [History: Int] = [:]
    var result: [[Line]] = []
    for line in lines {
      let key = History(input: line.input, server: line.event.server)
      let number = numbers[key] ?? result.count
      if number == result.count {
        numbers[key] = number
        result.append([])
      }
      result[number].append(line)
    }
    return result
  }

  private struct History: Hashable {
    var input: Int
    var server: ServerID
  }
}
