/// A violated property or a step that breaks a rule, with the lines that prove it.
///
/// A finding is reported as a violation only if every run that is consistent with the trace has it.
public struct Finding: Hashable, Sendable {
  public var group: GroupID
  /// Nil for a *refutation*, which is about a step that no rule of Raft explains.
  public var property: PropertyKind?
  package var values: Values
  /// In the order in which a person should read them; the last is the `step`.
  package var witnesses: [Witness]
  /// The line at which a correct server would have done otherwise, where one line alone is to blame.
  public var firstUnexplained: SourcePosition?
  /// For a source that logs only some steps, the step that would explain the event if it had a line.
  package var missingStep: MissingStep?
  /// The witness that is the message on which the server probably acted.
  package private(set) var trigger: Witness?
  /// The term that the server of a wrong step has reached at least.
  package internal(set) var term = Term.zero
  /// That server, if the proof need not end with its line.
  private var actor: ServerID?
  /// The state of the record of terms to which the wrong step leads.
  var place: TermRecord.Place?
  /// What the states of the record say about that step, on its own line too; the `causes` begin as those on other lines.
  package private(set) var evidence: [Witness] = []
  package internal(set) var circumstances = Circumstances()
  var gravity = Gravity.ofRule
  /// The other rules that the same line breaks.
  package var furtherBreaches: [Finding] = []
  /// The rule under which the step is listed, if that is not the one of its values.
  var listedRule: Rule?
  /// Whether a step of the record can decide a verdict; otherwise the replay judges it, and it only explains damage.
  var bearsOnVerdict = false
  /// What it takes for granted; in a report, the recording grants so far each of these that is not among the `needs`.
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
    property: PropertyKind?, group: GroupID, values: Values, witnesses: [Witness],
    firstUnexplained: SourcePosition? = nil
  ) {
    self.property = property
    self.group = group
    self.values = values
    self.witnesses = witnesses
    self.firstUnexplained = firstUnexplained
  }

  /// What a rule has found for the property that repeats it.
  ///
  /// - Parameter line: that of the wrong step; nil if no line alone is to blame.
  init(_ values: Values, in group: GroupID, _ witnesses: [Witness], blaming line: SourcePosition?) {
    self.init(
      property: values.property, group: group, values: values, witnesses: witnesses,
      firstUnexplained: line)
  }

  /// Refutes a step.
  package init(group: GroupID, step: Witness, values: Values, causes: [Witness]) {
    self.init(
      property: nil, group: group, values: values, witnesses: causes + [step],
      firstUnexplained: step.position)
  }

  /// Refutes an event; causes on the event's own line are left out.
  init(of event: TraceEvent, _ shown: Statement, _ values: Values, causes: [Witness]) {
    self.init(
      group: event.group, step: event.witness(shown), values: values,
      causes: causes.filter { $0.position != event.position })
  }

  /// Says whose wrong step the values are about.
  package func taken(by server: ServerID, in term: Term) -> Finding {
    var finding = self
    finding.actor = server
    finding.term = term
    return finding
  }

  /// The server that has taken the wrong step.
  package var culprit: ServerID { actor ?? server }

  /// The term of the wrong step; nil if no cited line shows it.
  package var termOfStep: Term? { isRecorded || actor != nil ? term : nil }

  /// Whether two violations say the same, whichever lines show it.
  package func hasValues(of other: Finding) -> Bool {
    values == other.values && actor == other.actor && term == other.term
  }

  package var isRefutation: Bool { property == nil }

  func assuming(_ premise: Needs) -> Finding {
    var finding = self
    finding.premises.formUnion(premise)
    return finding
  }

  /// The same finding, which is proven only if something else is true.
  func needing(_ open: Needs) -> Finding {
    var finding = self
    finding.needs = open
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

  mutating func rest(on facts: [Witness]) {
    evidence = facts
    causes = facts.filter { $0.position != step.position }
  }

  mutating func add(trigger line: Witness?) {
    guard let line, line.position != position else { return }
    trigger = line
    causes = causes.filter { $0.position != line.position } + [line]
  }

  // MARK: - Rules

  /// One finding for each rule that a refuted line breaks, the closest first; empty for a violated property.
  package var breaches: [Finding] {
    guard isRefutation, rule != nil else { return [] }
    var closest = self
    closest.furtherBreaches = []
    return [closest] + furtherBreaches
  }

  /// The rules that the step breaks, or that state the same requirement as the property.
  package var rules: [Rule] { property?.rules ?? breaches.compactMap(\.rule) }

  package var rule: Rule? {
    property == nil ? listedRule ?? ruleOfValues : property?.rule
  }

  /// The property that it violates, or that repeats the rule which the record of terms finds broken.
  var threatenedProperty: PropertyKind? { property ?? violation?.property }

  /// Whether it is what a wrong step leads to.
  var isHarm: Bool { property?.isSymptom == true || Damage(property) != nil }

  /// Whether correct steps can lead to it after a wrong one.
  ///
  /// A server that obeys a leader who should not have been elected removes committed entries.
  package var isSymptom: Bool {
    property?.isSymptom ?? rules.allSatisfy { $0 == .committedNotTruncated }
  }
}

extension Finding: SampledFinding {
  package var sort: FindingSort {
    let cited = isRefutation ? [server] : witnesses.map(\.server).uniqued.sorted()
    return FindingSort(
      rules: brokenRules.map(\.name) + ["\(premises.rawValue)"], group: group,
      servers: values.distinctServers + cited)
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
