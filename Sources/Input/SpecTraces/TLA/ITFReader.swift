package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads traces in the Informal Trace Format of Apalache and Quint, and Quint's console output.
///
/// Apalache ADR 015. Actions are not part of the format; Quint writes them into a variable `mbt::actionTaken`.
package struct ITFReader: TraceReader {
  package var tally: ReadingTally { reader.tally }
  package var dialect: SourceDialect { reader.dialect }
  package var behaviors: [GroupID: CheckedBehavior] { reader.behaviors }

  private var reader: any TraceReader

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    let prefix = lines.prefix(LineReader.probeLength)
    if QuintConsole.recognizes(prefix.span) {
      reader = BehaviorReader<QuintConsole>(lines, mapping: mapping, symbols: symbols)
    } else {
      reader = BehaviorReader<DocumentSource<ITFScanner>>(lines, mapping: mapping, symbols: symbols)
    }
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try reader.read(into: &events)
  }
}

private struct ITFScanner: StateScanner {
  static let firstNumber = 0

  private(set) var outcome = CheckerOutcome()
  /// The index of the state that follows the last one.
  private var loop: UInt32?
  private let file: FileID
  private var scanner = JSONScanner()
  private var stateCount: UInt32 = 0
  private var lastNumber = -1

  init(_ bytes: Span<UInt8>, file: FileID) throws(JSONError) {
    self.file = file
    try scanner.enterObject(bytes)
    guard try findStates(bytes) else { throw JSONError(.key, at: scanner.position, in: bytes) }
    try scanner.enterArray(bytes)
  }

  /// Reads the document's members up to its states; false if it ends first.
  private mutating func findStates(_ bytes: Span<UInt8>) throws(JSONError) -> Bool {
    while let key = try scanner.nextKey(bytes) {
      switch key.text(in: bytes) {
      case "states": return true
      case "loop": loop = try SpecValue.scan(&scanner, bytes).integer.flatMap { UInt32(exactly: $0) }
      case "#meta":
        let meta = try SpecValue.scan(&scanner, bytes)
        let description = meta["description"]?.name ?? ""
        outcome.checker = ["Quint", "Apalache"].first { description.hasPrefix("Created by " + $0) }
        if meta["status"] == .text("violation") { outcome.failure = .init(.invariant) }
      default: try scanner.skipValue(bytes)
      }
    }
    return false
  }

  mutating func nextStates(_ document: StateDocument) throws(JSONError) -> [SpecState]? {
    let bytes = document.bytes.span
    guard try scanner.nextElement(bytes) else {
      _ = try findStates(bytes)
      if let loop, loop <= lastNumber { outcome.close(from: lastNumber, to: Int(loop), by: nil) }
      return nil
    }
    _ = try scanner.kind(bytes)
    stateCount += 1
    let position = SourcePosition(
      file: file, line: UInt32(clamping: document.line(at: scanner.position)), state: stateCount)
    var variables: [String: SpecValue] = [:]
    lastNumber += 1
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      let name = key.text(in: bytes)
      let value = try SpecValue.scan(&scanner, bytes)
      if !name.hasPrefix("#") { variables[name] = value }
      if name == "#meta", let index = value["index"]?.integer.flatMap({ UInt32(exactly: $0) }) {
        lastNumber = max(lastNumber, Int(index))
      }
    }
    var state = SpecState(variables: variables, position: position)
    state.number = lastNumber
    state.takeQuintAction()
    return [state]
  }
}
