/// Reads traces in the Informal Trace Format of Apalache and Quint.
///
/// Apalache ADR 015. Actions are not part of the format; Quint writes them into a variable `mbt::actionTaken`.
public struct ITFReader: TraceReader {
  public var tally: ReadingTally { reader.tally }
  public var dialect: SourceDialect { reader.dialect }

  private var reader: BehaviorReader<DocumentSource<ITFScanner>>

  /// Interns names in `symbols`, which all readers of an input share.
  public init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    reader = BehaviorReader(lines, mapping: mapping, symbols: symbols)
  }

  public mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try reader.read(into: &events)
  }
}

private struct ITFScanner: StateScanner {
  private let file: FileID
  private var scanner = JSONScanner()
  private var stateCount: UInt32 = 0

  init(_ bytes: Span<UInt8>, file: FileID) throws(JSONError) {
    self.file = file
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      if key.equals("states", in: bytes) {
        try scanner.enterArray(bytes)
        return
      }
      try scanner.skipValue(bytes)
    }
    throw JSONError(.key, at: scanner.position, in: bytes)
  }

  mutating func nextStates(_ document: StateDocument) throws(JSONError) -> [SpecState]? {
    let bytes = document.bytes.span
    guard try scanner.nextElement(bytes) else { return nil }
    _ = try scanner.kind(bytes)
    stateCount += 1
    let position = SourcePosition(
      file: file, line: UInt32(clamping: document.line(at: scanner.position)), state: stateCount)
    var variables: [String: SpecValue] = [:]
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      let name = key.text(in: bytes)
      let value = try SpecValue.scan(&scanner, bytes)
      if !name.hasPrefix("#") { variables[name] = value }
    }
    return [SpecState(variables: variables, position: position)]
  }
}
