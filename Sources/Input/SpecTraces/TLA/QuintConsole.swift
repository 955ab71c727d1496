import TraceEvents
import TraceIO
import TraceReading

/// Reads the run that Quint prints: `[State 0]`, followed by a record of the variables, for each state.
struct QuintConsole: StateSource {
  static let firstNumber: Int? = 0

  private(set) var outcome = CheckerOutcome(checker: "Quint")
  private let document: StateDocument
  private let file: FileID
  private var offsets: ArraySlice<Int>

  static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    var start = 0
    while start < prefix.count {
      if prefix.matches("[State 0]", at: start) {
        var scanner = TLAValueScanner(position: start + "[State 0]".count)
        return scanner.take("{", prefix)
      }
      start = (prefix.offset(of: "\n", from: start) ?? prefix.count) + 1
    }
    return false
  }

  init(_ lines: LineReader, file: FileID, _: SpecMapping, _ tally: inout ReadingTally) throws(ReadingError) {
    let document = try StateDocument(lines, tally: &tally)
    self.document = document
    self.file = file
    offsets = document.offsets(after: "[State ")[...]
    if let second = document.offsets(after: "[State 0]").dropFirst().first {
      throw ReadingError(
        file: lines.name, line: document.line(at: second),
        kind: .malformed(found: "a second run", expected: "one run of Quint in each file"))
    }
    if !document.offsets(after: "error: reached a deadlock").isEmpty {
      outcome.failure = .init(.deadlock)
    } else if !document.offsets(after: "[violation]").isEmpty {
      outcome.failure = .init(
        .invariant, name: document.offsets(after: "  ❌ ").first.map(document.text(from:)))
    }
  }

  mutating func nextStates(_: inout ReadingTally) throws(ReadingError) -> [SpecState]? {
    guard let start = offsets.popFirst() else { return nil }
    let document = document
    let bytes = document.bytes.span
    var scanner = TLAValueScanner(position: start)
    guard let number = UInt32(scanner.name(bytes) ?? ""), scanner.take("]", bytes) else { return [] }
    let position = SourcePosition(file: file, line: UInt32(clamping: document.line(at: start)))
    do throws(TLASyntaxError) {
      var state = SpecState(record: try scanner.quintValue(bytes), number: Int(number), position: position)
      state.takeQuintAction()
      return [state]
    } catch {
      throw document.reading(error)
    }
  }
}

extension SpecState {
  /// Takes the action and its choices from the variables that Quint's `--mbt` adds.
  mutating func takeQuintAction() {
    guard number != 0, let name = variables["mbt::actionTaken"]?.name, !name.isEmpty else { return }
    let picks = (variables["mbt::nondetPicks"]?.pairs ?? []).compactMap { pick -> String? in
      guard let (tag, value) = pick.value.variant, tag == "Some", value.name != nil else { return nil }
      return "\(pick.key.argumentText)=\(value.argumentText)"
    }
    definition = BehaviorState.Action(name, arguments: picks.sorted())
  }

  /// Removes and returns the modules with which the names of all variables begin.
  mutating func removeQualifier() -> String? {
    let paths = variables.keys.filter { !$0.hasPrefix("mbt::") }.map { $0.split(separator: "::").dropLast() }
    let common = paths.reduce(paths.first ?? []) { $0.prefix(zip($0, $1).prefix { $0 == $1 }.count) }
    guard !common.isEmpty else { return nil }
    let qualifier = common.joined(separator: "::")
    variables = Dictionary(variables.map { (String($0.trimmingPrefix(qualifier + "::")), $1) }) { $1 }
    return qualifier
  }
}
