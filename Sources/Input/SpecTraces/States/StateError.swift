/// The reason why a state cannot be read as a Raft state: what was found, and what was expected.
public struct StateError: Error, Equatable, Sendable {
  public var found: String
  public var expected: String
  /// Whether no server was found, as in a specification of another system.
  var isAboutWholeState = false

  public init(found: String, expected: String) {
    self.found = found
    self.expected = expected
  }

  /// Converts the error to a `ReadingError` at a file and line.
  public func reading(file: String, line: Int?) -> ReadingError {
    ReadingError(file: file, line: line, kind: .malformed(found: found, expected: expected))
  }
}
