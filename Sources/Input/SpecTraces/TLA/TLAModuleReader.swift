package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the behavior that TLC leaves in a module of TLA+: `Spec_TTrace_….tla` beside each counterexample, and what `-dumpTrace tla`
/// writes.
///
/// The first defines `trace == <<state, …>>`, without the names of the steps; the second `CounterExample == [action |-> {<<<<1, state>>,
/// [name |-> …], <<2, state>>>>, …}, state |-> {<<1, state>>, …}]`. It also reads the Toolbox's export of an error trace, and
/// Apalache's `violation.tla`.
package struct TLAModuleReader: TraceReader {
  package var tally: ReadingTally { reader.tally }
  package var dialect: SourceDialect { reader.dialect }
  package var behaviors: [GroupID: CheckedBehavior] { reader.behaviors }

  private var reader: any TraceReader

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    let prefix = lines.prefix(LineReader.probeLength)
    if ApalacheModule.recognizes(prefix.span) {
      reader = BehaviorReader<ApalacheModule>(lines, mapping: mapping, symbols: symbols)
    } else {
      reader = BehaviorReader<TLCModule>(lines, mapping: mapping, symbols: symbols)
    }
  }

  /// Whether the bytes begin a module in which TLC leaves a counterexample.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    if ApalacheModule.recognizes(prefix) { return true }
    guard prefix.matches("---- MODULE ") else { return isExport(prefix) }
    let text = prefix.extracting(first: 4096).decoded
    return text.contains("\nCounterExample ==") || text.contains("_TETrace") || isExport(prefix)
  }

  /// Whether the first bytes hold a Toolbox export that no ShiViz expression (`(?<host>…)`) precedes.
  private static func isExport(_ prefix: Span<UInt8>) -> Bool {
    let head = prefix.extracting(first: 8192)
    guard let start = ToolboxExport.start(in: head) else { return false }
    return !head.extracting(first: start).decoded.contains("(?<")
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try reader.read(into: &events)
  }
}

private struct TLCModule: StateSource {
  static let firstNumber: Int? = 1

  private(set) var outcome = CheckerOutcome(checker: "TLC")
  private let file: FileID
  private var unread: [SpecState]?

  init(_ lines: LineReader, file: FileID, _: SpecMapping, _ tally: inout ReadingTally) throws(ReadingError) {
    self.file = file
    unread = try states(StateDocument(lines, tally: &tally))
  }

  mutating func nextStates(_: inout ReadingTally) throws(ReadingError) -> [SpecState]? { unread.take() }

  private mutating func states(_ document: StateDocument) throws(ReadingError) -> [SpecState] {
    let bytes = document.bytes.span
    guard let start = Self.definition(in: bytes) ?? ToolboxExport.start(in: bytes) else {
      throw ReadingError(
        file: document.name,
        kind: .malformed(found: "no counterexample", expected: "trace == <<…>> or CounterExample == […]"))
    }
    var scanner = TLAValueScanner(position: start)
    let value: SpecValue
    do {
      value = try scanner.value(bytes)
    } catch {
      throw document.reading(error)
    }
    var states = numbered(value, line: document.line(at: start))
    let offsets = ToolboxExport.stateOffsets(in: bytes, from: start)
    for k in states.indices {
      guard let step = states[k].variables.removeValue(forKey: ToolboxExport.actionField) else { continue }
      if k > 0 {
        states[k].action = step["name"]?.name
        states[k].definition = .init(record: step)
      }
      guard offsets.count >= states.count else { continue }
      states[k].position = SourcePosition(file: file, line: UInt32(clamping: document.line(at: offsets[k])))
    }
    return states
  }

  /// The offset of the value of the definition that holds the states.
  private static func definition(in bytes: Span<UInt8>) -> Int? {
    var start = 0
    while start < bytes.count {
      let end = bytes.offset(of: "\n", from: start) ?? bytes.count
      let line = bytes.extracting(start..<end)
      if line.matches("CounterExample ==") { return start + 17 }
      // A module may also define `trace` as read from a file, so the value must be a literal sequence.
      if line.matches("trace =="), bytes.byte(bytes.skipping(from: start + 8) { $0 <= 0x20 }).is("<") {
        return start + 8
      }
      start = end + 1
    }
    return nil
  }

  /// The states in order, each with the step that leads to it if steps are given.
  private mutating func numbered(_ value: SpecValue, line: Int) -> [SpecState] {
    if case .sequence(let states) = value {
      return states.enumerated().compactMap { state($1, number: $0 + 1, action: nil, line) }
    }
    var states: [Int64: SpecState] = [:]
    for step in value["action"]?.elements ?? [] {
      guard case .sequence(let parts) = step, parts.count == 3 else { continue }
      let ends = [parts[0], parts[2]].map { Int(UInt32(clamping: $0.elements?.first?.integer ?? 0)) }
      let goesBack = ends[1] <= ends[0]
      if goesBack { outcome.close(from: ends[0], to: ends[1], by: .init(record: parts[1])) }
      for (part, action) in [(parts[0], nil), (parts[2], goesBack ? nil : parts[1])] {
        guard case .sequence(let pair) = part, pair.count == 2, case .integer(let number) = pair[0] else {
          continue
        }
        if states[number]?.action == nil {
          states[number] = state(pair[1], number: Int(clamping: number), action: action, line)
        }
      }
    }
    for numbered in value["state"]?.elements ?? [] {
      guard case .sequence(let pair) = numbered, pair.count == 2, case .integer(let number) = pair[0] else {
        continue
      }
      if states[number] == nil {
        states[number] = state(pair[1], number: Int(clamping: number), action: nil, line)
      }
    }
    return states.sorted { $0.key < $1.key }.map(\.value)
  }

  private func state(_ value: SpecValue, number: Int, action: SpecValue?, _ line: Int) -> SpecState? {
    guard case .function = value else { return nil }
    let position = SourcePosition(file: file, line: UInt32(clamping: line), state: UInt32(clamping: number))
    var state = SpecState(record: value, number: Int(position.state), position: position)
    state.definition = action.flatMap { BehaviorState.Action(record: $0) }
    state.action = state.definition?.name
    return state
  }
}
