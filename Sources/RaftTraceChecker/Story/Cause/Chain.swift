/// Damage, the first step on which it depends that the six rules contradict, and the replay's findings on the way.
struct Chain {
  let damage: Finding
  let cause: Finding
  private let record: TermRecord
  private let order: LineOrder
  /// The lines that the six rules contradict, whether or not they have done damage.
  private let judgedLines: Set<SourcePosition>

  /// The chain of the first damage in a group that has one.
  init?(in group: GroupID, _ report: CheckReport) {
    guard !report.isFromIncidentalLines(group), let record = report.records[group],
      let tracer = report.tracers[group]
    else { return nil }
    for damage in report.violations where damage.isSymptom && damage.group == group {
      guard let cause = report.tracedCause(of: damage) else { continue }
      self.damage = damage
      self.cause = cause
      self.record = record
      order = report.lineOrder
      judgedLines = Set(tracer.wrongLines)
      return
    }
    return nil
  }

  private var line: SourcePosition { cause.step.position }

  /// The earliest of the replay's findings that lies on the chain.
  func firstLink(among steps: [Finding]) -> Finding? {
    steps.first(where: refinesCause) ?? steps.first(where: includes)
  }

  func includes(_ step: Finding) -> Bool {
    step.group == damage.group && (step.position == line || showsCause(step)) || refinesCause(step)
  }

  /// Whether the chain has a better claim to be the cause than a finding at another line.
  ///
  /// - Parameters:
  ///   - rule: the rule that the finding breaks.
  ///   - link: the finding with which the chain begins.
  func outranks(_ other: SourcePosition, breaking rule: Rule?, with link: Finding?) -> Bool {
    let isProven = cause.isCertain || link != nil
    if order.isLater(other, than: line) {
      let followsDamage = damage.witnesses.allSatisfy { order.isLater(other, than: $0.position) }
      return isProven || cause.isShown || followsDamage
    }
    // A configuration outlasts its term, so the record cannot tell that a wrong one was harmless.
    guard ![.changeIsOneStep, .changeWaitsForCommit, .changeNeedsOwnCommit].contains(rule) else {
      return false
    }
    let isRepeated = rule == link?.rule ?? cause.rule
    let isHarmless = judgedLines.contains(other)
    return isHarmless && (isProven || isRepeated) || isRepeated && link != nil
  }

  /// Whether a finding is about another line of the same step: a reply, or the state after it or a start.
  private func showsCause(_ step: Finding) -> Bool {
    guard step.server == cause.step.server else { return false }
    let previous = cause.place?.previous.map { record[$0] }
    let isOwnReply = previous?.deed == .sendsVote && previous?.position == step.position
    if isOwnReply { return step.rule == cause.rule }
    guard order.isLater(step.position, than: line) else { return false }
    let next = cause.place.flatMap(record.place(after:)).map { record[$0].position }
    let followsDirectly = next.map { !order.isLater(step.position, than: $0) } ?? true
    return followsDirectly && (step.rule == cause.rule || cause.values.isInRestart)
  }

  /// Whether a rule about messages or disks is broken in the term of the cause, and before it.
  ///
  /// A commit without a quorum may thus turn out to be a follower's false acknowledgement.
  private func refinesCause(_ step: Finding) -> Bool {
    // Each leader of a contested term is on the chain.
    let isRival = cause.rule == .leaderHasVotes && step.rule == .leaderHasVotes
    guard step.group == damage.group, !step.isSymptom, isRival || !judgedLines.contains(step.position) else {
      return false
    }
    return !order.isLater(step.position, than: line)
      && record.term(of: step.server, at: step.position) == cause.term
  }
}
