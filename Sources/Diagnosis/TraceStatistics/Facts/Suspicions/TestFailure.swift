package import TraceCore

/// A test that failed according to the tester's own output.
package struct TestFailure: Fact {
  package var test: FailedTest
  package var lines: [SourcePosition] = []

  package init(test: FailedTest, lines: [SourcePosition]) {
    self.test = test
    self.lines = lines
  }

  package func sentence(_ words: any Wording) -> String {
    guard let message = test.message else { return "The tester gives no reason." }
    return "The tester says “\(words.escaped(message))”."
      + (words.meaning(ofTesterMessage: message).map { " \($0)" } ?? "")
  }
}
