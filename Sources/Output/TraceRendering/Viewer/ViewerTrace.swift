package import RaftTraceChecker
package import TraceFormat

/// Everything that the viewer shows of one checked trace.
///
/// It holds every fact about Raft, so that the page only draws. Sources/Support/ViewerAssets/Page/data.js describes the JSON.
package struct ViewerTrace {
  let title: String
  let notes: PictureNotes
  let runs: [ViewerRun]
  @Indirect private(set) var headline: Headline
  @Indirect private var report: CheckReport
  @Indirect private var context: ReportContext
  @Indirect private var recording: ViewerRecording
  private let findings: [PlacedFinding]
  private let firstScreen: ViewerReport
  private(set) var lines: SourceLines

  /// Shows the events that a recording kept.
  package init(_ recording: ViewerRecording, title: String, notes: PictureNotes = PictureNotes()) {
    self.notes = notes
    let symbols = recording.result.symbols
    let headline = Headline(recording.result)
    let course = recording.result.course
    let told = recording.scene
    var records: [GroupID: [ViewerRecording.Record]] = [:]
    for record in recording.records { records[record.event.group, default: []].append(record) }
    let groups = records.keys.sorted().sorted(by: symbols.isListedBefore)
    let runs = (groups.isEmpty ? [TraceSymbols.defaultGroup] : groups).map { group in
      ViewerRun(
        group: group, records: records[group] ?? [], total: recording.groupCounts[group] ?? 0,
        clusters: recording.result.diagnosis.statistics?.groups.filter { $0.group == group } ?? [],
        period: recording.result.diagnosis.statistics?.period,
        conditions: ConditionPlacement(recording.result, group: group), behavior: recording.behaviors[group],
        account: headline.cluster, course: course,
        scene: told?.group == group ? told?.scene : nil,
        words: StatisticsSentences(forDiagrams: recording.result))
    }
    var findings = recording.findings
    let (chosen, beatMarks) = recording.beats
    if let beatMarks, findings.first?.isViolation == true { findings[0].marks = beatMarks }
    self.title = VisibleText.name(title)
    report = recording.result.report
    context = ReportContext(recording.result)
    self.headline = headline
    self.recording = recording
    self.runs = runs
    self.findings = findings.enumerated().map { PlacedFinding($1, in: runs, chosen: $0 == 0 ? chosen : []) }
    let values = findings.first?.details.first { $0.label == "Values:" }?.text
    firstScreen = ViewerReport(headline, values: values, recording.result)
    lines = SourceLines(of: runs, recording, citing: firstScreen.lines)
  }

  /// Shows events that are in memory, with the result of checking them.
  ///
  /// The events must use the result's symbols and positions. In a dialect that is complete and shows messages, a message without an
  /// arrival is still in flight.
  package init(
    events: [TraceEvent], result: CheckResult, title: String, dialect: SourceDialect = SourceDialect()
  ) {
    var recording = ViewerRecording(of: result)
    recording.add(events, dialect: dialect)
    self.init(recording, title: title)
  }

  /// Adds the lines of the input.
  ///
  /// - Parameters:
  ///   - isWhole: false keeps only the lines of events and their neighbours.
  ///   - open: opens the file of a name at its start, or returns nil if it is not an input.
  package mutating func readLines(
    isWhole: Bool = true, limit: Int = defaultLineLimit, _ open: (String) throws -> ByteSource?
  ) rethrows {
    try lines.read(recording, isWhole: isWhole, limit: limit, open)
  }

  /// Nil if the user gave none; a page cannot be bare.
  var userTitle: String? { notes.isBare ? nil : notes.title.map { VisibleText.escaped($0) } }

  package static let defaultLineLimit = 100_000

  private var unit: String { recording.behaviors.isEmpty ? "event" : "state" }

  /// How many events the page holds, as in `106 events`.
  package var extent: String {
    let total = Numerals.count(recording.totalCount + recording.filteredCount, unit)
    let isWhole = recording.filteredCount == 0 && recording.keptCount == recording.totalCount
    return isWhole ? total : "\(Numerals.grouped(recording.keptCount)) of \(total)"
  }

  /// The `TraceData` as UTF-8, without the original lines; it is safe inside a `script` element.
  package var json: [UInt8] {
    var json = JSONWriter(options: .init(escapesHTML: true))
    write(to: &json)
    return json.bytes
  }

  func write(to json: inout JSONWriter) {
    var texts = NumberedValues<String>()
    let words = StepSentences(context.symbols)
    let finalStates = Dictionary(grouping: recording.finalStates) { $0.key.group }
    json.object { json in
      json.member("title", title)
      json.member("userTitle", userTitle)
      json.member("verdict", report.verdict.rawValue)
      if report.isConditional { json.member("isConditional", true) }
      writeReport(to: &json)
      firstScreen.write(to: &json, runs: runs, DerivationJSON(symbols: context.symbols, lines: lines))
      json.member("isFromLogs", headline.behavior == nil && (context.isFromLogs || report.isGuess))
      let isTest = context.recording.kind == .test || findings.contains { $0.finding.failedTest != nil }
      json.member("isTest", isTest)
      writeIDs(words.sentences, to: &json)
      if let key = words.sentences.shortenedNames { json.member("names", key) }
      json.member("kinds", EventCategory.allCases.map(\.plural))
      writeProperties(to: &json)
      json.objects("findings", findings) { json, finding in write(finding, to: &json) }
      json.objects("runs", Array(runs.indices)) { json, number in
        let lanes = (finalStates[runs[number].group] ?? []).map { (server: $0.key.server, state: $0.value) }
        RunJSON(runs[number], finalStates: lanes, test: report.recording.test, words: words)
          .write(to: &json, texts: &texts, lines: lines)
        writeViolations(of: number, to: &json)
        json.rows("userMarks", notes.marks) { json, mark in
          for time in [mark.time, mark.end ?? mark.time] {
            json.value(runs[number].clock.time(time.nanoseconds))
          }
          json.value(VisibleText.escaped(mark.label))
        }
      }
      lines.write(to: &json)
      json.member("texts", texts.values)
    }
  }

  /// Writes the headline, and what the report says about its input.
  private func writeReport(to json: inout JSONWriter) {
    let input = InputAccount(report, context: context)
    let unread = (input.indecision.asList + input.caveats()).map(Self.withoutHints)
    if let story = findings.first?.finding, story.states != nil {
      json.member("headline", story.headline)
      json.member("grade", story.isViolation ? "bad" : "unknown")
      json.member("answers", [String]())
      json.member("summary", Self.withoutHints(headline.behavior?.coverage() ?? ""))
      return json.member("notices", omissions + unread)
    }
    let assessment = headline.assessment
    json.member("state", headline.state?.word)
    json.member("headline", headline.sentence)
    json.member("grade", assessment.grade.rawValue)
    json.objects("answers", [("Safety", assessment.safety), ("Availability", assessment.availability)]) {
      json, answer in
      json.member("question", answer.0)
      json.member("grade", answer.1.grade.rawValue)
      json.member("text", answer.1.text)
    }
    json.member("summary", Self.withoutHints(input.coverage))
    let stated = input.statedVerdict.map { "\($0.place) \($0.text)" }
    json.member(
      "notices",
      input.qualifications + deviations + omissions + unread
        + stated.asList)
  }

  private static func withoutHints(_ text: String) -> String { text.replacing(" (--details)", with: "") }

  /// Writes the name that the log pane shows for each ID.
  private func writeIDs(_ sentences: Sentences, to json: inout JSONWriter) {
    let incidents = recording.result.diagnosis.incidents
    let servers = incidents.contains { $0.cause?.isAboutIDs == true } ? [] : Array(context.symbols.servers)
    json.rows(
      "ids", sentences.renamed(servers).filter { Self.isUnmistakable($0.identity) && !$0.name.isLongID }
    ) {
      json, server in
      json.value(server.identity)
      json.value(server.name)
    }
  }

  /// Whether an ID cannot be a word, a number or a quantity such as `365d`.
  private static func isUnmistakable(_ id: String) -> Bool {
    if id.isLongID { return true }
    guard id.count >= 4, id.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber) }) else { return false }
    if id.count >= 8 { return id.dropFirst().contains(where: \.isUppercase) && !id.allSatisfy(\.isUppercase) }
    return id.allSatisfy(\.isHexDigit) && id.contains(where: \.isNumber)
      && id.dropLast().contains(where: \.isLetter) && Double(id) == nil
  }

  private var deviations: [String] {
    let sentences = Sentences(symbols: context.symbols)
    return DeviationSentences.all(in: report, sentences).map { words in
      let first = words.deviation.lines[0]
      let line = "\(sentences.location(first.position)): \(words.sentence(first))."
      return ["Warning: \(words.title).", line, words.reason, words.advice].compactMap { $0 }
        .joined(separator: " ")
    }
  }

  private var omissions: [String] {
    var notices: [String] = []
    if recording.keptCount < recording.totalCount {
      notices.append(
        "This page holds \(extent): windows around the findings, the beginning and the end. "
          + "The limit is \(Numerals.grouped(recording.limit)) \(unit)s. The check covered all of them."
      )
    }
    if recording.filteredCount > 0 {
      notices.append(
        "The filters on the command line excluded \(Numerals.count(recording.filteredCount, unit)). "
          + "The check covered all of them.")
    }
    return notices
  }

  private func writeProperties(to json: inout JSONWriter) {
    var properties = report.properties.map {
      ($0.kind.name, $0.status, PropertyDescription($0.kind).sentence)
    }
    if let replay = report.conformance, replay.status == .violates || replay.decidesConformity {
      let status: PropertyStatus = replay.status == .violates ? .violated : .held
      properties.append((ConformanceDescription.name, status, ConformanceDescription.sentence))
    }
    json.objects("properties", properties) { json, property in
      json.member("name", property.0)
      json.member("status", property.1.rawValue)
      json.member("rule", property.2)
    }
  }

  private func write(_ placed: PlacedFinding, to json: inout JSONWriter) {
    let isBehavior = placed.finding.states != nil
    json.member("severity", placed.finding.isViolation ? "violation" : isBehavior ? "result" : "warning")
    json.member("name", placed.finding.name)
    json.member("headline", placed.finding.headline)
    json.objects("details", placed.finding.details) { json, detail in
      json.member("label", detail.label)
      json.member("text", detail.text)
    }
    if let derivation = placed.finding.derivation {
      DerivationJSON(symbols: context.symbols, lines: lines).write(derivation, to: &json)
    }
    json.member("run", placed.run ?? -1)
    json.member("step", placed.step ?? -1)
    json.objects("marks", placed.marks) { json, one in
      json.member("step", one.step)
      json.member("number", one.mark.number ?? 0)
      json.member("part", (one.mark.part == .consequence ? .proof : one.mark.part).rawValue)
      json.member("word", one.mark.word)
      json.member("text", one.mark.sentence)
    }
    json.member("story", placed.story)
    json.member("arrows", placed.arrows)
    json.array("indices") { json in
      for index in placed.finding.marks.flatMap(\.statements).compactMap(\.logIndex).uniqued {
        json.numeral(index.rawValue)
      }
    }
  }

  /// Writes the earliest step of a run at which each property is proven to be violated.
  private func writeViolations(of run: Int, to json: inout JSONWriter) {
    let own = findings.enumerated().compactMap { number, placed -> (name: String, step: Int, finding: Int)? in
      guard let name = placed.finding.property, placed.run == run, let step = placed.step else { return nil }
      return (name, step, number)
    }
    var seen: Set<String> = []
    let firsts = own.sorted { ($0.step, $0.finding) < ($1.step, $1.finding) }.filter {
      seen.insert($0.name).inserted
    }
    json.objects("violations", firsts) { json, first in
      json.member("property", first.name)
      json.member("step", first.step)
      json.member("finding", first.finding)
    }
  }
}
