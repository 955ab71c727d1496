package import TraceFormat

extension JSONWriter {
  /// Writes a string without the secrets that it may quote.
  package mutating func member(_ key: StaticString, _ text: String?) {
    member(key, verbatim: text.map { SecretMask.masked($0) })
  }

  package mutating func member(_ key: StaticString, _ texts: [String]) {
    member(key, verbatim: texts.map { SecretMask.masked($0) })
  }

  /// Writes the file, number and time of a line as members.
  package mutating func members(of line: SourcePosition, _ symbols: TraceSymbols) {
    place(of: line, symbols)
    member("time", line.time?.iso8601)
  }

  /// Writes the file and number of a line as members.
  package mutating func place(
    of line: SourcePosition, _ symbols: TraceSymbols, stateKey: StaticString = "state"
  ) {
    let position = symbols.located(line)
    member("file", symbols[position.file])
    member("line", Int(position.line))
    if position.state > 0 { member(stateKey, Int(position.state)) }
  }

  package mutating func evidence(_ lines: [SourcePosition], _ symbols: TraceSymbols) {
    objects("evidence", lines) { $0.members(of: $1, symbols) }
  }
}
