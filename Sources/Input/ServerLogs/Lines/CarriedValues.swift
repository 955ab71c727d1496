import TraceEvents

/// The values of a mapping's variables, which carry information from a server's earlier lines to its later ones.
///
/// A restart clears them.
struct CarriedValues {
  private struct Value {
    var number: UInt64
    /// The lines that supplied the value.
    var lines: ContextLines
  }

  private var values: [LineOwner: [Value?]] = [:]
  private let variableCount: Int

  init(variableCount: Int) {
    self.variableCount = variableCount
  }

  func value(of variable: Int, for owner: LineOwner) -> UInt64? { values[owner]?[variable]?.number }

  /// Evaluates a setting; nil if it uses an unset variable.
  func value(of source: Setting.Source, for owner: LineOwner) -> UInt64? {
    switch source {
    case .constant(let value): value
    case .server: UInt64(owner.server.rawValue)
    case .sum(let terms, let offset): values[owner].flatMap { Self.sum(terms, offset, $0) }
    }
  }

  /// The lines that supplied a variable's value.
  func lines(of variable: Int, for owner: LineOwner) -> ContextLines {
    values[owner]?[variable]?.lines ?? ContextLines()
  }

  /// Adds the lines that supplied a setting's variables, except the current line.
  func addLines(
    of source: Setting.Source, for owner: LineOwner, except line: Int, to lines: inout ContextLines
  ) {
    guard case .sum(let terms, _) = source else { return }
    for term in terms { lines.add(self.lines(of: term.variable, for: owner), except: UInt32(clamping: line)) }
  }

  /// Sets a variable and records the lines that supplied its value.
  mutating func set(
    _ variable: Int, to value: UInt64?, of owner: LineOwner, at line: Int,
    with others: ContextLines = ContextLines()
  ) {
    var lines = others
    lines.add(UInt32(clamping: line))
    values[owner, default: [Value?](repeating: nil, count: variableCount)][variable] = value.map {
      Value(number: $0, lines: lines)
    }
  }

  mutating func rename(_ server: ServerID, to name: ServerID) {
    for owner in values.keys where owner.server == server {
      values[LineOwner(server: name, group: owner.group)] = values.removeValue(forKey: owner)
    }
  }

  mutating func removeAll(of owner: LineOwner) {
    if variableCount > 0 { values[owner] = nil }
  }

  /// Nil if a variable is unset or the sum does not fit in `UInt64`.
  private static func sum(_ terms: [Setting.Term], _ offset: Int, _ values: [Value?]) -> UInt64? {
    var sum = Int128(offset)
    for term in terms {
      guard let value = values[term.variable]?.number else { return nil }
      sum += term.isSubtracted ? -Int128(value) : Int128(value)
    }
    return UInt64(exactly: sum)
  }
}
