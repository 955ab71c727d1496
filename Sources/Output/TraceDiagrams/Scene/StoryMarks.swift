package import RaftTraceChecker
package import TraceFormat

/// The report's story (see `ViolationStory`) for a diagram: its opening sentences and cited lines.
///
/// Without a violation, the evidence of the leading incident and of the warnings is marked instead.
package struct StoryMarks: Sendable {
  /// The number of further violations, of warnings, and of findings per warning that are marked.
  private static let listMaximum = 3

  /// The violated property, or "Raft" for an event that no step explains; nil if nothing is violated.
  package private(set) var property: String?
  /// What happened, without a full stop: "n2 and n3 were both elected leader in term 2".
  private(set) var headline: String
  /// Why the verdict is inconclusive; nil if it is not.
  let inconclusiveReason: String?
  /// The violated rule with its reference, as a sentence that begins with "Rule:".
  private(set) var rule: String?
  /// A sentence that begins with "Cause:" or "Probable cause:", or says that the trace does not show the cause.
  private(set) var cause: String?
  /// What a read that is not linearizable returned, and what it could have returned.
  private var alternatives: String?
  /// Who leads and who is missing when the logs end; nil if something is violated.
  private var finalState: String?
  /// What the report says about a behavior.
  private var account: [String] = []
  /// The log indices that a violation is about: those of its lines, and the one that it says was lost.
  private(set) var violatedIndices: [LogIndex] = []
  /// The names of the other violated properties.
  private(set) var otherProperties: [String] = []
  /// The titles of the marked warnings.
  private(set) var warnings: [String] = []
  /// The number of warnings that are left out of that list.
  private var furtherWarnings = 0
  /// The group of the violation, or else of the first warning.
  private(set) var group: GroupID?
  /// In the order of the report, one per line.
  package private(set) var all: [StoryMark] = []
  /// The index in `all` of each marked line.
  private var places: [SourcePosition: Int] = [:]

  /// - Parameters:
  ///   - behavior: the model checker's behavior that is drawn, whose steps are then marked.
  ///   - includesWarnings: whether the warnings are marked even if there is a violation.
  package init(_ result: CheckResult, behavior: DrawnBehavior? = nil, includesWarnings: Bool = false) {
    let words = StatisticsSentences(forDiagrams: result.symbols)
    let lines = LinePlaces(result.symbols)
    inconclusiveReason = InconclusiveReason(result)?.clause
    headline = inconclusiveReason.map { "Inconclusive: \($0)" } ?? Self.verdict(of: result)
    if let behavior {
      describe(behavior)
      for mark in behavior.marks { add(mark) }
      return
    }
    if let story = result.diagnosis.story {
      describe(story, words)
      markSteps(of: story, words, lines)
      if case .violation(let violation) = story.subject { violatedIndices = violation.clash.index.asList }
      violatedIndices = (violatedIndices + logIndices).uniqued.filter { $0 > .zero }
      markConsequences(of: story, words, lines)
    }
    if !isViolation, let cluster = result.diagnosis.cluster {
      describe(cluster, result.diagnosis.leadingIncident, words, lines)
    }
    if includesWarnings || !isViolation { mark(Self.shownWarnings(of: result.diagnosis), words, lines) }
    if !isViolation { warnings += DeviationSentences.summary(of: result.report).map { [$0] } ?? [] }
    let cited = all.indices.filter { all[$0].part != .context && all[$0].part != .consequence }
    for (number, place) in zip(1..., cited) { all[place].number = number }
  }

  /// The mark of a line, if the report cites it.
  package func mark(at position: SourcePosition) -> StoryMark? { places[position].map { all[$0] } }

  /// The marks that have a number, in the order of their numbers.
  var numbered: [StoryMark] {
    all.filter { $0.number != nil }.sorted { ($0.number ?? 0) < ($1.number ?? 0) }
  }

  /// Numbers the marks of these lines first, in the given order.
  mutating func renumber(startingWith lines: [SourcePosition]) {
    let order = (lines.compactMap { places[$0] } + Array(all.indices)).uniqued.filter {
      all[$0].number != nil
    }
    for (number, place) in zip(1..., order) { all[place].number = number }
  }

  package var isViolation: Bool { property != nil }

  /// The first line of a diagram: "Violates ElectionSafety: n2 and n3 were both elected leader in term 2".
  var title: String { property.map { "Violates \($0): \(headline)" } ?? headline }

  /// The sentences that follow the title.
  var explanation: [String] {
    let others = otherProperties.isEmpty ? nil : "Also violated: \(otherProperties.joined(separator: ", "))."
    let further = furtherWarnings > 0 ? ["\(Numerals.count(furtherWarnings, "more warning")) not shown."] : []
    return account + [cause, finalState, alternatives, rule, others].compactMap { $0 }
      + warnings.map { "Warning: \($0)." }
      + further
  }

  /// The log indices that the marked lines are about.
  var logIndices: [LogIndex] { all.flatMap(\.statements).compactMap(\.logIndex).uniqued }

  private static func shownWarnings(of diagnosis: Diagnosis) -> [ClusterWarning] {
    diagnosis.leadingIncident == nil ? diagnosis.warnings : diagnosis.unexplainedWarnings
  }

  /// The headline of a verdict that is not inconclusive.
  private static func verdict(of result: CheckResult) -> String {
    guard result.verdict != .violates else { return "Violates Raft" }
    let isSuspected = shownWarnings(of: result.diagnosis).contains { $0.kind.category == .suspectedViolation }
    return "No \(isSuspected ? "proven " : "")safety violation"
      + (result.wasReadToEnd ? "" : " in the part that was read")
  }

  private mutating func describe(_ story: ViolationStory, _ words: StatisticsSentences) {
    group = story.group
    otherProperties = (story.consequences + story.others).map(\.property.rawValue)
    cause =
      words.cause(of: story).map { "\($0.label) \($0.text)" }
      ?? "The trace proves the violation but does not show its cause."
    switch story.subject {
    case .violation(let violation):
      let description = TraceChecker.description(of: violation.property)
      property = violation.property.rawValue
      headline = words.sentences.title(of: violation)
      alternatives = words.sentences.alternatives(to: violation)
      rule = "Rule: \(description.sentence) (\(description.reference))."
    case .refutation(let refutation):
      property = "Raft"
      headline = words.sentences.fault(refutation)
      rule = refutation.nearMisses.first.map { "Rule: " + words.sentences.rule($0) }
    }
  }

  private mutating func describe(
    _ cluster: StatisticsReport.Group, _ incident: Incident?, _ words: StatisticsSentences,
    _ lines: LinePlaces
  ) {
    finalState = cluster.state(words)?.text
    guard let incident else { return }
    group = cluster.group
    headline += (inconclusiveReason == nil ? ", but " : "; ") + incident.headline(words)
    cause = "\(incident.label): \(incident.sentence(words))"
    let evidence = incident.evidence.prefix(Self.listMaximum).sorted {
      $0.mainLine?.time?.nanoseconds ?? 0 < $1.mainLine?.time?.nanoseconds ?? 0
    }
    for fact in evidence { mark(fact, "evidence", words, lines) }
  }

  private mutating func describe(_ behavior: DrawnBehavior) {
    (group, property) = (behavior.group, behavior.violatedRule)
    account = behavior.explanation.map { $0.label.isEmpty ? $0.text : "\($0.label) \($0.text)" }
    if inconclusiveReason == nil {
      headline = isViolation ? behavior.headline : String(behavior.headline.asSentence.dropLast())
    }
    violatedIndices = (behavior.story?.outcome?.violation.clash.index).asList.filter { $0 > .zero }
  }

  private mutating func markSteps(of story: ViolationStory, _ words: StatisticsSentences, _ lines: LinePlaces)
  {
    for step in story.steps {
      let part = StoryMark.Part(rawValue: step.part.rawValue) ?? .context
      var mark = StoryMark(
        position: step.position, server: step.server, part: part, word: part.rawValue,
        sentences: [words.sentence(step)], location: lines.location(step.position, isNamed: true))
      if case .restarts = story.cause, part == .cause { mark.word = "suspect" }
      if case .refutation(let refutation) = story.subject, step.position == refutation.trigger?.position {
        mark.word = "trigger"
      }
      switch step.content {
      case .statement(let statement):
        mark.statements = [statement]
        mark.sentences = [
          words.sentences.sentence(statement, of: step.server) + words.sentences.caller(of: step.position)
        ]
      case .restart(let recovered): mark.statements = [.started(recovered)]
      case .finding: break
      }
      add(mark)
    }
  }

  /// Marks the further violations that the report lists with their lines.
  private mutating func markConsequences(
    of story: ViolationStory, _ words: StatisticsSentences, _ lines: LinePlaces
  ) {
    // In this case the report lists the further violations by name only.
    if case .violation = story.subject, !story.consequences.isEmpty { return }
    for violation in (story.consequences + story.others).prefix(Self.listMaximum) {
      let isOneFile = Set(violation.witnesses.map(\.position.file)).count == 1
      let last = isOneFile ? violation.witnesses.max { $0.position < $1.position } : violation.witnesses.last
      guard violation.group == story.group, let last, places[last.position] == nil else { continue }
      add(
        StoryMark(
          position: last.position, server: last.server, part: .consequence,
          word: "violates \(violation.property.rawValue)",
          sentences: [words.sentences.sentence(last.statement, of: last.server)],
          location: lines.location(last.position, isNamed: true), statements: [last.statement]))
    }
  }

  private mutating func mark(_ found: [ClusterWarning], _ words: StatisticsSentences, _ lines: LinePlaces) {
    let group = group ?? found.first?.group
    self.group = group
    defer { furtherWarnings = found.count - warnings.count }
    for warning in found.filter({ $0.group == group }).prefix(Self.listMaximum) {
      warnings.append("\(words.title(warning)) [\(warning.kind.name)]")
      for fact in warning.facts.prefix(Self.listMaximum) { mark(fact, "warning", words, lines) }
    }
  }

  private mutating func mark(
    _ fact: any Fact, _ word: String, _ words: StatisticsSentences, _ lines: LinePlaces
  ) {
    guard let line = fact.mainLine, !isViolation || places[line] == nil else { return }
    add(
      StoryMark(
        position: line, server: fact.subject, part: .warning, word: word, sentences: [words.clause(fact)],
        location: lines.location(line, isNamed: true)))
  }

  /// Adds a mark, or joins it with the mark that its line already has.
  private mutating func add(_ mark: StoryMark) {
    guard let place = places[mark.position] else {
      places[mark.position] = all.count
      return all.append(mark)
    }
    all[place].sentences = (all[place].sentences + mark.sentences).uniqued
    all[place].statements += mark.statements
    if mark.part == .cause || all[place].part == .context {
      all[place].part = mark.part
      all[place].word = mark.word
    }
  }
}
