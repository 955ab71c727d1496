/// Chooses the results of test runners that are about the input's runs.
extension TraceInput {
  var runnerResults: RunnerResults {
    var results = RunnerResults()
    for file in files {
      results.passedCount += file.tally.tests.passedCount + file.tally.storedResults.passedCount
      results.failures += file.tally.storedResults.failures
      results.failures += printedFailures(in: file).map { failure in
        RunnerResults.Failure(
          test: failure.test, message: failure.message,
          group: symbols.groups.first { symbols[$0] == failure.group } ?? TraceSymbols.defaultGroup,
          line: SourcePosition(file: symbols.file(file.name), line: UInt32(clamping: failure.line)))
      }
    }
    return results
  }

  private func printedFailures(in file: File) -> [TesterOutput.Failure] {
    let tests = file.tally.tests
    if file.format.isTesterOutput {
      return tests.failures.filter { tests.isPaired || mayHaveTrace(ofTest: $0.function) }
    }
    let isOfProgram = file.tally.printedStates != nil || file.format.name == LogGuess.format.name
    return tests.isLabOutput || isOfProgram ? tests.failures : []
  }

  /// A recorder names a trace after its test, and the tester's output may have other tests too.
  private func mayHaveTrace(ofTest test: String) -> Bool {
    let traces = files.filter { $0.tally.events > 0 }.compactMap { $0.name.split(separator: "/").last }
    guard test.hasPrefix("Test"), traces.allSatisfy({ $0.hasPrefix("Test") }) else { return true }
    return traces.contains { $0.hasPrefix(test + ".") || $0.hasPrefix(test + "-") }
  }
}
