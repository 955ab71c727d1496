extension CheckReport {
  /// Puts the finding in front whose story has the cause of the damage.
  ///
  /// - Parameter steps: all findings of the replay, also those that the report does not list.
  mutating func leadWithCause(among steps: [Finding]) {
    guard let group = leadingRefutation?.group ?? violations.first?.group, let chain = Chain(in: group, self)
    else { return }
    let link = chain.firstLink(among: steps)
    let line = chain.cause.step.position
    let firstStep = leadingRefutation
    var isFirstStepIndependent = false
    if let firstStep, !firstStep.isSymptom, firstStep != link?.alone {
      guard givesWay(firstStep.position, breaking: firstStep.rule, to: chain, link) else { return }
      isFirstStepIndependent = isIndependent(firstStep.position, of: chain)
    }
    if link == nil { leadingLayer = .facts }
    let hasPlace = isFirstStepIndependent || link != nil && firstStep != nil
    if !hasPlace, let first = violations.first, !first.isSymptom, let own = first.firstUnexplained {
      let isCause = own == link?.position ?? line
      guard !isCause, givesWay(own, breaking: first.rule, to: chain, link) else { return }
    }
    if let link {
      conformance?.lead(with: link.alone)
      // The list begins with the first wrong line, even if the story is about a later one.
      if isFirstStepIndependent, let firstStep { conformance?.lead(with: firstStep) }
      harmfulStep = link.alone
      leadingLayer = .conformance
      return
    }
    // Figure 8 is known by the name of its wrong step.
    let leading =
      violations.first { $0.property == .commitCurrentTerm && $0.firstUnexplained == line } ?? chain.damage
    violations = [leading] + violations.filter { $0 != leading }
  }

  /// Whether a finding that is wrong in itself leaves its place to the chain.
  private func givesWay(
    _ line: SourcePosition, breaking rule: Rule?, to chain: Chain, _ link: Finding?
  ) -> Bool {
    faultyStep(at: line, in: chain.damage.group) != nil || chain.outranks(line, breaking: rule, with: link)
  }

  /// Whether a wrong line is a fault of its own, which the chain's cause does not explain.
  private func isIndependent(_ line: SourcePosition, of chain: Chain) -> Bool {
    let group = chain.damage.group
    guard faultyStep(at: line, in: group) == nil else { return false }
    let hasMessages = records[group]?.kinds.hasReplies == true
    let followsCause = chain.cause.isCertain && lineOrder.isLater(line, than: chain.cause.step.position)
    return hasMessages || !followsCause
  }
}
