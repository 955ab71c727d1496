// SpecTraces takes the counterexamples of TLC, Apalache, Quint and FizzBee, and hands on events and the
// states themselves. The folders TLA and FizzBee parse each format into states of `SpecValue`. `SpecLayout`
// finds the variables that hold Raft's state, `SpecReading` reads them, and events come from the differences
// between consecutive states. Start with `BehaviorReader`, the simplest reader that joins these steps.

import TraceEvents
import TraceIO
import TraceReading

/// Finds the states of one behavior in a file of one format.
protocol StateSource {
  /// Positions the source before the first state.
  init(_ lines: LineReader, file: FileID, _ mapping: SpecMapping, _ tally: inout ReadingTally)
    throws(ReadingError)

  /// The number of the first state; nil if the numbers can skip although no step is missing.
  static var firstNumber: Int? { get }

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
  var behaviors: [GroupID: CheckedBehavior] { interpreter.recorder.behaviors }

  private let lines: LineReader
  private let file: FileID
  private let mapping: SpecMapping
  private var source: Source?
  private var hasEnded = false

  init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    self.lines = lines
    self.mapping = mapping
    file = symbols.file(lines.name)
    interpreter = StateInterpreter(mapping: mapping, symbols: symbols)
    interpreter.firstNumber = Source.firstNumber
  }

  mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    do throws(ReadingError) {
      if source == nil { source = try Source(lines, file: file, mapping, &tally) }
      for _ in 0..<Self.batchStateCount {
        guard let states = try source?.nextStates(&tally) else {
          finish(&events)
          break
        }
        for state in states { interpreter.append(state, of: lines.name, to: &events) }
      }
    } catch {
      tally.badLines += 1
      // Keep the events that precede the fault.
      finish(&events)
      // The last state that was read need not be the failing one.
      interpreter.recorder.behaviors[interpreter.group]?.isCutOff = true
      throw error
    }
    guard hasEnded, let refusal = interpreter.refusal.take() else { return !hasEnded }
    tally.badLines += 1
    throw refusal
  }

  private mutating func finish(_ events: inout [TraceEvent]) {
    hasEnded = true
    if let state = source?.finish() { interpreter.append(state, of: lines.name, to: &events) }
    source?.outcome.record(for: interpreter.group, in: &interpreter.recorder)
  }
}
