import TraceFormat

/// The rules of progress and the statistics, which take the steps that the rules of safety have judged.
struct ProgressPass {
  private var checker: ProgressChecker
  /// Nil before the first batch, and for a trace that gets no statistics.
  private var collector: StatisticsCollector?
  private var hasBegun = false
  private let options: StatisticsOptions
  private let describesOwnRuns: Bool
  private let symbols: TraceSymbols

  init(_ options: StatisticsOptions, describesOwnRuns: Bool, symbols: TraceSymbols) {
    self.options = options
    self.describesOwnRuns = describesOwnRuns
    self.symbols = symbols
    checker = ProgressChecker(symbols: symbols)
  }

  mutating func consider(items: [TraceItem]) {
    checker.consider(items: items)
    if checker.recording.kind != nil { begin() }
    collector?.consider(items: items)
  }

  mutating func consider(_ steps: StepRuns) {
    for run in steps.all {
      checker.consider(run.events, dialect: run.dialect)
      collector?.consider(run.events, dialect: run.dialect)
    }
  }

  /// Decides whether to build a history, once the beginning of the input has shown the kind of the run.
  private mutating func begin() {
    guard !hasBegun else { return }
    hasBegun = true
    // The report on a server's log lists its leaders, whoever has run the server.
    let mayBeDeployed = checker.recording.kind == .cluster || checker.recording.hasServerLogs
    guard describesOwnRuns || mayBeDeployed else { return }
    collector = StatisticsCollector(symbols: symbols, options: options)
  }

  /// Judges the end of each group, and gives the statistics if there are any.
  mutating func finish(_ files: [TraceInput.File]) -> (
    progress: [GroupProgress], statistics: StatisticsReport?
  ) {
    begin()
    let progress = checker.finish()
    // Replacing the checker frees its memory, just before the statistics need the most.
    checker = ProgressChecker(symbols: symbols)
    collector?.cite(progress)
    return (progress, collector?.finish(files, symbols))
  }
}

extension StatisticsCollector {
  /// Lets the claims and the answers cite the stalls of the same events.
  package mutating func cite(_ found: [GroupProgress]) {
    progress = Dictionary(uniqueKeysWithValues: found.map { ($0.group, CheckedProgress($0)) })
  }
}
