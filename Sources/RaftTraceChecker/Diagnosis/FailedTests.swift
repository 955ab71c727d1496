import TraceFormat

extension ClusterWarning {
  /// One warning for each test that failed, according to a tester's output, a guessed log or a recorder's note.
  static func failedTests(in files: [TraceInput.File], _ symbols: TraceSymbols) -> [ClusterWarning] {
    let traces = files.filter { $0.tally.events > 0 }.compactMap { $0.name.split(separator: "/").last }
    // A recorder names a trace after its test, and the tester's output may have other tests too.
    func belongsToTrace(_ test: String) -> Bool {
      !traces.allSatisfy { $0.hasPrefix("Test") } || !test.hasPrefix("Test")
        || traces.contains { $0.hasPrefix(test + ".") || $0.hasPrefix(test + "-") }
    }
    let printed = files.filter(\.format.isTesterOutput).flatMap { $0.tally.tests.failures.map(\.function) }
    return files.flatMap { file in
      let failures = file.tally.tests.failures.filter { failure in
        if file.format.isTesterOutput { return belongsToTrace(failure.function) }
        if file.format.name == InputFormat.native.name {
          return printed.isEmpty || !printed.contains(where: belongsToTrace)
        }
        return file.tally.tests.isLabOutput || file.tally.printedStates != nil
          || file.format.name == LogGuess.format.name
      }
      return failures.map { failure in
        let fact = TestFailure(
          test: FailedTest(name: failure.test, message: failure.message),
          lines: [SourcePosition(file: symbols.file(file.name), line: UInt32(clamping: failure.line))])
        let group = symbols.groups.first { symbols[$0] == failure.group }
        return ClusterWarning(.testFailed, group: group ?? TraceSymbols.defaultGroup, facts: [fact])
      }
    }
  }
}
