import RaftTraceChecker
import TraceFormat

/// The sentences of the report's first screen, in sections, and the place at which the page opens.
struct ViewerReport {
  /// Decides how the page lays out an entry's cells; `ItemData` in data.js lists them.
  enum Kind: String { case text, advice, evidence, server, past, step, wrongStep }

  struct Item {
    var kind: Kind
    var entry: ViewerEntry
    /// Nil if the line decides the group.
    var group: GroupID?
  }

  /// The page lists at most this many steps of a story, and as many past incidents.
  private static let rowMaximum = 40
  private static let factMaximum = 4
  /// The opening period includes the faults of servers that began at most this many nanoseconds before the incident.
  private static let preludeMaximum: Int64 = 3_600_000_000_000

  private var sections: [(title: String, items: [Item])] = []
  /// The deciding line, and the period of the current or else the worst incident.
  private var opening: Item?
  private let words: StatisticsSentences
  private let groups: [StatisticsReport.Group]
  /// The clock of each of `groups` that an item has needed.
  private var clocks: [Int: TimelineClock] = [:]

  /// - Parameter values: what a read that breaks linearizability could have returned.
  init(_ headline: Headline, values: String?, _ result: CheckResult) {
    let diagnosis = result.diagnosis
    words = StatisticsSentences(forDiagrams: result)
    groups = diagnosis.statistics?.groups ?? []
    if let behavior = headline.behavior {
      add(behavior)
    } else if let story = headline.story, let account = headline.sparedCluster {
      add(story, values: values)
      addBeforeStory(account)
    } else if let story = headline.story {
      add(story, values: values)
      let incidents =
        diagnosis.story != nil && words.recording.kind != .test ? diagnosis.cluster?.incidents : nil
      if let account = headline.violatedCluster { addDataAtRisk(in: account) }
      if headline.violatedCluster?.endangering?.holders.isEmpty != false { addRepair(incidents ?? []) }
    } else if let cluster = headline.cluster {
      add(cluster)
    }
    sections.removeAll(where: \.items.isEmpty)
  }

  var lines: [SourcePosition] { (sections.flatMap(\.items) + opening.asList).flatMap(\.entry.lines) }

  /// Writes the members `report` and `opening` of `TraceData`.
  func write(to json: inout JSONWriter, runs: [ViewerRun], _ derivations: DerivationJSON) {
    func write(_ item: Item, to json: inout JSONWriter) {
      let lines = item.entry.lines
      let own = runs.firstIndex { $0.group == item.group }
      let run = own ?? runs.firstIndex { run in lines.contains { !run.steps(at: $0).isEmpty } }
      json.member("kind", item.kind.rawValue)
      json.member("run", run ?? -1)
      var entry = item.entry
      if own == nil { entry.period = nil }
      entry.write(to: &json, run: runs[run ?? 0], derivations)
    }
    json.objects("report", sections) { json, section in
      json.member("title", section.title)
      json.objects("items", section.items) { write($1, to: &$0) }
    }
    if let opening { json.object("opening") { write(opening, to: &$0) } }
  }

  private func item(_ kind: Kind, _ cells: String..., line: SourcePosition? = nil) -> Item {
    Item(kind: kind, entry: ViewerEntry(cells: cells, line: line))
  }

  /// A paragraph, unless it has no text.
  private func text(_ label: String = "", _ text: String?) -> [Item] {
    text.flatMap { $0.isEmpty ? nil : item(.text, label, $0) }.asList
  }

  private func advice(for incident: Incident) -> [Item] {
    incident.advice(words).map { item(.advice, $0.label, $0.text) }
  }

  private func evidence(_ facts: some Sequence<any Fact>) -> [Item] {
    facts.prefix(Self.factMaximum).map { item(.evidence, "", words.sentence($0), line: $0.mainLine) }
  }

  private mutating func add(_ account: BehaviorAccount) {
    let steps = account.steps.compactMap { account.words[$0] }.map { state in
      var step = item(
        state.number == account.markedState ? .wrongStep : .step, "\(state.number)",
        account.words.sentence(of: state), account.words.label(of: state) ?? "", line: state.position)
      step.group = account.group
      return step
    }
    let conclusion =
      account.findings.flatMap { text($0.label, $0.text) } + text("", account.ending)
      + account.asides.flatMap { text($0.label, $0.text) }
    sections = [("", text("", account.opening) + conclusion), ("States", steps)]
    opening = steps.first { $0.kind == .wrongStep } ?? steps.last
  }

  private mutating func add(_ story: RunStory, values: String?) {
    func row(_ step: RunStory.Step) -> Item {
      let caller = step.line?.caller.map { words.name($0) }.flatMap { step.sentence.contains($0) ? nil : $0 }
      return item(step.isWrong ? .wrongStep : .step, "", step.sentence, caller ?? "", line: step.line)
    }
    let failures = story.failures.prefix(Self.rowMaximum).map(row)
    let steps = story.steps(atMost: Self.rowMaximum).map(row)
    let omitted = story.steps.count - steps.count
    let conclusion: [[Item]] = [
      text(story.cause?.label ?? "", story.cause?.text),
      text("", (story.remarks + story.testerFaults.asList).joined(separator: " ")),
      text("Values:", values), text("Rule:", story.rule), text("Damage:", story.damage),
      text("Look at:", story.steps.first(where: \.isWrong)?.line?.caller.map { words.name($0) }),
      text("Hint:", story.advice),
      text(story.alsoViolatedLabel, story.alsoViolated.joined(separator: ", ")),
      text("Also seen:", story.alsoSeen.joined(separator: " ")),
    ]
    let rest = text("", omitted > 0 ? "and \(Numerals.count(omitted, "more line"))" : nil)
    sections = [("", failures + conclusion.flatMap { $0 }), ("Steps", steps + rest)]
    opening = steps.first { $0.kind == .wrongStep } ?? failures.first ?? steps.last
  }

  /// Puts the cluster's state, the data at risk and the action before the story of a violation.
  private mutating func addDataAtRisk(in account: ClusterAccount) {
    guard let incident = account.endangering else { return }
    let state = text("\(account.state.word):", account.paragraph)
    let data = text(IncidentSentences.dataLabel, IncidentSentences(incident, words).dataAtRisk)
    let steps = advice(for: incident)
    sections.insert(("", state + data + steps.prefix(1)), at: 0)
    if !incident.holders.isEmpty { sections.append(("What to do", Array(steps.dropFirst()))) }
  }

  /// Puts the state, the faults and the repairs of a cluster before the story of a violation that has spared its data.
  private mutating func addBeforeStory(_ account: ClusterAccount) {
    let story = sections
    let wrongStep = opening
    add(account)
    sections[0].items = text("\(account.state.word):", account.paragraph)
    sections += story
    opening = wrongStep
  }

  /// Adds what an operator can do about the loss of state that led to a violation.
  private mutating func addRepair(_ incidents: [Incident]) {
    guard let loss = incidents.lossOfState else { return }
    sections.append(("What to do", text("", loss.explanation(words)) + advice(for: loss)))
  }

  private mutating func add(_ account: ClusterAccount) {
    let remarks = text("", account.remarks.joined(separator: " "))
    let rows = account.rows.map { row in
      placed(
        item(.server, row.servers, row.condition, row.reason, line: row.line), claims: row.claims,
        incident: row.claims.isEmpty ? row.incident : nil, near: account.group)
    }
    var faults = [Item]()
    var leads = [Item]()
    for finding in account.findings(words) {
      let (lead, rest) = items(of: finding, near: account.group)
      leads.append(lead)
      faults += rest
    }
    if leads.isEmpty { faults = evidence(account.errors.map { $0 as any Fact }) }
    if account.needsMore, let situation = account.group.situation {
      faults += situation.survivor.map { text(words.label(of: $0), words.sentence($0)) } ?? []
      faults += text("", words.request(forLogsOf: situation))
    }
    let shown = account.earlier(atMost: Self.rowMaximum)
    let past = shown.map {
      placed(item(.past, $0.age, $0.sentence, line: $0.line), incident: $0.incident, near: account.group)
    }
    let omitted = account.earlier.count - shown.count
    sections = [
      ("", remarks), (String((account.rowsTitle ?? "").dropLast()), rows), ("Diagnosis", faults),
      (account.earlierTitle, past + text("", omitted > 0 ? "and \(Numerals.grouped(omitted)) more" : nil)),
    ]
    opening =
      leads.first.map { widened($0, to: rows) } ?? rows.first ?? faults.first { $0.entry.line != nil }
      ?? zip(shown, past).first { $0.0.place == 0 }?.1
      ?? Item(kind: .text, entry: ViewerEntry(cells: []), group: account.group.group)
    opening?.entry.derivation = nil
  }

  /// The sentence of a finding, and all that the page shows of it.
  private mutating func items(of finding: ClusterAccount.Finding, near main: StatisticsReport.Group) -> (
    lead: Item, all: [Item]
  ) {
    let label = finding.heading?.label ?? ""
    switch finding.source {
    case .incident(let says):
      let lead = placed(
        item(.text, label, finding.heading?.text ?? says.summary, line: says.line), incident: says.incident,
        near: main)
      let deciding = says.decidingLine.map { item(.evidence, "", $0.text, line: $0.position) }
      let quoted =
        finding.quotations.isEmpty ? deciding.asList : evidence(finding.quotations.map { $0 as any Fact })
      let steps = says.fullAdvice.filter { finding.isAdvised && !finding.earlierAdvice.contains($0.text) }
      let shown = paragraph(lead, quoted + evidence(finding.support), isSaid: finding.isStated)
      let data = text(IncidentSentences.dataLabel, says.dataAtRisk)
      // The page sets commands as code only in a text, and not in its label.
      return (lead, data + shown + steps.map { item(.advice, $0.label.filter { $0 != "`" }, $0.text) })
    case .warning(let warning):
      var lead = placed(
        item(.text, label, finding.heading?.text ?? "", line: warning.facts[0].mainLine),
        near: groups.first { $0.group == warning.group } ?? main)
      var builder = DerivationBuilder(words)
      lead.entry.derivation = builder.derive(warning, facts: Self.factMaximum, in: groups)
      let advice = finding.isAdvised ? [item(.advice, "What to do:", warning.advice(isTest: false))] : []
      return (lead, paragraph(lead, evidence(finding.support), isSaid: finding.isStated) + advice)
    }
  }

  /// A sentence and its evidence.
  ///
  /// If the headline has said it, the evidence takes over its "Why?".
  private func paragraph(_ lead: Item, _ evidence: [Item], isSaid: Bool) -> [Item] {
    guard isSaid else { return [lead] + evidence }
    guard var first = evidence.first else { return [] }
    first.group = lead.group
    first.entry.derivation = lead.entry.derivation
    return [first] + evidence.dropFirst()
  }

  private func widened(_ lead: Item, to rows: [Item]) -> Item {
    guard let period = lead.entry.period else { return lead }
    let begins = rows.filter { $0.group == lead.group }.compactMap(\.entry.period?.lowerBound)
    let begin = begins.filter { period.lowerBound &- $0 <= Self.preludeMaximum }.min() ?? .max
    var item = lead
    item.entry.period = min(begin, period.lowerBound)...period.upperBound
    return item
  }

  /// The item with the group, the derivation and the period of its claims or its incident.
  private mutating func placed(
    _ item: Item, claims: [Claim] = [], incident: Incident? = nil, near main: StatisticsReport.Group
  ) -> Item {
    let owner = groups.firstIndex { group in
      incident.map(group.incidents.contains) ?? claims.first.map(group.isSource) ?? false
    }
    guard let number = owner ?? groups.firstIndex(where: { $0.group == main.group }) else { return item }
    let group = groups[number]
    let clock = clocks[number] ?? TimelineClock(group, marked: [])
    clocks[number] = clock
    var item = item
    var builder = DerivationBuilder(words)
    item.group = group.group
    if owner != nil {
      item.entry.derivation =
        incident.map { builder.derive($0, in: group) }
        ?? builder.derive("", from: claims, in: group)
    }
    if let incident { item.entry.skipRestatements(of: incident) }
    guard clock.scale == .time else { return item }
    item.entry.period =
      incident.map { clock.period(of: $0, in: group.history) }
      ?? item.entry.line.flatMap { clock.at($0, of: nil) }.map { $0...$0 }
    return item
  }
}
