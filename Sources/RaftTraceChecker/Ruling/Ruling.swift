/// Turns the findings of both layers into a report.
///
/// Each finding that proves nothing gets the need that the recording does not grant; the extensions beside this file know those
/// needs. `report` lists the others, sets aside what is allowed, caps the rest, and decides.
struct Ruling {
  /// Without these, a finding is a misreading, which by itself leaves no property in doubt.
  private static let readings: Needs = [.distinctNames, .wording, .everyChange]

  let symbols: TraceSymbols
  /// What a report says apart from its findings and its verdict; no property in it is violated.
  var frame: CheckReport
  /// The properties that lines put in doubt without a proof, with the evidence that would decide them.
  var doubtedProperties: [PropertyKind: String] = [:]
  /// Whether a finding that was only counted may hold, although the listed ones do not.
  var mayHideFinding = false
  /// The first line that a limit on memory has kept from being judged.
  var unjudged: UnjudgedLine?
  /// The properties that are violated only if no line is missing, although some are.
  var dependentProperties: Set<PropertyKind> = []
  /// The first such violation that no omitted line is shown to explain.
  var openViolation: Finding?
  /// Whether the trace has an entry at index 0.
  var countsFromZero = false
  /// Whether the order of reading is that of cause and effect.
  var isInOrder = true
  /// The wrong steps of a model's behaviors, the one to lead with last, and the step that each violation follows from.
  var leadingSteps: [Finding] = []
  var blamedLines: [Finding: SourcePosition] = [:]
  private var findings: [Finding] = []
  /// The needs that lines show to be false, so that no doubt remains about their findings.
  private var refuted: Needs = []

  /// - Parameter found: has the findings of both layers.
  init(_ found: CheckReport, symbols: TraceSymbols) {
    self.symbols = symbols
    frame = found
    frame.violations = []
    frame.conformance?.refutations = []
    add(found.findings)
  }

  mutating func add(_ further: [Finding]) { findings += further }

  /// The findings whose needs are all granted.
  var standing: [Finding] { findings.filter(\.needs.isEmpty) }

  var hasProof: Bool { findings.contains(where: \.needs.isEmpty) }

  /// Makes doubts of the findings that depend on a need.
  ///
  /// - Parameter coversSort: whether the findings that were only counted depend on it, if the listed ones of their sort do.
  mutating func leaveOpen(_ need: Needs, coversSort: Bool = false, for dependsOnIt: (Finding) -> Bool) {
    for i in findings.indices where findings[i].needs.isEmpty && dependsOnIt(findings[i]) {
      findings[i].needs = need
      if !coversSort, findings[i].unlistedCount > 0 { mayHideFinding = true }
    }
  }

  /// Voids the findings that depend on a need which lines show to be false.
  mutating func refute(_ need: Needs, coversSort: Bool = false, for dependsOnIt: (Finding) -> Bool) {
    refuted.formUnion(need)
    leaveOpen(need, coversSort: coversSort, for: dependsOnIt)
  }

  /// Notes a premise that the lines so far grant.
  mutating func assume(_ premise: Needs, for dependsOnIt: (Finding) -> Bool) {
    for i in findings.indices where dependsOnIt(findings[i]) { findings[i].premises.formUnion(premise) }
  }

  var report: CheckReport {
    let allowance = Allowance(frame.acceptance.allowedNames)
    let standing = standing
    let remaining = standing.compactMap(allowance.remainder)
    let proven = remaining.filter { !$0.isRefutation }
    let steps = remaining.filter(\.isRefutation)
    let suspected = frame.doubts.filter(\.withholdsVerdict).filter(\.isRecorded).map(\.alone)
    var report = frame
    report.allowed = allowance.departures(among: standing + suspected)
    report.faultySteps.removeAll { allowance.remainder(of: $0) == nil }
    report.allowedProperties = Set(standing.compactMap(\.property)).subtracting(proven.compactMap(\.property))
    report.properties = frame.properties.map { result(of: $0, proven, allowed: report.allowedProperties) }
    report.violations = listed(proven)
    report.conformance = frame.conformance.map { result(of: $0, steps) }
    for i in report.violations.indices {
      if let line = blamedLines[report.violations[i]] { report.violations[i].firstUnexplained = line }
    }
    order(&report, among: steps, blamed: leadingSteps.compactMap(allowance.remainder))
    if report.reservation == nil, mayHideFinding {
      report.reservation = .tooManyFindings
    }
    let open = findings.filter { !$0.isRefutation && !refuted.isSuperset(of: $0.needs) }
    report.doubts += open.map { $0.doubted(needing: $0.needs) }
    report.doubts.removeAll { allowance.remainder(of: $0) == nil }
    report.decide()
    let hasOtherReason = report.reservation != nil || report.decisiveDoubt != nil || report.isGuess
    let isReason = report.verdict == .conforms || report.verdict == .inconclusive && !hasOtherReason
    guard isReason, let unjudged else { return report }
    report.reservation = .memoryLimit(unjudged)
    report.decide()
    return report
  }

  /// Notes a line that was not judged, so that these properties have not held.
  mutating func leaveUnjudged(_ line: UnjudgedLine, for kinds: [PropertyKind]) {
    unjudged = unjudged ?? line
    for kind in kinds { doubtedProperties[kind] = UnjudgedLine.need }
  }

  /// Lists the earliest findings and the cause first.
  private func order(_ report: inout CheckReport, among steps: [Finding], blamed: [Finding]) {
    let causes = CauseChoice(report, among: steps, isInOrder: isInOrder, blamed: blamed.last)
    let (cause, independent) = causes.choice
    for finding in blamed + causes.firstStep.asList + causes.firstViolation.asList {
      report.list(first: finding)
    }
    if let cause { report.lead(with: cause) }
    if let independent { report.list(first: independent) }
  }

  private func listed(_ proven: [Finding]) -> [Finding] {
    var counts: [PropertyKind?: Int] = [:]
    return proven.compactMap { violation in
      counts[violation.property, default: 0] += 1
      return counts[violation.property, default: 0] <= Findings.violationMaximum ? violation.alone : nil
    }
  }

  private func result(of tested: PropertyResult, _ proven: [Finding], allowed: Set<PropertyKind>)
    -> PropertyResult
  {
    let kind = tested.kind
    let count = proven.lazy.filter { $0.property == kind }.totalCount
    if count > 0 {
      return PropertyResult(
        kind: kind, status: .violated, facts: max(tested.facts, 1), violationCount: count, missing: [])
    }
    if frame.isGuess, frame.guess == nil { return PropertyResult(guessed: kind) }
    if allowed.contains(kind) { return PropertyResult(kind, lacking: "damage from the allowed steps") }
    let objected = findings.last { $0.property == kind && !Self.readings.isSuperset(of: $0.needs) }?.needs
      .evidence
    let doubted = tested.status == .held ? doubtedProperties[kind] : nil
    return (objected ?? doubted).map { PropertyResult(kind, lacking: $0) } ?? tested
  }

  private func result(of replay: ConformanceResult, _ steps: [Finding]) -> ConformanceResult {
    var result = replay
    result.refutations = steps
    result.settleStatus()
    result.refutations = steps.prefix(ConformanceResult.refutationMaximum).map(\.alone)
    if steps.isEmpty, findings.contains(where: { $0.isRefutation && !$0.needs.isEmpty }) {
      result.status = .inconclusive
    }
    return result
  }
}
