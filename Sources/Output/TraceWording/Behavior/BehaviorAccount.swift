package import RaftTraceChecker
import TraceFormat

/// What every form of the report says about a model checker's behavior.
///
/// It takes the `CheckReport`, whose ruling has already chosen the wrong step, and chooses the sentences of each part of a
/// report; `BehaviorSentences` words a single step. The *failure* is always the model checker's own result, and the *violation* is ours.
/// The text, JSON, Markdown, the diagrams and the viewer read it. `BehaviorReportTests` and `BehaviorCauseTests` test it.
package struct BehaviorAccount {
  package let group: GroupID
  package let words: BehaviorSentences
  /// Nil if Raft's rules hold.
  @Indirect package private(set) var fault: Fault?
  @Indirect private var report: CheckReport
  @Indirect private var context: ReportContext
  /// The finding whose name follows VIOLATES.
  package let violation: Finding?
  /// The steps that every output shows.
  package let told: Story

  /// Nil unless the input is the states of a model.
  package init?(_ report: CheckReport, context: ReportContext) {
    let behaviors = context.behaviors
    guard !behaviors.isEmpty, let group = report.chosenBehavior else {
      return nil
    }
    let diagnosis = context.diagnosis(of: report)
    let leading = report.leadingFinding(diagnosis)
    if (leading?.group).mayEqual(group) {
      violation = leading
    } else {
      violation = report.distinctFindings.first { $0.group == group }
    }
    guard let behavior = context.recording.behaviors[group] else { return nil }
    self.group = group
    self.report = report
    self.context = context
    let fault = report.fault(ofBehavior: group)
    var words = BehaviorSentences(behavior, sentences: Sentences(symbols: context.symbols))
    // Without a cause, the reader must find it in the values.
    if fault?.namesCause != true { words.detail = .values }
    self.fault = fault
    self.words = words
    told = Story(of: behavior, in: group, report)
  }

  package var behavior: CheckedBehavior { words.behavior }

  /// A step that Raft does not allow, or else the violation that shows.
  package var wrongStep: Finding? { fault?.finding }

  /// The number of the state to which that step leads.
  package var wrongState: Int? { wrongStep.map(behavior.state(of:)) }

  /// The state whose step breaks a rule; a step that only shows damage may be legal, and gets no mark.
  package var markedState: Int? { wrongStep?.mayFollowFault == true ? nil : wrongState }

  /// The violation of Raft's safety that the wrong step leads to, and the state that completes it.
  package var outcome: (state: Int, violation: Finding)? {
    guard let damage = fault?.damage else { return nil }
    return (behavior.state(of: damage), damage)
  }

  /// The first wrong step of each kind on which the failure does not depend; without `fault`, they do no harm.
  package var otherSteps: [Finding] { fault?.others ?? report.oddSteps[group] ?? [] }

  // MARK: - The headline

  /// The clause after the verdict; without a violation of Raft, the model checker's own result is part of it.
  package var headline: String {
    if let wrongStep, !namesOtherGuarantee(wrongStep) { return words.headline(wrongStep) }
    if wrongStep != nil, let leading = violation, !leading.isRefutation, let damage = words.damage(leading) {
      return damage
    }
    if let violation { return words.sentences.fault(violation) }
    if let reason = InconclusiveReason(report, context: context) {
      return words.failureClause.map { "\($0); \(reason.clause)" } ?? reason.clause
    }
    let extent = context.unfinishedCount > 0 ? " in the part that was read" : ""
    let clause = "no violation of \(scope)\(extent)"
    guard let failure = words.failureClause else { return clause }
    return "\(followsAllRules ? "Raft's rules hold" : clause), but \(failure)"
  }

  /// Whether the whole behavior was read and checked, and no step departs from the paper.
  private var followsAllRules: Bool {
    // All of it was read.
    guard context.unfinishedCount == 0, context.tally.badLines == 0, words.gaps == nil else { return false }
    // All of it was checked.
    guard !report.isRestricted, behavior.unreadMembership == nil else { return false }
    guard report.conformance?.isPartial != true else { return false }
    return !report.departingGroups.contains(group) && asides.isEmpty
  }

  /// Whether the step's sentence would describe another property of Figure 3 than the one that follows VIOLATES.
  private func namesOtherGuarantee(_ step: Finding) -> Bool {
    guard let leading = violation, !leading.isRefutation else { return false }
    return step.property != leading.property && step.violatesGuarantee
  }

  /// The title of a picture, which begins with the model checker's result unless Raft is violated.
  package var title: String? {
    guard violation == nil, let failure = words.failureClause else { return nil }
    // The name of an invariant keeps its spelling.
    if let name = behavior.failure?.name, failure.hasPrefix(VisibleText.escaped(name)) { return failure }
    return failure.withCapital
  }

  /// What the check found, for a picture whose title is the model checker's result.
  package var assessment: String {
    let clause = InconclusiveReason(report, context: context).map { "Inconclusive: \($0.clause)" }
    return (clause ?? "This check found no violation of \(scope)") + "."
  }

  private var scope: String { report.isRestricted ? "the chosen properties" : "Raft's safety" }

  // MARK: - The opening

  /// Nil unless the violation is a missing quorum of members that the states do not show, and no damage follows.
  private var assumedMembers: String? {
    let lacksQuorum = [.leaderHasVotes, .commitNeedsQuorum].contains(fault?.rule)
    let showsMembers =
      behavior.usedVariables["configuration"] != nil || !behavior.configurationEntries.isEmpty
    let hasDamage = report.violations.contains { $0.group == group && Damage($0.property) != nil }
    guard lacksQuorum, !showsMembers, !hasDamage else { return nil }
    return "This is wrong only if the members never change; the states do not show them."
  }

  /// How the states differ from a whole behavior.
  package var caveats: [String] {
    [words.origin, words.gaps, words.cut, words.uncheckedQuorums, assumedMembers].compactMap { $0 }
  }

  /// The model checker's verdict, and how the check relates to it.
  package var opening: String {
    Self.paragraph([
      Self.choice(of: group, among: context.recording.behaviors), words.origin, statedFailure, words.cut,
      wrongPlace, doubt,
      words.gaps,
    ])
  }

  /// Which of several behaviors a report is about; nil if there is one.
  package static func choice(of group: GroupID, among behaviors: [GroupID: CheckedBehavior]) -> String? {
    let groups = behaviors.keys.sorted()
    guard groups.count > 1, let place = groups.firstIndex(of: group) else { return nil }
    return "Of \(groups.count) behaviors, this is behavior \(place + 1)."
  }

  /// The first line already has the failure if nothing is violated, so this only says who reports it.
  private var statedFailure: String? {
    guard title != nil else { return words.statedFailure }
    return "\(VisibleText.escaped(behavior.checker ?? "The model checker")) reports that failure."
  }

  private var wrongPlace: String? {
    guard let wrongStep, let wrongState else {
      return violation.map { "The violation is in \(place(of: $0.position))." }
    }
    if wrongStep.onlyShowsFault { return "The violation of Raft shows in state \(wrongState)." }
    if words[wrongState]?.followsGap == true {
      return "The wrong step shows in state \(wrongState), after a gap."
    }
    let isLastStep = wrongState == words.finalState?.number
    if behavior.failure != nil, isLastStep { return "The wrong step is the last one." }
    return "The wrong step leads to state \(wrongState)."
  }

  /// Nil unless the failure is not known to depend on the wrong step.
  package var hedge: String? {
    guard fault?.explainsFailure == false, behavior.failure != nil else { return nil }
    return "The failure may have another cause."
  }

  /// Why the check may not explain the model checker's verdict.
  private var doubt: String? {
    guard let failure = behavior.failure else { return nil }
    guard report.verdict != .inconclusive else {
      return showsChoiceOfSteps ? "These steps wrote values related to the last one." : nil
    }
    if [.temporalProperty, .deadlock].contains(failure.kind) { return "This check covers safety only." }
    if let property = failure.name.flatMap(PropertyKind.named(inSpecification:)) {
      switch report.properties.first(where: { $0.kind == property })?.status {
      case .violated?: break
      case .held?: return "This check does not confirm the violation of \(property.name)."
      case .notObservable?, nil: return "This check could not test \(property.name)."
      }
    }
    if wrongStep != nil { return hedge }
    guard failure.conjunct == nil else { return nil }
    return failure.name.map { "This check does not evaluate \(VisibleText.escaped($0))." }
  }

  /// Whether the report shows more than the last step of a finite behavior, but not all.
  private var showsChoiceOfSteps: Bool {
    guard behavior.ending == .finite else { return false }
    let shownCount = rankedSteps.count
    return shownCount > 1 && shownCount < behavior.states.count - 1
  }

  // MARK: - The steps and the findings

  /// The states whose steps tell the story, in ascending order.
  package var steps: [Int] { rankedSteps.sorted() }

  /// The same, the most important first.
  package var rankedSteps: [Int] { told.ranked.compactMap(\.state) }

  /// The labelled sentences that follow the steps.
  package var findings: [(label: String, text: String)] { findings(isBrief: false) }

  package func findings(isBrief: Bool) -> [(label: String, text: String)] {
    guard let wrongStep else { return words.reason }
    let cause = Self.paragraph([words.cause(wrongStep), assumedMembers])
    let isAboutHeadline = wrongStep.onlyShowsFault && namesOtherGuarantee(wrongStep)
    let stated = isAboutHeadline ? violation ?? wrongStep : wrongStep
    var findings = [(label: label(ofCause: wrongStep), text: cause), ("Rule:", words.rule(stated))]
    let result = result(of: wrongStep)
    if let result {
      let clash = isBrief ? "" : ": " + words.sentences.explanation(of: result.violation).headline
      findings.append(("Result:", "State \(result.state) violates \(result.violation.name)\(clash)."))
    }
    let named = [name, stated.name, result?.violation.name]
    let violated = report.violations.filter { $0.group == group }
    // The line with the rule already states the property that repeats it.
    let rule = fault?.rule
    let worthNaming = violated.filter { !isBrief || $0.rule == nil || $0.rule != rule }
    let others = worthNaming.map(\.name).uniqued.filter { !named.contains($0) }
    if !others.isEmpty {
      findings.append(("Also violated:", others.joined(separator: ", ")))
    }
    return words.reason + findings
  }

  /// The name after VIOLATES; nil if nothing is violated.
  package var name: String? {
    let damage = fault?.damage
    return violation.map { report.name(of: $0, damage: damage) }
  }

  /// The damage, unless the sentence about the wrong step already states it.
  private func result(of step: Finding) -> (state: Int, violation: Finding)? {
    guard let outcome else { return nil }
    if outcome.state > behavior.state(of: step) { return outcome }
    // One step may both break a rule and violate a property of Figure 3.
    guard step.isRefutation, outcome.violation.violatesGuarantee else { return nil }
    return outcome
  }

  private func label(ofCause step: Finding) -> String {
    if step.onlyShowsFault { return "Cause unknown:" }
    if hedge != nil { return "Wrong step:" }
    return "Cause:"
  }

  /// What the last step did and what it leaves, unless a wrong step explains the failure; and a loop or stuttering.
  package var ending: String {
    guard wrongStep == nil else { return words.continuation ?? "" }
    return Self.paragraph([words.continuation ?? words.lastStep, words.finalRoles])
  }

  /// The other wrong steps, and the deviations from the paper.
  package var asides: [(label: String, text: String)] {
    let label = report.verdict == .violates ? "Also wrong:" : "Odd step:"
    let wrong = otherSteps.map { (label, "In \(place(of: $0.lastLine.position)), \(words.headline($0)).") }
    let told = otherSteps.map(\.name)
    let untold = report.deviations.filter { !told.contains($0.rule.name) }
    let deviations = untold.compactMap(\.lines.first).map { line in
      let isSafe = !line.mayBeHarmful
      let step = "In \(place(of: line.position)), \(words.sentences.fault(line))."
      return ("Deviation:", isSafe ? "\(step) That alone is safe." : step)
    }
    return wrong + deviations
  }

  // MARK: - What was read

  /// The number of states that were read, including those of FizzBee that lie within one step.
  package var stateCount: Int {
    let count = behavior.states.count + behavior.droppedStates
    guard behavior.origin == .printed, words.gaps == nil, let last = behavior.states.last else {
      return count
    }
    return max(count, last.number)
  }

  /// What was read, and what the verdict does not cover.
  package func coverage(variableMaximum: Int = .max) -> String {
    let qualifier = behavior.qualifier.map { " of \(VisibleText.escaped($0))" } ?? ""
    let states = Numerals.count(stateCount, "state") + qualifier
    if behavior.hasNoServers {
      return "Read \(states). --details has all steps, and a mapping if this is Raft."
    }
    return Self.paragraph([
      words.uncheckedQuorums, "Read \(states) (--details).", droppedStates,
      ignoredVariables(maximum: variableMaximum), uncheckedProperties,
    ])
  }

  private var droppedStates: String? {
    guard behavior.droppedStates != 0 else { return nil }
    return "The search for the wrong step omits \(Numerals.grouped(behavior.droppedStates)) of them."
  }

  private func ignoredVariables(maximum: Int) -> String? {
    let unused = behavior.unusedVariables.map { VisibleText.escaped($0) }
    guard !unused.isEmpty else { return nil }
    let rest = unused.count > maximum ? " and \(unused.count - maximum) more" : ""
    return "Ignored variables: \(unused.prefix(maximum).joined(separator: ", "))\(rest)."
  }

  /// Names the properties of Figure 3 that could not be checked, and counts the others.
  private var uncheckedProperties: String? {
    guard report.verdict != .violates, !report.lacksGuarantees else { return nil }
    let unchecked = report.properties.filter { $0.status == .notObservable }.map(\.kind)
    guard !unchecked.isEmpty else { return nil }
    var names = unchecked.filter(PropertyKind.guarantees.contains).map(\.name)
    let otherCount = unchecked.count - names.count
    if otherCount > 0 {
      let other = names.isEmpty ? "" : "other "
      names.append(Numerals.count(otherCount, "\(other)property", "\(other)properties"))
    }
    return "Could not check \(Numerals.list(names, "or"))."
  }

  // MARK: - Other forms

  /// The result on one line, for a table of many runs.
  package var summary: String {
    if let wrongState { return "\(place(ofState: wrongState)): \(headline)" }
    guard report.verdict == .conforms, let stated = words.statedFailure else { return headline }
    return String(stated.dropLast())
  }

  /// A step on one line: `State 14, Restart(n1): n1 restarts.`.
  package func sentence(_ state: BehaviorState) -> String {
    let label = words.label(of: state).map { ", \($0)" } ?? ""
    return "State \(state.number)\(label): \(words.sentence(of: state))"
  }

  /// The whole account as unwrapped lines.
  package var lines: [String] {
    let steps = steps.compactMap { words[$0] }.map(sentence)
    let remarks = (findings + asides).map { "\($0.label) \($0.text)" }
    return ([opening] + steps + remarks + [ending, coverage()]).filter { !$0.isEmpty }
  }

  /// The state at a position, with its action; `file:line` if the position is in no state of this behavior.
  package func place(of position: SourcePosition) -> String {
    guard let state = behavior.states.first(where: { $0.position == position }) else {
      return words.sentences.location(position)
    }
    return place(ofState: state.number)
  }

  private func place(ofState number: Int) -> String {
    guard let action = words[number].flatMap(words.action) else { return "state \(number)" }
    return "state \(number) (\(VisibleText.escaped(action.name)))"
  }

  private static func paragraph(_ sentences: [String?]) -> String {
    sentences.compactMap { $0 }.joined(separator: " ")
  }
}

extension ReportContext {
  /// The behaviors in the order of their groups; none if the input is to be reported as a test or a cluster.
  var behaviors: [(key: GroupID, value: CheckedBehavior)] {
    guard recording.kind.mayEqual(.model) else { return [] }
    return recording.behaviors.filter { !$0.value.states.isEmpty || !$0.value.missingParts.isEmpty }
      .sorted { $0.key < $1.key }
  }
}

extension PropertyKind {
  /// The property that an invariant of a TLA+ or FizzBee specification is named after; nil if there is none.
  fileprivate static func named(inSpecification name: String) -> PropertyKind? {
    let letters = name.lowercased().filter(\.isLetter)
    let stem = letters.hasSuffix("inv") ? String(letters.dropLast(3)) : letters
    return all.first { $0.name.lowercased() == stem } ?? synonyms[stem]
  }

  private static let synonyms: [String: PropertyKind] = [
    "atmostoneleaderperterm": .electionSafety, "oneleaderperterm": .electionSafety,
    "morethanoneleader": .electionSafety, "commitindexmonotonic": .commitMonotonic,
    "monotoniccommitindex": .commitMonotonic, "monotonicterm": .termMonotonic,
    "leaderhasallackedvalues": .leaderCompleteness, "nologdivergence": .stateMachineSafety,
  ]
}
