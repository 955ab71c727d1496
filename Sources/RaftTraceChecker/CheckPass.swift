import TraceFormat

/// The checker and the statistics, which take in the same events in one pass.
struct CheckPass {
  var checker: TraceChecker
  /// Nil if only safety is checked.
  var progress: ProgressPass?

  let options: CheckOptions
  let symbols: TraceSymbols

  init(_ options: CheckOptions, symbols: TraceSymbols) {
    self.options = options
    self.symbols = symbols

    checker = TraceChecker(
      symbols: symbols, layers: options.layers, catalogue: options.catalogue, accepting: Acceptance(options))
    progress = options.statistics.map {
      ProgressPass($0, describesOwnRuns: options.describesOwnRuns, symbols: symbols)
    }
    if progress != nil { checker.keepSteps() }
  }

  mutating func consider(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    checker.consider(events, in: batch)
    progress?.consider(items: batch.items)
    progress?.consider(checker.takeSteps())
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
    symbols.lifetimeNames = LifetimeNames(stage.lifetimes)
    consider(releasedBy: &stage)
    let decision = [TraceItem.note(.lifetimes(stage.lifetimes))]
    checker.consider(items: decision)
    progress?.consider(items: decision)
  }

  /// Takes in a whole input; the checker and the statistics each get a thread if the options allow it.
  mutating func consider(_ input: inout TraceInput, beside others: [TraceInput.Analysis] = []) {
    let checker = Separate(checker)
    let progress = Separate(progress)
    func judge(_ events: [TraceEvent], in batch: TraceInput.Batch) -> TraceInput.Sequel {
      checker.value.consider(events, in: batch)
      let steps = checker.value.takeSteps()
      return {
        progress.value?.consider(items: batch.items)
        progress.value?.consider(steps)
      }
    }
    input.forEachBatch(passTo: others, and: judge, usesThreads: options.usesThreads)
    self.checker = checker.value
    self.progress = progress.value
    // The diagnosis of that many groups takes most of the time, and the end of a part of the logs is no state.
    if input.exceedsSizeLimit, !options.keepsStatisticsAtLimit { self.progress = nil }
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
