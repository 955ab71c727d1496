import TraceFormat

/// The checker and the statistics, which take in the same events in one pass.
struct CheckPass {
  var checker: EventChecker
  var collector: StatisticsCollector?
  /// After `finish`, the violations that further lines could explain.
  var excuses: [Finding: PossibleExcuse] = [:]
  private var halfSteps: HalfStepFilter
  let options: CheckOptions
  let symbols: TraceSymbols

  init(_ options: CheckOptions, symbols: TraceSymbols) {
    self.options = options
    self.symbols = symbols
    symbols.run.allowedNames = options.allowed
    checker = EventChecker(symbols: symbols, layers: options.layers, catalogue: options.catalogue)
    halfSteps = HalfStepFilter(symbols: symbols)
    collector = options.statistics.map { StatisticsCollector(symbols: symbols, options: $0) }
  }

  mutating func consider(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    checker.consider(events, in: batch)
    collector?.consider(halfSteps.filter(events, in: batch), dialect: batch.dialect)
  }

  /// Takes in the batches that have their lifetimes by now.
  mutating func consider(releasedBy stage: inout LifetimeStage<TraceInput.Batch>) {
    var events: [TraceEvent] = []
    while let batch = stage.next(into: &events) {
      consider(events, in: batch)
      events.removeAll(keepingCapacity: true)
    }
  }

  /// Takes in the events that wait in a stage, with the lifetimes that they have if the input ends here.
  mutating func consider(restOf stage: LifetimeStage<TraceInput.Batch>) {
    var stage = stage
    stage.finish()
    symbols.run.lifetimes = stage.lifetimes
    consider(releasedBy: &stage)
  }

  /// Takes in a whole input; the checker and the statistics each get a thread if the options allow it.
  mutating func consider(_ input: inout TraceInput, beside others: [TraceInput.Analysis] = []) {
    let checker = Separate(checker)
    let collector = Separate(collector)
    let halfSteps = Separate(halfSteps)
    input.forEachBatch(
      passTo: [
        { checker.value.consider($0, in: $1) },
        { collector.value?.consider(halfSteps.value.filter($0, in: $1), dialect: $1.dialect) },
      ] + others,
      usesThreads: options.usesThreads)
    self.checker = checker.value
    self.collector = collector.value
    self.halfSteps = halfSteps.value
    // The diagnosis of that many groups takes most of the time, and the end of a part of the logs is no state.
    if input.exceedsSizeLimit, !options.keepsStatisticsAtLimit { self.collector = nil }
  }

  /// A box for one value, so that threads which change different values need no exclusive access to `self`.
  private final class Separate<Value> {
    var value: Value

    init(_ value: Value) { self.value = value }
  }
}

/// The facts about an input's files that a `CheckResult` reports, for a finished or a growing input.
protocol ReadInput {
  var files: [TraceInput.File] { get }
  var refusals: [ReadingError] { get }
  var wasReadToEnd: Bool { get }
}

extension TraceInput: ReadInput {}
extension FollowedInput: ReadInput {}
