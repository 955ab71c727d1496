/// Gathers the violations of one property; counts all and keeps the first few of each sort.
struct Findings {
  /// The most violations that a report lists for one property.
  static let violationMaximum = 20

  let property: PropertyKind
  private var sample = FindingSample<Finding>(maximum: violationMaximum)
  var violations: [Finding] { sample.findings }
  private(set) var violationCount = 0
  private var violatedGroups: Set<GroupID> = []
  /// The number of checks performed.
  private(set) var facts = 0

  init(of property: PropertyKind) { self.property = property }

  /// Counts checks that could have found a violation.
  mutating func tested(_ count: Int = 1) { facts += count }

  /// The groups in which the lines leave part of the property open, although it may have held as far as they go.
  var partlyCheckedGroups: Set<GroupID> = []

  /// A violation that a missing line would explain, although nothing shows that one is missing.
  var openViolation: Finding?

  /// The first violation that the input cannot prove.
  private(set) var doubt: Finding?

  mutating func doubt(_ violation: @autoclosure () -> Finding, needing needs: Needs) {
    doubt = doubt ?? violation().doubted(needing: needs)
  }

  func hasViolation(in group: GroupID) -> Bool { violatedGroups.contains(group) }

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
    let violation = violation()
    violatedGroups.insert(violation.group)
    violationCount += 1 + violation.unlistedCount
    sample.add(violation)
  }

  /// The same findings, with a further premise for some of the violations.
  func assuming(_ premise: Needs, where dependsOnIt: (Finding) -> Bool) -> Findings {
    var findings = self
    findings.sample = Findings(of: property).sample
    for violation in violations {
      findings.sample.add(dependsOnIt(violation) ? violation.assuming(premise) : violation)
    }
    return findings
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
  mutating func violate(_ clash: Clash, at event: TraceEvent, witnesses: @autoclosure () -> [Witness]) {
    let property = property
    violate(
      Finding(
        property: property, group: event.group, clash: clash, witnesses: witnesses(),
        firstUnexplained: event.position))
  }

  /// Retracts checks that turned out to decide nothing, and records the missing evidence.
  mutating func retract(_ count: Int, forWantOf reason: String) {
    facts = max(0, facts - count)
    lacks(reason)
  }
}
