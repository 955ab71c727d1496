/// The values of a mapping's variables: what earlier lines of a server told and later ones leave out.
///
/// A server that starts anew has none.
struct CarriedValues {
  private struct Value {
    var number: UInt64
    /// The lines that told it.
    var lines: ContextLines
  }

  private var values: [LineOwner: [Value?]] = [:]
  private let variableCount: Int

  init(variableCount: Int) {
    self.variableCount = variableCount
  }

  /// The value that earlier lines of the owner have left in a variable.
  func value(of variable: Int, for owner: LineOwner) -> UInt64? { values[owner]?[variable]?.number }

  /// What a rule sets a field to; nil where that takes a variable without a value.
  func value(of source: Setting.Source, for owner: LineOwner) -> UInt64? {
    switch source {
    case .constant(let value): value
    case .server: UInt64(owner.server.rawValue)
    case .sum(let terms, let offset): values[owner].flatMap { Self.sum(terms, offset, $0) }
    }
  }

  /// The lines that told a variable's value.
  func lines(of variable: Int, for owner: LineOwner) -> ContextLines {
    values[owner]?[variable]?.lines ?? ContextLines()
  }

  /// Adds the lines that told what a rule sets a field to, but for the present one.
  func addLines(
    of source: Setting.Source, for owner: LineOwner, except line: Int, to lines: inout ContextLines
  ) {
    guard case .sum(let terms, _) = source else { return }
    for term in terms { lines.add(self.lines(of: term.variable, for: owner), except: UInt32(clamping: line)) }
  }

  /// Gives a variable the value that a line tells, by itself or with others.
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

  /// Nil where a value is missing, or the sum is no number of 64 bits.
  private static func sum(_ terms: [Setting.Term], _ offset: Int, _ values: [Value?]) -> UInt64? {
    var sum = Int128(offset)
    for term in terms {
      guard let value = values[term.variable]?.number else { return nil }
      sum += term.isSubtracted ? -Int128(value) : Int128(value)
    }
    return UInt64(exactly: sum)
  }
}
