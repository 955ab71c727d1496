import TraceCore

extension CheckReport {
  /// Puts the finding in front whose story has the cause of the damage.
  ///
  /// - Parameter steps: all findings of the replay, also those that the report does not list.
  mutating func leadWithCause(among steps: [Refutation]) {
    guard let group = leadingRefutation?.group ?? violations.first?.group, let chain = Chain(in: group, self)
    else { return }
    let link = chain.firstLink(among: steps)
    let line = chain.cause.step.position
    let firstStep = leadingRefutation
    if let firstStep, !firstStep.isSymptom, firstStep != link?.alone {
      let name = ConformanceDescription.headlineName
      guard givesWay(firstStep.position, breaking: firstStep.firstRule, named: name, to: chain, link) else {
        return
      }
    }
    if link == nil { leadingLayer = .facts }
    let hasPlace = keptName != nil || link != nil && firstStep != nil
    if !hasPlace, let first = violations.first, !first.isSymptom, let own = first.firstUnexplained {
      let isCause = own == link?.position ?? line
      guard !isCause, givesWay(own, breaking: first.kind.rule, named: first.kind.name, to: chain, link) else {
        return
      }
    }
    if let link {
      conformance?.lead(with: link.alone)
      // Scripts take the first of the list for the first wrong line.
      if keptName != nil, let firstStep { conformance?.lead(with: firstStep) }
      harmfulStep = link.alone
      leadingLayer = .conformance
      return
    }
    // Figure 8 is known by the name of its wrong step.
    let leading =
      violations.first { $0.kind == .commitCurrentTerm && $0.firstUnexplained == line } ?? chain.damage
    violations = [leading] + violations.filter { $0 != leading }
  }

  /// Whether a finding that is wrong in itself leaves its place to the chain; if so, the report may keep its name.
  private mutating func givesWay(
    _ line: SourcePosition, breaking rule: RuleTable?, named name: String, to chain: Chain,
    _ link: Refutation?
  ) -> Bool {
    let group = chain.damage.group
    if faultyStep(at: line, in: group) != nil { return true }
    guard chain.outranks(line, breaking: rule, with: link) else { return false }
    let hasMessages = records[group]?.kinds.hasReplies == true
    let followsCause = chain.cause.isCertain && lineOrder.isLater(line, than: chain.cause.step.position)
    if hasMessages || !followsCause { keptName = keptName ?? name }
    return true
  }
}
