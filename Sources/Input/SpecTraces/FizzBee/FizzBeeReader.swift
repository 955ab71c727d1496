package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the counterexamples of the FizzBee model checker: `error-graph.json`, console output, or `nodes_errors.pb`.
///
/// `FizzBeeSteps` joins statements into Raft steps, and events come from the differences between consecutive states. A crash of a
/// role becomes a crash and a start.
///
/// Calls between servers and their returns are messages. The dialect does not promise all messages, because a role can also
/// read another's fields, or call a function whose name is not Raft's.
package struct FizzBeeReader: TraceReader {
  package var tally: ReadingTally { reader.tally }
  package var dialect: SourceDialect { reader.dialect }
  package var behaviors: [GroupID: CheckedBehavior] { reader.behaviors }

  private var reader: BehaviorReader<FizzBeeSource>
  private var lacksCounterexample = false

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    reader = BehaviorReader(lines, mapping: mapping.forFizzBee, symbols: symbols)
    reader.interpreter.readsProgress = false
  }

  /// Reads any run; one that passed has no events, and is not an error.
  package init(run lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    self.init(lines, mapping: mapping, symbols: symbols)
    lacksCounterexample = FizzBeeRun.lacksCounterexample(lines)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if lacksCounterexample { return false }
    return try reader.read(into: &events)
  }
}

/// One of the forms in which FizzBee writes the path to a failure.
protocol FizzBeePath {
  /// The failure that the file has reported so far.
  var failure: CheckedBehavior.Failure? { get }

  /// The next link; nil at the end.
  mutating func next(_ tally: inout ReadingTally) throws(ReadingError) -> FizzBeeLink?
}

extension FizzBeeFile {
  /// Opens the path in a file of any form.
  static func path(in lines: LineReader, file: FileID, _ tally: inout ReadingTally) throws(ReadingError)
    -> any FizzBeePath
  {
    switch FizzBeeFile(lines.prefix(LineReader.probeLength).span) {
    case .nodes:
      let bytes = try lines.readToEnd(lengthMaximum: StateDocument.lengthMaximum)
      return try FizzBeeBundle(bytes, name: lines.name, file: file)
    case .links:
      throw ReadingError(
        file: lines.name,
        kind: .malformed(
          found: "the links of a path without its states",
          expected: "nodes_errors.pb; specify that file, and this one is read with it"))
    case .graph: return try FizzBeeGraph(StateDocument(lines, tally: &tally), file: file)
    case .console, nil: return FizzBeeConsole(lines, file: file)
    }
  }
}

private struct FizzBeeSource: StateSource {
  /// Statements are joined into steps.
  static let firstNumber: Int? = nil

  private let termNames: [SpecWord]
  private var path: any FizzBeePath
  private let name: String
  private var steps: FizzBeeSteps
  private var links: [String] = []

  var outcome: CheckerOutcome {
    CheckerOutcome(
      checker: "FizzBee", failure: FizzBeeRun.failure(beside: name, links: links) ?? path.failure,
      ending: links.last == "stutter" ? .stuttering : .finite)
  }

  init(_ lines: LineReader, file: FileID, _ mapping: SpecMapping, _ tally: inout ReadingTally)
    throws(ReadingError)
  {
    termNames = (mapping.variables[.currentTerm] ?? []).map { SpecWord($0) }
    name = lines.name
    steps = FizzBeeSteps(SpecVocabulary(mapping))
    path = try FizzBeeFile.path(in: lines, file: file, &tally)
  }

  mutating func nextStates(_ tally: inout ReadingTally) throws(ReadingError) -> [SpecState]? {
    guard let link = try path.next(&tally) else { return nil }
    links.append(link.action)
    return steps.add(link).map { [state(after: $0)] } ?? []
  }

  mutating func finish() -> SpecState? { steps.finish().map { state(after: $0) } }

  private func state(after step: FizzBeeLink) -> SpecState {
    var state = SpecState(
      variables: step.state.variables(termNames: termNames), action: step.action, position: step.position)
    state.number = step.number
    if step.number > 1 { state.definition = BehaviorState.Action(step.title) }
    state.calls = step.calls
    state.runningCall = step.runningCall
    return state
  }
}

extension SpecMapping {
  /// The mapping with FizzBee's additional names for the role, and without the promise of all messages.
  var forFizzBee: SpecMapping {
    var mapping = self
    mapping.variables[.role, default: []] += ["mode", "nodeMode", "raftMode"]
    mapping.dialect.showsMessages = false
    return mapping
  }
}
