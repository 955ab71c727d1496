/// Reads the counterexamples of the FizzBee model checker: `error-graph.json`, console output, or `nodes_errors.pb`.
///
/// `FizzBeeSteps` joins statements into Raft steps, and events come from the differences between consecutive states. A crash of a
/// role becomes a crash and a start.
///
/// Calls between roles are not messages: caller and callee are one thread, nothing is in flight, and each specification names and
/// counts the arguments differently. The dialect therefore says that messages are not shown.
public struct FizzBeeReader: TraceReader {
  /// The most links that one call reads.
  private static let batchLinkCount = 64

  public private(set) var tally = ReadingTally()
  public var dialect: SourceDialect { interpreter.dialect }

  private let lines: LineReader
  private let file: FileID
  private let termNames: [SpecWord]
  private var source: Source?
  private var interpreter: StateInterpreter
  private var steps = FizzBeeSteps()
  private var hasEnded = false

  private enum Source {
    case graph(FizzBeeGraph)
    case console(FizzBeeConsole)
    case bundle(FizzBeeBundle)

    mutating func next(_ tally: inout ReadingTally) throws(ReadingError) -> FizzBeeLink? {
      switch self {
      case .graph(var graph):
        defer { self = .graph(graph) }
        return try graph.next()
      case .console(var console):
        defer { self = .console(console) }
        return try console.next(&tally)
      case .bundle(var bundle):
        defer { self = .bundle(bundle) }
        return try bundle.next()
      }
    }
  }

  /// Interns names in `symbols`, which all readers of an input share.
  public init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    self.lines = lines
    file = symbols.file(lines.name)
    let mapping = mapping.forFizzBee
    termNames = (mapping.variables[.currentTerm] ?? []).map { SpecWord($0) }
    interpreter = StateInterpreter(mapping: mapping, symbols: symbols)
    interpreter.readsProgress = false
  }

  public mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    do throws(ReadingError) {
      return try readLinks(into: &events)
    } catch {
      hasEnded = true
      tally.badLines += 1
      // Keep the events that precede the fault.
      if let step = steps.finish() { try? tell(step, &events) }
      throw error
    }
  }

  private mutating func readLinks(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    var source = try opened()
    defer { self.source = source }
    for _ in 0..<Self.batchLinkCount {
      guard let link = try source.next(&tally) else {
        hasEnded = true
        if let step = steps.finish() { try tell(step, &events) }
        return false
      }
      if let step = steps.add(link) { try tell(step, &events) }
    }
    return true
  }

  private mutating func tell(_ step: FizzBeeLink, _ events: inout [TraceEvent]) throws(ReadingError) {
    let state = SpecState(
      variables: step.state.variables(termNames: termNames), action: step.action, position: step.position)
    try interpreter.append(state, of: lines.name, to: &events)
  }

  private mutating func opened() throws(ReadingError) -> Source {
    if let source { return source }
    switch FizzBeeFile(lines.prefix(LineReader.probeLength).span) {
    case .nodes:
      let bytes = try lines.readToEnd(lengthMaximum: StateDocument.lengthMaximum)
      return .bundle(try FizzBeeBundle(bytes, name: lines.name, file: file))
    case .links:
      throw ReadingError(
        file: lines.name,
        kind: .malformed(
          found: "the links of a path without its states",
          expected: "nodes_errors.pb; specify that file, and this one is read with it"))
    case .graph:
      return .graph(try FizzBeeGraph(StateDocument(lines, tally: &tally), file: file))
    case .console, nil: return .console(FizzBeeConsole(lines, file: file))
    }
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
