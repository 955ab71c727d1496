/// Drafts a mapping for the logs of a program that no existing mapping describes.
///
/// The logs are read several times, so each call of `open` must return a new reader. The text is a complete, loadable mapping.
///
///     let draft = try MappingDraft(fileCount: 3) { number in LineReader(try ByteSource(path: paths[number])) }
///     print(draft.text)
public struct MappingDraft {
  /// The mapping in YAML.
  public let text: String
  /// What the user should know before using the mapping.
  public private(set) var warnings: [String] = []
  /// The numbers of active rules and of rules that are commented out with a question.
  public let ruleCount: Int
  public let questionCount: Int

  private static let sampleLineCount = 2000
  private static let activeRuleMaximum = 60
  private static let doubtfulRuleMaximum = 20
  private static let openQuestionMaximum = 200

  /// Drafts a mapping; with a `judge`, disables the rules that lead to violations which the logs do not state explicitly.
  public init(
    fileCount: Int, judge: ((TraceSymbols) -> any DraftJudge)? = nil,
    open: @escaping (Int) throws(ReadingError) -> LineReader
  ) throws(ReadingError) {
    let layout = try Self.layout(fileCount, open)
    let hasProcessID = layout.forms.contains { form in
      if case .text(let template) = form { template.contains("{life}") } else { false }
    }
    let survey = try Self.survey(fileCount, layout, open)
    let mergedKey = survey.owners.serverKeys.isEmpty ? survey.owners.mergedKey : nil
    let serverKey = survey.owners.serverKeys.first ?? mergedKey
    let proposer = RuleProposer(survey, hasProcessID: hasProcessID, serverKey: serverKey)
    let isMerge = proposer.merged != nil || mergedKey != nil
    let frame = DraftFrame(
      survey: survey, layout: layout, serverKey: serverKey, isMerge: isMerge,
      namesServers: fileCount > 1 || serverKey != nil)
    var revision = DraftRevision(Self.chosen(proposer.rules()), in: frame, fileCount: fileCount, open: open)
    try revision.run(judge: judge)
    let open = proposer.questions(besides: revision.rules)
    let shown = Array(Self.sorted(open).prefix(Self.openQuestionMaximum))
    text = DraftText(revision.rules, open: shown, in: frame).text(reporting: revision.reports)
    ruleCount = revision.rules.count { $0.question == nil }
    questionCount = revision.rules.count - ruleCount + shown.count
    if shown.count < open.count {
      warnings.append(
        "\(open.count - shown.count) rarer kinds of lines about applying, committing or voting have no question; formats --test lists them"
      )
    }
    if revision.rules.contains(where: {
      $0.event == .applied && !$0.placeholders.values.contains("{payload}")
    }) {
      warnings.append(
        "a rule for applied entries captures no command, so it cannot show that servers applied different ones"
      )
    }
    if survey.linesOfOtherShape * 4 > survey.lines {
      warnings.append(
        "\(survey.linesOfOtherShape) of \(survey.lines) lines have a format that the draft does not recognize"
      )
    }
    if fileCount == 1, !isMerge {
      warnings.append(
        "only one log was given; server names are detected more reliably with the logs of all servers")
    }
    for report in revision.reports { warnings.append("with this draft, check reports \(report)") }
    if revision.doubtCount > 0 {
      warnings.append(
        "some rules or fields are disabled because check would report violations with them; review the comments marked \"Did this happen?\""
      )
    }
    if ruleCount == 0 {
      warnings.append("no line was clear enough for a rule; start with the questions in the draft")
    }
  }

  private static func layout(
    _ fileCount: Int, _ open: (Int) throws(ReadingError) -> LineReader
  ) throws(ReadingError) -> LogLayout {
    var survey = LogLayout.Survey()
    for file in 0..<fileCount {
      let lines = try open(file)
      while let line = try lines.next(), line.number <= sampleLineCount {
        lines.withBytes(of: line) { survey.add($0) }
      }
    }
    return survey.layout()
  }

  private static func survey(
    _ fileCount: Int, _ layout: LogLayout, _ open: (Int) throws(ReadingError) -> LineReader
  ) throws(ReadingError) -> LogSurvey {
    var survey = LogSurvey()
    let empty = DraftText([], in: DraftFrame(survey: survey, layout: layout)).text
    guard let mapping = try? LogMapping(yaml: Array(empty.utf8), file: "draft") else { return survey }
    var matcher = LineMatcher(mapping)
    for file in 0..<fileCount {
      let lines = try open(file)
      survey.begin(file: lines.name)
      while let line = try lines.next() {
        lines.withBytes(of: line) { add($0, line.number, &matcher, layout, to: &survey) }
      }
    }
    return survey
  }

  private static func add(
    _ line: Span<UInt8>, _ number: Int, _ matcher: inout LineMatcher, _ layout: LogLayout,
    to survey: inout LogSurvey
  ) {
    guard let (outcome, contents) = try? matcher.matchContents(of: line), let shape = outcome.shape,
      let message = matcher.withMessage(shape, line.extracting(contents), { $0.copied })
    else { return survey.noteOtherShape() }
    if let beginning = layout.testBeginning, shape == 0 {
      return beginning.isBegun(by: line.copied) ? survey.noteTest() : survey.noteOtherShape()
    }
    if let source = LineEnvelope.source(of: line, before: contents.lowerBound), source.kind == .collector {
      survey.owners.noteSource(source.name)
    }
    switch layout.forms[shape] {
    case .json(let key):
      survey.add(message, keys: KeyedLine(json: line.extracting(contents)), messageKey: key, line: number)
    case .logfmt(let key):
      survey.add(
        message, keys: KeyedLine(logfmt: line.extracting(contents).copied), messageKey: key, line: number)
    case .text: survey.add(message, keys: nil, messageKey: nil, line: number)
    }
  }

  /// Sorts the rules by weight, then by decreasing frequency.
  private static func sorted(_ rules: [DraftRule]) -> [DraftRule] {
    let places = rules.indices.sorted { a, b in
      let (first, second) = (rules[a], rules[b])
      if first.weight != second.weight { return first.weight < second.weight }
      return first.shape.count != second.shape.count ? first.shape.count > second.shape.count : a < b
    }
    return places.map { rules[$0] }
  }

  private static func chosen(_ rules: [DraftRule]) -> [DraftRule] {
    let sorted = sorted(rules)
    let active = sorted.filter { $0.question == nil }.prefix(activeRuleMaximum)
    return Array(active) + sorted.filter { $0.question != nil }.prefix(doubtfulRuleMaximum)
  }
}
