/// Chooses the finding that a report is about: the first wrong step on the chain to its damage, or else the earliest finding.
///
/// A finding that another one explains is never the earliest. `WrongStepTests` and the kill matrix test the choice.
struct CauseChoice {
  private let report: CheckReport
  /// All wrong steps, also those that the report does not list.
  private let steps: [Finding]
  /// The earliest listed finding of each kind.
  let firstStep: Finding?
  let firstViolation: Finding?

  /// - Parameters:
  ///   - isInOrder: whether the order of reading is that of cause and effect.
  ///   - blamed: the step to which the failure of a model's behavior is traced.
  init(_ report: CheckReport, among steps: [Finding], isInOrder: Bool, blamed: Finding?) {
    let firstViolation = report.violations.first.map { first in
      report.violations.first { report.explains($0, first, hasSteps: !steps.isEmpty) } ?? first
    }
    var ordered = report
    // The chain leads to the first damage in the list.
    if let firstViolation { ordered.list(first: firstViolation) }
    self.report = ordered
    self.steps = steps
    self.firstViolation = firstViolation
    firstStep = blamed ?? (isInOrder ? report.refutations.first : report.stepOfLowestTerm)
  }

  /// The cause, and the wrong step that is listed before it as a fault of its own.
  var choice: (cause: Finding?, independent: Finding?) {
    guard let earliest, !report.isAboutStates, let chain = Chain(in: earliest.group, report) else {
      return (earliest, nil)
    }
    let link = chain.firstLink(among: steps)?.alone
    let step = earliest.isRefutation ? earliest : nil
    let rival = step.flatMap { $0.isSymptom || $0 == link ? nil : $0 }
    if let rival, !givesWay(rival, at: rival.position, to: chain, link) { return (rival, nil) }
    let independent = rival.flatMap { isIndependent($0.position, of: chain) ? $0 : nil }
    if let link, step != nil { return (link, independent) }
    if independent == nil, let firstViolation, keepsPlace(firstViolation, against: chain, link) {
      return (firstViolation, nil)
    }
    return (link ?? namesake(of: chain) ?? chain.damage, nil)
  }

  /// Messages show only some steps, so a property may find an earlier wrong step than their rules do.
  private var earliest: Finding? {
    guard let firstStep else { return firstViolation }
    let hasMessages = (report.conformance?.checkedMessages).isKnownAbove(0)
    guard hasMessages, let line = firstViolation?.firstUnexplained else { return firstStep }
    let isEarlier = line.file == firstStep.position.file && line < firstStep.position
    return isEarlier ? firstViolation : firstStep
  }

  /// Figure 8 is known by the name of its wrong step.
  private func namesake(of chain: Chain) -> Finding? {
    report.violations.first {
      $0.property == .commitCurrentTerm && $0.firstUnexplained == chain.cause.step.position
    }
  }

  /// Whether a violation is the beginning of the chain, or has a better claim.
  private func keepsPlace(_ violation: Finding, against chain: Chain, _ link: Finding?) -> Bool {
    guard !violation.isSymptom, let line = violation.firstUnexplained else { return false }
    let beginsChain = line == link?.position ?? chain.cause.step.position
    return beginsChain || !givesWay(violation, at: line, to: chain, link)
  }

  /// Whether a finding that is wrong in itself leaves its place to the chain.
  private func givesWay(_ finding: Finding, at line: SourcePosition, to chain: Chain, _ link: Finding?)
    -> Bool
  {
    let isJudged = report.faultyStep(at: line, in: chain.damage.group) != nil
    return isJudged || chain.outranks(line, breaking: finding.rule, with: link)
  }

  /// Whether a wrong line is a fault of its own, which the chain's cause does not explain.
  private func isIndependent(_ line: SourcePosition, of chain: Chain) -> Bool {
    let group = chain.damage.group
    guard report.faultyStep(at: line, in: group) == nil else { return false }
    let hasMessages = report.records[group]?.kinds.hasReplies == true
    let followsCause =
      chain.cause.isCertain && report.lineOrder.isLater(line, than: chain.cause.step.position)
    return hasMessages || !followsCause
  }
}

extension CheckReport {
  fileprivate var refutations: [Finding] { conformance?.refutations ?? [] }

  /// Of each server's first wrong step, the one in the lowest term; within a term, one that violates a property.
  fileprivate var stepOfLowestTerm: Finding? {
    var servers: Set<ServerID> = []
    let firsts = refutations.filter { servers.insert($0.server).inserted }
    // A vote that rests on a misstated request comes after it.
    let misstated = Set(firsts.filter { $0.rule == .requestShowsOwnLog }.map(\.position))
    let roots = firsts.filter { !$0.causes.contains { misstated.contains($0.position) } }
    let harmful = Set(violations.compactMap(\.firstUnexplained))
    func rank(_ step: Finding) -> (Term, Int) {
      (step.highestTerm ?? Term(.max), harmful.contains(step.position) ? 0 : 1)
    }
    return roots.min { rank($0) < rank($1) } ?? refutations.first
  }

  /// Whether one violation is only an effect of another.
  fileprivate func explains(_ cause: Finding, _ effect: Finding, hasSteps: Bool) -> Bool {
    guard let origin = cause.firstUnexplained, let line = effect.firstUnexplained else { return false }
    switch (cause.property, effect.property) {
    // A running server loses its vote with its term.
    case (.termMonotonic?, .voteDurable?):
      return origin == line && !effect.witnesses.contains(where: \.statement.isStart)
    case (.committedNeverOverwritten?, .commitMonotonic?), (.committedNeverOverwritten?, .commitLeLast?):
      let isSameRun = cause.group == effect.group && origin.file == line.file
      return !hasSteps && isSameRun && lineOrder.rank(origin) <= lineOrder.rank(line)
    default: return false
    }
  }
}

extension Finding {
  /// The highest term that the step, or a line on which the conclusion rests, shows its server to be in.
  fileprivate var highestTerm: Term? {
    witnesses.filter { $0.server == server }.compactMap(\.statement.ownTerm).max()
  }
}
