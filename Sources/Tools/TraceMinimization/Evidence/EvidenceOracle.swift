import TraceFormat

/// Tests whether subsets of a trace show the violation and no new one.
///
/// Lines are identified by their indices in the trace, in ascending order.
struct EvidenceOracle {
  let trace: RecordedTrace
  private let symbols: TraceSymbols
  private let target: ViolationTarget
  private let layers: Set<CheckLayer>
  /// What the whole trace shows; anything else would be an artefact of the omission.
  private let known: Set<ViolationTarget>
  private let knownDeviations: Set<ReplayRule>
  /// The whole trace's instances of the target, one of which a subset must show; nil if any instance will do.
  private let anchors: Set<Anchor>?
  /// For a recording of messages, the lines at which the whole trace has a finding; nil for other traces.
  private let faults: Set<Fault>?
  /// The lines that the whole trace blames; without a supporter's last lines, any other step could lack support too.
  private let blamedLines: Set<SourcePosition>
  private let progress: (MinimizationProgress) -> Bool

  /// What a subset must tell and show besides the violation; nil if the proof suffices.
  private var kept: (story: KeptStory, states: OriginalStates)?
  var storyLines: Set<SourcePosition> { kept?.story.lines ?? [] }
  /// The current pass, for progress reports.
  var pass: StaticString = "whole trace"
  private(set) var calls: Int
  /// Whether the caller has stopped the search, after which every candidate is rejected.
  private(set) var isStopped = false
  /// The number of lines of the smallest accepted subset, for progress reports.
  private var smallest: Int

  /// A violation with all its details; a refutation without its causes, because fewer lines may suffice.
  ///
  /// A recording of messages without some exchanges is another run, in which the same line may be wrong for another reason. There
  /// the first refutation must stay, with its causes.
  private enum Anchor: Hashable {
    case violation(Violation)
    case refutation(Refutation)
  }

  /// A rule or property, and a line that breaks it.
  private struct Fault: Hashable {
    var name: String
    var line: SourcePosition?

    static func all(in report: CheckReport) -> [Fault] {
      report.violations.map { Fault(name: $0.kind.name, line: $0.witnesses.map(\.position).max()) }
        + (report.conformance?.refutations ?? []).map {
          Fault(name: $0.nearMisses.first?.rule.name ?? "", line: $0.position)
        }
    }
  }

  /// - Parameters:
  ///   - whole: what the whole trace, as it was recorded, shows.
  ///   - isAnchored: whether the violation must be one of the whole trace's, with its numbers and its witnesses.
  ///   - calls: the number of earlier calls.
  init(
    _ trace: RecordedTrace, symbols: TraceSymbols, target: ViolationTarget, whole: CheckReport,
    isAnchored: Bool, layers: Set<CheckLayer>, calls: Int,
    progress: @escaping (MinimizationProgress) -> Bool
  ) {
    self.trace = trace
    self.symbols = symbols
    self.target = target
    self.layers = layers
    self.calls = calls
    self.progress = progress
    known = Set(ViolationTarget.all(of: whole))
    knownDeviations = Set(whole.deviations.map(\.rule))
    let all = Self.anchors(of: target, in: whole, withCauses: trace.isMessageRecording)
    anchors = isAnchored ? Set(trace.isMessageRecording ? all.prefix(1) : all[...]) : nil
    faults = trace.isMessageRecording ? Set(Fault.all(in: whole)) : nil
    blamedLines = Set(
      whole.faultySteps.map(\.step.position) + whole.violations.compactMap(\.firstUnexplained)
        + (whole.conformance?.refutations ?? []).map(\.position))
    smallest = trace.lines.count
  }

  mutating func keep(_ story: KeptStory, _ states: OriginalStates) { kept = (story, states) }

  /// Whether these lines show the target, and no violation or deviation that the whole trace does not show.
  mutating func isEvidence(_ places: [Int]) -> Bool { evidence(places) != nil }

  /// The report for these lines, if they are evidence.
  mutating func evidence(_ places: [Int]) -> CheckReport? {
    guard storyLines.isSubset(of: places.lazy.map { [trace] in trace.lines[$0].event.position }) else {
      return nil
    }
    let step = MinimizationProgress(pass: pass, size: smallest, oracleCalls: calls)
    if isStopped || !progress(step) {
      isStopped = true
      return nil
    }
    calls += 1
    let report = trace.checkPart(places, symbols: symbols, layers: layers)
    guard target.isShown(by: report), known.isSuperset(of: ViolationTarget.all(of: report)),
      knownDeviations.isSuperset(of: report.deviations.map(\.rule))
    else {
      return nil
    }
    if let anchors,
      anchors.isDisjoint(with: Self.anchors(of: target, in: report, withCauses: trace.isMessageRecording))
    {
      return nil
    }
    if let faults, !faults.isSuperset(of: Fault.all(in: report)) { return nil }
    guard blamedLines.isSuperset(of: report.faultySteps.map(\.step.position)) else { return nil }
    if let kept, places.count < trace.lines.count {
      let excerpt = trace.part(places)
      guard kept.states.confirm(excerpt.states(report, symbols), at: places),
        kept.story.isTold(by: excerpt, report, symbols)
      else { return nil }
    }
    smallest = min(smallest, places.count)
    return report
  }

  private static func anchors(of target: ViolationTarget, in report: CheckReport, withCauses: Bool)
    -> [Anchor]
  {
    target.violations(in: report).map(Anchor.violation)
      + target.refutations(in: report).map { refutation in
        var refutation = refutation
        if !withCauses { refutation.causes = [] }
        return .refutation(refutation)
      }
  }
}
