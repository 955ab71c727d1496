package import RaftTraceChecker
import TraceFormat
import TraceWording

/// The report's story (see `ViolationStory`) for a diagram: its opening sentences and cited lines.
///
/// Without a violation, the evidence of the leading incident and of the warnings is marked instead.
package struct StoryMarks: Sendable {
  /// The number of further violations, of warnings, and of findings per warning that are marked.
  private static let listMaximum = 3
  /// In characters.
  private static let quotationMaximum = 140

  /// The damaged property, or else the broken rule; nil if nothing is violated.
  package private(set) var property: String?
  /// Whether the report is about a step that no rule of Raft explains.
  private(set) var isAboutRefutation = false
  /// Whether the property is violated only if a guess is right.
  let isSuspected: Bool
  /// Nil if nothing was guessed, or if the verdict's reason says so.
  private let guessRemark: String?
  /// The title of the report: "n2 and n3 were both elected leader in term 2".
  private(set) var headline: String
  /// Why the verdict is inconclusive; nil if it is not.
  let inconclusiveReason: String?
  /// Whether the steps are those of a specification in which no server was recognized.
  package private(set) var hasNoServers = false
  /// The user's title; empty for a bare diagram.
  private let userTitle: String?
  /// What the diagram of a cluster is about; nil for a violation, a test or a model.
  package private(set) var focus: Focus?
  /// The wrong step and its lines; nil if no step is blamed.
  private(set) var finding: CitedFinding?
  /// Nil unless the diagram tells a correct run.
  package private(set) var chapters: Chapters?
  /// The words around every diagram.
  package private(set) var heading = PictureHeading(title: "")
  /// The broken rule and the other violated properties, for a screen reader.
  package private(set) var findings: [String] = []
  /// The warnings that the title does not state.
  package private(set) var warnings: [String] = []
  /// The log indices that a violation is about: those of its lines, and the one that it says was lost.
  package private(set) var violatedIndices: [LogIndex] = []
  /// The vote request that misstates its sender's log, if that is the violation.
  private var misstatement: Finding?
  /// The group of the violation, or else of the first warning.
  package private(set) var group: GroupID?
  /// In the order of the report, one per line.
  package private(set) var all: [StoryMark] = []
  /// The index in `all` of each marked line.
  private var places: [SourcePosition: Int] = [:]

  /// - Parameters:
  ///   - behavior: the model checker's behavior that is drawn, whose steps are then marked.
  ///   - includesWarnings: whether the warnings are marked even if there is a violation.
  ///   - title: replaces the report's sentence; see `PictureNotes`.
  package init(
    _ result: CheckResult, behavior: DrawnBehavior? = nil, includesWarnings: Bool = false,
    title: String? = nil
  ) {
    userTitle = title
    isSuspected = result.report.suspectsViolation
    let isTrusted = result.report.guess == .trusted
    guessRemark = isSuspected || isTrusted ? GuessWords.remark : nil
    let words = StatisticsSentences(forDiagrams: result)
    let lines = LinePlaces(result.symbols)
    let report = Headline(result)
    inconclusiveReason = result.verdict == .inconclusive ? report.clause : nil
    let outcome =
      inconclusiveReason.map { "Inconclusive: \($0)" } ?? String(report.clause.asSentence.dropLast())
    property = report.name
    headline = report.name == nil && report.finding == nil ? outcome : report.title
    if isSuspected { property = result.diagnosis.story.map(result.report.name) }
    isAboutRefutation =
      property != nil && result.report.leadingFinding(result.diagnosis)?.isRefutation == true
    findings =
      (report.story?.rule).asList
      + (report.story?.alsoViolated ?? []).map { "\(result.report.alsoViolatedLabel) \($0)." }
    if let behavior {
      describe(behavior)
      heading = behavior.heading.titled(title)
      for mark in behavior.marks { add(mark) }
      return
    }
    var alternatives: String?
    if let story = result.diagnosis.story {
      group = story.group
      markSteps(of: story, words, lines)
      violatedIndices = story.subject.index.asList
      alternatives = words.sentences.alternatives(to: story.subject)
      if story.subject.rule == .requestShowsOwnLog { misstatement = story.subject }
      violatedIndices = (violatedIndices + logIndices).uniqued.filter { $0 > .zero }
      markConsequences(of: story, words, lines)
    }
    if let cluster = report.cluster { describe(cluster, words, lines) }
    finding = CitedFinding(result, report, words)
    heading = PictureHeading(report, result.verdict, focus: focus, words)
    heading.sentence = alternatives ?? heading.sentence
    heading.remarks += guessRemark.asList
    heading = heading.titled(title)
    if let finding { markLines(of: finding, as: isViolation ? .context : .warning, lines) }
    var shown =
      focus?.incidents.isEmpty == false ? result.diagnosis.unexplainedWarnings : result.diagnosis.ownWarnings
    // In long logs, a warning of days ago does not explain the title.
    if focus?.begin != nil { shown = shown.filter((report.cluster?.warnings ?? []).contains) }
    if includesWarnings || !isViolation { mark(shown, words, lines) }
    let titles = shown.map { words.title($0) }.filter { !headline.lowercased().contains($0.lowercased()) }
    if !isViolation { warnings = titles.map { "Warning: \($0)." } }
    let cited = all.indices.filter { all[$0].part != .context && all[$0].part != .consequence }
    for (number, place) in zip(1..., cited) { all[place].number = number }
  }

  /// Marks the beats in place of the report's lines; a cited line keeps the report's sentence.
  mutating func markOnly(_ beats: Scene, _ lines: LinePlaces) {
    if !isBare, !isSuspected { heading.sentence = beats.damage ?? heading.sentence }
    let marks = beats.all.flatMap { beat in
      let cited = mark(at: beat.position)
      let (part, word): (StoryMark.Part, String) =
        switch beat.part {
        case .origin: (.proof, cited?.part == .cause ? cited?.word ?? "" : "origin")
        case .wrongStep: (.cause, beat.detail ?? "")
        case .damage: (.consequence, "the damage")
        }
      return (beat.companions + [(beat.place, beat.position, beat.server)]).map { _, position, server in
        StoryMark(
          position: position, server: server, part: part, number: beat.number, word: word,
          sentences: mark(at: position)?.sentences ?? [beat.caption],
          location: lines.location(position, isNamed: true),
          statements: mark(at: position)?.statements ?? [])
      }
    }
    all = []
    places = [:]
    for mark in marks { add(mark) }
  }

  /// The mark of a line, if the report cites it.
  package func mark(at position: SourcePosition) -> StoryMark? { places[position].map { all[$0] } }

  /// The event without the log that its server has only claimed to have.
  func withoutMisstatedLog(_ selected: SelectedEvent) -> SelectedEvent {
    guard let misstatement, selected.event.server == misstatement.server,
      selected.event.position >= misstatement.position
    else { return selected }
    var selected = selected
    selected.logAfter = ShownLog()
    if selected.event.position > misstatement.position { selected.logBefore = ShownLog() }
    return selected
  }

  /// The marks that have a number, in the order of their numbers.
  package var numbered: [StoryMark] {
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

  /// Whether the diagram has no title and no prose.
  package var isBare: Bool { userTitle == "" }

  /// The log indices that the marked lines are about.
  package var logIndices: [LogIndex] { all.flatMap(\.statements).compactMap(\.logIndex).uniqued }

  /// Marks the line that decides each incident in focus, or one line for each voter that a quorum lacks.
  private mutating func describe(_ cluster: ClusterAccount, _ words: StatisticsSentences, _ lines: LinePlaces)
  {
    let focus = Focus(cluster)
    self.focus = focus
    guard let first = focus.incidents.first else { return }
    group = cluster.group.group
    let missing = first.missingVoters.map(\.party)
    let others = focus.incidents.dropFirst().filter { !$0.victims.contains(where: missing.contains) }
    let evidence = ([first] + others).prefix(Self.listMaximum).flatMap { incident -> [any Fact] in
      let line = IncidentSentences(incident, words).decidingLine?.position
      let facts =
        incident.evidence.filter { $0.mainLine == line } + incident.evidence.filter { $0.mainLine != line }
      // The heading has the words of a past incident, so only a logged error adds to them.
      guard focus.past == nil else { return Array(facts.filter { $0 is Problem }.prefix(1)) }
      return Array(facts.prefix(min(max(incident.missingVoters.count, 1), Self.listMaximum)))
    }
    for fact in evidence.sorted(byTime: { $0.mainLine?.time }) {
      mark(fact, "evidence", words, lines)
    }
  }

  private mutating func describe(_ behavior: DrawnBehavior) {
    group = behavior.group
    property = behavior.violatedRule
    hasNoServers = behavior.source.hasNoServers
    if behavior.isTitledByFailure {
      headline = behavior.headline
    } else if inconclusiveReason == nil {
      headline = isViolation ? behavior.headline : String(behavior.headline.asSentence.dropLast())
    }
    violatedIndices = (behavior.damage?.index).asList.filter { $0 > .zero }
  }

  private mutating func markSteps(of story: ViolationStory, _ words: StatisticsSentences, _ lines: LinePlaces)
  {
    for step in story.steps {
      let part = StoryMark.Part(rawValue: step.part.rawValue) ?? .context
      var mark = StoryMark(
        position: step.position, server: step.server, part: part, word: part.rawValue,
        sentences: [words.sentence(step)], location: lines.location(step.position, isNamed: true))
      if step.position == story.subject.trigger?.position {
        mark.word = "trigger"
      }
      switch step.content {
      case .statement(let statement):
        mark.statements = [statement]
        mark.sentences = [
          words.sentences.sentence(statement, of: step.server) + words.sentences.caller(of: step.position)
        ]
      case .restart(let recovered): mark.statements = [.started(recovered)]
      case .fact: break
      }
      add(mark)
    }
  }

  /// Marks the story's lines that have no mark yet.
  private mutating func markLines(of finding: CitedFinding, as part: StoryMark.Part, _ lines: LinePlaces) {
    group = finding.group
    for line in finding.lines.filter({ places[$0.position] == nil }) {
      let part = line.step.isContext ? .context : part
      add(
        StoryMark(
          position: line.position, server: line.server, part: part, word: part.rawValue,
          sentences: [line.sentence],
          location: lines.location(line.position, isNamed: true), statements: line.statement.asList))
    }
  }

  /// Tells the run's chapters in place of the warnings, if it has no finding.
  mutating func tellChapters(of group: GroupID, _ result: CheckResult) {
    guard finding == nil, case let report = Headline(result),
      let chapters = report.chapters(of: group, result)
    else { return }
    self.chapters = chapters
    focus = nil
    heading = PictureHeading(
      chapters, report, result.report, result.verdict, StatisticsSentences(forDiagrams: result))
    heading.remarks += guessRemark.asList
    heading = heading.titled(userTitle)
    all = []
    places = [:]
  }

  /// Marks the further violations that the report lists with their lines.
  private mutating func markConsequences(
    of story: ViolationStory, _ words: StatisticsSentences, _ lines: LinePlaces
  ) {
    // In this case the report lists the further violations by name only.
    if !story.subject.isRefutation, !story.consequences.isEmpty { return }
    for violation in (story.consequences + story.others).prefix(Self.listMaximum) {
      let isOneFile = Set(violation.witnesses.map(\.position.file)).count == 1
      let last = isOneFile ? violation.witnesses.max { $0.position < $1.position } : violation.witnesses.last
      guard violation.group == story.group, let last, places[last.position] == nil else { continue }
      add(
        StoryMark(
          position: last.position, server: last.server, part: .consequence,
          word: "\(isSuspected ? "may violate" : "violates") \(violation.name)",
          sentences: [words.sentences.sentence(last.statement, of: last.server)],
          location: lines.location(last.position, isNamed: true), statements: [last.statement]))
    }
  }

  private mutating func mark(_ found: [ClusterWarning], _ words: StatisticsSentences, _ lines: LinePlaces) {
    let group = group ?? found.first?.group
    self.group = group
    for warning in found.filter({ $0.group == group }).prefix(Self.listMaximum) {
      // The heading quotes the tester.
      if warning.kind == .testFailed, focus == nil { continue }
      for fact in warning.facts.prefix(Self.listMaximum) { mark(fact, "warning", words, lines) }
    }
  }

  private mutating func mark(
    _ fact: any Fact, _ word: String, _ words: StatisticsSentences, _ lines: LinePlaces
  ) {
    guard let line = fact.mainLine, !isViolation || places[line] == nil else { return }
    var sentence = words.clause(fact)
    // Of a logged error, a diagram has room for the message, but not for its statistics.
    if let problem = fact as? Problem, let open = sentence.firstIndex(of: "“"),
      let close = sentence.lastIndex(of: "”"), open < close
    {
      let message = ClippedText.words(String(sentence[open..<close]), limit: Self.quotationMaximum)
      sentence = "\(words.name(problem.reporter)) logs \(message)”"
    }
    add(
      StoryMark(
        position: line, server: fact.subject, part: .warning, word: word, sentences: [sentence],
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
