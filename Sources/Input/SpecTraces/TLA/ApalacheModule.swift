import TraceEvents
import TraceIO
import TraceReading

/// Reads Apalache's `violation.tla`, which defines `State0`, `State1` and so on as conjunctions.
struct ApalacheModule: StateSource {
  static let firstNumber: Int? = 0

  private(set) var outcome = CheckerOutcome(checker: "Apalache")
  private let document: StateDocument
  private let file: FileID
  private var offsets: ArraySlice<Int>
  private let module: String

  static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    guard prefix.matches("----") else { return false }
    let text = prefix.decoded
    return text.contains("\n(* Initial state") && text.contains("State0 ==")
  }

  /// The value of `SetAsFun({<<k, v>>, …})` or `Variant("Tag", v)`; nil for other arguments.
  static func value(of name: String, _ arguments: [SpecValue]) -> SpecValue? {
    if name == "Variant" { return arguments.count == 2 ? .tagged(arguments[0], arguments[1]) : nil }
    guard arguments.count == 1, let elements = arguments[0].elements else { return nil }
    return SpecValue.marked("#map", .sequence(elements))
  }

  init(_ lines: LineReader, file: FileID, _: SpecMapping, _ tally: inout ReadingTally) throws(ReadingError) {
    let document = try StateDocument(lines, tally: &tally)
    self.document = document
    self.file = file
    offsets = document.offsets(after: "State")[...]
    module = document.offsets(after: "EXTENDS ").first.map(document.text(from:)) ?? ""
    // An example run has the same definition, with the value TRUE.
    if document.offsets(after: "InvariantViolation ==").contains(where: { document.text(from: $0) != " TRUE" }
    ) {
      outcome.failure = .init(.invariant)
    }
  }

  mutating func nextStates(_: inout ReadingTally) throws(ReadingError) -> [SpecState]? {
    guard let start = offsets.popFirst() else { return nil }
    let document = document
    let bytes = document.bytes.span
    var scanner = TLAValueScanner(position: start)
    guard let number = UInt32(scanner.name(bytes) ?? ""), scanner.take("==", bytes) else { return [] }
    let variables: [String: SpecValue]
    do throws(TLASyntaxError) {
      variables = try TLAState.variables(bytes, from: scanner.position)
    } catch {
      throw document.reading(error)
    }
    if variables["__InLoop"] != nil { outcome.failure?.kind = .temporalProperty }
    let position = SourcePosition(file: file, line: UInt32(clamping: document.line(at: start)))
    var state = SpecState(variables: unqualified(variables), position: position)
    state.number = Int(number)
    return [state]
  }

  /// Removes the names of modules, which Quint joins to those of their variables: `main_raft_currentTerm`.
  private func unqualified(_ variables: [String: SpecValue]) -> [String: SpecValue] {
    let names = variables.keys.filter { !$0.hasPrefix("__") }
    var prefix = names.first?[...] ?? ""
    while !prefix.isEmpty, prefix.last != "_" || !names.allSatisfy({ $0.hasPrefix(prefix) }) {
      prefix.removeLast()
    }
    guard prefix.hasPrefix(module + "_") else { return variables }
    var result: [String: SpecValue] = [:]
    for name in names { result[String(name.dropFirst(prefix.count))] = variables[name] }
    return result
  }
}
