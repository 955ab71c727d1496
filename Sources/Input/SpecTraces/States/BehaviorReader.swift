/// Finds the states of one behavior in a file of one format.
protocol StateSource {
  /// Positions the source before the first state.
  init(_ lines: LineReader, file: FileID, _ mapping: SpecMapping, _ tally: inout ReadingTally)
    throws(ReadingError)

  /// What the file has said so far about the behavior.
  var outcome: CheckerOutcome { get }

  /// The next states, of which there may be none yet; nil at the end of the behavior.
  mutating func nextStates(_ tally: inout ReadingTally) throws(ReadingError) -> [SpecState]?

  /// The state that is still held back at the end or at an error.
  mutating func finish() -> SpecState?
}

extension StateSource {
  mutating func finish() -> SpecState? { nil }
}

/// Reads a file with one behavior; any error ends the reading.
struct BehaviorReader<Source: StateSource>: TraceReader {
  /// The most times that one call asks for states.
  private static var batchStateCount: Int { 64 }

  private(set) var tally = ReadingTally()
  var interpreter: StateInterpreter
  var dialect: SourceDialect { interpreter.dialect }

  private let lines: LineReader
  private let file: FileID
  private let mapping: SpecMapping
  private let symbols: TraceSymbols
  private var source: Source?
  private var hasEnded = false

  init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    self.lines = lines
    self.mapping = mapping
    self.symbols = symbols
    file = symbols.file(lines.name)
    interpreter = StateInterpreter(mapping: mapping, symbols: symbols)
  }

  mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    do throws(ReadingError) {
      if source == nil { source = try Source(lines, file: file, mapping, &tally) }
      for _ in 0..<Self.batchStateCount {
        guard let states = try source?.nextStates(&tally) else {
          try finish(&events)
          return false
        }
        for state in states { try interpreter.append(state, of: lines.name, to: &events) }
      }
      return true
    } catch {
      tally.badLines += 1
      // Keep the events that precede the fault.
      try? finish(&events)
      // The last state that was read need not be the failing one.
      symbols.behaviors[interpreter.group]?.failure = nil
      throw error
    }
  }

  private mutating func finish(_ events: inout [TraceEvent]) throws(ReadingError) {
    hasEnded = true
    defer { source?.outcome.record(for: interpreter.group, in: symbols) }
    if let state = source?.finish() { try interpreter.append(state, of: lines.name, to: &events) }
  }
}
