import TraceFormat

extension ClusterWarning {
  /// One warning for each test that failed, according to a tester's output, a guessed log or a recorder's note.
  static func failedTests(in files: [TraceInput.File], _ recording: Recording, _ symbols: TraceSymbols)
    -> [ClusterWarning]
  {
    // A runner's output has the message, which a recorder may not know.
    let printed = recording.runnerResults.failures
    return (printed.isEmpty ? recordedFailures(in: files, symbols) : printed).map { failure in
      let fact = TestFailure(
        test: FailedTest(name: failure.test, message: failure.message), lines: [failure.line])
      return ClusterWarning(.testFailed, group: failure.group, facts: [fact])
    }
  }

  /// The directives `testFailed`, with their lines.
  private static func recordedFailures(in files: [TraceInput.File], _ symbols: TraceSymbols)
    -> [RunnerResults.Failure]
  {
    files.filter { $0.format.name == InputFormat.native.name }.flatMap { file in
      file.tally.tests.failures.map { failure in
        RunnerResults.Failure(
          test: failure.test, message: failure.message, group: TraceSymbols.defaultGroup,
          line: SourcePosition(file: symbols.file(file.name), line: UInt32(clamping: failure.line)))
      }
    }
  }
}
