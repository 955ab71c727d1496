package import RaftTraceChecker
package import TraceFormat

/// What every form of the report says about a model checker's behavior.
package struct BehaviorAccount {
  package let group: GroupID
  package let words: BehaviorSentences
  @Indirect package private(set) var story: BehaviorStory
  @Indirect private var report: CheckReport
  @Indirect private var context: ReportContext
  /// The finding whose name follows VIOLATES.
  package let violation: ReportedViolation?
  /// The steps that every output shows.
  package let told: Story

  /// Nil unless the input is the states of a model.
  package init?(_ report: CheckReport, context: ReportContext) {
    let behaviors = context.behaviors
    guard !behaviors.isEmpty, let group = BehaviorStory.chosenGroup(of: report, context.symbols) else {
      return nil
    }
    let diagnosis = context.diagnosis(of: report)
    let leading = ReportedViolation.leading(in: report, diagnosis)
    violation =
      (leading?.group).mayEqual(group)
      ? leading : ReportedViolation.all(in: report).first { $0.group == group }
    guard let behavior = context.symbols.run.behaviors[group] else { return nil }
    self.group = group
    self.report = report
    self.context = context
    let story =
      (behaviors.count == 1 ? diagnosis.behaviorStory : nil) ?? BehaviorStory(behavior, report: report)
    let needsValues = !(report.verdict == .violates && story.namesCause)
    var words = BehaviorSentences(behavior, sentences: Sentences(symbols: context.symbols))
    if needsValues { words.detail = .values }
    self.story = story
    self.words = words
    told = Story(of: behavior, story, report)
  }

  package var behavior: CheckedBehavior { words.behavior }

  package var wrongStep: BehaviorStory.WrongStep? { report.verdict == .violates ? story.wrongStep : nil }

  /// The state whose step breaks a rule; a step that only shows damage may be legal, and gets no mark.
  package var markedState: Int? { wrongStep.flatMap { $0.isSymptom ? nil : $0.state } }

  /// The clause after the verdict; without a violation of Raft, the model checker's own result is part of it.
  package var headline: String {
    if let wrongStep, !namesOtherGuarantee(wrongStep) { return words.headline(wrongStep) }
    if wrongStep != nil, case .property(let leading)? = violation, let damage = words.damage(leading) {
      return damage
    }
    if let violation { return violation.headline(by: words.sentences) }
    if let reason = InconclusiveReason(report, context: context) {
      return words.failureClause.map { "\($0); \(reason.clause)" } ?? reason.clause
    }
    let clause =
      "no violation of \(scope)" + (context.unfinishedCount > 0 ? " in the part that was read" : "")
    guard let failure = words.failureClause else { return clause }
    let isPlain =
      !report.isRestricted && context.unfinishedCount == 0 && context.tally.badLines == 0 && words.gaps == nil
      && behavior.unreadMembership == nil && asides.isEmpty && story.followsRules
      && report.conformance?.isPartial != true
    return "\(isPlain ? "Raft's rules hold" : clause), but \(failure)"
  }

  /// Whether the step's sentence would describe another property of Figure 3 than the one that follows VIOLATES.
  private func namesOtherGuarantee(_ step: BehaviorStory.WrongStep) -> Bool {
    guard let own = step.ground.violation, case .property(let leading)? = violation else { return false }
    return own.kind != leading.kind && PropertyKind.guarantees.contains(own.kind)
  }

  /// The title of a picture, which begins with the model checker's result unless Raft is violated.
  package var title: String? {
    guard violation == nil, let failure = words.failureClause else { return nil }
    let isNamed = behavior.failure?.name.map { failure.hasPrefix(VisibleText.escaped($0)) } ?? false
    return isNamed ? failure : failure.withCapital
  }

  /// What the check found, for a picture whose title is the model checker's result.
  package var assessment: String {
    let clause = InconclusiveReason(report, context: context).map { "Inconclusive: \($0.clause)" }
    return (clause ?? "This check found no violation of \(scope)") + "."
  }

  private var scope: String { report.isRestricted ? "the chosen properties" : "Raft's safety" }

  /// Nil unless the violation is a missing quorum of members that the states do not show, and no damage follows.
  private var assumedMembers: String? {
    let lacksQuorum = [.leaderHasVotes, .commitNeedsQuorum].contains(wrongStep?.rule?.entry)
    let showsMembers =
      behavior.usedVariables["configuration"] != nil || !behavior.configurationEntries.isEmpty
    let hasDamage = report.violations.contains { $0.group == group && Damage($0.kind) != nil }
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
      Self.choice(of: group, context.symbols), words.origin, statedFailure, words.cut, wrongPlace, doubt,
      words.gaps,
    ])
  }

  /// Which of several behaviors a report is about; nil if there is one.
  package static func choice(of group: GroupID, _ symbols: TraceSymbols) -> String? {
    let groups = symbols.run.behaviors.keys.sorted()
    guard groups.count > 1, let place = groups.firstIndex(of: group) else { return nil }
    return "Of \(groups.count) behaviors, this is behavior \(place + 1)."
  }

  /// The first line already has the failure if nothing is violated, so this only says who reports it.
  private var statedFailure: String? {
    guard title != nil else { return words.statedFailure }
    return "\(VisibleText.escaped(behavior.checker ?? "The model checker")) reports that failure."
  }

  private var wrongPlace: String? {
    guard let wrongStep else { return violation?.position.map { "The violation is in \(place(of: $0))." } }
    if wrongStep.onlyShowsFault { return "The violation of Raft shows in state \(wrongStep.state)." }
    if words[wrongStep.state]?.followsGap == true {
      return "The wrong step shows in state \(wrongStep.state), after a gap."
    }
    return behavior.failure != nil && wrongStep.state == words.finalState?.number
      ? "The wrong step is the last one." : "The wrong step leads to state \(wrongStep.state)."
  }

  /// Nil unless the failure is not known to depend on the wrong step.
  package var hedge: String? {
    let isOpen = wrongStep != nil && behavior.failure != nil && !story.explainsFailure
    return isOpen ? "The failure may have another cause." : nil
  }

  /// Why the check may not explain the model checker's verdict.
  private var doubt: String? {
    guard let failure = behavior.failure else { return nil }
    let choice = steps.count < behavior.states.count - 1 && steps.count > 1 && behavior.ending == .finite
    guard report.verdict != .inconclusive else {
      return choice ? "These steps wrote values related to the last one." : nil
    }
    if [.temporalProperty, .deadlock].contains(failure.kind) { return "This check covers safety only." }
    if let property = failure.name.flatMap(PropertyKind.named(inSpecification:)) {
      switch report.properties.first(where: { $0.kind == property })?.status {
      case .violated?: break
      case .held?:
        return "This check does not confirm the violation of \(property.name)."
      case .notObservable?, nil: return "This check could not test \(property.name)."
      }
    }
    if wrongStep != nil { return hedge }
    guard failure.conjunct == nil else { return nil }
    return failure.name.map { "This check does not evaluate \(VisibleText.escaped($0))." }
  }

  /// The states whose steps tell the story, in ascending order.
  package var steps: [Int] { rankedSteps.sorted() }

  /// The same, the most important first.
  package var rankedSteps: [Int] { told.ranked.compactMap(\.state) }

  /// The labelled sentences that follow the steps.
  package var findings: [(label: String, text: String)] { findings(isBrief: false) }

  package func findings(isBrief: Bool) -> [(label: String, text: String)] {
    guard let wrongStep else { return words.reason }
    let cause = Self.paragraph([words.cause(wrongStep), assumedMembers])
    var findings = [(label: label(ofCause: wrongStep), text: cause), ("Rule:", words.rule(wrongStep))]
    if let outcome = story.outcome,
      outcome.state > wrongStep.state
        || PropertyKind.guarantees.contains(outcome.violation.kind) && wrongStep.rule != nil
    {
      let clash = isBrief ? "" : ": " + words.sentences.explanation(of: outcome.violation).headline
      findings.append(
        ("Result:", "State \(outcome.state) violates \(outcome.violation.kind.name)\(clash)."))
    }
    let told = [
      violation?.name, wrongStep.kind,
      findings.count > 2 ? story.outcome?.violation.kind.name : nil,
    ]
    let others = report.violations.filter { $0.group == group }.map(\.kind.name).uniqued
    if case let rest = others.filter({ !told.contains($0) }), !rest.isEmpty {
      let label = findings.count > 2 || violation?.name != "Raft" ? "Also violated:" : "Violated:"
      findings.append((label, rest.joined(separator: ", ")))
    }
    return words.reason + findings
  }

  private func label(ofCause step: BehaviorStory.WrongStep) -> String {
    if step.onlyShowsFault { return "Cause unknown:" }
    if hedge != nil { return "Wrong step:" }
    return "Cause:"
  }

  /// What the last step did and what it leaves, unless a wrong step explains the failure; and a loop or stuttering.
  package var ending: String {
    guard wrongStep == nil else { return words.continuation ?? "" }
    return Self.paragraph([words.continuation ?? words.lastStep, words.finalRoles])
  }

  /// The other wrong steps, and the harmless deviations from the paper.
  package var asides: [(label: String, text: String)] {
    let wrong = story.unrelated.map {
      let sentence = "In \(place(ofState: $0.state)), \(words.headline($0))."
      return report.verdict == .violates ? ("Also wrong:", sentence) : ("Odd step:", sentence)
    }
    let told = story.unrelated.map(\.kind)
    let untold = report.deviations.filter { !told.contains($0.rule.name) }
    let harmless = untold.compactMap(\.lines.first).map {
      ("Deviation:", "In \(place(of: $0.position)), \(words.sentences.fault($0)). That alone is safe.")
    }
    return wrong + harmless
  }

  /// The number of states that were read, including those of FizzBee that lie within one step.
  package var stateCount: Int {
    let count = behavior.states.count + behavior.droppedStates
    return behavior.origin == .printed && words.gaps == nil
      ? max(count, behavior.states.last?.number ?? 0) : count
  }

  /// What was read, and what the verdict does not cover.
  package func coverage(variableMaximum: Int = .max) -> String {
    let states =
      Numerals.count(stateCount, "state")
      + (behavior.qualifier.map { " of \(VisibleText.escaped($0))" } ?? "")
    let read = "Read \(states) (--details)."
    if behavior.hasNoServers {
      return "Read \(states). --details has all steps, and a mapping if this is Raft."
    }
    let unused = behavior.unusedVariables.map { VisibleText.escaped($0) }
    let rest = unused.count > variableMaximum ? " and \(unused.count - variableMaximum) more" : ""
    let open = report.properties.filter { $0.status == .notObservable }.map(\.kind)
    let main = open.filter(PropertyKind.guarantees.contains).map(\.name)
    let other = main.isEmpty ? "" : "other "
    let others = Numerals.count(open.count - main.count, "\(other)property", "\(other)properties")
    return Self.paragraph([
      words.uncheckedQuorums, read,
      behavior.droppedStates == 0
        ? nil : "The search for the wrong step omits \(Numerals.grouped(behavior.droppedStates)) of them.",
      unused.isEmpty
        ? nil : "Ignored variables: \(unused.prefix(variableMaximum).joined(separator: ", "))\(rest).",
      open.isEmpty || report.verdict == .violates || report.lacksGuarantees
        ? nil
        : "Could not check \(Numerals.list(main + (open.count > main.count ? [others] : []), "or")).",
    ])
  }

  /// The result on one line, for a table of many runs.
  package var summary: String {
    if let wrongStep { return "\(place(ofState: wrongStep.state)): \(headline)" }
    guard report.verdict == .conforms, let stated = words.statedFailure else { return headline }
    return String(stated.dropLast())
  }

  /// A step on one line: `State 14, Restart(n1): n1 restarts.`.
  package func sentence(_ state: BehaviorState) -> String {
    "State \(state.number)\(words.label(of: state).map { ", \($0)" } ?? ""): \(words.sentence(of: state))"
  }

  /// The whole account as unwrapped lines.
  package var lines: [String] {
    let steps = steps.compactMap { words[$0] }.map(sentence)
    let remarks = (findings + asides).map { "\($0.label) \($0.text)" }
    return ([opening] + steps + remarks + [ending, coverage()]).filter { !$0.isEmpty }
  }

  /// The state at a position, with its action; `file:line` if the position is in no state of this behavior.
  package func place(of position: SourcePosition) -> String {
    behavior.states.first { $0.position == position }.map { place(ofState: $0.number) }
      ?? words.sentences.location(position)
  }

  private func place(ofState number: Int) -> String {
    "state \(number)"
      + (words[number].flatMap(words.action).map { " (\(VisibleText.escaped($0.name)))" } ?? "")
  }

  private static func paragraph(_ sentences: [String?]) -> String {
    sentences.compactMap { $0 }.joined(separator: " ")
  }
}

extension ReportContext {
  /// The behaviors in the order of their groups; none if the input is to be reported as a test or a cluster.
  var behaviors: [(key: GroupID, value: CheckedBehavior)] {
    guard symbols.run.kind.mayEqual(.model) else { return [] }
    return symbols.run.behaviors.filter { !$0.value.states.isEmpty || !$0.value.missingParts.isEmpty }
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
