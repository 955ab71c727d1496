/// The results that a test runner has printed about the runs of an input.
package struct RunnerResults: Hashable, Sendable {
  package struct Failure: Hashable, Sendable {
    /// The test's function, or else its description; empty if neither is printed.
    package var test: String
    package var message: String?
    /// The group of the test's events; the default group if that is unknown.
    package var group: GroupID
    /// The line of the message, or else of the verdict.
    package var line: SourcePosition

    package init(test: String, message: String?, group: GroupID, line: SourcePosition) {
      self.test = test
      self.message = message
      self.group = group
      self.line = line
    }
  }

  package var failures: [Failure] = []
  package var passedCount = 0

  package init() {}
}
