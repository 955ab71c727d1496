package import TraceEvents
import TraceHistory

/// A test that failed according to the tester's own output.
package struct TestFailure: Fact {
  package var test: FailedTest
  package var lines: [SourcePosition] = []

  package init(test: FailedTest, lines: [SourcePosition]) {
    self.test = test
    self.lines = lines
  }
}
