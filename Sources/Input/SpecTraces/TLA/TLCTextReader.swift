package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the behaviors that TLC prints: the text of an error trace, with or without `-tool`, and of `-simulate`.
///
/// Progress, warnings and statistics between states are skipped. A behavior ends when TLC reports stuttering or a loop back to an
/// earlier state, and the next one begins with state 1.
package struct TLCTextReader: TraceReader {
  /// The most bytes that a state may have.
  static let stateLengthMaximum = 64 << 20
  /// The most states that one call reads.
  private static let batchStateCount = 64

  package private(set) var tally = ReadingTally()
  package var dialect: SourceDialect { interpreter.dialect }
  package var behaviors: [GroupID: CheckedBehavior] { interpreter.recorder.behaviors }

  private let lines: LineReader
  private let file: FileID
  private var interpreter: StateInterpreter
  private var outcome = CheckerOutcome(checker: "TLC")
  /// The failure whose behavior comes next.
  private var nextFailure: CheckedBehavior.Failure?
  private var errorText = TLCErrorText()
  /// The header of the state whose lines come next, and its line.
  private var header: (TLCHeader, line: Int)?
  /// The action from the comment that precedes a state in a file of `-simulate`.
  private var announced: TLCHeader?
  private var lastNumber = 0
  /// The lines of the current state so far.
  private var text: [UInt8] = []
  /// The previous state's variables, because `-difftrace` omits unchanged ones.
  private var variables: [String: SpecValue] = [:]
  private var hasEnded = false
  /// Whether the text begins as TLC's whole output does, in which statistics follow the last state.
  private var hasBanner = false
  private var endsInState = false
  private let keepsText: Bool

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    self.lines = lines
    keepsText = mapping.collector != nil
    file = symbols.file(lines.name)
    interpreter = StateInterpreter(mapping: mapping, symbols: symbols)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    for _ in 0..<Self.batchStateCount {
      guard try readState(into: &events) else { return false }
    }
    return true
  }

  /// Reads up to the end of the next state.
  private mutating func readState(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    while true {
      let line: LineReader.Line?
      do throws(ReadingError) {
        line = try lines.next()
      } catch {
        loseState()
        throw error
      }
      guard let line else {
        hasEnded = true
        try finishState(&events)
        if hasBanner, endsInState, outcome.ending == .finite { noteCut() }
        guard let refusal = interpreter.refusal.take() else { return false }
        tally.badLines += 1
        throw refusal
      }
      tally.lines += 1
      if try take(line, &events) { return true }
    }
  }

  /// Processes a line and returns whether it ended a state.
  private mutating func take(_ line: LineReader.Line, _ events: inout [TraceEvent]) throws(ReadingError)
    -> Bool
  {
    let role = lines.withBytes(of: line) { LineRole($0, isInState: header != nil, text: text) }
    switch role {
    case .state(var new):
      let isWhole = header != nil && !text.isEmpty
      try finishState(&events)
      if new.isInitial { noteRemark(line) }
      new.action = new.action ?? announced?.action
      announced = nil
      header = (new, line.number)
      return isWhole
    case .value:
      endsInState = true
      lines.withBytes(of: line) { bytes in
        bytes.withUnsafeBufferPointer { text.append(contentsOf: $0) }
        text.append(UInt8(ascii: "\n"))
      }
      guard text.count <= Self.stateLengthMaximum else {
        loseState()
        throw ReadingError(
          file: lines.name, line: line.number, kind: .inputTooLong(maximum: Self.stateLengthMaximum))
      }
      return false
    case .other:
      announced = lines.withBytes(of: line) { TLCHeader(comment: $0) } ?? announced
      defer { noteRemark(line) }
      tally.linesWithoutEvents += 1
      guard header != nil, !text.isEmpty else { return false }
      try finishState(&events)
      return true
    }
  }

  private mutating func noteRemark(_ line: LineReader.Line) {
    lines.withBytes(of: line) { tally.noteRemark($0, line: line.number) }
    let remark = lines.withBytes(of: line) { $0.decoded }
    if remark.hasPrefix("TLC2 Version ") { hasBanner = true }
    if remark.hasPrefix("Created by Apalache") { outcome.checker = "Apalache" }
    if remark.contains("states generated") || remark.hasPrefix("Finished") || remark.hasPrefix("Error") {
      endsInState = false
    }
    if outcome.rootModule == nil, remark.hasPrefix("Parsing file "), let end = remark.firstRange(of: ".tla") {
      outcome.rootModule = String(remark[..<end.upperBound].trimmingPrefix("Parsing file "))
    }
    switch TLCRemark(remark) {
    case .failure(let failure): nextFailure = failure
    case .stuttering: outcome.close(from: lastNumber, to: lastNumber, by: nil)
    case .loop(let number, let action): outcome.close(from: lastNumber, to: number, by: action)
    case nil: return errorText.note(remark)
    }
    outcome.record(for: interpreter.group, in: &interpreter.recorder)
  }

  /// Emits the events of the gathered state; a header without values is only a remark of TLC.
  private mutating func finishState(_ events: inout [TraceEvent]) throws(ReadingError) {
    guard let (header, line) = header, !text.isEmpty else {
      self.header = nil
      return
    }
    defer {
      self.header = nil
      text.removeAll(keepingCapacity: true)
    }
    let isNewBehavior = header.isInitial || header.number <= max(lastNumber, 1)
    if isNewBehavior || lastNumber == 0 {
      outcome.failure = nextFailure.take() ?? errorText.failure
      outcome.ending = .finite
      errorText = TLCErrorText()
    }
    if isNewBehavior {
      interpreter.beginBehavior()
      variables = [:]
    } else if header.number != lastNumber + 1 {
      // After a gap, a variable that `-difftrace` omits has no known value.
      variables = [:]
    }
    lastNumber = header.number
    do {
      variables.merge(try changedVariables(after: line)) { $1 }
      var state = SpecState(
        variables: variables, action: header.action?.name,
        position: SourcePosition(file: file, line: UInt32(clamping: line)))
      state.number = header.number
      state.definition = header.action
      if keepsText { state.printedText = String(decoding: text, as: UTF8.self) }
      interpreter.append(state, of: lines.name, to: &events)
      outcome.record(for: interpreter.group, in: &interpreter.recorder)
      interpreter.recorder.behaviors[interpreter.group]?.isCutOff = false
    } catch {
      interpreter.forgetState()
      variables = [:]
      noteCut()
      tally.badLines += 1
      throw error
    }
  }

  private func changedVariables(after line: Int) throws(ReadingError) -> [String: SpecValue] {
    do {
      return try TLAState.variables(text.span)
    } catch {
      // The text begins on the line after the header.
      let before = text[..<min(error.offset, text.count)]
      let start = before.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
      let number = line + 1 + before.count { $0 == UInt8(ascii: "\n") }
      throw ReadingError(file: lines.name, line: number, column: before.count - start + 1, kind: error.kind)
    }
  }

  /// Notes that the latest state need not be the failing one, until a further state is read.
  private mutating func noteCut() { interpreter.recorder.behaviors[interpreter.group]?.isCutOff = true }

  private mutating func loseState() {
    noteCut()
    header = nil
    text = []
    variables = [:]
    interpreter.forgetState()
    tally.badLines += 1
  }
}

private enum LineRole {
  case state(TLCHeader)
  case value
  case other

  init(_ line: Span<UInt8>, isInState: Bool, text: [UInt8]) {
    if let header = TLCHeader(line) {
      self = .state(header)
    } else if isInState, Self.isValue(line, hasText: !text.isEmpty) || Self.closes(text, line) {
      self = .value
    } else {
      self = .other
    }
  }

  /// Apalache wraps a long value so that a bracket begins a line.
  private static func closes(_ text: [UInt8], _ line: Span<UInt8>) -> Bool {
    !text.isEmpty && line.count > 0
      && (line[0].isOne(of: "}]),[{(\"") || line.matches(">>") || line.matches("<<"))
      && (try? TLAState.variables(text.span)) == nil
  }

  /// Conjuncts begin with /\ and continuation lines with white space; a single variable has neither.
  private static func isValue(_ line: Span<UInt8>, hasText: Bool) -> Bool {
    guard line.count > 0 else { return false }
    if line.matches(#"/\"#) { return true }
    if hasText { return line[0] == UInt8(ascii: " ") || line[0] == 0x09 }
    var scanner = TLAValueScanner()
    return scanner.name(line) != nil && scanner.take("=", line)
  }
}
