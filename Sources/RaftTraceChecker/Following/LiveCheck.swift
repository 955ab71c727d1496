package import TraceFormat

/// Checks files and pipes while they grow, and reports each finding once.
///
/// It draws the conclusions of an ordinary check from a copy of its state, so the check itself goes on undisturbed. Time
/// decides only when a finding is reported.
package struct LiveCheck {
  package private(set) var input: FollowedInput
  private var pass: CheckPass
  private var stage: LifetimeStage<TraceInput.Batch>
  private var violations = ViolationAnnouncer()
  private var warnings: WarningAnnouncer
  private var history: HistoryAnnouncer
  private var states: StateAnnouncer
  private var errorLineCount = 0
  private var events: [TraceEvent] = []
  private var hasNewEvents = false
  private let symbols: TraceSymbols

  /// - Parameter settlingTime: how long a warning must last before it is reported. It only delays a change of the
  ///   cluster's state, which `StateAnnouncer` reports if the phase lasted `Thresholds.reaction` in the logs.
  /// - Throws: why a path cannot be opened.
  package init(paths: [String], options: CheckOptions, settlingTime: Duration = .seconds(2))
    throws(ReadingError)
  {
    symbols = TraceSymbols()
    input = try FollowedInput(paths: paths, options: options.reading, symbols: symbols)
    pass = CheckPass(options, symbols: symbols)
    stage = LifetimeStage(symbols: symbols)
    warnings = WarningAnnouncer(settlingTime: settlingTime)
    history = HistoryAnnouncer(settlingTime: settlingTime)
    states = StateAnnouncer(settlingTime: settlingTime)
  }

  /// Checks the lines that have arrived, until there are no more or `shouldContinue` returns false.
  ///
  /// - Returns: whether there are no more.
  @discardableResult
  package mutating func catchUp(while shouldContinue: () -> Bool = { true }) -> Bool {
    input.poll()
    repeat {
      if !readBatch(), input.isDrained { return true }
    } while shouldContinue()
    return false
  }

  package mutating func scanFolders() { input.scanFolders() }

  package mutating func takeNotices() -> [FollowingNotice] { input.takeNotices() }

  /// Whether `review` could find something new.
  package func needsReview(now: Duration) -> Bool {
    hasNewEvents
      || [warnings.nextSettling, history.nextSettling, states.nextSettling].contains {
        $0.map { $0 <= now } ?? false
      }
  }

  /// Passes the new findings to a closure, with the result so far, which is valid only during the call.
  ///
  /// - Parameter now: the time since the start.
  package mutating func review<Output>(now: Duration, _ render: ([Announcement], CheckResult) -> Output)
    -> Output
  {
    hasNewEvents = false
    return symbols.withProvisionalUnions {
      var copy = pass
      copy.checker.consider(items: [.declaration(denied: .lastLines)])
      copy.consider(restOf: stage)
      copy.checker.consider(items: [input.doubts])
      let result = copy.finish(input)
      let news = news(in: result, now: now)
      if !news.isEmpty { input.locateRotatedFiles() }
      return render(news, result)
    }
  }

  /// Stops reading, and returns the result with the findings that were not reported yet.
  package mutating func finish() -> (news: [Announcement], result: CheckResult) {
    input.stop()
    while readBatch() {}
    input.locateRotatedFiles()
    pass.consider(restOf: stage)
    pass.checker.consider(items: [input.doubts])
    let result = pass.finish(input)
    return (news(in: result, now: nil), result)
  }

  /// - Parameter now: nil once no further line can arrive.
  private mutating func news(in result: CheckResult, now: Duration?)
    -> [Announcement]
  {
    var news = violations.news(in: result.report, isFinal: now == nil)
    news += history.news(in: result.diagnosis.statistics, now: now)
    news += warnings.news(in: result.diagnosis.warnings.filter { !($0.facts[0] is Incident) }, now: now)
    return news + states.news(in: result.course, now: now)
  }

  private mutating func readBatch() -> Bool {
    events.removeAll(keepingCapacity: true)
    guard let batch = input.read(into: &events) else { return false }
    let hasEvents = !events.isEmpty
    if stage.add(&events, from: 0, in: batch) { pass.consider(events, in: batch) }
    pass.consider(releasedBy: &stage)
    // Error lines can change the incidents without any event, so a batch without events recounts them.
    let count =
      !hasEvents ? input.files.reduce(0) { $0 + ($1.loggedErrors?.lineCount ?? 0) } : errorLineCount
    hasNewEvents = hasNewEvents || hasEvents || count != errorLineCount
    errorLineCount = count
    return true
  }
}
