/// Reads the counterexamples of the FizzBee model checker: `error-graph.json`, console output, or `nodes_errors.pb`.
///
/// `FizzBeeSteps` joins statements into Raft steps, and events come from the differences between consecutive states. A crash of a
/// role becomes a crash and a start.
///
/// Calls between roles are not messages: caller and callee are one thread, nothing is in flight, and each specification names and
/// counts the arguments differently. The dialect therefore says that messages are not shown.
public struct FizzBeeReader: TraceReader {
  public var tally: ReadingTally { reader.tally }
  public var dialect: SourceDialect { reader.dialect }

  private var reader: BehaviorReader<FizzBeeSource>

  /// Interns names in `symbols`, which all readers of an input share.
  public init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    reader = BehaviorReader(lines, mapping: mapping.forFizzBee, symbols: symbols)
    reader.interpreter.readsProgress = false
  }

  public mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try reader.read(into: &events)
  }
}

/// One of the forms in which FizzBee writes the path to a failure.
protocol FizzBeePath {
  /// The failure that the file has reported so far.
  var failure: CheckedBehavior.Failure? { get }

  /// The next link; nil at the end.
  mutating func next(_ tally: inout ReadingTally) throws(ReadingError) -> FizzBeeLink?
}

private struct FizzBeeSource: StateSource {
  /// Statements are joined into steps.
  static let firstNumber: Int? = nil

  private let termNames: [SpecWord]
  private var path: any FizzBeePath
  private var steps = FizzBeeSteps()
  private var stutters = false

  var outcome: CheckerOutcome {
    CheckerOutcome(checker: "FizzBee", failure: path.failure, ending: stutters ? .stuttering : .finite)
  }

  init(_ lines: LineReader, file: FileID, _ mapping: SpecMapping, _ tally: inout ReadingTally)
    throws(ReadingError)
  {
    termNames = (mapping.variables[.currentTerm] ?? []).map { SpecWord($0) }
    switch FizzBeeFile(lines.prefix(LineReader.probeLength).span) {
    case .nodes:
      let bytes = try lines.readToEnd(lengthMaximum: StateDocument.lengthMaximum)
      path = try FizzBeeBundle(bytes, name: lines.name, file: file)
    case .links:
      throw ReadingError(
        file: lines.name,
        kind: .malformed(
          found: "the links of a path without its states",
          expected: "nodes_errors.pb; specify that file, and this one is read with it"))
    case .graph: path = try FizzBeeGraph(StateDocument(lines, tally: &tally), file: file)
    case .console, nil: path = FizzBeeConsole(lines, file: file)
    }
  }

  mutating func nextStates(_ tally: inout ReadingTally) throws(ReadingError) -> [SpecState]? {
    guard let link = try path.next(&tally) else { return nil }
    stutters = link.name == "stutter"
    return steps.add(link).map { [state(after: $0)] } ?? []
  }

  mutating func finish() -> SpecState? { steps.finish().map { state(after: $0) } }

  private func state(after step: FizzBeeLink) -> SpecState {
    var state = SpecState(
      variables: step.state.variables(termNames: termNames), action: step.action, position: step.position)
    state.number = step.number
    if step.number > 1 { state.definition = BehaviorState.Action(step.origin ?? step.action) }
    return state
  }
}

extension SpecMapping {
  /// The mapping with FizzBee's additional names for the role, and without messages.
  var forFizzBee: SpecMapping {
    var mapping = self
    mapping.variables[.role, default: []] += ["mode", "nodeMode", "raftMode"]
    mapping.dialect.showsMessages = false
    return mapping
  }
}
