import RaftTraceChecker
import TraceFormat

/// What was guessed, skipped or left unread.
extension InputAccount {
  /// The remarks that qualify the verdict.
  package var qualifications: [String] {
    [guessRemark, excerpt, presumedCatchingUp, separateRuns, unmarkedRun, namedFields, unreadSteps].compactMap
    { $0 }
      + printedStates
      + unreadRecords
      + stepSamples
      + exceptions
  }

  /// What the verdict does not cover; if there are too many sentences, the last one counts the rest.
  package func caveats(atMost limit: Int = .max) -> [String] {
    let remarks = ReadingRemark.all(report, context, Sentences(symbols: context.symbols)).filter {
      !report.findsViolation || !$0.limitsConformity
    }
    let parts: [[String]] = [
      convertedLogs.asList, wrappedLogs.asList, unreadFiles, emptyJournals.asList, emptyFiles.asList,
      context.hasOnlyErrors(report) ? [] : skippedLines,
      remarks.map(\.summary),
      shortenedHistory.asList, untestedFormats, partialRecording.asList,
    ]
    let all = Array(parts.joined())
    guard all.count > limit else { return all }
    let rest = Numerals.count(all.count - limit + 1, limit == 1 ? "part" : "more part")
    return all.prefix(limit - 1) + ["\(rest) of the input could not be checked (--details)."]
  }

  /// Nil unless the meaning of lines was guessed.
  package var guessRemark: String? {
    guard report.isGuess, !context.hasOnlyEmptyJournals else { return nil }
    if report.guess == .trusted {
      return "The meaning of the lines was guessed, and \(GuessWords.option) accepts that."
    }
    if report.suspectsViolation {
      return "\(GuessWords.remark) For a verdict, add \(GuessWords.option)."
    }
    guard report.events == 0 else { return Self.guessNotice }
    if context.hasOnlyErrors(report) { return nil }
    let showsTests = context.inputs.contains(where: \.tally.tests.isLabOutput) || testResults != nil
    guard showsTests || printAdvice != nil else {
      return "No line shows a Raft server's role or errors. Pass the logs of the servers themselves."
    }
    return "No line was read as a server's role."
  }

  private var excerpt: String? {
    if report.isExcerpt {
      return "This is an excerpt by minimize. Only its original shows what did not happen."
    }
    return report.firstAssignedState.map {
      "The test set the state at \(location($0)), so that change was not checked."
    }
  }

  private var presumedCatchingUp: String? {
    guard let servers = context.diagnosis?.presumedCaughtUp, !servers.isEmpty else { return nil }
    let words = Sentences(symbols: context.symbols)
    let names = Numerals.list(Set(servers.map { words.name($0) }).sorted(), "and")
    return "\(names) probably caught up while following one leader for a minute. "
      + "Otherwise the lost state puts the data at risk."
  }

  private var wrappedLogs: String? {
    guard context.diagnosis?.statistics?.hasWrappedLogs == true else { return nil }
    return
      "Many lines seem wrapped or cut at a terminal's width, so the cluster's state is unknown. Redirect the log to a file, and check that."
  }

  private var convertedLogs: String? {
    guard context.diagnosis?.statistics?.lacksErrorLines == true, !report.findsViolation else { return nil }
    return
      "This trace lacks the error lines of its logs. For the cluster's state and its cause, check the original logs."
  }

  private var separateRuns: String? {
    guard report.guess != nil, groups.contains(where: \.history.isReplaced) else { return nil }
    return "All servers seem to restart empty, so each lifetime was checked by itself. "
      + "If this is one run, they lost their state in a restart, which violates Raft."
  }

  private var unmarkedRun: String? {
    if case .unreadElectionLines(_, _, let lines)? = report.reservation, lines.firstCause == .unmarkedRun {
      return nil
    }
    guard !report.findsViolation, let input = context.inputs.first(where: { $0.tally.unmarkedRun != nil }),
      let run = input.tally.unmarkedRun
    else { return nil }
    let place = "\(LinePlaces(context.symbols).name(input.file)):\(run.line)"
    let advice =
      input.tally.tests.hidesBoundaries
      ? " To be sure, let the runner name each test, as go test -v does." : ""
    return
      "The servers start again empty at \(place), probably for another test, so each part was checked by itself. "
      + run.readingAsOneRun + advice
  }

  var namedFields: String? {
    let fields = context.inputs.flatMap(\.tally.namedFields).uniqued.map { field in
      "“\(VisibleText.name(Redaction.quotation(field.key)))” as \(field.meaning)"
    }
    return fields.isEmpty ? nil : "Fields read: \(fields.joined(separator: ", "))."
  }

  private var unreadSteps: String? {
    let count = context.inputs.reduce(0) { $0 + $1.tally.unreadSteps.count }
    guard let input = context.inputs.first(where: { $0.tally.unreadSteps.count > 0 }),
      let line = input.tally.unreadSteps.example
    else { return nil }
    let steps =
      "\(Numerals.count(count, "line")) about applying, committing or voting, such as \(name(input.file)):\(line)"
    if report.isGuess || input.format == LogMapping.statedLinesName || LogMappings.isBuiltIn(input.format) {
      let isQuoted = input.tally.stepSamples.values.contains { !$0.isChecked && $0.line == line }
      guard report.events > 0, !report.findsViolation, !isQuoted else { return nil }
      return "Not understood: \(steps)."
    }
    return "Not checked: \(steps). Add rules to the mapping (formats --test lists the lines)."
  }

  private var unreadFiles: [String] {
    // The states after one that is not Raft's are still read.
    let refused = context.behaviors.lazy.flatMap(\.value.states).first(where: \.servers.isEmpty)
    if let refused, context.inputs.count == 1, context.tally.badLines == 1,
      context.behaviors.contains(where: { $0.value.failure != nil })
    {
      return ["State \(refused.number) could not be read as Raft's, and is not checked."]
    }
    return context.inputs.compactMap { input in
      let count = input.tally.badLines - input.tally.gaps
      let gaps =
        input.tally.gaps > 0 ? "lines are missing in \(Numerals.count(input.tally.gaps, "place"))" : nil
      let unparsed = count > 0 ? "\(Numerals.count(count, "line")) could not be parsed" : nil
      let fault = String(
        joining: [unparsed, input.wasReadToEnd ? nil : "reading stopped early"], with: ", and ")
      return (fault ?? gaps).map { "\(name(input.file)): \($0)." }
    }
  }

  /// Nil if all files are such, which the verdict's reason says.
  private var emptyJournals: String? {
    let names = context.emptyJournals.map(name)
    guard !names.isEmpty, !context.hasOnlyEmptyJournals else { return nil }
    return "The journal had no entries for \(Numerals.list(names, "and"))."
  }

  private var emptyFiles: String? {
    guard !context.hasOnlyTestResults(report), !context.isLogWithoutEvents(report),
      context.recording.behaviors.isEmpty
    else { return nil }
    let names = context.inputs.filter { input in
      // The events of a rotated log are attributed to an older file, so a later file may count none.
      input.tally.events == 0 && input.tally.badLines == 0 && input.wasReadToEnd && input.format != "tester"
        && !context.symbols.isSequel(context.symbols.file(input.file)) && !isCompanion(input)
        && !context.emptyJournals.contains(input.file)
    }.map { name($0.file) }
    switch names.count {
    case 0: return nil
    case 1: return "\(names[0]) has no Raft events."
    case 2, 3: return "\(Numerals.list(names, "and")) have no Raft events."
    default: return "\(names[0]) and \(Numerals.grouped(names.count - 1)) other files have no Raft events."
    }
  }

  /// Whether a file is another kind of log than those with events, such as `health.log` beside `server.log`.
  private func isCompanion(_ input: ReportContext.Input) -> Bool {
    func parts(_ path: String) -> (folder: [Substring], kind: String) {
      let name = RotatedName(path)
      return (name.log.split(separator: "/").dropLast(), name.kind)
    }
    let own = parts(input.file)
    let others = context.inputs.filter { $0.tally.events > 0 && $0.format == input.format }.map {
      parts($0.file)
    }
    return LogMappings.mapping(named: input.format)?.hasCompanionLogs == true
      && others.contains { $0.folder == own.folder }
      && !others.contains { $0.kind == own.kind }
  }

  private var skippedLines: [String] {
    let tally = context.tally
    // Lines without a server are not mentioned again if they are the reason for an inconclusive verdict.
    var isExplained = false
    if report.verdict == .inconclusive, case .unreadElectionLines(_, _, let lines) = report.reservation {
      isExplained = lines.firstCause == .noServer
    }
    return [
      (
        isExplained ? 0 : tally.linesWithoutServer, "about Raft",
        "no server is named, and the file may hold several servers' logs"
      ),
      (tally.cutLines, "that may be incomplete", "a value may be truncated"),
      (tally.linesOfOtherProcesses, "of killed instances", "the server's last start names another process"),
    ].filter { $0.0 > 0 }.map { "Skipped \(Numerals.count($0, "line")) \($1): \($2)." }
  }

  private var shortenedHistory: String? {
    let ignored = groups.flatMap { $0.facts(.missingEvidence, IgnoredEvents.self) }
    guard !ignored.isEmpty else { return nil }
    let count = Numerals.count(ignored.reduce(0) { $0 + $1.count }, "event")
    return "The leaders and warnings omit \(count), because a server's history reached its limit."
  }

  private var untestedFormats: [String] {
    context.inputs.map(\.format).uniqued.filter { LogMappings.mapping(named: $0)?.testing == .source }.map {
      "The format \($0) was not tested on real logs."
    }
  }

  /// Says that a recorder has marked its trace as partial, unless the verdict gives its reason.
  private var partialRecording: String? {
    guard report.recording.unrecorded == nil,
      let line = report.recordings.lazy.compactMap(\.firstPartialLine).first
    else { return nil }
    return
      "The trace is partial from line \(context.symbols.located(line).line) on: messages are missing, or the membership "
      + "changes. Quorums and progress were not checked."
  }
}
