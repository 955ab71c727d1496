package import TraceEvents

/// The records of a server that only repeat its state, and so are no events.
package struct IdleSteps {
  /// Some of the lines in order, each with its place among all of them; the last is always there.
  package var lines: [(line: SourcePosition, number: Int)]
  /// Those before the first election, when no leader can have caused them.
  let countInTermZero: Int

  package init(lines: [(line: SourcePosition, number: Int)], countInTermZero: Int) {
    self.lines = lines
    self.countInTermZero = countInTermZero
  }

  /// The first and the last line that pass a test, and how many lie between them, inclusive.
  func span(where isCounted: (SourcePosition) -> Bool) -> (ends: [SourcePosition], count: Int) {
    guard let first = lines.first(where: { isCounted($0.line) }), let last = lines.last else {
      return ([], 0)
    }
    return ([first.line, last.line], last.number - first.number + 1)
  }
}
