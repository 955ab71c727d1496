import TraceFormat

extension Recording {
  /// The tests that failed, according to a tester's output, a guessed log or a recorder's note.
  var failedTests: [RunnerResults.Failure] {
    // A runner's output has the message, which a recorder may not know.
    guard runnerResults.failures.isEmpty else { return runnerResults.failures }
    return notedFailures.map { noted in
      var quoted = noted
      quoted.test = Redaction.quotation(noted.test)
      quoted.message = noted.message.map(Redaction.quotation)
      return quoted
    }
  }
}

extension ClusterWarning {
  init(_ failure: RunnerResults.Failure) {
    let fact = TestFailure(
      test: FailedTest(name: failure.test, message: failure.message), lines: [failure.line])
    self.init(.testFailed, group: failure.group, facts: [fact])
  }
}
