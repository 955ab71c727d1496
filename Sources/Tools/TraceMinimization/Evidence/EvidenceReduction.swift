public import TraceFormat

/// Reduces an observed trace to the fewest lines that prove the violation.
///
/// A trace of a real cluster has no schedule to re-execute, so lines are removed and the rest is checked again. The result is
/// sound in three ways (`Documentation/Contributing/Decisions/0009`):
///
/// - It shows the violation, and none that the whole trace does not show.
/// - It keeps what its lines depend on (`EvidenceNeeds`), above all every start between two lines of a server.
/// - It creates no false absence. A claim of completeness is withdrawn if the violation does not need it, and any line may then
///   go (`EvidenceSearch`). Otherwise the claim must stay true (`CompleteEvidenceSearch`). A recording of messages may lose any
///   exchange, if every finding in the rest is one of the whole trace.
///
/// The result is a single input if one file can hold it, so that what is written is what was checked. Each line keeps its
/// original position.
public struct EvidenceReduction {
  private typealias Original = (story: KeptStory, states: OriginalStates)

  private let trace: RecordedTrace
  private let symbols: TraceSymbols
  private let target: ViolationTarget
  private let report: CheckReport?
  /// The number of candidates that other approaches have already tested.
  var earlierCalls = 0
  /// Whether the result must also tell the violation's story, and show only true states.
  var keepsStory = false

  /// - Parameter target: the violation to keep; the check of the trace must show it.
  /// - Parameter report: the check of the trace; computed if nil.
  public init(
    trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget, report: CheckReport? = nil
  ) {
    self.trace = trace
    self.symbols = symbols
    self.target = target
    self.report = report
  }

  /// Reduces until no single line can go, or until `progress` returns false; the best so far is then the result.
  ///
  /// - Parameter progress: called before each candidate is tested.
  /// - Returns: the reduced trace, the number of checks, and whether the result is 1-minimal. A trace that stays complete may not
  ///   be, because it cannot lose a line in the middle. A trace that does not show the target is returned unchanged.
  public func run(
    progress: (MinimizationProgress) -> Bool = { _ in true }
  ) -> (trace: RecordedTrace, calls: Int, isOneMinimal: Bool) {
    withoutActuallyEscaping(progress) { run(asking: $0) }
  }

  private func run(
    asking progress: @escaping (MinimizationProgress) -> Bool
  ) -> (trace: RecordedTrace, calls: Int, isOneMinimal: Bool) {
    let whole = report ?? trace.check(symbols: symbols)
    var calls = earlierCalls + 1
    guard target.isShown(by: whole) else { return (trace, calls, false) }
    if let history = HistoryMinimization(trace, symbols: symbols, target: target) {
      guard let found = history.run(whole, progress: progress) else { return (trace, calls, false) }
      return (found.result, calls + found.oracleCalls, found.isOneMinimal)
    }
    // Only server logs must show a survivor, so the excerpt has to say that it is one of them.
    if symbols.hasServerLogs, !symbols.run.lifetimes.survivors.isEmpty { symbols.recordServerLogs() }
    let subject = target.isLeading(in: whole) ? nil : target
    let story = keepsStory ? KeptStory(of: subject, trace, whole, symbols) : nil
    let original = story.map { (story: $0, states: OriginalStates(trace, whole, symbols)) }
    for form in forms {
      var oracle = oracle(form, whole, calls, progress)
      let report = prepare(&oracle, keeping: original)
      calls = oracle.calls
      if oracle.isStopped { return named(whole, original, calls) ?? (trace, calls, false) }
      guard let report else { continue }
      let found = search(oracle, report)
      return (form.part(found.places), found.oracle.calls, found.isOneMinimal)
    }
    return (trace, calls, false)
  }

  /// Checks all lines of a form, and tells the oracle what to keep; nil if the form is unfit.
  ///
  /// With fewer claims, the same lines may prove only the damage, suggest another cause, or seem to show another state.
  private func prepare(_ oracle: inout EvidenceOracle, keeping original: Original?) -> CheckReport? {
    let form = oracle.trace
    guard let report = oracle.evidence(Array(form.lines.indices)) else { return nil }
    guard let original, let story = original.story.retold(by: form, report, symbols) else { return report }
    oracle.keep(story, original.states)
    guard form.claims != trace.claims else { return report }
    let told = form.lines.indices.filter { story.lines.contains(form.lines[$0].event.position) }
    let hasTrueStates = original.states.agree(with: form.states(report, symbols), at: told)
    return story.hasSameBlame(as: original.story) && hasTrueStates ? report : nil
  }

  /// For a search that was stopped at once: the lines that the report cites, or else the result of `hurried`.
  private func named(
    _ whole: CheckReport, _ original: Original?, _ calls: Int
  ) -> (trace: RecordedTrace, calls: Int, isOneMinimal: Bool)? {
    guard let form = forms.first, !form.claims.contains(.isComplete) else { return nil }
    var oracle = oracle(form, whole, calls) { _ in true }
    if let original { oracle.keep(original.story, original.states) }
    var search = EvidenceSearch(oracle, symbols: symbols, target: target)
    let (places, callCount) = search.named(by: whole)
    if let places { return (form.part(places), callCount, false) }
    guard trace.lines.count <= Self.hurriedMaximum else { return nil }
    return hurried(whole, original, callCount)
  }

  /// With more lines, even a few candidates take too long for a user who has stopped the search.
  private static let hurriedMaximum = 20_000
  private static let hurriedCalls = 64

  /// Runs the normal search, but for at most `hurriedCalls` candidates.
  private func hurried(
    _ whole: CheckReport, _ original: Original?, _ calls: Int
  ) -> (trace: RecordedTrace, calls: Int, isOneMinimal: Bool)? {
    for form in forms {
      var oracle = oracle(form, whole, calls) { $0.oracleCalls < calls + Self.hurriedCalls }
      guard let report = prepare(&oracle, keeping: original) else { continue }
      let found = search(oracle, report)
      return (form.part(found.places), found.oracle.calls, false)
    }
    return nil
  }

  private func oracle(
    _ form: RecordedTrace, _ whole: CheckReport, _ calls: Int,
    _ progress: @escaping (MinimizationProgress) -> Bool
  ) -> EvidenceOracle {
    let isSampled = !form.claims.contains(.isComplete)
    return EvidenceOracle(
      form, symbols: symbols, target: target, whole: whole, isAnchored: !isSampled,
      layers: isSampled && !keepsStory ? [.facts] : Set(CheckLayer.allCases), calls: calls, progress: progress
    )
  }

  private func search(
    _ oracle: EvidenceOracle, _ report: CheckReport
  ) -> (places: [Int], oracle: EvidenceOracle, isOneMinimal: Bool) {
    if oracle.trace.claims.contains(.isComplete), !oracle.trace.isMessageRecording {
      var search = CompleteEvidenceSearch(oracle, symbols: symbols, target: target)
      return search.run(report)
    }
    var search = EvidenceSearch(oracle, symbols: symbols, target: target)
    return search.run(report)
  }

  /// The forms of the trace to try: fewest claims first, and a single input before several.
  private var forms: [RecordedTrace] {
    var forms: [RecordedTrace] = []
    var seen: [TraceClaims] = []
    for claims: TraceClaims in [[.isComplete, .showsMessages], .showsMessages, []] {
      let form = trace.withdrawing(claims)
      if seen.contains(form.claims) { continue }
      seen.append(form.claims)
      let joined = form.joined()
      if let joined { forms.append(joined) }
      if trace.dialects.count > 1 || joined == nil { forms.append(form) }
    }
    return forms
  }
}
