/// Gathers the violations of one property; counts all and keeps the first few of each sort.
struct Findings {
  /// The most violations that a report lists for one property.
  static let violationMaximum = 20

  let property: PropertyKind
  private var sample = FindingSample<Finding>(maximum: violationMaximum)
  var violations: [Finding] { sample.findings }
  private(set) var violationCount = 0
  /// The groups with a violation, and those with one that uses no carried value.
  private var violatedGroups: Set<GroupID> = []
  private var provenGroups: Set<GroupID> = []
  /// The number of checks performed.
  private(set) var facts = 0
  /// How many of them used a carried value.
  private var carriedFacts = 0
  /// What the checks take for granted at the moment.
  private var premises: Needs = []

  init(of property: PropertyKind) { self.property = property }

  /// Runs checks that use a value with these premises; their counts and their findings get them too.
  @inline(__always)
  mutating func assuming(_ further: Needs, _ check: (inout Findings) -> Void) {
    let earlier = premises
    premises.formUnion(further)
    check(&self)
    premises = earlier
  }

  /// Counts checks that could have found a violation.
  mutating func tested(_ count: Int = 1) {
    facts += count
    if !premises.isEmpty { carriedFacts += count }
  }

  /// The groups in which the lines leave part of the property open, although it may have held as far as they go.
  var partlyCheckedGroups: Set<GroupID> = []

  /// A violation that a missing line would explain, although nothing shows that one is missing.
  var openViolation: Finding?

  /// The first violation that the input cannot prove.
  private(set) var doubt: Finding?

  mutating func doubt(_ violation: @autoclosure () -> Finding, needing needs: Needs) {
    doubt = doubt ?? violation().assuming(premises).doubted(needing: needs)
  }

  /// Whether a group has a violation that takes no more for granted than the current check does.
  func hasViolation(in group: GroupID) -> Bool {
    (premises.isEmpty ? provenGroups : violatedGroups).contains(group)
  }

  /// The distinct reasons why something could not be checked.
  private(set) var lacking: [String] = []

  /// Records missing evidence, as a phrase that follows "no event shows".
  mutating func lacks(_ reason: String) {
    if !lacking.contains(reason) { lacking.append(reason) }
  }

  /// Why the check itself was given up, as a clause; nil if it ran to its end.
  private(set) var abandonment: String?

  /// Notes that a limit of the checker, and not the trace, kept something from being decided.
  mutating func giveUp(_ reason: String, wanting need: String) {
    abandonment = abandonment ?? reason
    lacks(need)
  }

  /// The first line that could not be judged; the property has then not held.
  private(set) var unjudged: UnjudgedLine?

  mutating func leaveUnjudged(_ line: UnjudgedLine) {
    guard unjudged == nil else { return }
    unjudged = line
    giveUp("the evidence did not fit into memory", wanting: UnjudgedLine.need)
  }

  mutating func violate(_ violation: @autoclosure () -> Finding) {
    // What clients saw is neither void nor allowed, and its proof is costly.
    if property.isAboutClients, violationCount >= Self.violationMaximum { return countAnother() }
    list(violation().assuming(premises))
  }

  private mutating func list(_ violation: Finding) {
    violatedGroups.insert(violation.group)
    if !violation.usesCarriedValue { provenGroups.insert(violation.group) }
    violationCount += 1 + violation.unlistedCount
    sample.add(violation)
  }

  /// Counts a violation like the last one, without its proof.
  mutating func countAnother() {
    violationCount += 1
    sample.countAnother()
  }

  /// Takes in the findings about another part of the trace.
  mutating func add(_ other: Findings) {
    facts += other.facts
    abandonment = abandonment ?? other.abandonment
    doubt = doubt ?? other.doubt
    for need in other.lacking { lacks(need) }
    for violation in other.violations { violate(violation) }
  }

  /// Records a violation for which an event's line is to blame.
  mutating func violate(_ values: Values, at event: TraceEvent, witnesses: @autoclosure () -> [Witness]) {
    let property = property
    violate(
      Finding(
        property: property, group: event.group, values: values, witnesses: witnesses(),
        firstUnexplained: event.position))
  }

  /// Retracts checks that turned out to decide nothing, and records the missing evidence.
  mutating func retract(_ count: Int, forWantOf reason: String) {
    facts = max(0, facts - count)
    carriedFacts = min(carriedFacts, facts)
    lacks(reason)
  }
}

/// Chooses between the findings from all values and those from the stated ones.
extension Findings {
  var hasAssumption: Bool { violations.contains(where: \.usesCarriedValue) }

  /// The findings without the checks that needed a carried value.
  var stated: Findings {
    var findings = replacingViolations(by: violations.filter { !$0.usesCarriedValue })
    findings.facts -= carriedFacts
    findings.carriedFacts = 0
    return findings
  }

  /// The findings with a stated proof in the place of each carried one that has such a twin.
  ///
  /// - Parameter omitsLines: whether lines are shown to be missing, so that a carried value is no evidence that the property held.
  func preferring(_ stated: Findings, omitsLines: Bool, refuting isRefuted: (Finding) -> Bool) -> Findings {
    let carried = violations.filter(\.usesCarriedValue)
    let newProofCount = stated.violationCount - (violationCount - carried.totalCount)
    let isReplaced = stated.violationCount > 0 && newProofCount >= carried.totalCount
    var findings = omitsLines || isReplaced ? stated : self
    if let doubt, !isRefuted(doubt) { findings.doubt = findings.doubt ?? doubt }
    findings.openViolation = openViolation
    guard !isReplaced else { return findings }
    let proofs = Dictionary(grouping: stated.violations, by: \.group)
    let preferred = violations.map {
      $0.usesCarriedValue ? proofs[$0.group]?.first(where: $0.isTwin) ?? $0 : $0
    }
    return findings.replacingViolations(by: (preferred + stated.violations).uniqued)
  }

  private func replacingViolations(by others: [Finding]) -> Findings {
    var findings = self
    findings.sample = Findings(of: property).sample
    findings.violationCount = 0
    findings.violatedGroups = []
    findings.provenGroups = []
    for violation in others { findings.list(violation) }
    return findings
  }
}
