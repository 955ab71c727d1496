/// A violated property or a step that breaks a rule, with the lines that prove it.
///
/// A finding is reported as a violation only if every run that is consistent with the trace has it.
public struct Finding: Hashable, Sendable {
  public var group: GroupID
  /// Nil for a *refutation*, which is about a step that no rule of Raft explains.
  public var property: PropertyKind?
  /// The values that cannot all hold.
  package var clash: Clash
  /// In the order in which a person should read them; the last is the `step`.
  package var witnesses: [Witness]
  /// The line at which a correct server would have done otherwise, where one line alone is to blame.
  public var firstUnexplained: SourcePosition?
  /// For a source that logs only some steps, the step that would explain the event if it had a line.
  package var missingStep: MissingStep?
  /// The witness that is the message on which the server probably acted.
  package private(set) var trigger: Witness?
  /// Holds `recorded` on the heap: it is large, and Swift 6.3's optimizer fails on a stored optional of that type.
  private var recordedSteps: [FaultyStep] = []
  /// What it takes for granted, and the recording grants so far.
  package var premises: Needs = []
  /// What it takes for granted, and the recording does not grant; it is then a *doubt*, and no proof.
  package var needs: Needs = []
  /// Whether a doubt makes the check inconclusive, as damage and contradictions do; other doubts are only cited.
  var withholdsVerdict = false
  /// For a read that is not linearizable, what it could have returned.
  package var readChoice: ReadChoice?
  /// The variables of a specification that were not understood, and in which an earlier step may have gone wrong.
  package internal(set) var unreadVariables: [String] = []
  package var unlistedCount = 0

  package init(
    property: PropertyKind?, group: GroupID, clash: Clash, witnesses: [Witness],
    firstUnexplained: SourcePosition? = nil
  ) {
    self.property = property
    self.group = group
    self.clash = clash
    self.witnesses = witnesses
    self.firstUnexplained = firstUnexplained
  }

  /// What a rule has found for the property that repeats it.
  ///
  /// - Parameter line: that of the wrong step; nil if no line alone is to blame.
  init(_ clash: Clash, in group: GroupID, _ witnesses: [Witness], blaming line: SourcePosition?) {
    self.init(
      property: clash.repeatedProperty, group: group, clash: clash, witnesses: witnesses,
      firstUnexplained: line)
  }

  /// Refutes a step.
  package init(group: GroupID, step: Witness, nearMisses: [NearMiss], causes: [Witness]) {
    self.init(
      property: nil, group: group, clash: .brokenRules(nearMisses), witnesses: causes + [step],
      firstUnexplained: step.position)
  }

  /// Refutes an event; causes on the event's own line are left out.
  init(of event: TraceEvent, _ shown: Statement, _ nearMisses: [NearMiss], causes: [Witness]) {
    self.init(
      group: event.group, step: event.witness(shown), nearMisses: nearMisses,
      causes: causes.filter { $0.position != event.position })
  }

  /// The step as the six rules contradict it, if the record of terms has found it.
  package var recorded: FaultyStep? {
    get { recordedSteps.first }
    set { recordedSteps = newValue.asList }
  }

  package var isRefutation: Bool { property == nil }

  func assuming(_ premise: Needs) -> Finding {
    var finding = self
    finding.premises.formUnion(premise)
    return finding
  }

  /// The same finding as a doubt.
  ///
  /// - Parameter withholdsVerdict: nil leaves that to whether it is damage.
  func doubted(needing open: Needs, withholdsVerdict: Bool? = nil) -> Finding {
    var doubt = alone
    doubt.needs = open
    doubt.withholdsVerdict = withholdsVerdict ?? (Damage(self) != nil)
    return doubt
  }

  /// The name of the property, or else of the rule, as `--only`, `--allow` and `explain` accept it.
  public var name: String { property?.name ?? rule?.name ?? ConformanceDescription.name }

  /// The same name as text reports print it.
  package var displayName: String { Rule.displayName(for: name) }

  // MARK: - Lines

  /// The refuted line, or the one that completes the proof of a violation.
  package var step: Witness { witnesses[witnesses.count - 1] }
  package var server: ServerID { step.server }
  package var shown: Statement { step.statement }

  /// The line to look at first.
  public var position: SourcePosition { firstUnexplained ?? step.position }

  /// The lines before the step on which the conclusion rests.
  package var causes: [Witness] {
    get { witnesses.dropLast() }
    set { witnesses = newValue + [step] }
  }

  mutating func add(trigger line: Witness?) {
    guard let line, line.position != position else { return }
    trigger = line
    causes = causes.filter { $0.position != line.position } + [line]
  }

  // MARK: - Rules

  /// The actions that come closest to explaining a refuted step, closest first; empty for a violated property.
  package var nearMisses: [NearMiss] {
    get { if case .brokenRules(let misses) = clash { misses } else { [] } }
    set { clash = .brokenRules(newValue) }
  }

  /// The rules that the step breaks, or that state the same requirement as the property.
  package var rules: [Rule] { property?.rules ?? nearMisses.map(\.rule) }

  package var rule: Rule? { property?.rule ?? nearMisses.first?.rule }

  /// The property that it violates, or that repeats the rule which the record of terms finds broken.
  var threatenedProperty: PropertyKind? { property ?? recorded?.clash?.repeatedProperty }

  /// Whether it is what a wrong step leads to.
  var isHarm: Bool { property?.isSymptom == true || Damage(property) != nil }

  /// Whether correct steps can lead to it after a wrong one.
  ///
  /// A server that obeys a leader who should not have been elected removes committed entries.
  package var isSymptom: Bool {
    property?.isSymptom ?? nearMisses.allSatisfy { $0.rule == .committedNotTruncated }
  }
}

extension Finding: SampledFinding {
  package var sort: FindingSort {
    let cited = isRefutation ? [server] : witnesses.map(\.server).uniqued.sorted()
    return FindingSort(
      rules: brokenRules.map(\.name) + ["\(premises.rawValue)"], group: group,
      servers: clash.distinctServers + cited)
  }
}

extension CheckReport {
  /// The refutations, and then the violations.
  package var findings: [Finding] { (conformance?.refutations ?? []) + violations }

  /// The same without the refutations whose lines a violation blames.
  package var distinctFindings: [Finding] { ownRefutations + violations }

  /// The finding that a report is about.
  package func leadingFinding(_ diagnosis: Diagnosis) -> Finding? {
    diagnosis.story?.subject ?? distinctFindings.first
  }
}
