import TraceFormat

/// The checker and the statistics, which take in the same events in one pass.
struct CheckPass {
  var checker: TraceChecker
  var collector: StatisticsCollector?
  let options: CheckOptions
  let symbols: TraceSymbols

  init(_ options: CheckOptions, symbols: TraceSymbols) {
    (self.options, self.symbols) = (options, symbols)
    checker = TraceChecker(symbols: symbols, layers: options.layers)
    collector = options.statistics.map { StatisticsCollector(symbols: symbols, options: $0) }
  }

  mutating func consider(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    checker.consider(events, in: batch)
    for event in events { collector?.consider(event, dialect: batch.dialect) }
  }
}

/// What a result says about the files that its events came from.
protocol ReadInput {
  var files: [TraceInput.File] { get }
  var refusals: [ReadingError] { get }
  var wasReadToEnd: Bool { get }
}

extension TraceInput: ReadInput {}
extension FollowedInput: ReadInput {}
