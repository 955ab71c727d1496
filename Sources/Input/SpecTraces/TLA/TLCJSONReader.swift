package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the behavior that TLC writes with `-dumpTrace json`.
///
/// `{"counterexample": {"action": [[[1, state], {"name": …}, [2, state]], …], "state": [[1, state], …]}, "vars":
/// […]}`; older versions have `action` and `state` at the top. It reads the steps, which name the actions, or the states if there
/// are no steps.
package struct TLCJSONReader: TraceReader {
  package var tally: ReadingTally { reader.tally }
  package var dialect: SourceDialect { reader.dialect }
  package var behaviors: [GroupID: CheckedBehavior] { reader.behaviors }

  private var reader: BehaviorReader<DocumentSource<TLCJSONScanner>>

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    reader = BehaviorReader(lines, mapping: mapping, symbols: symbols)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try reader.read(into: &events)
  }
}

private struct TLCJSONScanner: StateScanner {
  static let firstNumber = 1

  private(set) var outcome = CheckerOutcome(checker: "TLC")
  private let file: FileID
  /// Positioned before the next element of `steps` or `states`.
  private var scanner: JSONScanner
  private let readsSteps: Bool
  private var lastNumber: Int64 = 0

  /// Finds the arrays of steps and of states, whatever they are wrapped in.
  init(_ bytes: Span<UInt8>, file: FileID) throws(JSONError) {
    self.file = file
    var search = JSONScanner()
    while try search.kind(bytes) == .array {
      try search.enterArray(bytes)
      guard try search.nextElement(bytes) else { throw JSONError(.object, at: search.position, in: bytes) }
    }
    var steps: JSONScanner?
    var states: JSONScanner?
    try search.enterObject(bytes)
    while let key = try search.nextKey(bytes) {
      if key.equals("counterexample", in: bytes) {
        try search.enterObject(bytes)
      } else if key.equals("action", in: bytes), try search.kind(bytes) == .array {
        steps = try Self.enter(&search, bytes)
      } else if key.equals("state", in: bytes), try search.kind(bytes) == .array {
        states = try Self.enter(&search, bytes)
      } else {
        try search.skipValue(bytes)
      }
    }
    readsSteps = steps != nil
    guard let found = steps ?? states else { throw JSONError(.array, at: search.position, in: bytes) }
    scanner = found
  }

  /// A scanner inside the next array, or nil if that is empty; `search` moves past the array.
  private static func enter(_ search: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError)
    -> JSONScanner?
  {
    var inside = search
    try inside.enterArray(bytes)
    var probe = inside
    let hasElements = try probe.nextElement(bytes)
    try search.skipValue(bytes)
    return hasElements ? inside : nil
  }

  /// The new states of the next step; nil at the end, or if the behavior loops back to an earlier state.
  mutating func nextStates(_ document: StateDocument) throws(JSONError) -> [SpecState]? {
    let bytes = document.bytes.span
    guard try scanner.nextElement(bytes) else { return nil }
    if !readsSteps { return [try numberedState(document, bytes).state] }
    try scanner.enterArray(bytes)
    try next(bytes)
    let from = try numberedState(document, bytes)
    try next(bytes)
    let action = BehaviorState.Action(record: try SpecValue.scan(&scanner, bytes), isJSON: true)
    try next(bytes)
    var to = try numberedState(document, bytes)
    guard try !scanner.nextElement(bytes) else {
      throw JSONError(.commaOrArrayEnd, at: scanner.position, in: bytes)
    }
    // After steps that were removed, the earlier state is new too.
    let isFirst = from.number > lastNumber
    guard to.number > max(lastNumber, from.number) else {
      outcome.close(from: from.state.number ?? 0, to: to.state.number ?? 0, by: action)
      return isFirst ? [from.state] : nil
    }
    lastNumber = to.number
    to.state.action = action?.name
    to.state.definition = action
    return isFirst ? [from.state, to.state] : [to.state]
  }

  private mutating func next(_ bytes: Span<UInt8>) throws(JSONError) {
    guard try scanner.nextElement(bytes) else { throw JSONError(.value, at: scanner.position - 1, in: bytes) }
  }

  /// `[7, {"x": 1}]`.
  private mutating func numberedState(
    _ document: StateDocument, _ bytes: Span<UInt8>
  ) throws(JSONError) -> (number: Int64, state: SpecState) {
    _ = try scanner.kind(bytes)
    let line = document.line(at: scanner.position)
    try scanner.enterArray(bytes)
    try next(bytes)
    let number = try scanner.signedInteger(bytes)
    try next(bytes)
    var variables: [String: SpecValue] = [:]
    try scanner.enterObject(bytes)
    while let key = try scanner.nextKey(bytes) {
      variables[key.text(in: bytes)] = try SpecValue.scan(&scanner, bytes)
    }
    guard try !scanner.nextElement(bytes) else {
      throw JSONError(.commaOrArrayEnd, at: scanner.position, in: bytes)
    }
    let position = SourcePosition(
      file: file, line: UInt32(clamping: line), state: UInt32(clamping: number))
    var state = SpecState(variables: variables, position: position)
    state.number = Int(position.state)
    state.hasSetsAsSequences = true
    return (number, state)
  }
}
