import RaftTraceChecker
import TraceFormat

/// The story of a test without a violation: its failure, a step that did not happen, a deviation, or its leaders.
extension RunStory {
  /// What lost messages, partitions and crashes cause among correct servers.
  private static let symptoms = signsOfMissingServers.union(signsOfElections).union([
    .timeoutTooShort, .slowServer, .snapshotLoop,
  ])
  private static let signsOfMissingServers: Set<WarningKind> = [.noQuorum, .quorumLost, .serverUnavailable]
  private static let signsOfElections: Set<WarningKind> = [
    .splitVotes, .electionStorm, .leaderCrashes, .leaderChurn, .disruptiveServer,
  ]

  mutating func describeTest(
    _ report: CheckReport, _ diagnosis: Diagnosis, failed: [ClusterWarning], _ context: ReportContext
  ) {
    let words = StatisticsSentences(context)
    let groups = diagnosis.statistics?.groups ?? []
    var warnings = diagnosis.notableWarnings.filter { $0.kind != .testFailed }
    // Of several tests in one log, those that passed do not explain a failure.
    if report.groups > 1, !failed.isEmpty,
      failed.allSatisfy({ test in
        test.group != TraceSymbols.defaultGroup || groups.contains { $0.group == test.group }
      })
    {
      warnings.removeAll { warning in !failed.contains { $0.group == warning.group } }
    }
    var deviations = DeviationSentences.all(in: report, words.sentences)[...]
    // If every step is known and the servers recovered, the symptoms of injected faults are no finding.
    let hasRecovered =
      failed.isEmpty && (report.conformance?.completeEvents).isKnownAbove(0)
      && groups.allSatisfy { !$0.history.leaderships.isEmpty }
    // A simulator that crashes servers also fires their timers at random.
    let hasCrashes = groups.contains { !$0.discontinuities.isEmpty }
    var expected = hasRecovered ? Self.symptoms.union(hasCrashes ? [.timerNotReset] : []) : []
    stall = warnings.lazy.compactMap { $0.missingStep?.clause(words) }.first
    // Printed states do not record the tester's faults, and a test that passed has withstood them.
    let hidesFaults = context.inputs.contains { $0.tally.printedStates != nil }
    let hasPassed = failed.isEmpty && context.recording.runnerResults.passedCount > 0
    if hasPassed || stall != nil || hidesFaults && failed.isEmpty { expected.formUnion(Self.symptoms) }
    warnings.removeAll {
      $0.missingStep == nil && (expected.contains($0.kind) || hasRecovered && $0.facts[0] is LaggingCandidate)
    }
    warnings.removeAll { $0.missingStep == nil && failed.isEmpty && toldWarnings.contains($0.kind) }
    let outage = warnings.first { $0.kind == .leaderless }
    var opening = failed.count > 1 ? ["\(failed.count) tests failed."] : failed.map { $0.sentence(words) }
    advice = failed.first?.testerMessage.flatMap(TesterMessages.meaning(of:))
    if let suspect = Self.suspect(in: report, for: failed) {
      opening.append("The probable cause is that \(words.sentences.fault(suspect)).")
      told = Story(of: suspect, as: .probablyWrong, report)
      describe(suspect, words.sentences)
    } else if let first = warnings.first {
      if let outage, first.kind.category == .noLeader, first != outage, first.missingStep == nil {
        opening.append(outage.sentence(words))
        warnings.removeAll { $0 == outage }
      }
      let isProbable = first.missingStep?.isProbable == true
      opening.append(isProbable ? "The probable cause is that \(first.title(words))." : first.sentence(words))
      warnings.removeAll { $0 == first }
      describe(first, namesGroup: report.groups > 1, words)
    } else if let deviation = deviations.popFirst() {
      let fault = deviation.deviation.lines.first.map { words.sentences.fault($0) + "." }
      opening += fault.asList + DeviationSentences.summary(of: report).map { "The trace has \($0)." }.asList
      describe(deviation)
      told = blamed.map { Story(of: $0, as: .deviation, report) }
    } else if failed.isEmpty {
      if report.verdict == .conforms, report.doubts.isEmpty, !report.isRestricted,
        !report.unusedEvidence.contains(where: { $0.reason == .stepsAfterGap })
      {
        opening.append(
          report.allowed.isEmpty ? "The check found no wrong step." : "The check found no other wrong step.")
      }
      // The lines below the headline show a single leader at a glance.
      let hasTurns = chapters?.turns.isEmpty == false
      let told = report.chapters.values.reduce(0) { $0 + $1.total.elections }
      let elections = diagnosis.statistics == nil ? told : groups.flatMap(\.history.leaderships).count
      if opening.isEmpty || hasTurns || elections > 1 {
        let title = chapters.map { ChapterWords($0, words.sentences).title + "." }
        let count =
          report.groups > 1 && groups.isEmpty ? Self.elections(elections, in: report.groups, words) : nil
        opening += (title ?? count ?? Self.leaders(of: groups, words)).asList
      }
    }
    if steps.isEmpty, failed.isEmpty, report.guess != nil, chapters == nil {
      steps = Self.latestLeaders(of: groups, words)
    }
    if steps.isEmpty { steps = report.recordings.compactMap(\.latestEntry).flatMap { $0.steps(words) } }
    headline = String(opening.joined(separator: " ").dropLast())
    alsoSeen = (warnings.map { $0.sentence(words) } + deviations.map(\.brief)).uniqued
    if warning != nil || !failed.isEmpty, let servers = report.recordings.first?.servers {
      testerFaults = Self.testerFaults(among: servers, report.recording.test, words)
    }
  }

  /// What follows from a test's clean-up, or from recorded faults that account for each change of leader; the chapters tell it.
  private var toldWarnings: Set<WarningKind> {
    guard let chapters else { return [] }
    let total = chapters.total
    let faults = max(total.crashes + total.stops, total.restarts) + total.partitions
    guard chapters.endsWithWorkingLeader else {
      return chapters.recording.endsWithCleanUp && faults == 0 ? Self.signsOfMissingServers : []
    }
    let hasMissingServers = faults > 0 || chapters.recording.endsWithCleanUp
    let explainsElections = faults > 0 && total.elections <= faults + 1
    return Set(hasMissingServers ? Self.signsOfMissingServers.union([.leaderless]) : [])
      .union(explainsElections ? Self.signsOfElections : [])
  }

  private mutating func describe(_ warning: ClusterWarning, namesGroup: Bool, _ words: StatisticsSentences) {
    self.warning = warning
    let places = LinePlaces(words.sentences.symbols)
    steps = warning.toldFacts.enumerated().map { rank, fact in
      let others = fact.lines.filter { fact.needsAllLines && $0 != fact.mainLine }
      let list = Numerals.list(others.map { places.location($0, isNamed: true) }, "and")
      return Step(
        line: fact.mainLine, sentence: words.sentence(fact) + (others.isEmpty ? "" : " See also \(list)."),
        isWrong: rank == 0 && warning.missingStep != nil, rank: rank)
    }
    if namesGroup, !words.sentences.symbols.isUnnamed(warning.group) {
      remarks.append("This happened in group \(words.sentences.name(warning.group)).")
    }
    if let step = warning.missingStep {
      rule = step.rule.withCapital + (step.rule.hasSuffix(".") ? "" : ".")
    }
    if advice == nil || warning.missingStep != nil { advice = warning.advice(isTest: true) }
  }

  /// The unproven wrong step that would explain what the tester says.
  private static func suspect(in report: CheckReport, for failed: [ClusterWarning]) -> Finding? {
    let rules = failed.compactMap(\.testerMessage).flatMap(TesterMessages.suspectedRules(for:))
    return report.conformance?.suspects.first { suspect in
      (report.groups <= 1 || failed.contains { $0.group == suspect.group })
        && suspect.rules.contains(where: rules.contains)
    }
  }

  mutating func describe(_ suspect: Finding, _ sentences: Sentences) {
    let explanation = sentences.explanation(of: suspect)
    blamed = suspect
    steps = (told?.steps ?? []).map { step in
      let facts = step.facts.compactMap { fact in
        fact.statement.map { sentences.sentence($0, of: fact.server) + "." }
      }
      return Step(
        line: step.position, sentence: facts.joined(separator: " "), isWrong: step.part == .wrongStep,
        rank: step.rank, isContext: step.isContext)
    }
    cause = explanation.cause.map { .init(text: $0, isCertain: false) }
    rule = explanation.rule
    if suspect.rule == .acceptNeedsPrevious {
      advice = "A heartbeat needs the consistency check of prevLogIndex and prevLogTerm too."
    }
  }

  private mutating func describe(_ words: DeviationSentences) {
    blamed = words.deviation.lines.first
    steps = words.deviation.lines.enumerated().map { rank, line in
      Step(line: line.position, sentence: words.sentence(line) + ".", isWrong: rank == 0, rank: rank)
    }
    rule = words.deviation.lines.first.map { words.sentences.explanation(of: $0).rule }
    remarks = [words.reason] + words.advice.asList
  }

  /// The lines that a guess took for the latest leaders.
  private static func latestLeaders(of groups: [StatisticsReport.Group], _ words: StatisticsSentences)
    -> [Step]
  {
    let all = groups.flatMap { group in group.history.leaderships.map { (group.group, $0) } }
    return all.suffix(GuessedLines.leaderMaximum).map { group, leadership in
      let name = words.sentences.symbols.lifetimeName(of: group) ?? "group \(words.sentences.name(group))"
      let place = groups.count > 1 ? " (\(name))" : ""
      return Step(
        line: leadership.start,
        sentence: "\(words.name(leadership.leader)) leads \(words.term(leadership.term))\(place).")
    }
  }

  private static func elections(_ count: Int, in groups: Int, _ words: StatisticsSentences) -> String? {
    guard count > 0 else { return nil }
    return "The trace shows \(words.count(count, "successful election")) in \(words.count(groups, "group"))."
  }

  private static func leaders(of groups: [StatisticsReport.Group], _ words: StatisticsSentences) -> String? {
    let all = groups.flatMap(\.history.leaderships)
    guard let last = all.last, groups.allSatisfy(\.history.unplacedLeaders.isEmpty) else { return nil }
    guard groups.count == 1 else { return elections(all.count, in: groups.count, words) }
    let who = words.name(last.leader)
    let term = words.term(last.term)
    return all.count == 1
      ? "The only leader shown is \(who), in \(term)."
      : "The trace shows \(words.grouped(all.count)) successful elections. \(who) won the last, in \(term)."
  }

  private static func testerFaults(
    among servers: [ServerID], _ notes: TestNotes, _ words: StatisticsSentences
  ) -> String? {
    let cutOff = servers.filter { !notes.reachesMajority($0, of: servers) }
    // A tester may cut all links as it cleans up.
    guard !cutOff.isEmpty, cutOff.count < servers.count else {
      return notes.isUnreliable ? "When the trace ends, the tester drops and delays messages." : nil
    }
    return "When the trace ends, the tester has cut off \(words.names(cutOff)) from a majority."
      + (notes.isUnreliable ? " It also drops and delays messages." : "")
  }
}

extension ClusterWarning {
  /// The facts of a story: of a missing step, the first server's with what its messages add, and then the other servers'.
  fileprivate var toldFacts: [any Fact] {
    guard let first = missingStep else { return facts }
    let findings = facts.all(Finding.self)
    let stalls = findings.filter { !$0.stall.isStandstill }
    let refinements = findings.filter {
      $0.stall.isStandstill && $0.subject == first.server && $0.stall.term == first.term
        && $0.stall.lastsToEnd
    }
    return Array(stalls.prefix(1) + refinements + stalls.dropFirst())
  }
}

extension DeviationSentences {
  /// The deviation in one sentence.
  var brief: String {
    deviation.lines.first.map {
      sentences.fault($0) + (isCertainlyHarmless ? ", which cannot break safety." : ".")
    }
      ?? "The trace has \(title)."
  }
}
