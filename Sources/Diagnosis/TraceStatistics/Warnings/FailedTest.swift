/// A test that failed according to the tester's own output.
public struct FailedTest: Hashable, Sendable {
  /// The test's function, or else its description; empty if the output has neither.
  public var name: String
  /// The tester's message; nil if it printed none.
  public var message: String?

  package init(name: String, message: String?) {
    self.name = name
    self.message = message
  }
}
