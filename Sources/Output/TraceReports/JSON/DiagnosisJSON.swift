import RaftTraceChecker
import TraceFormat
import TraceWording

/// Writes leaders, warnings and the story of a violation as members of a JSON report.
struct DiagnosisJSON {
  private let symbols: TraceSymbols
  private let words: StatisticsSentences
  private let names: UniqueNames
  private let history: HistoryJSON
  let situation: SituationJSON

  init(_ context: ReportContext) {
    symbols = context.symbols
    words = StatisticsSentences(context)
    names = UniqueNames(context.symbols)
    history = HistoryJSON(symbols: symbols, names: names)
    situation = SituationJSON(words: words, names: names)
  }

  /// The members of the report of `check`.
  func write(_ diagnosis: Diagnosis, of report: CheckReport, to writer: inout JSONWriter) {
    if let statistics = diagnosis.statistics {
      writer.array("leaders") { list in
        for group in statistics.groups { writeLeaders(of: group, namesGroup: true, to: &list) }
      }
      writer.objects("history", statistics.groups) { history.write($1, to: &$0) }
      situation.write(statistics.clusters, diagnosis.course(report, symbols), to: &writer)
      let course = diagnosis.ignoringMissingErrors.course(report, symbols)
      course.map { PhasesJSON(situation: situation).write($0, to: &writer) }
      ClaimsJSON(situation: situation).write(statistics, to: &writer)
    }
    write(diagnosis.warnings, to: &writer)
  }

  func writeStory(of diagnosis: Diagnosis, behavior: BehaviorJSON?, to writer: inout JSONWriter) {
    guard let story = diagnosis.story else { return }
    writer.object("story") { writer in
      writer.member("group", symbols[story.group])
      if let behavior, let fault = behavior.account.fault {
        behavior.writeStory(of: fault, to: &writer)
      } else {
        write(story, to: &writer)
      }
      writer.member("consequences", story.consequences.map(\.name))
    }
  }

  /// The members of one group in the report of `stats`.
  func write(_ group: StatisticsReport.Group, to writer: inout JSONWriter) {
    writer.array("leaders") { writeLeaders(of: group, namesGroup: false, to: &$0) }
    writer.object("history") { history.write(group, to: &$0) }
    write(group.warnings, to: &writer)
  }

  /// The leaders in the time window whose terms are known.
  private func writeLeaders(of group: StatisticsReport.Group, namesGroup: Bool, to list: inout JSONWriter) {
    for index in group.shownLeaderships where group.history.leaderships[index].term != nil {
      list.object { writeLeader(index, of: group, namesGroup: namesGroup, to: &$0) }
    }
  }

  func writeLeader(
    _ index: Int, of group: StatisticsReport.Group, namesGroup: Bool, to writer: inout JSONWriter
  ) {
    let leadership = group.history.leaderships[index]
    if namesGroup { writer.member("group", symbols[group.group]) }
    writer.member("term", leadership.term?.rawValue)
    writer.member("server", names[leadership.leader])
    writer.members(of: leadership.start, symbols)
    if let change = group.history.change(before: index) {
      writer.member("previous", names[change.leadership.leader])
      writer.member("reason", StatsFinding(change).reason?.rawValue)
      writer.guessed(["reason": change.isGuess])
    }
    // A model's election needs no cause: the action was enabled.
    writer.member(
      "says",
      words.recording.kind == .model
        ? "elected by a step of the model" : group.history.cause(of: index, words))
  }

  private func write(_ warnings: [ClusterWarning], to writer: inout JSONWriter) {
    writer.objects("warnings", warnings) { write($1, to: &$0) }
  }

  func write(_ warning: ClusterWarning, to writer: inout JSONWriter) {
    writer.member("name", warning.kind.name)
    writer.member("category", warning.kind.category.rawValue)
    writer.member("group", symbols[warning.group])
    writer.member("servers", warning.servers.map { names[$0] })
    writer.member("says", words.title(warning))
    writer.objects("findings", warning.facts) { element, fact in
      element.member("kind", StatsFinding.kindName(of: fact))
      element.member("missingStep", (fact as? UnloggedStep)?.step?.step.rawValue)
      element.member("says", words.sentence(fact))
      element.evidence(fact.lines, symbols)
    }
  }

  private func write(_ fault: Fault, to writer: inout JSONWriter) {
    func write(_ line: Witness, to writer: inout JSONWriter) {
      writer.place(of: line.position, symbols)
      writer.member("server", names[line.server])
      writer.member("says", words.sentences.sentence(line))
    }
    writer.member("rule", fault.rule?.rawValue)
    writer.member("says", words.sentences.explanation(of: fault).headline)
    writer.member("isCertain", fault.isCertain)
    writer.object("step") { write(fault.step, to: &$0) }
    writer.objects("chain", fault.chain) { write($1, to: &$0) }
    writer.member("damage", fault.damage?.name)
  }

  private func write(_ story: ViolationStory, to writer: inout JSONWriter) {
    if let fault = story.fault { writer.object("fault") { write(fault, to: &$0) } }
    if let cause = words.cause(of: story) {
      writer.member("cause", cause.text)
      writer.member("causeIsCertain", cause.isCertain)
    }
    writer.objects("steps", story.told.steps.flatMap(\.facts)) { element, step in
      element.members(of: step.position, symbols)
      element.member("server", names[step.server])
      element.member("part", step.part.rawValue)
      element.member("role", story.told.steps.first { $0.position == step.position }?.part.rawValue)
      element.member("says", words.sentence(step))
    }
  }
}
